package kraftaudit.audit.replicas;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.FolderName;
import kraftaudit.reader.node.PartitionFolder;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.PartitionState;

/** What one broker does with each of its folders while it loads them, before it has spoken to another broker. */
final class FolderSorting {
    /** If fewer folders are missing, nobody picked the rest for the capture. */
    private static final int FEWEST_LEFT_OUT = 4;

    private final BrokerCopy broker;
    private final Metadata metadata;
    private final Map<String, Integer> names = new HashMap<>();
    private final Set<Disk> picked = new HashSet<>();
    /** The directories that log.dirs leaves out. */
    private final List<Disk> outside;
    /** The partitions whose *-future folder lies in the directory that the metadata names. */
    private final Set<String> promoted = new HashSet<>();
    private boolean hasSegments;

    FolderSorting(BrokerCopy broker, Metadata metadata) {
        this.broker = broker;
        this.metadata = metadata;
        outside = broker.node().disks().stream()
            .filter(disk -> broker.node().isOutsideLogDirs(disk) || isOnlyForMetadata(disk)).toList();
        Set<String> here = new HashSet<>();
        for (Disk disk : broker.node().disks()) {
            for (PartitionFolder folder : disk.contents().folders()) {
                here.add(folder.name().partition());
                hasSegments |= !folder.segments().isEmpty();
                Optional<Entity> assigned = metadata.partition(folder).filter(this::isAssigned);
                if (assigned.isPresent() && !outside.contains(disk)) {
                    names.merge(key(folder, folder.name().mark()), 1, Integer::sum);
                    if (folder.name().mark() == FolderName.Mark.FUTURE && disk.id().isPresent()
                        && disk.id().equals(directory(assigned.get()))) {
                        promoted.add(folder.name().partition());
                    }
                }
            }
        }
        for (Disk disk : broker.node().disks()) {
            Map<Boolean, Long> noted = disk.contents().offsets().files().values().stream()
                .flatMap(file -> file.value().orElse(Map.of()).keySet().stream()).distinct()
                .collect(Collectors.partitioningBy(here::contains, Collectors.counting()));
            if (!disk.contents().listed() && noted.get(false) >= Math.max(FEWEST_LEFT_OUT, noted.get(true) + 1)
                || disk.contents().badListing().isPresent()) {
                picked.add(disk);
            }
        }
    }

    /** Kafka loads no partition from a metadata.log.dir that is not also in log.dirs. */
    private boolean isOnlyForMetadata(Disk disk) {
        return disk.hasFolders() && broker.node().settings().filter(settings -> settings.has("metadata.log.dir"))
            .filter(settings -> broker.node().path(disk).filter(path -> settings.directories().indexOf(path) == 0
                && settings.list(settings.has("log.dirs") ? "log.dirs" : "log.dir").stream()
                    .noneMatch(data -> data.equals(path) || data.equals(path + "/"))).isPresent()).isPresent();
    }

    BrokerCopy broker() {
        return broker;
    }

    /** Whether so many folders are missing that they were probably left out of the copy. */
    boolean isExcerpt() {
        return !picked.isEmpty();
    }

    private static String key(PartitionFolder folder, FolderName.Mark mark) {
        return folder.name().partition() + "/" + mark;
    }

    private boolean isAssigned(Entity partition) {
        return partition.partitionState().replicas().has(broker.id());
    }

    Why of(Disk disk, PartitionFolder folder) {
        Why why = ofStopped(disk, folder);
        // Kafka writes partition.metadata before the first batch, and renames its small files into place.
        boolean settled = why.fate() == Fate.KEPT || why.fate() == Fate.UNKNOWN || why == Why.ALREADY_STRAY
            || why == Why.MARKED_DELETED || why == Why.WRONG_NAME || why == Why.NOT_IN_LOG_DIRS
            || why == Why.MALFORMED_FILE && folder.log().hasRecords()
            || why == Why.NO_TOPIC_ID && folder.highWatermark().orElse(0) > 0;
        return broker.changing() && !settled ? Why.CHANGING : why;
    }

    private Why ofStopped(Disk disk, PartitionFolder folder) {
        FolderName.Mark mark = folder.name().mark();
        if (isOnlyForMetadata(disk) || outside.contains(disk) && names.containsKey(key(folder, FolderName.Mark.NONE))) {
            return Why.NOT_IN_LOG_DIRS;
        } else if (folder.has(PartitionFolder.Flaw.Type.MALFORMED)) {
            return Why.MALFORMED_FILE;
        } else if (mark == FolderName.Mark.STRAY || mark == FolderName.Mark.DELETE) {
            return mark == FolderName.Mark.STRAY ? Why.ALREADY_STRAY : Why.MARKED_DELETED;
        } else if (folder.has(PartitionFolder.Flaw.Type.UNREAD) || !hasSegments && folder.topicId().isEmpty()) {
            return Why.UNREAD;
        } else if (metadata.state().isEmpty()) {
            return Why.NO_METADATA;
        } else if (folder.topicId().isEmpty()) {
            return metadata.isInZooKeeperMode(broker.id()) ? Why.NO_METADATA : Why.NO_TOPIC_ID;
        }
        Optional<Entity> partition = metadata.partition(folder);
        if (partition.filter(this::isAssigned).isEmpty()) {
            return metadata.whyUnwanted(folder);
        } else if (partition.get().isNamed() && !partition.get().topic().name().equals(folder.name().topic())) {
            return Why.WRONG_NAME;
        } else if (names.getOrDefault(key(folder, mark), 1) > 1) {
            return Why.TWICE;
        } else if (mark == FolderName.Mark.NONE && promoted.contains(folder.name().partition())) {
            return Why.REPLACED_BY_FUTURE;
        } else if (mark == FolderName.Mark.FUTURE) {
            return names.containsKey(key(folder, FolderName.Mark.NONE)) || disk.id().equals(directory(partition.get()))
                ? Why.MOVING : Why.NOT_COMPARED;
        } else if (folder.has(PartitionFolder.Flaw.Type.TORN) || folder.has(PartitionFolder.Flaw.Type.BAD_HEADER)) {
            return Why.DAMAGED_END;
        }
        return folder.has(PartitionFolder.Flaw.Type.UNTRIMMED_INDEX) && metadata.expires(partition.get(), broker.node())
            ? Why.EXPIRES : Why.IN_USE;
    }

    /** Whether the segments of a folder are gone from the node, and not only left out of the copy. */
    boolean isEmptied(PartitionFolder folder) {
        return hasSegments && folder.segments().isEmpty() && folder.flaws().isEmpty() && !broker.changing();
    }

    /** @param setAside whether a folder of the partition is here, which the broker does not take */
    Why withoutFolder(Entity partition, boolean setAside) {
        Optional<DirectoryId> directory = directory(partition);
        Optional<Disk> home = broker.node().disks().stream().filter(disk -> directory.isPresent() ? disk.id().equals(directory)
            : disk.contents().offsets().highWatermark(partition.name()).isPresent()).findFirst();
        boolean looked = setAside || home.map(disk -> !picked.contains(disk)).orElse(broker.whole() && picked.isEmpty());
        return !looked ? Why.NOT_COPIED : broker.changing() ? Why.CHANGING : Why.FOLLOWS_WITHOUT_FOLDER;
    }

    private Optional<DirectoryId> directory(Entity partition) {
        PartitionState state = partition.partitionState();
        return IntStream.range(0, Math.min(state.replicas().count(), state.directories().size()))
            .filter(i -> state.replicas().get(i) == broker.id()).mapToObj(state.directories()::get).filter(id -> !id.isReserved())
            .findFirst();
    }
}
