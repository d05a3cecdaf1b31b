package kraftaudit.replay.state;

import java.util.Arrays;
import kraftaudit.reader.identity.DirectoryId;

/** A partition. A cluster can have millions of these, so they are small. */
final class PartitionEntity extends Entity implements PartitionIndex.Key {
    private final NamedEntity topic;
    /** Copied from the topic, so that most records need not read it. */
    private final long topicMost;
    private final long topicLeast;
    private final int serial;
    private final int number;
    private PartitionState state;
    /** The record that set all values that no later one has changed. */
    private final Origin first;
    /** The records that last changed what most records change; null until then. */
    private Origin ofIsr;
    private Origin ofLeader;
    private Origin ofLeaderEpoch;
    private Origin ofPartitionEpoch;
    /** The same for the other slots, and last for the fields without one. */
    private Origin[] later;

    PartitionEntity(NamedEntity topic, int number, PartitionState state, Origin first) {
        super(topic.hashCode() + 1 + number);
        DirectoryId id = (DirectoryId) topic.target().key();
        this.topic = topic;
        this.topicMost = id.mostSignificant();
        this.topicLeast = id.leastSignificant();
        this.serial = topic.serial();
        this.number = number;
        this.state = state;
        this.first = first;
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
    public boolean isNamed() {
        return topic.isNamed();
    }

    @Override
    public Entity topic() {
        return topic;
    }

    @Override
    public long topicMost() {
        return topicMost;
    }

    @Override
    public long topicLeast() {
        return topicLeast;
    }

    @Override
    public int serial() {
        return serial;
    }

    @Override
    public int partition() {
        return number;
    }

    @Override
    public PartitionState partitionState() {
        return state;
    }

    @Override
    public Value value(String attribute) {
        return state.get(attribute);
    }

    @Override
    Target target() {
        return topic.target();
    }

    @Override
    Values values() {
        return state.values();
    }

    @Override
    Origin originAt(int index) {
        return originOfSlot(PartitionState.slot(attribute(index)));
    }

    /** Also for a value that was removed. */
    Origin originOfSlot(int slot) {
        Origin origin = switch (slot) {
            case PartitionState.ISR -> ofIsr;
            case PartitionState.LEADER -> ofLeader;
            case PartitionState.LEADER_EPOCH -> ofLeaderEpoch;
            case PartitionState.PARTITION_EPOCH -> ofPartitionEpoch;
            default -> later == null ? null : later[slot];
        };
        return origin == null ? first : origin;
    }

    @Override
    Entity frozen() {
        PartitionEntity copy = new PartitionEntity(topic.frozen(), number, state, first);
        copy.ofIsr = ofIsr;
        copy.ofLeader = ofLeader;
        copy.ofLeaderEpoch = ofLeaderEpoch;
        copy.ofPartitionEpoch = ofPartitionEpoch;
        copy.later = later == null ? null : Arrays.copyOf(later, later.length);
        return copy;
    }

    /** Takes the values that differ between two states, with the record that set them. */
    void move(PartitionState before, PartitionState after, Origin origin) {
        PartitionState result = before == state || !after.exists() ? after : state;
        for (int slot = 0, left = before.slotsUnlike(after); left != 0; slot++, left >>= 1) {
            if ((left & 1) == 0) {
                continue;
            }
            if (result != after) {
                result = slot < PartitionState.SLOTS ? result.with(slot, after.get(slot))
                    : new PartitionState(result.copyOfSlots(), after.others());
            }
            setBy(slot, origin);
        }
        state = result;
    }

    /** Replaces the values and keeps their origins. */
    void reset(PartitionState values) {
        state = values;
    }

    private void setBy(int slot, Origin origin) {
        switch (slot) {
            case PartitionState.ISR -> ofIsr = origin;
            case PartitionState.LEADER -> ofLeader = origin;
            case PartitionState.LEADER_EPOCH -> ofLeaderEpoch = origin;
            case PartitionState.PARTITION_EPOCH -> ofPartitionEpoch = origin;
            default -> {
                later = later == null ? new Origin[PartitionState.SLOTS + 1] : later;
                later[slot] = origin;
            }
        }
    }

    /** Its values, with those that were set below an offset unknown. */
    PartitionState since(long offset) {
        Value[] slots = state.copyOfSlots();
        for (int slot = 0; slot < slots.length; slot++) {
            slots[slot] = originOfSlot(slot).offset() < offset ? Value.UNKNOWN : slots[slot];
        }
        return new PartitionState(slots, state.others());
    }

    /** Takes over the origins of values that were the same in an earlier state of this partition. */
    void keepOrigins(PartitionEntity earlier) {
        for (int slot = 0; slot < PartitionState.SLOTS; slot++) {
            if (state.get(slot).isGiven() && state.get(slot).equals(earlier.state.get(slot))) {
                setBy(slot, earlier.originOfSlot(slot));
            }
        }
    }
}
