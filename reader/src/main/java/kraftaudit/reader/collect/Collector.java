package kraftaudit.reader.collect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import kraftaudit.reader.capture.FileNames;
import kraftaudit.reader.collect.Notice.Kind;

/** Adds what is new in a node's files to a folder, one round at a time. It only reads Kafka's files, and locks none of them. */
public final class Collector implements AutoCloseable {
    /** How far below a PATH a log directory can be. */
    private static final int DEPTH = 2;
    /** Kafka can rename or truncate a file while it is read. */
    private static final int ATTEMPTS = 3;
    /** Rotation keeps a text log for much longer than this. */
    private static final Duration TEXT_LOG_INTERVAL = Duration.ofSeconds(10);

    private final List<Path> paths;
    private final Optional<Path> logs;
    private final Destination destination;
    private final Map<Path, DirectoryFollower> followers = new HashMap<>();
    private final Set<Notice> notices = new LinkedHashSet<>();
    private final Optional<TextLogFollower> textLogs;
    private Instant textLogsRead = Instant.EPOCH;

    /** The folder cannot be used, and nothing was collected. */
    public static final class Refused extends Exception {
        private static final long serialVersionUID = 1L;

        Refused(String reason) {
            super(reason);
        }
    }

    /** @param logs the folder with Kafka's text logs, if they are wanted */
    public Collector(Path into, List<Path> paths, Optional<Path> logs) throws IOException, Refused {
        this.paths = paths.stream().map(path -> path.toAbsolutePath().normalize())
            .map(path -> path.endsWith(FileNames.METADATA_FOLDER) ? path.getParent() : path).toList();
        this.logs = logs;
        Path root = resolved(into);
        refuseAmongInput(into, root);
        destination = new Destination(root);
        textLogs = logs.map(folder -> new TextLogFollower(destination, folder, notices::add));
        if (!destination.tryLock()) {
            destination.close();
            throw new Refused("another collector is writing to " + into + "; give each node a folder of its own");
        }
    }

    /** Kafka does not start if its log directory has a folder that is not a partition. */
    private void refuseAmongInput(Path into, Path root) throws IOException, Refused {
        if (Files.exists(root) && !Files.isDirectory(root)) {
            throw new Refused(into + " is a file; give a folder");
        }
        for (Path above = root; above != null; above = above.getParent()) {
            if (isLogDirectory(above)) {
                throw new Refused(into + " is inside the log directory " + above + "; choose a folder outside of it");
            }
        }
        for (Path path : Stream.concat(paths.stream(), logs.stream()).toList()) {
            if (root.startsWith(resolved(path)) || resolved(path).startsWith(root)) {
                throw new Refused(into + " overlaps the input " + path + "; choose a separate folder");
            }
        }
    }

    /** Without symbolic links, as far as the path exists. */
    private static Path resolved(Path path) throws IOException {
        Path absolute = path.toAbsolutePath();
        if (Files.exists(absolute) || absolute.getParent() == null) {
            return absolute.toRealPath();
        }
        return resolved(absolute.getParent()).resolve(absolute.getFileName()).normalize();
    }

    private static boolean isLogDirectory(Path folder) {
        return Files.exists(folder.resolve(NodeState.META_PROPERTIES)) || Files.exists(folder.resolve(FileNames.METADATA_FOLDER));
    }

    /** One round. A failure is among the notices, and does not keep the other directories or later rounds from working. */
    public List<Notice> collect(Instant now) {
        notices.clear();
        SortedSet<Path> directories = new TreeSet<>();
        for (Path path : paths) {
            try {
                find(path, DEPTH, directories);
            } catch (IOException failure) {
                notices.add(Notice.failure(path, failure));
            }
        }
        if (directories.isEmpty() && notices.isEmpty()) {
            notices.add(new Notice(Kind.FAILURE, "no PATH has a folder " + FileNames.METADATA_FOLDER
                + "; give metadata.log.dir, or else the first folder of log.dirs"));
        }
        directories.forEach(directory -> collect(directory, now));
        if (logs.isPresent() && Duration.between(textLogsRead, now).abs().compareTo(TEXT_LOG_INTERVAL) >= 0
            && !followers.isEmpty()) {
            collectTextLogs(logs.get());
            textLogsRead = now;
        }
        return List.copyOf(notices);
    }

    /** A round that includes the text logs, however recently they were read. */
    public List<Notice> collectLast(Instant now) {
        textLogsRead = Instant.EPOCH;
        return collect(now);
    }

    private static void find(Path folder, int depth, Set<Path> found) throws IOException {
        if (Files.isDirectory(folder.resolve(FileNames.METADATA_FOLDER))) {
            found.add(folder);
        } else if (depth > 0 && !isLogDirectory(folder)) {
            try (Stream<Path> entries = Files.list(folder)) {
                for (Path entry : entries.filter(Files::isDirectory).filter(Files::isReadable).toList()) {
                    find(entry, depth - 1, found);
                }
            }
        }
    }

    private void collect(Path directory, Instant now) {
        DirectoryFollower follower =
            followers.computeIfAbsent(directory, source -> new DirectoryFollower(destination, source, notices::add));
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            try {
                follower.collect(now);
                return;
            } catch (IOException failure) {
                if (attempt == ATTEMPTS) {
                    notices.add(Notice.failure(directory, failure));
                }
            }
        }
    }

    /** The logs of a single node lie beside its copies, which tells a reader whose they are. */
    private void collectTextLogs(Path folder) {
        try {
            textLogs.get().collect(followers.size() == 1 ? followers.values().iterator().next().nodeFolder() + "/logs" : "logs");
        } catch (IOException failure) {
            notices.add(Notice.failure(folder, failure));
        }
    }

    @Override
    public void close() throws IOException {
        destination.close();
    }
}
