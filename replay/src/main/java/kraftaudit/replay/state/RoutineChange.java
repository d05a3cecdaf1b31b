package kraftaudit.replay.state;

import kraftaudit.reader.identity.DirectoryId;

/**
 * A change of the ISR, or a clean election, in a partition that has a leader before and after it. All values of the partition are
 * known, and it has no reassignment, no eligible leaders and no leader that is recovering. Most records of a large cluster are of
 * this kind. Fast path only: each is a {@link PartitionChange}.
 *
 * <p>Do not keep it: its {@link PartitionChanges} use the object again once they are cleared.
 */
public final class RoutineChange {
    private PartitionEntity partition;
    /** The values before it, {@link Packed}. */
    private long isr;
    private long leader;
    private long leaderEpoch;
    private long partitionEpoch;
    private long replicas;
    private DirectoryId[] directories;
    /** What the record sets; {@link Packed#NONE} for what it leaves. */
    private long givenIsr;
    private long givenLeader;
    private long offset;
    private long baseOffset;
    private int epoch;
    private long timestamp;

    RoutineChange() {
    }

    /** The values that no routine change touches. */
    void setPartition(PartitionEntity changed, long itsReplicas, DirectoryId[] itsDirectories) {
        partition = changed;
        replicas = itsReplicas;
        directories = itsDirectories;
    }

    void setBefore(long itsIsr, long itsLeader, long itsLeaderEpoch, long itsPartitionEpoch) {
        isr = itsIsr;
        leader = itsLeader;
        leaderEpoch = itsLeaderEpoch;
        partitionEpoch = itsPartitionEpoch;
    }

    void setRecord(long newIsr, long newLeader, Source source) {
        givenIsr = newIsr;
        givenLeader = newLeader;
        offset = source.offset();
        baseOffset = source.baseOffset();
        epoch = source.epoch();
        timestamp = source.timestamp();
    }

    /** See {@link PartitionChange#partition}. */
    public Entity partition() {
        return partition;
    }

    /** See {@link PartitionChange#isLatest}. */
    public boolean isLatest() {
        return !partition.wasChangedAfter(offset);
    }

    /** The record. */
    public Origin at() {
        return new Origin(offset, epoch, timestamp, false);
    }

    /** The node id of the leader afterwards. */
    public int leader() {
        return Packed.toLeader(givenLeader == Packed.NONE ? leader : givenLeader);
    }

    /** How many replicas are in sync afterwards. */
    public int isrCount() {
        return Packed.count(givenIsr == Packed.NONE ? isr : givenIsr);
    }

    /** Whether a replica leaves the ISR. */
    public boolean shrinksIsr() {
        return isrCount() < Packed.count(isr);
    }

    /** How many replicas are assigned. */
    public int replicaCount() {
        return Packed.count(replicas);
    }

    /** The same with all values. */
    public PartitionChange whole() {
        PartitionState before = new PartitionState(isr, leader, leaderEpoch, partitionEpoch, replicas, directories,
            RareValues.NONE);
        return new PartitionChange(partition, before, PlainChanges.on(before, givenIsr, givenLeader), at(), baseOffset);
    }
}
