package kraftaudit.audit.facts.replicas;

import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.identity.ServerSettings;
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
    /** How many folders Kafka would load for each partition and mark. */
    private final Map<String, Integer> folderCounts = new HashMap<>();
    /** The directories of which the copy has only some folders. */
    private final Set<Disk> partlyCopied = new HashSet<>();
    /** The directories that log.dirs leaves out. */
    private final List<Disk> outside;
    /** The partitions whose *-future folder lies in the directory that the metadata names. */
    private final Set<String> promoted = new HashSet<>();
    private final Map<Disk, Boolean> offline = new IdentityHashMap<>();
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
                if (!outside.contains(disk)) {
                    metadata.partition(folder).filter(this::isAssigned).ifPresent(partition -> count(disk, folder, partition));
                }
            }
        }
        broker.node().disks().stream().filter(disk -> isPartlyCopied(disk, here)).forEach(partlyCopied::add);
    }

    private void count(Disk disk, PartitionFolder folder, Entity partition) {
        folderCounts.merge(key(folder, folder.name().mark()), 1, Integer::sum);
        if (folder.name().mark() == FolderName.Mark.FUTURE && disk.id().isPresent() && disk.id().equals(directory(partition))) {
            promoted.add(folder.name().partition());
        }
    }

    /** A listing has every folder unless it is damaged. A plain copy is partial if it lacks most of what its checkpoints name. */
    private static boolean isPartlyCopied(Disk disk, Set<String> copiedPartitions) {
        if (disk.contents().badListing().isPresent()) {
            return true;
        } else if (disk.contents().listed()) {
            return false;
        }
        Set<String> noted = new HashSet<>();
        disk.contents().offsets().files().values().forEach(file -> noted.addAll(file.value().orElse(Map.of()).keySet()));
        long present = noted.stream().filter(copiedPartitions::contains).count();
        long missing = noted.size() - present;
        return missing >= FEWEST_LEFT_OUT && missing > present;
    }

    /** Kafka loads no partition from a metadata.log.dir that is not also in log.dirs. */
    private boolean isOnlyForMetadata(Disk disk) {
        Optional<ServerSettings> given = broker.node().settings();
        if (!disk.hasFolders() || given.isEmpty() || !given.get().has("metadata.log.dir")) {
            return false;
        }
        ServerSettings settings = given.get();
        Optional<String> path = broker.node().path(disk);
        boolean isMetadataLogDir = path.isPresent() && settings.directories().indexOf(path.get()) == 0;
        List<String> logDirs = settings.list(settings.has("log.dirs") ? "log.dirs" : "log.dir");
        return isMetadataLogDir && !logDirs.contains(path.get()) && !logDirs.contains(path.get() + "/");
    }

    BrokerCopy broker() {
        return broker;
    }

    /** Whether so many folders are missing that they were probably left out of the copy. */
    boolean isExcerpt() {
        return !partlyCopied.isEmpty();
    }

    private static String key(PartitionFolder folder, FolderName.Mark mark) {
        return folder.name().partition() + "/" + mark;
    }

    private boolean isAssigned(Entity partition) {
        return partition.partitionState().replicas().has(broker.id());
    }

    Why of(Disk disk, PartitionFolder folder) {
        Why why = ofStopped(disk, folder);
        // Between online directories, a second folder may only mean that the partition was moved while it was copied.
        boolean isLeftBehind = why == Why.TWICE && isOffline(disk);
        return broker.changing() && !isLeftBehind && !holdsWhileRunning(why, folder) ? Why.CHANGING : why;
    }

    /** Whether Kafka has taken a directory offline, or does so when it loads it. */
    synchronized boolean isOffline(Disk disk) {
        return offline.computeIfAbsent(disk, this::showsFailure);
    }

    /** Kafka gives up a directory with a file that it cannot parse, and releases the lock of any directory that has failed. */
    private boolean showsFailure(Disk disk) {
        boolean isUnlocked = wasSeen(disk, CopyNotes.Kafka.STOPPED)
            && broker.node().disks().stream().anyMatch(other -> wasSeen(other, CopyNotes.Kafka.RUNNING));
        boolean hasBadCheckpoint = disk.contents().offsets().files().values().stream()
            .anyMatch(file -> !file.notRead() && file.value().isEmpty());
        return isUnlocked || hasBadCheckpoint
            || disk.contents().folders().stream().anyMatch(folder -> folder.has(PartitionFolder.Flaw.Type.MALFORMED));
    }

    private static boolean wasSeen(Disk disk, CopyNotes.Kafka kafka) {
        return disk.notes().filter(notes -> notes.kafka() == kafka).isPresent();
    }

    /** Kafka writes partition.metadata before the first batch, and renames its small files into place. */
    private static boolean holdsWhileRunning(Why why, PartitionFolder folder) {
        return switch (why) {
            case ALREADY_STRAY, MARKED_DELETED, WRONG_NAME, NOT_IN_LOG_DIRS -> true;
            case MALFORMED_FILE -> folder.log().hasRecords();
            case NO_TOPIC_ID -> folder.highWatermark().orElse(0) > 0;
            default -> why.fate() == Fate.KEPT || why.fate() == Fate.UNKNOWN;
        };
    }

    private Why ofStopped(Disk disk, PartitionFolder folder) {
        FolderName.Mark mark = folder.name().mark();
        boolean hasFolderInLogDirs = folderCounts.containsKey(key(folder, FolderName.Mark.NONE));
        if (isOnlyForMetadata(disk) || outside.contains(disk) && hasFolderInLogDirs) {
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
        Optional<Entity> partition = metadata.partition(folder).filter(this::isAssigned);
        return partition.isPresent() ? ofAssigned(disk, folder, partition.get()) : metadata.whyUnwanted(folder);
    }

    private Why ofAssigned(Disk disk, PartitionFolder folder, Entity partition) {
        FolderName.Mark mark = folder.name().mark();
        if (partition.isNamed() && !partition.topic().name().equals(folder.name().topic())) {
            return Why.WRONG_NAME;
        } else if (folderCounts.getOrDefault(key(folder, mark), 1) > 1) {
            return Why.TWICE;
        } else if (mark == FolderName.Mark.NONE && promoted.contains(folder.name().partition())) {
            return Why.REPLACED_BY_FUTURE;
        } else if (mark == FolderName.Mark.FUTURE) {
            boolean hasCurrentFolder = folderCounts.containsKey(key(folder, FolderName.Mark.NONE));
            return hasCurrentFolder || disk.id().equals(directory(partition)) ? Why.MOVING : Why.NOT_COMPARED;
        } else if (folder.has(PartitionFolder.Flaw.Type.TORN) || folder.has(PartitionFolder.Flaw.Type.BAD_HEADER)) {
            return Why.DAMAGED_END;
        }
        return folder.has(PartitionFolder.Flaw.Type.UNTRIMMED_INDEX) && metadata.expires(partition, broker.node())
            ? Why.EXPIRES : Why.IN_USE;
    }

    /** Whether the segments of a folder are gone from the node, and not only left out of the copy. */
    boolean isEmptied(PartitionFolder folder) {
        return hasSegments && folder.segments().isEmpty() && folder.flaws().isEmpty() && !broker.changing();
    }

    /** @param setAside whether a folder of the partition is here, which the broker does not take */
    Why withoutFolder(Entity partition, boolean setAside) {
        if (!setAside && !wouldHaveBeenCopied(partition)) {
            return Why.NOT_COPIED;
        }
        return broker.changing() ? Why.CHANGING : Why.FOLLOWS_WITHOUT_FOLDER;
    }

    private boolean wouldHaveBeenCopied(Entity partition) {
        for (Disk disk : broker.node().disks()) {
            if (belongsOn(disk, partition)) {
                return !partlyCopied.contains(disk);
            }
        }
        return broker.whole() && partlyCopied.isEmpty();
    }

    /** Where the metadata names no directory, a line in its checkpoint of high watermarks does. */
    private boolean belongsOn(Disk disk, Entity partition) {
        Optional<DirectoryId> assigned = directory(partition);
        if (assigned.isPresent()) {
            return disk.id().equals(assigned);
        }
        return disk.contents().offsets().highWatermark(partition.name()).isPresent();
    }

    private Optional<DirectoryId> directory(Entity partition) {
        PartitionState state = partition.partitionState();
        return IntStream.range(0, Math.min(state.replicas().count(), state.directories().size()))
            .filter(i -> state.replicas().get(i) == broker.id()).mapToObj(state.directories()::get).filter(id -> !id.isReserved())
            .findFirst();
    }
}
