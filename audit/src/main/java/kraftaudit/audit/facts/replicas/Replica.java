package kraftaudit.audit.facts.replicas;

import java.util.List;
import java.util.Optional;
import kraftaudit.reader.identity.LeaderEpochs;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.FolderName;
import kraftaudit.reader.node.MessageCount;
import kraftaudit.reader.node.PartitionFolder;

/**
 * One folder of a partition, or an assigned replica without one.
 *
 * @param partition such as {@code orders-3}
 * @param discard   what it holds and the leader lacks
 */
public record Replica(String partition, int broker, Optional<Disk> disk, Optional<PartitionFolder> folder, Why why,
    Optional<Discard> discard) {
    /** The offsets from a fork to the end of a folder. */
    public record Discard(long from, long end, long highWatermark, MessageCount messages) {
        /** Whether something committed is among them. Without batch headers, committed offsets have to do. */
        public boolean losesCommitted() {
            return messages.committed() > 0 || messages.all().isEmpty() && committedOffsets() > 0;
        }

        /** How many of them lie below the high watermark. */
        public long committedOffsets() {
            return Math.max(0, Math.min(end, highWatermark) - from);
        }
    }

    Replica because(Why other) {
        return new Replica(partition, broker, disk, folder, other, discard);
    }

    /** With everything from an offset on counted as discarded. */
    Replica cutAt(long fork) {
        long from = Math.max(fork, log().start());
        return from >= log().end() ? this : new Replica(partition, broker, disk, folder, why,
            Optional.of(new Discard(from, log().end(), committedEnd(), MessageCount.of(folder.get(), from, committedEnd()))));
    }

    /** An empty log if there is no folder. */
    public PartitionFolder.Extent log() {
        return folder.map(PartitionFolder::log).orElse(new PartitionFolder.Extent(0, 0, true, -1));
    }

    /** Below this offset, what it holds was committed. */
    public long committedEnd() {
        return folder.isEmpty() ? 0 : Math.min(log().end(), folder.get().highWatermark().orElse(0));
    }

    private Optional<PartitionFolder.Tail> tail() {
        return folder.flatMap(PartitionFolder::tail);
    }

    private List<LeaderEpochs.Start> epochs() {
        return folder.map(PartitionFolder::epochs).orElse(List.of());
    }

    private int lastNotedEpoch() {
        return epochs().isEmpty() ? -1 : epochs().getLast().epoch();
    }

    /** The epoch of its last batch. Retention can empty a log, and then only its checkpoint file has one. */
    int reachedEpoch() {
        return log().hasRecords() || log().end() == 0 ? log().lastEpoch() : lastNotedEpoch();
    }

    /** Its end, less the offsets that a crash has taken from between its segments. */
    long reach() {
        if (folder.isEmpty() || disk.orElseThrow().isClosed() || folder.get().segments().size() < 2) {
            return log().end();
        }
        return log().end() - disk.get().lostBetweenSegments(folder.get());
    }

    long tailLength() {
        return tail().map(PartitionFolder.Tail::length).orElse(0L);
    }

    /**
     * Whether the files show which of the two goes further. Without batch headers they do if both end in the same segment, and
     * the shorter one knows no later epoch.
     */
    boolean isComparableTo(Replica other) {
        if (log().exact() && other.log().exact() || tail().isEmpty() || other.tail().isEmpty()) {
            return true;
        }
        Replica shorter = tailLength() < other.tailLength() ? this : other;
        Replica longer = shorter == this ? other : this;
        return tail().get().base() == other.tail().get().base()
            && (tailLength() == other.tailLength() || shorter.lastNotedEpoch() <= longer.lastNotedEpoch());
    }

    /** Whether its log is known to go further than that of another replica. */
    public boolean holdsMoreThan(Replica other) {
        if (!log().exact() || !other.log().exact()) {
            return isComparableTo(other) && tailLength() > other.tailLength();
        }
        return reachedEpoch() != other.reachedEpoch() ? reachedEpoch() > other.reachedEpoch() : reach() > other.reach();
    }

    /** Whether the broker takes this folder for the partition, once it starts. */
    public boolean isServed() {
        return folder.isPresent() && folder.get().name().mark() == FolderName.Mark.NONE && why.fate() != Fate.STRAY
            && why != Why.WRONG_NAME && why != Why.NOT_IN_LOG_DIRS;
    }

    /** Whether batches lie behind the end that a start gives its log. */
    public boolean hasHole() {
        return folder.filter(found -> found.has(PartitionFolder.Flaw.Type.HOLE)).isPresent();
    }

    /** The last part of the folder's name. */
    public String folderName() {
        return folder.map(found -> found.file().ownName()).orElse(why == Why.BAD_NAME ? partition : "");
    }

    /** The folder's name in the capture. */
    public String place() {
        return disk.map(found -> found.label() + "/").orElse("") + folderName();
    }
}
