package kraftaudit.audit.fix;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.reader.folder.SoundBatches;
import kraftaudit.reader.folder.SoundBatches.Batch;

/**
 * Saves the end of one partition folder.
 *
 * @param cuts   whether it moves the segments behind a gap away, instead of copying batches
 * @param keep   the folder that gets what is saved
 * @param last   the last segment that had any bytes in the copy, with {@code lastLength} of them
 */
record Rescue(boolean cuts, LogFolder folder, Path keep, long from, long last, long lastLength) {
    /** How many words of the command line describe one. */
    static final int WORDS = 5;

    /** The bytes {@code [from, to)} of a segment, and the name of the file that gets them. */
    private record Piece(Path segment, long from, long to, String name) {
    }

    static Rescue of(LogDirectory directory, Path keep, List<String> words) {
        return new Rescue(words.get(0).equals("cut"), new LogFolder(directory.path().resolve(words.get(1))),
            keep.resolve(words.get(1)), Long.parseLong(words.get(2)), Long.parseLong(words.get(3)), Long.parseLong(words.get(4)));
    }

    private LogFolder moved() {
        return new LogFolder(keep.resolve("behind-gap"));
    }

    /** It is written last, and lists the saved files with their lengths. */
    private Path receipt() {
        return keep.resolve(cuts ? "moved-from-" + from + ".txt" : "saved-from-" + from + ".txt");
    }

    boolean isDone() throws IOException {
        if (!Files.exists(receipt())) {
            return false;
        }
        for (String line : Files.readAllLines(receipt())) {
            String[] words = line.split(" ");
            Path file = keep.resolve(words[1]);
            if (!Files.exists(file) || Files.size(file) != Long.parseLong(words[0])) {
                return false;
            }
        }
        return true;
    }

    /** A cut that was interrupted has already moved the last segment. */
    void mustBeUnchanged() throws IOException, Refusal {
        boolean begun = !Files.exists(folder.segment(last)) && moved().endsWith(last, lastLength)
            && folder.segments().stream().allMatch(base -> base < last);
        if (!begun && !folder.endsWith(last, lastLength)) {
            throw Refusal.changed(folder.path().getFileName().toString());
        }
    }

    long bytes() throws IOException {
        long bytes = 0;
        for (Path file : cuts ? folder.filesFrom(from) : List.<Path>of()) {
            bytes += Files.size(file);
        }
        return cuts ? bytes : pieces().stream().mapToLong(piece -> piece.to() - piece.from()).sum();
    }

    void carryOut(Writes writes) throws IOException {
        StringBuilder receipt = new StringBuilder();
        if (cuts) {
            for (Path file : folder.filesFrom(from)) {
                writes.setAside(file, moved().path());
            }
            for (long base : moved().segments()) {
                receipt.append(Files.size(moved().segment(base))).append(' ').append(keep.relativize(moved().segment(base)))
                    .append('\n');
            }
        } else {
            for (Piece piece : pieces()) {
                writes.copy(piece.segment(), piece.from(), piece.to(), keep.resolve(piece.name()));
                receipt.append(piece.to() - piece.from()).append(' ').append(piece.name()).append('\n');
            }
        }
        writes.text(receipt(), receipt.toString());
    }

    /** Sound batches that follow each other become a segment that Kafka's tools can read. What lies between is kept too. */
    private List<Piece> pieces() throws IOException {
        List<Piece> pieces = new ArrayList<>();
        List<Long> segments = folder.segments();
        for (int i = 0; i < segments.size(); i++) {
            if (i + 1 == segments.size() || segments.get(i + 1) > from) {
                addPieces(segments.get(i), pieces);
            }
        }
        return pieces;
    }

    private void addPieces(long base, List<Piece> pieces) throws IOException {
        Path segment = folder.segment(base);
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
