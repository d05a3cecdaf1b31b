package kraftaudit.replay.state;

import kraftaudit.reader.identity.DirectoryId;

/**
 * A partition. A cluster can have millions of these, and changes them millions of times. So what most records change is kept in
 * plain numbers: objects would be scattered over memory, and the garbage collector would have to copy each of them.
 */
final class PartitionEntity extends Entity {
    /** Of the last record that changed values. As the first field, it is read from memory together with the hash. */
    private long lastOffset = -1;
    private final NamedEntity topic;
    /** Copied from the topic, so that most records need not read it. */
    private final long topicMost;
    private final long topicLeast;
    private final int number;

    /** The fields of its {@link PartitionState}. */
    private long isr;
    private long leader;
    private long leaderEpoch;
    private long partitionEpoch;
    private long replicas;
    private DirectoryId[] directories;
    private RareValues rare;
    private boolean deleted;
    /** The same values by name, built when a report asks for them. */
    private Values byName;

    /** The record that set all values that no later one has changed. */
    private final Origin first;
    /** The rest of the last record that changed values, with a bit for each of their slots. */
    private short lastSlots;
    private int lastEpoch;
    private long lastTime;
    /** The same for one earlier record. Two are mostly enough: one has set the leader, and one the ISR. */
    private short earlierSlots;
    private long earlierOffset;
    private int earlierEpoch;
    private long earlierTime;
    /** All other origins by slot, and last for the fields without one; null until there is one. */
    private Origin[] later;

    PartitionEntity(NamedEntity topic, int number, PartitionState state, Origin first) {
        super(topic.hashCode() + 1 + number, topic.serial(), topic.isNamed());
        DirectoryId id = (DirectoryId) topic.target().key();
        this.topic = topic;
        this.topicMost = id.mostSignificant();
        this.topicLeast = id.leastSignificant();
        this.number = number;
        this.first = first;
        reset(state);
    }

    /** A copy that belongs to a frozen topic. */
    private PartitionEntity(PartitionEntity original) {
        super(original.hashCode(), original.serial(), original.isNamed());
        this.topic = original.topic.frozen();
        this.topicMost = original.topicMost;
        this.topicLeast = original.topicLeast;
        this.number = original.number;
        this.first = original.first;
        reset(original.partitionState());
    }

    @Override
    public Kind kind() {
        return Kind.PARTITION;
    }

    @Override
    public String name() {
        return topic.name() + "-" + number;
    }

    @Override
    public Entity topic() {
        return topic;
    }

    PartitionKey key() {
        return new PartitionKey(topicMost, topicLeast, number);
    }

    boolean is(long most, long least, int partition) {
        return least == topicLeast && partition == number && most == topicMost;
    }

    boolean wasChangedAfter(long offset) {
        return lastOffset > offset;
    }

    @Override
    public int partition() {
        return number;
    }

    /** Reads every part of the object from memory, and returns any number that depends on them. */
    long fetch() {
        return hashCode() + leaderEpoch + earlierOffset + (later == null ? 0 : 1);
    }

    @Override
    public PartitionState partitionState() {
        return deleted ? PartitionState.ABSENT
            : new PartitionState(isr, leader, leaderEpoch, partitionEpoch, replicas, directories, rare);
    }

    @Override
    public Value value(String attribute) {
        return partitionState().get(attribute);
    }

    @Override
    public boolean isIncomplete() {
        return false;
    }

    @Override
    Target target() {
        return topic.target();
    }

    @Override
    Values values() {
        Values built = byName;
        if (built == null) {
            built = partitionState().values();
            byName = built;
        }
        return built;
    }

    @Override
    Origin originAt(int index) {
        return originOfSlot(PartitionState.slot(attribute(index)));
    }

    /** Also for a value that was removed. */
    Origin originOfSlot(int slot) {
        if ((lastSlots & 1 << slot) != 0) {
            return last();
        }
        if ((earlierSlots & 1 << slot) != 0) {
            return earlier();
        }
        return later == null || later[slot] == null ? first : later[slot];
    }

    private Origin last() {
        return new Origin(lastOffset, lastEpoch, lastTime, false);
    }

    private Origin earlier() {
        return new Origin(earlierOffset, earlierEpoch, earlierTime, false);
    }

    @Override
    Entity frozen() {
        PartitionEntity copy = new PartitionEntity(this);
        copy.later = later == null ? null : later.clone();
        copy.setBy(earlierSlots, earlier());
        copy.setBy(lastSlots, last());
        return copy;
    }

    /** Replaces the values and keeps their origins. */
    void reset(PartitionState state) {
        isr = state.isr;
        leader = state.leader;
        leaderEpoch = state.leaderEpoch;
        partitionEpoch = state.partitionEpoch;
        replicas = state.replicas;
        deleted = !state.exists();
        // Writing a reference makes work for the garbage collector, even if it is the same one.
        if (directories != state.directories || rare != state.rare || byName != null) {
            directories = state.directories;
            rare = state.rare;
            byName = null;
        }
    }

    boolean hasLargeIsr() {
        return isr == Packed.TOO_LARGE;
    }

    /** @param slots a bit for each slot that the record has changed, as in {@link PartitionState#slotsUnlike} */
    void setBy(int slots, Origin origin) {
        if (origin.checkpoint() || slots == 0) {
            release(slots);
            keep(slots, origin);
        } else {
            setByRecord(slots, origin.offset(), origin.epoch(), origin.timestamp());
        }
    }

    private void release(int slots) {
        lastSlots &= (short) ~slots;
        earlierSlots &= (short) ~slots;
    }

    private void setByRecord(int slots, long offset, int epoch, long timestamp) {
        release(slots);
        if (lastSlots != 0) {
            if (earlierSlots != 0) {
                keep(earlierSlots, earlier());
            }
            earlierSlots = lastSlots;
            earlierOffset = lastOffset;
            earlierEpoch = lastEpoch;
            earlierTime = lastTime;
        }
        lastSlots = (short) slots;
        lastOffset = offset;
        lastEpoch = epoch;
        lastTime = timestamp;
    }

    private void keep(int slots, Origin origin) {
        for (int left = slots; left != 0; left &= left - 1) {
            later = later == null ? new Origin[PartitionState.SLOTS + 1] : later;
            later[Integer.numberOfTrailingZeros(left)] = origin;
        }
    }

    /** Its values, with those that were set below an offset unknown. */
    PartitionState since(long offset) {
        int older = 0;
        for (int slot = 0; slot < PartitionState.SLOTS; slot++) {
            older |= originOfSlot(slot).offset() < offset ? 1 << slot : 0;
        }
        return partitionState().with(older, PartitionState.UNKNOWN, 0, 0);
    }

    /** Takes over the origins of values that were the same in an earlier state of this partition. */
    void keepOrigins(PartitionEntity earlier) {
        PartitionState state = partitionState();
        int changed = state.slotsUnlike(earlier.partitionState());
        for (int slot = 0; slot < PartitionState.SLOTS; slot++) {
            if ((changed & 1 << slot) == 0 && state.get(slot).isGiven()) {
                setBy(1 << slot, earlier.originOfSlot(slot));
            }
        }
    }
}
