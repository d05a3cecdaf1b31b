package kraftaudit.reader.collect;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import kraftaudit.reader.collect.Notice.Kind;

/** Finds the text logs of Kafka that have changed, and passes them to a {@link TextLogStore}. */
final class TextLogFollower {
    /** Never the request log, which can hold credentials. */
    private static final Pattern NAME = Pattern.compile("(server|controller|sta[tg]e-change|log-cleaner|kafka-authorizer"
        + "|kafkaServer-gc|kafkaServer)(?:[-_.][0-9][-_.0-9T]*)?(\\.log|(?<=kafkaServer)\\.out).*");
    private static final Set<String> OF_QUORUM = Set.of("server.log", "controller.log", "kafkaServer.out");
    private static final Set<String> OF_ELECTIONS = Set.of("server.log", "kafkaServer.out");
    private static final Pattern OTHER_COMPRESSION = Pattern.compile(".*\\.(zip|xz|bz2|zst|lz4)");
    /** A gzip file that ends too early and is younger than this is still being written. */
    private static final Duration COMPRESSING = Duration.ofMinutes(1);
    private static final int BLOCK = 1 << 13;

    private final Destination destination;
    private final TextLogStore store;
    private final Path source;
    private final Optional<Instant> shortSince;
    private final Consumer<Notice> notices;
    private final Map<Path, Seen> seen = new HashMap<>();
    /** The folder's time of modification before the last round that read all of its logs. */
    private Optional<FileTime> listed = Optional.empty();
    /** The logs that can grow without a change of the folder. Kafka can leave thousands of others. */
    private List<Path> active = List.of();

    /**
     * A file that need not be opened again until it changes.
     *
     * @param hole the number of zeros with which it begins
     */
    private record Seen(long length, FileTime modified, long hole, Optional<String> key) {
    }

    /** @param shortSince the time from which short logs are wanted; empty for all logs with all their lines */
    TextLogFollower(Destination destination, Path source, Optional<Instant> shortSince, Consumer<Notice> notices)
        throws IOException {
        store = new TextLogStore(destination, shortSince.map(any -> source));
        this.shortSince = shortSince;
        this.destination = destination;
        this.source = source;
        this.notices = notices;
    }

    /** @param folder where the logs belong within a month */
    void collect(String folder, Instant now) throws IOException {
        destination.space().requireForTextLogs(0);
        FileTime modified = Files.getLastModifiedTime(source);
        if (listed.equals(Optional.of(modified))) {
            collect(active, folder, now);
            return;
        }
        List<Path> files = shortSince.isPresent() ? ofQuorum(source, shortSince.get()) : list(source);
        if (files.isEmpty() && shortSince.isEmpty()) {
            throw new IOException("it has no server.log, and no other text log of Kafka");
        }
        seen.keySet().retainAll(Set.copyOf(files));
        if (collect(files, folder, now) && modified.equals(Files.getLastModifiedTime(source))) {
            // A rotation or a failure during the round could have hidden a log.
            store.forgetAllBut(seen.values().stream().flatMap(log -> log.key().stream()).collect(Collectors.toSet()));
            listed = Optional.of(modified);
            Map<String, Path> newest = files.stream().collect(Collectors.toMap(TextLogFollower::family, file -> file,
                BinaryOperator.maxBy(Comparator.comparing(file -> seen.get(file).modified()))));
            active = files.stream().filter(file -> file.endsWith(family(file)) || newest.containsValue(file)
                || seen.get(file).modified().compareTo(modified) >= 0).toList();
        }
    }

    /** Returns whether all could be read. If the destination fails, the round ends. */
    private boolean collect(List<Path> files, String folder, Instant now) throws IOException {
        boolean complete = true;
        for (Path file : files) {
            try {
                seen.put(file, collect(file, folder, now));
            } catch (NoSuchFileException rotated) {
                complete = false;
            } catch (IOException failure) {
                if (destination.caused(failure)) {
                    throw failure;
                }
                boolean isYoung = file.toFile().lastModified() > now.minus(COMPRESSING).toEpochMilli();
                if (!(failure instanceof EOFException && isYoung)) {
                    notices.accept(Notice.failure(file, failure));
                }
                complete = false;
            }
        }
        return complete;
    }

    private static String family(Path log) {
        return NAME.matcher(log.getFileName().toString()).replaceFirst("$1$2");
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> NAME.matcher(file.getFileName().toString()).matches()).sorted().toList();
        }
    }

    /** The logs that can have lines about the quorum, and were written since a time. */
    static List<Path> ofQuorum(Path folder, Instant since) throws IOException {
        return list(folder).stream().filter(file -> OF_QUORUM.contains(family(file)) && Files.isRegularFile(file))
            .filter(file -> file.toFile().lastModified() >= since.toEpochMilli()).toList();
    }

    /** The logs with the lines of the Raft client, which controller.log lacks. Rotated ones count only without a server.log. */
    static List<Path> ofElections(Path folder) throws IOException {
        Stream<Path> logs = Files.isRegularFile(folder.resolve("server.log"))
            ? OF_ELECTIONS.stream().sorted().map(folder::resolve)
            : list(folder).stream().filter(file -> OF_ELECTIONS.contains(family(file)));
        return logs.filter(Files::isRegularFile).toList();
    }

    static InputStream content(FileChannel channel, Path file) throws IOException {
        return from(0, channel, file.getFileName().toString());
    }

    private Seen collect(Path file, String folder, Instant now) throws IOException {
        BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
        Seen before = seen.get(file);
        if (before != null && before.length() == found.size() && before.modified().equals(found.lastModifiedTime())) {
            return before;
        }
        String name = file.getFileName().toString();
        if (!found.isRegularFile() || OTHER_COMPRESSION.matcher(name).matches()) {
            notices.accept(new Notice(Kind.EVENT, file + ": skipped, because only plain and gzip files are collected"));
            return new Seen(found.size(), found.lastModifiedTime(), 0, Optional.empty());
        }
        Instant modified = found.lastModifiedTime().toInstant();
        YearMonth written = Months.of(modified);
        YearMonth open = destination.openMonth(now);
        YearMonth month = Optional.ofNullable(destination.unsealedMonths().ceiling(written)).filter(open::isAfter).orElse(open);
        Path wanted = destination.folder(month).resolve(folder).resolve(family(file) + "." + Destination.stamp(modified));
        // One open file for all passes, since the name can pass to another log at any time.
        try (FileChannel channel = FileChannel.open(file)) {
            long hole = hole(channel, name, before == null ? 0 : before.hole());
            return new Seen(found.size(), found.lastModifiedTime(), hole,
                store.add(family(file), () -> from(hole, channel, name), written, wanted));
        }
    }

    /**
     * After logrotate's copytruncate, a process that does not append goes on at its old position, behind a hole of zeros.
     *
     * @param before the hole at the last look, which is not read again if it is still there
     */
    private static long hole(FileChannel channel, String name, long before) throws IOException {
        long hole = before > 0 && from(before - 1, channel, name).read() == 0 ? before : 0;
        InputStream in = from(hole, channel, name);
        byte[] zeros = new byte[BLOCK];
        while (true) {
            int end = Arrays.mismatch(zeros, in.readNBytes(BLOCK));
            if (end >= 0) {
                return hole + end;
            }
            hole += BLOCK;
        }
    }

    private static InputStream from(long position, FileChannel channel, String name) throws IOException {
        InputStream raw = Channels.newInputStream(channel.position(0));
        InputStream in = name.endsWith(".gz") ? new GZIPInputStream(raw) : raw;
        return in.skip(position) == position ? in : InputStream.nullInputStream();
    }
}
