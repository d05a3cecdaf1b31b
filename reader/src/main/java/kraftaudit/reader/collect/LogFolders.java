package kraftaudit.reader.collect;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.reader.text.ShortLog;

/** Finds the folders with a node's text logs, by the same rules as the function {@code short_logs} of collect's script. */
public final class LogFolders {
    /** Where packages, images and operators put the text logs. */
    public static final List<String> USUAL = List.of("/var/log/kafka", "/var/log/controller", "/var/log/confluent/kafka",
        "/opt/kafka/logs", "/opt/bitnami/kafka/logs", "/usr/local/kafka/logs", "/home/kafka/kafka/logs");
    /** The logs from this long before the first record are taken too, because they can show that the log was wiped. */
    public static final Duration EARLIER = Duration.ofDays(7);
    /** What to tell the operator if a node has none. */
    public static final String ADVICE = "Without one, `check` can be INCOMPLETE after an election. Add the folder of server.log "
        + "as a PATH. If Kafka logs only to its console, save that output beside the copy";

    private static final Pattern OPTION = Pattern.compile(" -Dkafka\\.logs\\.dir=(\\S+)");
    private static final int FIRST_TIMESTAMP = 27;
    /** Reading the logs of other nodes again takes at most this share of the time. */
    private static final int REST = 100;

    private final List<Path> paths;
    /** For each folder of the node, the time from which its files are wanted. */
    private final Map<Path, Instant> found = new LinkedHashMap<>();
    /** For each log directory, its own folders among those. */
    private final Map<Path, Set<Path>> own = new HashMap<>();
    private final Map<Path, Instant> nextLook = new HashMap<>();

    /** What the lines with the node's id show. */
    private enum Sign { NODE, OWN_FILE, OWN_CLUSTER, OTHER_CLUSTER }

    LogFolders(List<Path> paths) {
        this.paths = paths;
    }

    /**
     * Returns all folders that were found so far. A restart of Kafka can add one, so each round asks again.
     *
     * @param earlier where an earlier run found logs. While Kafka is down, no process names that folder
     */
    Map<Path, Instant> find(Collection<Path> directories, List<Path> earlier, Instant now) {
        for (Path candidate : Stream.concat(candidates(directories), earlier.stream()).filter(Files::isDirectory).toList()) {
            long begun = System.nanoTime();
            if (!now.isBefore(nextLook.getOrDefault(candidate, now))) {
                directories.forEach(directory -> look(candidate, directory));
                nextLook.put(candidate, now.plusNanos(REST * (System.nanoTime() - begun)));
            }
        }
        found.keySet().removeIf(Files::notExists);
        return found;
    }

    /** Whether a folder that was found has the logs of the node with this log directory. */
    boolean belongsTo(Path folder, Path directory) {
        return found.containsKey(folder) && own.getOrDefault(directory, Set.of()).contains(folder);
    }

    /** Kafka's start script gives a relative folder if it was itself started by a relative path. Only Linux shows the base. */
    private static Stream<String> namedBy(ProcessHandle process) {
        Path base = Path.of("/proc", Long.toString(process.pid()), "cwd");
        return process.info().commandLine().stream().flatMap(line -> OPTION.matcher(line).results()).flatMap(option -> {
            try {
                return Stream.of(base.resolve(option.group(1)).toRealPath().toString());
            } catch (IOException | InvalidPathException _) {
                return Stream.empty();
            }
        });
    }

    private Stream<Path> candidates(Collection<Path> directories) {
        Stream<Path> above = directories.stream().flatMap(own -> Stream.of(own.resolve(".."), own.resolve("../..")));
        Stream<Path> near = Stream.concat(paths.stream(), above)
            .flatMap(folder -> Stream.of(folder, folder.resolve("logs"), folder.resolve("log")));
        Stream<String> ofProcesses = ProcessHandle.allProcesses().flatMap(LogFolders::namedBy);
        Stream<String> named = Stream.of(ofProcesses, Stream.ofNullable(System.getenv("LOG_DIR")),
            Stream.ofNullable(System.getenv("KAFKA_HOME")).map(home -> home + "/logs"), USUAL.stream()).flatMap(some -> some);
        return Stream.concat(near, named.map(Path::of)).map(folder -> folder.toAbsolutePath().normalize()).distinct();
    }

    /** Outside the given paths, the node id is not enough, because another cluster on this machine can use the same one. */
    private void look(Path candidate, Path directory) {
        try {
            Path folder = candidate.toRealPath();
            LogListing log = LogListing.of(directory);
            Instant since = firstRecord(log).minus(EARLIER);
            Set<Sign> signs = belongsTo(folder, directory) ? Set.of()
                : signs(TextLogFollower.ofQuorum(folder, since), NodeState.of(directory), log);
            boolean isLikely = signs.contains(paths.stream().anyMatch(candidate::startsWith) ? Sign.NODE : Sign.OWN_FILE);
            if (signs.contains(Sign.OWN_CLUSTER) || isLikely && !signs.contains(Sign.OTHER_CLUSTER)) {
                found.merge(folder, since, BinaryOperator.minBy(Instant::compareTo));
                own.computeIfAbsent(directory, _ -> new HashSet<>()).add(folder);
            }
        } catch (IOException unreadable) {
            // Nothing shows that the folder belongs to this node.
        }
    }

    private static Instant firstRecord(LogListing log) throws IOException {
        byte[] time = log.segments().isEmpty() ? new byte[0]
            : Chunk.read(log.segments().firstEntry().getValue(), FIRST_TIMESTAMP, Long.BYTES);
        return Instant.ofEpochMilli(time.length < Long.BYTES ? 0 : ByteBuffer.wrap(time).getLong());
    }

    private static Set<Sign> signs(List<Path> files, NodeState node, LogListing log) throws IOException {
        Pattern id = Pattern.compile("[ =]" + node.nodeId().orElse(-1) + "]");
        String cluster = String.valueOf(node.identity().get("cluster.id"));
        List<String> names = new ArrayList<>(List.of("directoryId=" + node.identity().get("directory.id"),
            "[" + node.identity().get("directory.id") + "]"));
        log.checkpoints().tailMap(1L).values().forEach(file -> names.add(file.getFileName().toString().split("\\.")[0]));
        Set<Sign> signs = EnumSet.noneOf(Sign.class);
        for (int i = 0; i < files.size() && !signs.contains(Sign.OWN_CLUSTER); i++) {
            try (FileChannel channel = FileChannel.open(files.get(i)); BufferedReader in = new BufferedReader(
                new InputStreamReader(TextLogFollower.content(channel, files.get(i)), StandardCharsets.ISO_8859_1))) {
                for (String line = in.readLine(); line != null; line = in.readLine()) {
                    Matcher context = ShortLog.NODE.pattern().matcher(line);
                    if (context.find() && id.matcher(context.group()).find()) {
                        signs.addAll(List.of(Sign.NODE, signIn(line, cluster, names)));
                    }
                }
            }
        }
        return signs;
    }

    private static Sign signIn(String line, String cluster, List<String> names) {
        if (ShortLog.IDENTITY.pattern().matcher(line).find()) {
            return line.contains(cluster) ? Sign.OWN_CLUSTER : Sign.OTHER_CLUSTER;
        }
        return names.stream().anyMatch(line::contains) ? Sign.OWN_FILE : Sign.NODE;
    }
}
