package kraftaudit.reader.collect;

import java.io.IOException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import kraftaudit.reader.capture.FileNames;
import kraftaudit.reader.collect.Notice.Kind;

/** Finds the log directories that Kafka uses below the PATHs. A node has one metadata log, so any other is a leftover. */
final class Sources {
    /** How far below a PATH a log directory can be. */
    private static final int DEPTH = 2;
    private static final Pattern BACKUP = Pattern.compile("(?i).+[._-](old|bak|backup|orig)[._0-9-]*");
    /** A directory that was moved aside can have a few records that the collector did not see. */
    private static final Duration CLEARLY_NEWER = Duration.ofMinutes(1);

    private final List<Path> paths;
    private final Consumer<Notice> notices;
    private final Set<Path> skipped = new HashSet<>();
    private final Map<Path, Scanned> scanned = new HashMap<>();

    /** A log that need not be read again until the lengths of its segments change. */
    private record Scanned(List<Long> lengths, Instant newest) {
    }

    Sources(List<Path> paths, Consumer<Notice> notices) {
        this.paths = paths;
        this.notices = notices;
    }

    static boolean isLogDirectory(Path folder) {
        return Files.exists(folder.resolve(NodeState.META_PROPERTIES)) || Files.exists(folder.resolve(FileNames.METADATA_FOLDER));
    }

    static boolean isOfSystem(Path folder) {
        return folder.endsWith("lost+found") || folder.getFileName().toString().startsWith(".");
    }

    boolean includes(LastRound.Node node) {
        return paths.stream().anyMatch(Path.of(node.source())::startsWith);
    }

    /** The directory of each node, by the name of the node's folder. */
    SortedMap<String, Path> find(Map<String, LastRound.Node> known) {
        SortedSet<Path> found = new TreeSet<>();
        Map<Path, IOException> unreadable = new TreeMap<>();
        paths.forEach(path -> search(path, DEPTH, found, unreadable));
        unreadable.forEach((folder, failure) -> {
            boolean hidesNode = known.values().stream().anyMatch(node -> Path.of(node.source()).startsWith(folder));
            if (paths.contains(folder) || hidesNode || found.isEmpty() && !isOfSystem(folder)) {
                notices.accept(Notice.failure(folder, failure));
            }
        });
        SortedMap<String, Path> chosen = new TreeMap<>();
        for (Path directory : found) {
            try {
                String name = NodeState.of(directory).folderName();
                LastRound.Node node = known.getOrDefault(name, LastRound.Node.unseen(name, ""));
                chosen.put(name, chosen.containsKey(name) ? inUse(chosen.get(name), directory, node) : directory);
            } catch (IOException failure) {
                notices.accept(Notice.failure(directory, failure));
            }
        }
        return chosen;
    }

    private void search(Path folder, int depth, Set<Path> found, Map<Path, IOException> unreadable) {
        try {
            folder.getFileSystem().provider().checkAccess(folder, AccessMode.EXECUTE);
            boolean hasLog = Files.isDirectory(folder.resolve(FileNames.METADATA_FOLDER));
            if (hasLog && !paths.contains(folder) && BACKUP.matcher(folder.getFileName().toString()).matches()) {
                skip(folder, "it is named like a backup; if Kafka uses it, give it as the PATH");
            } else if (hasLog) {
                found.add(folder);
            } else if (depth > 0 && !isLogDirectory(folder)) {
                Months.folders(folder).forEach(entry -> search(entry, depth - 1, found, unreadable));
            }
        } catch (IOException failure) {
            unreadable.put(folder, failure);
        }
    }

    /** Of two directories with one node id, the one that was followed so far stays until the other has newer records. */
    private Path inUse(Path first, Path second, LastRound.Node node) throws IOException {
        Path usual = second.toString().equals(node.source()) ? second : first;
        Path other = usual.equals(first) ? second : first;
        Instant ofOther = newest(other);
        Instant collected = node.newest().map(NewestRecord::time).orElse(Instant.MIN);
        Duration lead = usual.toString().equals(node.source()) ? CLEARLY_NEWER : Duration.ZERO;
        if (ofOther.isAfter(collected.plus(lead)) && ofOther.isAfter(newest(usual).plus(lead))) {
            skip(usual, other + " has the same node id and newer records");
            return other;
        }
        boolean isWritten = node.goodRound().filter(ofOther::isAfter).isPresent();
        if (isWritten && !NodeState.of(other).identity().equals(NodeState.of(usual).identity())) {
            notices.accept(new Notice(Kind.FAILURE, other + " is in use but not collected, because " + usual
                + " has the same node id; give each a collector and a folder of its own"));
        } else {
            skip(other, usual + " has the same node id and is in use");
        }
        return usual;
    }

    private Instant newest(Path directory) throws IOException {
        LogListing log = LogListing.of(directory);
        List<Long> lengths = log.segments().values().stream().map(file -> file.toFile().length()).toList();
        if (!scanned.containsKey(directory) || !scanned.get(directory).lengths().equals(lengths)) {
            scanned.put(directory, new Scanned(lengths, NewestRecord.in(log).map(NewestRecord::time).orElse(Instant.MIN)));
        }
        return scanned.get(directory).newest();
    }

    private void skip(Path directory, String why) {
        if (skipped.add(directory)) {
            notices.accept(new Notice(Kind.EVENT, directory + ": skipped, because " + why));
        }
    }
}
