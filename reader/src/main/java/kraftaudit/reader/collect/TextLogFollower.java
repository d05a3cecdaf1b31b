package kraftaudit.reader.collect;

import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import kraftaudit.reader.collect.Notice.Kind;

/**
 * Appends the new lines of Kafka's text logs to files of our own. Rotation renames, copies or compresses a log, so a log is
 * recognised by its first line. Before anything is appended, the last bytes that we have are compared again.
 */
final class TextLogFollower {
    /** Never the request log, which can hold credentials. */
    private static final Pattern NAME = Pattern.compile(
        "((?:server|controller|sta[tg]e-change|log-cleaner|kafka-authorizer|kafkaServer-gc)\\.log|kafkaServer\\.out).*");
    private static final Pattern OTHER_COMPRESSION = Pattern.compile(".*\\.(zip|xz|bz2|zst|lz4)");
    /** The start of each key. Under its key, the destination saves the newest {@link Part} of a log. */
    private static final String PROGRESS = "text-log-";
    private static final int COMPARED = 1 << 10;
    private static final int BLOCK = 1 << 18;

    private final Destination destination;
    private final Path source;
    private final Consumer<Notice> notices;
    private final Map<Path, Seen> seen = new HashMap<>();
    /** The folder's time of modification before the last round that read all of its logs. */
    private Optional<FileTime> listed = Optional.empty();
    /** The logs that can grow without a change of the folder. Kafka can leave thousands of others. */
    private List<Path> active = List.of();

    /** A file that need not be opened again until it changes. */
    private record Seen(long length, FileTime modified, String key) {
    }

    /** Our file with the bytes of a log from a position on. */
    private record Part(long from, Path file) {
    }

    TextLogFollower(Destination destination, Path source, Consumer<Notice> notices) {
        this.destination = destination;
        this.source = source;
        this.notices = notices;
    }

    /** @param folder where the logs belong within a month */
    void collect(String folder) throws IOException {
        FileTime modified = Files.getLastModifiedTime(source);
        if (listed.equals(Optional.of(modified))) {
            collect(active, folder);
            return;
        }
        List<Path> files = list();
        seen.keySet().retainAll(Set.copyOf(files));
        if (collect(files, folder) && modified.equals(Files.getLastModifiedTime(source))) {
            forgetDeletedLogs();
            listed = Optional.of(modified);
            active = files.stream().filter(file -> file.endsWith(family(file))
                || seen.get(file).modified().compareTo(modified) >= 0).toList();
        }
    }

    /** Returns whether all could be read. If the destination fails, the round ends. */
    private boolean collect(List<Path> files, String folder) throws IOException {
        boolean complete = true;
        for (Path file : files) {
            try {
                seen.put(file, collect(file, folder));
            } catch (NoSuchFileException rotated) {
                complete = false;
            } catch (IOException failure) {
                if (destination.caused(failure)) {
                    throw failure;
                }
                notices.accept(Notice.failure(file, failure));
                complete = false;
            }
        }
        return complete;
    }

    private static String family(Path log) {
        return NAME.matcher(log.getFileName().toString()).replaceFirst("$1");
    }

    private List<Path> list() throws IOException {
        try (Stream<Path> files = Files.list(source)) {
            List<Path> logs = files.filter(file -> NAME.matcher(file.getFileName().toString()).matches()).sorted().toList();
            if (logs.isEmpty()) {
                throw new IOException("it has no server.log, and no other text log of Kafka");
            }
            return logs;
        }
    }

    /** Only after a round without a rotation or a failure, which could have hidden a log. */
    private void forgetDeletedLogs() throws IOException {
        Set<String> present = new HashSet<>();
        seen.values().forEach(log -> present.add(log.key().replace("+", "")));
        destination.forget(name -> name.startsWith(PROGRESS) && !present.contains(name.replace("+", "")));
    }

    private Seen collect(Path file, String folder) throws IOException {
        BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
        Seen before = seen.get(file);
        if (before != null && before.length() == now.size() && before.modified().equals(now.lastModifiedTime())) {
            return before;
        }
        String name = file.getFileName().toString();
        if (!now.isRegularFile() || OTHER_COMPRESSION.matcher(name).matches()) {
            notices.accept(new Notice(Kind.EVENT, file + ": skipped, because only plain and gzip files are collected"));
            return new Seen(now.size(), now.lastModifiedTime(), "");
        }
        Instant modified = now.lastModifiedTime().toInstant();
        String family = family(file);
        Path wanted = destination.month(modified).resolve(folder).resolve(family + "." + Destination.stamp(modified));
        // One open file for all passes, since the name can pass to another log at any time.
        try (FileChannel channel = FileChannel.open(file)) {
            Optional<String> firstLine = firstLine(fromStart(channel, name));
            String key = "";
            if (firstLine.isPresent()) {
                key = PROGRESS + UUID.nameUUIDFromBytes((family + firstLine.get()).getBytes(StandardCharsets.ISO_8859_1));
                // Different logs can begin with the same line, such as a warning of the JVM.
                while (!continueLog(key, fromStart(channel, name), wanted)) {
                    key += "+";
                }
            }
            return new Seen(now.size(), now.lastModifiedTime(), key);
        }
    }

    private static InputStream fromStart(FileChannel channel, String name) throws IOException {
        InputStream in = Channels.newInputStream(channel.position(0));
        return name.endsWith(".gz") ? new GZIPInputStream(in) : in;
    }

    private static Optional<String> firstLine(InputStream in) throws IOException {
        String start = new String(in.readNBytes(COMPARED), StandardCharsets.ISO_8859_1);
        int end = start.indexOf('\n');
        return end < 0 ? Optional.of(start).filter(text -> text.length() == COMPARED) : Optional.of(start.substring(0, end));
    }

    /** False if the stream is not the log that we have under this key. */
    private boolean continueLog(String key, InputStream in, Path wanted) throws IOException {
        Optional<Part> part = part(key);
        boolean sameMonth = part.isPresent() && monthOf(part.get().file()).equals(monthOf(wanted));
        boolean exists = part.isPresent() && Files.exists(part.get().file());
        if (sameMonth && !exists && !Files.exists(destination.root().resolve(monthOf(wanted)))) {
            // The operator has deleted that month, while Kafka still has the log.
            return true;
        }
        long position = part.map(Part::from).orElse(0L);
        byte[] known = {};
        if (exists) {
            long length = Files.size(part.get().file());
            known = Chunk.read(part.get().file(), Math.max(0, length - COMPARED), COMPARED);
            position += length;
        }
        long before = position - known.length;
        if (in.skip(before) < before || !Arrays.equals(known, in.readNBytes(known.length))) {
            return false;
        }
        Optional<Path> target = part.map(Part::file).filter(file -> sameMonth && exists);
        PushbackInputStream rest = new PushbackInputStream(in, BLOCK);
        for (byte[] lines = wholeLines(rest); lines.length > 0; lines = wholeLines(rest)) {
            if (target.isEmpty()) {
                target = Optional.of(beginPart(key, position, wanted));
            }
            destination.append(target.get(), lines);
        }
        return true;
    }

    private Path monthOf(Path file) {
        return destination.root().relativize(file).getName(0);
    }

    private Optional<Part> part(String key) throws IOException {
        return Optional.ofNullable(destination.load(key).getProperty("part"))
            .filter(saved -> saved.matches("[0-9]{1,18} [\\w/\\\\.-]+"))
            .map(saved -> saved.split(" "))
            .map(saved -> new Part(Long.parseLong(saved[0]), destination.root().resolve(saved[1]).normalize()))
            .filter(part -> part.file().startsWith(destination.root()));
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
