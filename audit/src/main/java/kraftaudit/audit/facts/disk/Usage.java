package kraftaudit.audit.facts.disk;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.DiskUsage;
import kraftaudit.audit.DiskUsage.Kind;
import kraftaudit.audit.DiskUsage.Obstacle;
import kraftaudit.audit.DiskUsage.Row;
import kraftaudit.audit.DiskUsage.Why;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.replicas.Fate;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.FolderName;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.reader.space.DirectoryFiles;
import kraftaudit.reader.space.FileSystemSpace;
import kraftaudit.reader.space.FolderBytes;
import kraftaudit.reader.space.FolderFiles;
import kraftaudit.replay.cluster.Broker;

/** Adds up the log directories of one node by topic and kind. */
public final class Usage {
    private final Analysis analysis;
    private final Disks disks;
    private final NodeCopy node;
    private final BrokerSettings settings;
    private final StartTime now;

    private Usage(Analysis analysis, NodeCopy node, OptionalLong start) {
        this.analysis = analysis;
        this.node = node;
        disks = Disks.of(analysis);
        settings = new BrokerSettings(analysis, node);
        now = start.isPresent() ? new StartTime(start, true) : StartTime.ofCapture(analysis, node);
    }

    /** @param start in milliseconds since 1970; empty for the time of each node's copy */
    public static List<DiskUsage> of(Analysis analysis, OptionalLong start) {
        return analysis.nodes().stream().flatMap(node -> of(analysis, node, start).stream()).toList();
    }

    /** The log directories of one node. */
    public static List<DiskUsage> of(Analysis analysis, NodeCopy node, OptionalLong start) {
        return new Usage(analysis, node, start).directories();
    }

    private List<DiskUsage> directories() {
        Map<Disk, List<Row>> rows = new LinkedHashMap<>();
        node.disks().stream().filter(disk -> !disk.files().isEmpty()).forEach(disk -> rows.put(disk, rows(disk)));
        OptionalInt id = node.id() < 0 ? OptionalInt.empty() : OptionalInt.of(node.id());
        List<DiskUsage> all = new ArrayList<>();
        rows.forEach((disk, own) -> all.add(new DiskUsage(id, disk.label(), node.path(disk), now.millis(),
            disks.files(disk).space().map(space -> fileSystem(space, rows)), isComplete(disk), own)));
        return all;
    }

    private boolean isComplete(Disk disk) {
        if (disk.hasFolders()) {
            return !analysis.replicas().isExcerpt(node.id());
        }
        boolean isBroker = analysis.replicas().node(node.id()).filter(copy -> copy.phase() != Broker.Phase.UNREGISTERED)
            .isPresent();
        if (isBroker && disk.notes().isEmpty() && node.disks().stream().noneMatch(Disk::servedBroker)) {
            return false;
        }
        return disk.contents().offsets().files().values().stream().allMatch(file -> file.value().orElse(Map.of()).isEmpty());
    }

    private DiskUsage.FileSystem fileSystem(FileSystemSpace space, Map<Disk, List<Row>> rows) {
        long limit = rows.entrySet().stream()
            .filter(other -> disks.files(other.getKey()).space().map(FileSystemSpace::mount).equals(Optional.of(space.mount())))
            .flatMap(other -> other.getValue().stream()).mapToLong(row -> row.limitBytes().orElse(0)).reduce(0, Sums::add);
        return new DiskUsage.FileSystem(space.mount(), space.size(), space.used(), space.available(), space.freeInodes(), limit);
    }

    private List<Row> rows(Disk disk) {
        DirectoryFiles files = disks.files(disk);
        List<Disks.Folder> folders = disks.folders(disk);
        List<List<Row>> ofFolders = folders.parallelStream()
            .map(folder -> rows(files, folder, settings.of(folder.found().name().topic()))).toList();
        Map<List<Object>, List<Row>> alike = ofFolders.stream().flatMap(List::stream)
            .collect(Collectors.groupingBy(row -> List.of(row.topic(), row.kind()), LinkedHashMap::new, Collectors.toList()));
        Stream<Row> rest = Stream.of(plain(Optional.empty(), Kind.METADATA_LOG, files.metadataLogBytes(), Why.NO_RETENTION),
            plain(Optional.empty(), Kind.OTHER, files.otherBytes(), Why.NO_RETENTION));
        return Stream.concat(alike.values().stream().map(Usage::sum), rest)
            .filter(row -> row.bytes() > 0 || row.kind() == Kind.SEGMENTS)
            .sorted(Comparator.comparingLong(Row::bytes).reversed()).toList();
    }

    private List<Row> rows(DirectoryFiles directory, Disks.Folder folder, RetentionSettings topicSettings) {
        FolderFiles files = directory.of(folder.found());
        FolderBytes bytes = directory.bytes(folder.found(), files);
        Optional<String> topic = Optional.of(folder.found().name().topic());
        FolderName.Mark mark = folder.found().name().mark();
        if (mark == FolderName.Mark.DELETE) {
            return List.of(going(topic, Kind.DELETE, bytes.all(), bytes.all(), Why.REMOVED_AT_START));
        } else if (mark == FolderName.Mark.STRAY) {
            return List.of(plain(topic, Kind.STRAY, bytes.all(), Why.NOT_ASSIGNED));
        } else if (folder.replica().why().fate() == Fate.STRAY) {
            // Kafka renames such a folder. Up to 3.6 it deletes it.
            return List.of(going(topic, Kind.STRAY, bytes.all(), 0, Why.NOT_ASSIGNED));
        } else if (mark == FolderName.Mark.FUTURE) {
            return List.of(plain(topic, Kind.FUTURE, bytes.all(), Why.MOVING));
        }
        long temporary = bytes.deleted() + bytes.cleaned();
        Row segments = folder.isInUse() && !files.segments().isEmpty() ? segments(topic, folder.log(files), topicSettings)
            : going(topic, Kind.SEGMENTS, bytes.segments(), 0, Why.SETTINGS_UNKNOWN);
        long small = bytes.indexes() + bytes.other();
        Row indexes = segments.deletableAtMost() > 0 ? going(topic, Kind.INDEXES, small, 0, Why.WITH_SEGMENTS)
            : plain(topic, Kind.INDEXES, small, Why.WITH_SEGMENTS);
        return List.of(segments, indexes, going(topic, Kind.TEMPORARY, temporary, temporary, Why.REMOVED_AT_START));
    }

    private Row segments(Optional<String> topic, PartitionLog log, RetentionSettings topicSettings) {
        Retention retention = new Retention(log, topicSettings, now);
        int atLeast = retention.segments(Retention.Bound.AT_LEAST);
        int atMost = retention.segments(Retention.Bound.AT_MOST);
        List<Why> reasons = new ArrayList<>(List.of(retention.why(atLeast, atMost)));
        List<Obstacle> obstacles = new ArrayList<>(retention.obstacle().stream().toList());
        long compactable = 0;
        if (topicSettings.compacts().orElse(false) && (topicSettings.isKnown() || topicSettings.lacksCleaner())) {
            Compaction.Outcome outcome = new Compaction(log, topicSettings, now).outcome();
            compactable = outcome.cleanableBytes();
            reasons.add(outcome.why());
            outcome.obstacle().filter(any -> obstacles.isEmpty()).ifPresent(obstacles::add);
        }
        obstacles.forEach(obstacle -> reasons.add(obstacle.why()));
        return new Row(topic, Kind.SEGMENTS, 1, log.bytes(0, log.count()), log.bytes(0, atLeast), log.bytes(0, atMost),
            topicSettings.limitBytes(), topicSettings.timeLimit(), compactable, Collections.min(reasons), obstacles);
    }

    /** Bytes that stay. */
    private static Row plain(Optional<String> topic, Kind kind, long bytes, Why why) {
        return new Row(topic, kind, topic.isPresent() ? 1 : 0, bytes, 0, 0, OptionalLong.empty(), OptionalLong.empty(), 0, why,
            List.of());
    }

    /** Bytes that may all go. */
    private static Row going(Optional<String> topic, Kind kind, long bytes, long atLeast, Why why) {
        return new Row(topic, kind, 1, bytes, atLeast, bytes, OptionalLong.empty(), OptionalLong.empty(), 0, why, List.of());
    }

    private static Row sum(List<Row> rows) {
        Row first = rows.get(0);
        OptionalLong limit = rows.stream().flatMapToLong(row -> row.limitBytes().stream()).reduce(Sums::add);
        return new Row(first.topic(), first.kind(), rows.size(), rows.stream().mapToLong(Row::bytes).sum(),
            rows.stream().mapToLong(Row::deletableAtLeast).sum(), rows.stream().mapToLong(Row::deletableAtMost).sum(), limit,
            rows.stream().flatMapToLong(row -> row.retentionMs().stream()).findFirst(),
            rows.stream().mapToLong(Row::compactableBytes).sum(), Collections.min(rows.stream().map(Row::why).toList()),
            rows.stream().flatMap(row -> row.obstacles().stream()).toList());
    }
}
