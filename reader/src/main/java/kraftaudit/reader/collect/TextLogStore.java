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
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import kraftaudit.reader.text.ShortLog;
import kraftaudit.reader.text.Shortener;

/**
 * Appends the new lines of a text log to a file of our own. Rotation renames, copies or compresses a log, so a log is
 * recognised by its first line. Before anything is appended, the last bytes that we have are compared again.
 */
final class TextLogStore {
    /** The start of each key. Under its key, the destination saves the newest {@link Part} of a log. */
    private static final String PROGRESS = "text-log-";
    private static final String SHORT_PROGRESS = "short-log-";
    /** So much of a short log is gathered before it is written. */
    private static final int SHORT_BATCH = 1 << 22;
    private static final int COMPARED = 1 << 10;
    private static final int BLOCK = 1 << 18;

    private final Destination destination;
    private final boolean shortens;
    private final String prefix;
    private final NavigableSet<String> keys = new TreeSet<>();

    /** A log that can be read several times. */
    interface Content {
        InputStream fromStart() throws IOException;
    }

    /**
     * Our file with the lines of a log from some position on.
     *
     * @param from what to add to the length of our file to get the position that we have reached in the log
     * @param tail for a short log, the hash of the log's last bytes before that position
     */
    private record Part(String key, long from, Path file, String tail) {
        long end() {
            return from + file.toFile().length();
        }
    }

    /** @param shortened the folder of the logs, if only their short form is to be stored */
    TextLogStore(Destination destination, Optional<Path> shortened) throws IOException {
        this.destination = destination;
        shortens = shortened.isPresent();
        prefix = shortened.map(folder -> SHORT_PROGRESS + hash(folder.toString().getBytes(StandardCharsets.UTF_8)) + "-")
            .orElse(PROGRESS);
        keys.addAll(destination.saved(prefix));
    }

    private static String hash(byte[] bytes) {
        return UUID.nameUUIDFromBytes(bytes).toString();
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
        String stem = prefix + hash((family + firstLine.get()).getBytes(StandardCharsets.ISO_8859_1));
        for (Part part : parts(stem)) {
            YearMonth month = destination.monthOf(part.file()).orElseThrow();
            if (!written.isAfter(month) && !Files.exists(destination.folder(month))) {
                // The operator has deleted that month, while Kafka still has the log.
                return Optional.of(part.key());
            }
            InputStream in = log.fromStart();
            Optional<byte[]> known = skipKnown(part, in);
            if (known.isPresent()) {
                boolean goesOn = destination.monthOf(wanted).equals(Optional.of(month)) && Files.exists(part.file());
                append(in, known.get(),
                    goesOn ? part : new Part(part.key(), part.end(), Destination.unused(wanted), part.tail()));
                return Optional.of(part.key());
            }
        }
        String key = stem;
        for (int number = 1; keys.contains(key); number++) {
            key = stem + "+" + number;
        }
        append(log.fromStart(), new byte[0], new Part(key, 0, Destination.unused(wanted), hash(new byte[0])));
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

    /** Returns the last bytes that it skipped; empty if the stream is not the log of this part. */
    private Optional<byte[]> skipKnown(Part part, InputStream in) throws IOException {
        long length = Math.clamp(shortens ? part.end() : part.file().toFile().length(), 0, COMPARED);
        long before = part.end() - length;
        byte[] last = before >= 0 && in.skip(before) == before ? in.readNBytes((int) length) : null;
        if (last == null || shortens) {
            return Optional.ofNullable(last).filter(bytes -> hash(bytes).equals(part.tail()));
        }
        boolean isSame = length == 0 || Arrays.equals(last, Chunk.read(part.file(), Files.size(part.file()) - length, length));
        return Optional.of(last).filter(any -> isSame);
    }

    private void append(InputStream in, byte[] known, Part part) throws IOException {
        PushbackInputStream rest = new PushbackInputStream(in, BLOCK);
        if (shortens) {
            appendShort(rest, known, part);
            return;
        }
        for (byte[] lines = wholeLines(rest); lines.length > 0; lines = wholeLines(rest)) {
            write(part, lines);
        }
    }

    /** After a kill between a write and the saved position, the log no longer matches its part, and is stored again. */
    private void appendShort(PushbackInputStream in, byte[] known, Part part) throws IOException {
        Shortener shortener = new Shortener();
        StringBuilder kept = new StringBuilder();
        String tail = new String(known, StandardCharsets.ISO_8859_1);
        long position = part.end();
        for (byte[] lines = wholeLines(in); lines.length > 0;) {
            String text = new String(lines, StandardCharsets.ISO_8859_1);
            kept.append(shortener.add(text));
            position += lines.length;
            tail = (tail + text).substring(Math.max(0, tail.length() + text.length() - COMPARED));
            lines = wholeLines(in);
            if (lines.length == 0 || kept.length() > SHORT_BATCH) {
                commit(part, kept + shortener.finish(), position, tail);
                kept.setLength(0);
            }
        }
    }

    private void commit(Part part, String lines, long position, String tail) throws IOException {
        if (!lines.isEmpty()) {
            String header = part.file().toFile().length() == 0 ? ShortLog.HEADER + "\n" : "";
            write(part, (header + lines).getBytes(StandardCharsets.ISO_8859_1));
        }
        if (Files.exists(part.file())) {
            save(new Part(part.key(), position - Files.size(part.file()), part.file(),
                hash(tail.getBytes(StandardCharsets.ISO_8859_1))));
        }
    }

    private void write(Part part, byte[] lines) throws IOException {
        destination.space().requireForTextLogs(lines.length);
        if (Files.notExists(part.file())) {
            begin(part);
        }
        destination.append(part.file(), lines);
    }

    private Optional<Part> part(String key) throws IOException {
        Properties progress = destination.load(key);
        return Optional.ofNullable(progress.getProperty("part"))
            .filter(saved -> saved.matches("-?[0-9]{1,18} [\\w/\\\\.-]+"))
            .map(saved -> saved.split(" "))
            .map(saved -> new Part(key, Long.parseLong(saved[0]), destination.root().resolve(saved[1]).normalize(),
                progress.getProperty("tail", "")))
            .filter(part -> destination.monthOf(part.file()).isPresent());
    }

    private void begin(Part part) throws IOException {
        destination.append(part.file(), new byte[0]);
        try {
            save(part);
        } catch (IOException failure) {
            Files.delete(part.file());
            throw failure;
        }
        keys.add(part.key());
    }

    private void save(Part part) throws IOException {
        Properties progress = new Properties();
        progress.putAll(Map.of("part", part.from() + " " + destination.root().relativize(part.file()), "tail", part.tail()));
        destination.save(part.key(), progress);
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
