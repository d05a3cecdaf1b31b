package kraftaudit.replay.state;

import java.util.List;
import kraftaudit.reader.identity.DirectoryId;

/** What the current record says about a partition. One instance serves all records of a log. */
final class PartitionEdit {
    private static final Value[] SMALL_NUMBERS = new Value[1 << 12];

    private final Value[] given = new Value[PartitionState.SLOTS];
    /** A bit for each slot that the record sets. */
    private int touched;
    private Patch others;
    private DirectoryId topic = DirectoryId.ZERO;
    private int partition;
    private boolean creates;

    /** @param whole whether the record is a PartitionRecord, which sets every value */
    void begin(long topicMost, long topicLeast, int number, boolean whole) {
        if (topicMost != topic.mostSignificant() || topicLeast != topic.leastSignificant()) {
            topic = new DirectoryId(topicMost, topicLeast);
        }
        partition = number;
        creates = whole;
        touched = 0;
        others = null;
    }

    void set(int slot, Value value) {
        given[slot] = value;
        touched |= 1 << slot;
    }

    void set(String attribute, Value value) {
        int slot = PartitionState.slot(attribute);
        if (slot < PartitionState.SLOTS) {
            set(slot, value);
        } else {
            others = (others == null ? new Patch(false) : others).set(attribute, value);
        }
    }

    DirectoryId topic() {
        return topic;
    }

    int partition() {
        return partition;
    }

    boolean creates() {
        return creates;
    }

    int touched() {
        return touched;
    }

    boolean sets(int slot) {
        return (touched & 1 << slot) != 0;
    }

    /** The fields without a slot that the record sets. */
    List<String> otherNames() {
        return others == null ? List.of() : others.names();
    }

    boolean elects(int broker) {
        return sets(PartitionState.LEADER) && ((Value.Ids) given[PartitionState.LEADER]).has(broker);
    }

    /** The partition after the record. A change raises the epochs, which it does not hold. Equal values stay the same objects. */
    PartitionState on(PartitionState before) {
        PartitionState base = creates ? PartitionState.ABSENT : before;
        Value[] slots = base.copyOfSlots();
        for (int left = touched; left != 0; left &= left - 1) {
            int slot = Integer.numberOfTrailingZeros(left);
            slots[slot] = before.has(slot, given[slot]) ? before.get(slot) : given[slot];
        }
        if (!creates) {
            slots[PartitionState.PARTITION_EPOCH] = plus(slots[PartitionState.PARTITION_EPOCH], 1);
            if (sets(PartitionState.LEADER)) {
                slots[PartitionState.LEADER_EPOCH] = plus(slots[PartitionState.LEADER_EPOCH], 1);
            }
        }
        return new PartitionState(slots, others == null ? base.others() : others.on(base.others()).after(), before);
    }

    /** Whether this is a PartitionRecord with exactly these values. */
    boolean gives(PartitionState state) {
        for (int slot = 0; slot < PartitionState.SLOTS; slot++) {
            if (!state.has(slot, sets(slot) ? given[slot] : Value.NONE)) {
                return false;
            }
        }
        return creates && others == null && state.others() == Values.NONE;
    }

    /** A missing value stays as it is. */
    static Value plus(Value value, int more) {
        return value instanceof Value.Number known ? number(known.number() + more) : value;
    }

    /** Threads may race here: the values are immutable and equal. */
    static Value number(long number) {
        if (number < 0 || number >= SMALL_NUMBERS.length) {
            return new Value.Number(number);
        }
        Value known = SMALL_NUMBERS[(int) number];
        if (known == null) {
            known = new Value.Number(number);
            SMALL_NUMBERS[(int) number] = known;
        }
        return known;
    }
}
