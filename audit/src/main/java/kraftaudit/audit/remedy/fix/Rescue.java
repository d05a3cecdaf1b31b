package kraftaudit.audit.remedy.fix;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.reader.folder.SoundBatches;
import kraftaudit.reader.folder.SoundBatches.Batch;

/**
 * Saves the end of one partition folder. What was saved is compared with the folder itself, so no receipt is needed.
 *
 * @param cuts   whether it moves the segments behind a gap away, instead of copying batches
 * @param keep   the folder that gets what is saved
 * @param shape  of the folder before the cut
 */
record Rescue(boolean cuts, LogFolder folder, Path keep, long from, FolderShape shape) {
    /** How many words of the command line describe one. */
    static final int WORDS = 4;

    /** The bytes {@code [from, to)} of a segment, and the name of the file that gets them. */
    private record Piece(Path segment, long from, long to, String name) {
    }

    static Rescue of(LogDirectory directory, Path keep, List<String> words) {
        return new Rescue(words.get(0).equals("cut"), new LogFolder(directory.path().resolve(words.get(1))),
            keep.resolve(words.get(1)), Long.parseLong(words.get(2)), FolderShape.parse(words.get(3)));
    }

    private LogFolder moved() {
        return new LogFolder(keep.resolve("behind-gap"));
    }

    /** Those of the folder, and those that a cut has moved. */
    private List<Long> segments() throws IOException {
        return Stream.concat(folder.segments().stream(), moved().segments().stream()).distinct().sorted().toList();
    }

    private LogFolder holding(long base) {
        return Files.exists(folder.segment(base)) ? folder : moved();
    }

    void mustBeUnchanged() throws IOException, Refusal {
        if (!Files.isDirectory(folder.path()) || !shape.fits(segments(), base -> holding(base).path())) {
            throw Refusal.changed(folder.path().getFileName().toString());
        }
    }

    /** Only for a folder that is unchanged. */
    boolean isDone() throws IOException {
        if (cuts) {
            return folder.filesFrom(from).isEmpty();
        }
        for (Piece piece : pieces()) {
            Path saved = keep.resolve(piece.name());
            if (!Files.isRegularFile(saved) || !Content.of(piece.name(), saved, 0, Files.size(saved))
                .equals(Content.of(piece.name(), piece.segment(), piece.from(), piece.to()))) {
                return false;
            }
        }
        return true;
    }

    long bytes() throws IOException {
        long bytes = 0;
        for (Path file : cuts ? folder.filesFrom(from) : List.<Path>of()) {
            bytes += Files.size(file);
        }
        return cuts ? bytes : pieces().stream().mapToLong(piece -> piece.to() - piece.from()).sum();
    }

    void carryOut(Writes writes) throws IOException {
        if (cuts) {
            for (Path file : folder.filesFrom(from)) {
                writes.setAside(file, moved().path());
            }
        } else {
            for (Piece piece : pieces()) {
                writes.copy(piece.segment(), piece.from(), piece.to(), keep.resolve(piece.name()));
            }
        }
    }

    /** Sound batches that follow each other become a segment that Kafka's tools can read. What lies between is kept too. */
    private List<Piece> pieces() throws IOException {
        List<Piece> pieces = new ArrayList<>();
        List<Long> segments = segments();
        for (int i = 0; i < segments.size(); i++) {
            if (i + 1 == segments.size() || segments.get(i + 1) > from) {
                addPieces(segments.get(i), pieces);
            }
        }
        return pieces;
    }

    private void addPieces(long base, List<Piece> pieces) throws IOException {
        Path segment = holding(base).segment(base);
        try (SoundBatches batches = new SoundBatches(segment, base)) {
            long position = 0;
            boolean continues = false;
            for (Optional<Batch> next = batches.next(); next.isPresent(); next = batches.next()) {
                Batch batch = next.get();
                if (batch.end() > from && continues && batch.position() == position) {
                    Piece run = pieces.remove(pieces.size() - 1);
                    pieces.add(new Piece(segment, run.from(), batch.endPosition(), run.name()));
                } else if (batch.end() > from) {
                    addDamage(segment, position, batch.position(), pieces);
                    pieces.add(new Piece(segment, batch.position(), batch.endPosition(), LogFolder.segmentName(batch.offset())));
                    continues = true;
                }
                position = batch.endPosition();
            }
            addDamage(segment, position, batches.length(), pieces);
        }
    }

    private static void addDamage(Path segment, long from, long to, List<Piece> pieces) {
        if (from < to) {
            pieces.add(new Piece(segment, from, to, segment.getFileName() + ".damaged-at-" + from));
        }
    }
}
