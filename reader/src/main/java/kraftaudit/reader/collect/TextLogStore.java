package kraftaudit.reader.collect;

import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Appends the new lines of a text log to a file of our own. Rotation renames, copies or compresses a log, so a log is
 * recognised by its first line. Before anything is appended, the last bytes that we have are compared again.
 */
final class TextLogStore {
    /** The start of each key. Under its key, the destination saves the newest {@link Part} of a log. */
    private static final String PROGRESS = "text-log-";
    private static final int COMPARED = 1 << 10;
    private static final int BLOCK = 1 << 18;

    private final Destination destination;
    private final NavigableSet<String> keys = new TreeSet<>();

    /** A log that can be read several times. */
    interface Content {
        InputStream fromStart() throws IOException;
    }

    /** Our file with the bytes of a log from a position on. */
    private record Part(String key, long from, Path file) {
        long end() {
            return from + file.toFile().length();
        }
    }

    TextLogStore(Destination destination) throws IOException {
        this.destination = destination;
        keys.addAll(destination.saved(PROGRESS));
    }

    /**
     * @param written the month in which Kafka last wrote to the log
     * @param wanted  the file for its new lines, unless that month has one already
     * @return the key of the log; empty if it has no line yet
     */
    Optional<String> add(String family, Content log, YearMonth written, Path wanted) throws IOException {
        Optional<String> firstLine = firstLine(log.fromStart());
        if (firstLine.isEmpty()) {
            return Optional.empty();
        }
        String stem = PROGRESS + UUID.nameUUIDFromBytes((family + firstLine.get()).getBytes(StandardCharsets.ISO_8859_1));
        for (Part part : parts(stem)) {
            YearMonth month = destination.monthOf(part.file()).orElseThrow();
            if (!written.isAfter(month) && !Files.exists(destination.folder(month))) {
                // The operator has deleted that month, while Kafka still has the log.
                return Optional.of(part.key());
            }
            InputStream in = log.fromStart();
            if (skipKnown(part, in)) {
                boolean goesOn = destination.monthOf(wanted).equals(Optional.of(month)) && Files.exists(part.file());
                append(in, goesOn ? Optional.of(part.file()) : Optional.empty(), new Part(part.key(), part.end(), wanted));
                return Optional.of(part.key());
            }
        }
        String key = stem;
        for (int number = 1; keys.contains(key); number++) {
            key = stem + "+" + number;
        }
        append(log.fromStart(), Optional.empty(), new Part(key, 0, wanted));
        return Optional.of(key);
    }

    /** Different logs can begin with the same line, such as a warning of the JVM. The longest match is the right one. */
    private List<Part> parts(String stem) throws IOException {
        List<Part> parts = new ArrayList<>();
        for (String key : keys.subSet(stem, stem + Character.MAX_VALUE)) {
            part(key).ifPresent(parts::add);
        }
        parts.sort(Comparator.comparingLong(Part::end).reversed());
        return parts;
    }

    void forgetAllBut(Set<String> present) throws IOException {
        for (String key : keys.stream().filter(any -> !present.contains(any)).toList()) {
            destination.forget(key);
            keys.remove(key);
        }
    }

    private static Optional<String> firstLine(InputStream in) throws IOException {
        String start = new String(in.readNBytes(COMPARED), StandardCharsets.ISO_8859_1);
        int end = start.indexOf('\n');
        return end < 0 ? Optional.of(start).filter(text -> text.length() == COMPARED) : Optional.of(start.substring(0, end));
    }

    /** False if the stream is not the log of this part. */
    private static boolean skipKnown(Part part, InputStream in) throws IOException {
        byte[] known = Files.notExists(part.file()) ? new byte[0]
            : Chunk.read(part.file(), Math.max(0, Files.size(part.file()) - COMPARED), COMPARED);
        long before = part.end() - known.length;
        return in.skip(before) == before && Arrays.equals(known, in.readNBytes(known.length));
    }

    private void append(InputStream in, Optional<Path> existing, Part next) throws IOException {
        Optional<Path> target = existing;
        PushbackInputStream rest = new PushbackInputStream(in, BLOCK);
        for (byte[] lines = wholeLines(rest); lines.length > 0; lines = wholeLines(rest)) {
            destination.space().requireForTextLogs(lines.length);
            if (target.isEmpty()) {
                target = Optional.of(beginPart(next.key(), next.from(), next.file()));
            }
            destination.append(target.get(), lines);
        }
    }

    private Optional<Part> part(String key) throws IOException {
        return Optional.ofNullable(destination.load(key).getProperty("part"))
            .filter(saved -> saved.matches("[0-9]{1,18} [\\w/\\\\.-]+"))
            .map(saved -> saved.split(" "))
            .map(saved -> new Part(key, Long.parseLong(saved[0]), destination.root().resolve(saved[1]).normalize()))
            .filter(part -> destination.monthOf(part.file()).isPresent());
    }

    private Path beginPart(String key, long from, Path wanted) throws IOException {
        Path file = Destination.unused(wanted);
        destination.append(file, new byte[0]);
        Properties next = new Properties();
        next.setProperty("part", from + " " + destination.root().relativize(file));
        try {
            destination.save(key, next);
        } catch (IOException failure) {
            Files.delete(file);
            throw failure;
        }
        keys.add(key);
        return file;
    }

    /** A line that is still being written is left for the next round, unless it fills a whole block. */
    private static byte[] wholeLines(PushbackInputStream in) throws IOException {
        byte[] block = in.readNBytes(BLOCK);
        int end = block.length;
        while (end > 0 && block[end - 1] != '\n') {
            end--;
        }
        if (end == 0 && block.length == BLOCK) {
            return block;
        }
        in.unread(block, end, block.length - end);
        return Arrays.copyOf(block, end);
    }
}
