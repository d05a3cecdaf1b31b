package kraftaudit.reader.collect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.reader.capture.FileNames;
import kraftaudit.reader.capture.SystemReason;
import kraftaudit.reader.collect.LastRound.Node;
import kraftaudit.reader.collect.Notice.Kind;
import kraftaudit.reader.stored.StoredFiles;

/** Adds what is new in a node's files to a folder, one round at a time. It only reads Kafka's files, and locks none of them. */
public final class Collector implements AutoCloseable {
    /** Hashing this takes about a second, so sealing does not hold up the next round. */
    private static final long HASHED_PER_ROUND = 1L << 26;
    /** Kafka can rename or truncate a file while it is read. */
    private static final int ATTEMPTS = 3;
    /** Rotation keeps a text log for much longer than this. */
    private static final Duration TEXT_LOG_INTERVAL = Duration.ofSeconds(10);
    /** Kafka's jars only change in an upgrade. */
    private static final Duration JAR_INTERVAL = Duration.ofMinutes(10);

    private final List<Path> paths;
    private final Optional<Path> logs;
    private final Destination destination;
    private final Map<Path, DirectoryFollower> followers = new HashMap<>();
    private final List<Notice> notices = new ArrayList<>();
    private final Map<Path, TextLogFollower> textLogs = new HashMap<>();
    private final LogFolders logFolders;
    private final Sources sources;
    private final Sealer sealer;
    private final SortedMap<String, Node> nodes = new TreeMap<>();
    private Instant textLogsRead = Instant.EPOCH;
    private Instant jarsRead = Instant.EPOCH;
    /** It lasts until the text logs are read again. */
    private Optional<Notice> textLogFailure = Optional.empty();
    private Optional<StateChanges> stateChanges = Optional.empty();
    private boolean hasWarned;
    private boolean hasMissedTextLogs;
    private boolean follows;

    /** The folder cannot be used, and nothing was collected. */
    public static final class Refused extends Exception {
        private static final long serialVersionUID = 1L;

        Refused(String reason) {
            super(reason);
        }
    }

    /** @param keepFree the bytes to leave free on the file system of the evidence; empty for the default */
    public Collector(Path into, List<Path> paths, Optional<Path> logs, Optional<Long> keepFree) throws IOException, Refused {
        this(into, paths, logs, new Space(resolved(into), keepFree));
    }

    Collector(Path into, List<Path> paths, Optional<Path> logs, Space space) throws IOException, Refused {
        this.paths = paths.stream().map(path -> path.toAbsolutePath().normalize())
            .map(path -> path.endsWith(FileNames.METADATA_FOLDER) ? path.getParent() : path).toList();
        this.logs = logs;
        Path root = resolved(into);
        refuseAmongInput(into, root);
        destination = new Destination(root, space);
        sources = new Sources(this.paths, notices::add);
        logFolders = new LogFolders(this.paths);
        try {
            if (!destination.tryLock()) {
                throw new Refused("another collector is writing to " + into + "; give each node a folder of its own");
            }
            sealer = new Sealer(destination, notices::add);
            Optional<LastRound> before = LastRound.of(destination.load(LastRound.FILE));
            before.ifPresent(round -> round.nodes().forEach(node -> nodes.put(node.name(), node)));
            hasWarned = before.flatMap(LastRound::disk).filter(LastRound.Disk::isShared).isPresent();
        } catch (IOException | Refused failure) {
            destination.close();
            throw failure;
        }
    }

    /** Kafka does not start if its log directory has a folder that is not a partition. */
    private void refuseAmongInput(Path into, Path root) throws IOException, Refused {
        if (Files.exists(root) && !Files.isDirectory(root)) {
            throw new Refused(into + " is a file; give a folder");
        }
        for (Path above = root; above != null; above = above.getParent()) {
            if (Sources.isLogDirectory(above)) {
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

    /** A single run. A failure is among the notices, and does not keep the other directories or later rounds from working. */
    public List<Notice> collect(Instant now) {
        return round(Long.MAX_VALUE, now);
    }

    /** One of many rounds. The first one repeats the hash of the last seal, in case a kill kept it from being printed. */
    public List<Notice> follow(Instant now) {
        if (!follows) {
            sealer.announce();
        }
        follows = true;
        return round(HASHED_PER_ROUND, now);
    }

    /** From the next round on, it also notices between two rounds that a node stops being the leader. */
    public void watchElections() {
        try {
            stateChanges = Optional.of(new StateChanges(destination.root().getFileSystem().newWatchService()));
        } catch (IOException failure) {
            cannotWatch(failure);
        }
    }

    private void watch(Path directory, DirectoryFollower follower) {
        try {
            if (stateChanges.isPresent()) {
                stateChanges.get().watch(directory, follower.terms());
            }
        } catch (IOException failure) {
            cannotWatch(failure);
        }
    }

    private void cannotWatch(IOException failure) {
        notices.add(new Notice(Kind.EVENT, "warning: the system does not report changes of quorum-state ("
            + SystemReason.of(failure) + "), so `check` will need text logs for more elections"));
    }

    /** A round that includes the text logs, however recently they were read. */
    public List<Notice> collectLast(Instant now) {
        textLogsRead = Instant.EPOCH;
        return round(0, now);
    }

    private List<Notice> round(long hashBudget, Instant now) {
        SortedMap<String, Path> directories = sources.find(nodes);
        Optional<Notice> ofSearch = failureFrom(0);
        Map<String, Optional<Notice>> failures = trackNodes(directories, ofSearch);
        compareFileSystems(directories.values());
        Map<String, YearMonth> months = new HashMap<>();
        directories.forEach((name, directory) -> {
            int first = notices.size();
            collect(name, directory, now).ifPresent(month -> months.put(name, month));
            failures.put(name, failureFrom(first));
        });
        collectJars(directories, months, now);
        int first = notices.size();
        if (!nodes.containsKey("") && areTextLogsDue(now)) {
            collectTextLogs(directories.isEmpty() ? failures.keySet() : directories.keySet(), directories, now);
            textLogFailure = failureFrom(first);
        }
        if (!months.isEmpty() && months.size() == directories.size()) {
            seal(months, hashBudget, now);
        }
        Optional<Notice> common = ofSearch.or(() -> failureFrom(first)).or(() -> textLogFailure);
        failures.forEach((name, own) -> nodes.put(name, nodes.get(name).after(own.or(() -> common), now)));
        saveStatus(now);
        List<Notice> all = notices.stream().distinct().toList();
        notices.clear();
        return all;
    }

    private Optional<Notice> failureFrom(int index) {
        return notices.stream().skip(index).filter(notice -> notice.kind() == Kind.FAILURE).findFirst();
    }

    /** Adds the nodes that were found, and returns a failure for each one that should have been found too. */
    private Map<String, Optional<Notice>> trackNodes(Map<String, Path> directories, Optional<Notice> ofSearch) {
        directories.forEach((name, directory) -> {
            Node node = nodes.getOrDefault(name, Node.unseen(name, "")).at(directory);
            nodes.values().removeIf(old -> old.name().isEmpty() || old.source().equals(node.source()));
            nodes.put(name, node);
        });
        if (nodes.isEmpty()) {
            nodes.put("", Node.unseen("", ""));
        }
        Map<String, Optional<Notice>> failures = new HashMap<>();
        for (Node node : nodes.values()) {
            if (directories.isEmpty() || sources.includes(node) && !directories.containsKey(node.name())) {
                Notice failure = ofSearch.orElse(new Notice(Kind.FAILURE, whyAbsent(node, directories.isEmpty())));
                notices.add(failure);
                failures.put(node.name(), Optional.of(failure));
            }
        }
        return failures;
    }

    private String whyAbsent(Node node, boolean foundNothing) {
        if (foundNothing) {
            return "no PATH has a folder " + FileNames.METADATA_FOLDER
                + "; give metadata.log.dir, or else the first folder of log.dirs";
        }
        return node.source() + " no longer has a metadata log; if that node was retired, stop the collector and delete "
            + destination.root().resolve(StoredFiles.COLLECTOR_WORK_FOLDER).resolve(LastRound.FILE);
    }

    private void compareFileSystems(Collection<Path> directories) {
        Stream.of(paths.stream(), directories.stream(), logs.stream()).flatMap(folders -> folders)
            .forEach(destination.space()::compareWith);
        if (destination.space().isShared() && !hasWarned) {
            hasWarned = true;
            notices.add(new Notice(Kind.EVENT, "warning: " + destination.root() + " shares a file system with Kafka, which halts "
                + "if that fills up. The collector leaves a reserve (--keep-free), but a separate volume is safer"));
        }
    }

    /** Returns the month of the node's copy, if that has caught up. */
    private Optional<YearMonth> collect(String name, Path directory, Instant now) {
        DirectoryFollower follower =
            followers.computeIfAbsent(directory, source -> new DirectoryFollower(destination, source, notices::add));
        for (int attempt = 1; true; attempt++) {
            try {
                CollectedCopy copy = follower.collect(nodes.get(name).newest(), now);
                nodes.put(name, nodes.get(name).caughtUp(copy.newest(), now));
                watch(directory, follower);
                return destination.monthOf(copy.directory());
            } catch (IOException failure) {
                if (attempt == ATTEMPTS || failure instanceof Space.NoRoom) {
                    notices.add(Notice.failure(directory, failure));
                    return Optional.empty();
                }
            }
        }
    }

    /** Each month gets them, because it can be checked alone. Without them, the evidence itself is still whole. */
    private void collectJars(Map<String, Path> directories, Map<String, YearMonth> months, Instant now) {
        if (Duration.between(jarsRead, now).abs().compareTo(JAR_INTERVAL) < 0 && Months.of(jarsRead).equals(Months.of(now))) {
            return;
        }
        months.forEach((name, month) -> {
            jarsRead = now;
            try {
                Installation.collect(directories.get(name), paths, destination, destination.folder(month).resolve("libs"));
            } catch (IOException failure) {
                notices.add(new Notice(Kind.EVENT, "warning: could not copy Kafka's jars (" + SystemReason.of(failure)
                    + "), so the cluster id check can be undecided"));
            }
        });
    }

    /** Around the end of a month they are read in every round, so that the month gets its last lines. */
    private boolean areTextLogsDue(Instant now) {
        return Duration.between(textLogsRead, now).abs().compareTo(TEXT_LOG_INTERVAL) >= 0
            || !Months.of(textLogsRead).equals(Months.of(now.plus(TEXT_LOG_INTERVAL)));
    }

    /** The logs of a single node lie beside its copies, which tells a reader whose they are. */
    private void collectTextLogs(Set<String> names, Map<String, Path> directories, Instant now) {
        textLogsRead = now;
        String inMonth = names.size() == 1 ? names.iterator().next() + "/logs" : "logs";
        Map<Path, Optional<Instant>> wanted = new LinkedHashMap<>();
        logs.ifPresentOrElse(folder -> wanted.put(folder, Optional.empty()),
            () -> findTextLogs(directories.values(), now).forEach((folder, since) -> wanted.put(folder, Optional.of(since))));
        List<Path> collected = new ArrayList<>();
        wanted.forEach((source, shortSince) -> {
            try {
                if (!textLogs.containsKey(source)) {
                    textLogs.put(source, new TextLogFollower(destination, source, shortSince, notices::add));
                }
                textLogs.get(source).collect(inMonth, now);
                collected.add(source);
            } catch (IOException failure) {
                notices.add(Notice.failure(source, failure));
            }
        });
        directories.forEach((name, directory) -> noteTextLog(name, directory, collected, now));
    }

    private Map<Path, Instant> findTextLogs(Collection<Path> directories, Instant now) {
        List<Path> earlier = nodes.values().stream().flatMap(node -> node.lastTextLog().stream())
            .map(log -> log.file().getParent()).toList();
        Map<Path, Instant> found = logFolders.find(directories, earlier, now);
        if (!directories.isEmpty() && found.isEmpty() != hasMissedTextLogs) {
            hasMissedTextLogs = found.isEmpty();
            notices.add(new Notice(Kind.EVENT, hasMissedTextLogs ? "found no text log of this node. " + LogFolders.ADVICE
                : "has now found the text logs of this node in " + found.keySet().iterator().next()));
        }
        return found;
    }

    /** A node can do without a text log by design, so only the loss of one is a failure. */
    private void noteTextLog(String name, Path directory, List<Path> collected, Instant now) {
        List<Path> own = collected.stream().filter(folder -> logs.isPresent() || logFolders.belongsTo(folder, directory))
            .toList();
        TextLogStatus status = TextLogStatus.of(own, directory, nodes.get(name).lastTextLog(), now);
        nodes.put(name, nodes.get(name).with(status));
        if (status.isLost()) {
            notices.add(new Notice(Kind.FAILURE, "lost the text log of " + name + ": " + status.lack().orElseThrow()));
        }
    }

    /** The last month also waits a while for its text logs, and for a node that this round did not see. */
    private void seal(Map<String, YearMonth> months, long hashBudget, Instant now) {
        YearMonth inUse = Collections.min(months.values());
        YearMonth last = inUse.minusMonths(1);
        boolean lacksNode = nodes.values().stream().filter(node -> !months.containsKey(node.name()))
            .flatMap(node -> node.newest().stream()).anyMatch(record -> record.time().isBefore(Months.end(last)));
        boolean waits = (lacksNode || textLogFailure.isPresent()) && !Months.isOverdue(last, now);
        try {
            sealer.sealBefore(waits ? last : inUse, hashBudget, now);
        } catch (IOException failure) {
            notices.add(Notice.failure(destination.root(), failure));
        }
    }

    private void saveStatus(Instant now) {
        Space space = destination.space();
        LastRound.Disk disk = new LastRound.Disk(space.free(), space.reserve(), space.isShared());
        try {
            destination.saveStatus(new LastRound(now, follows, Optional.of(disk), List.copyOf(nodes.values())));
        } catch (IOException failure) {
            if (failureFrom(0).isEmpty()) {
                notices.add(Notice.failure(destination.root(), failure));
            }
        }
    }

    @Override
    public void close() throws IOException {
        try (destination) {
            if (stateChanges.isPresent()) {
                stateChanges.get().close();
            }
        }
    }
}
