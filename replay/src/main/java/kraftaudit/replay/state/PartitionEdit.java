package kraftaudit.replay.state;

import java.util.List;
import kraftaudit.reader.identity.DirectoryId;

/** What a record says about a partition. Instances are used again for later records. */
final class PartitionEdit {
    /** How many are announced before they are applied, see {@link Edit.Sink#expect}. */
    static final int AT_ONCE = 64;
    /** How many numbers, and at most how many objects, {@link #pack} writes. */
    static final int HEAD = 3;
    static final int MOST_VALUES = PartitionState.SLOTS + 1;

    private static final int HAS_OTHERS = 1 << PartitionState.SLOTS;
    private static final int CREATES = HAS_OTHERS << 1;
    private static final Value[] SMALL_NUMBERS = new Value[1 << 12];

    /** Values. Casting one to an interface would read it from memory, which most edits never need to do. */
    private final Object[] given = new Object[PartitionState.SLOTS];
    /** A bit for each slot that the record sets. */
    private int touched;
    private Patch others;
    private long topicMost;
    private long topicLeast;
    private int partition;
    private boolean creates;

    /** @param whole whether the record is a PartitionRecord, which sets every value */
    void begin(long most, long least, int number, boolean whole) {
        topicMost = most;
        topicLeast = least;
        partition = number;
        creates = whole;
        touched = 0;
        others = null;
    }

    /** Writes itself into two arrays, and returns the next free index of the second. */
    int pack(long[] heads, int head, Object[] values, int firstValue) {
        heads[head] = topicMost;
        heads[head + 1] = topicLeast;
        int flags = touched;
        flags |= others == null ? 0 : HAS_OTHERS;
        flags |= creates ? CREATES : 0;
        heads[head + 2] = (long) partition << 32 | flags;
        int next = firstValue;
        for (int left = touched; left != 0; left &= left - 1) {
            values[next++] = given[Integer.numberOfTrailingZeros(left)];
        }
        if (others != null) {
            values[next++] = others;
        }
        return next;
    }

    /** Becomes equal to the edit that was packed there, and returns the index after its values. */
    int unpack(long[] heads, int head, Object[] values, int firstValue) {
        int flags = (int) heads[head + 2];
        begin(heads[head], heads[head + 1], (int) (heads[head + 2] >> 32), (flags & CREATES) != 0);
        touched = flags & HAS_OTHERS - 1;
        int next = firstValue;
        for (int left = touched; left != 0; left &= left - 1) {
            given[Integer.numberOfTrailingZeros(left)] = values[next++];
        }
        if ((flags & HAS_OTHERS) != 0) {
            others = (Patch) values[next++];
        }
        return next;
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
        return new DirectoryId(topicMost, topicLeast);
    }

    long topicMost() {
        return topicMost;
    }

    long topicLeast() {
        return topicLeast;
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

    /** The value of a slot that it {@link #sets}. */
    Value get(int slot) {
        return (Value) given[slot];
    }

    /** The fields without a slot after the record. */
    Values others(Values before) {
        return others == null ? before : others.on(before).after();
    }

    /** Whether this is a PartitionRecord with exactly these values. */
    boolean gives(PartitionState state) {
        for (int slot = 0; slot < PartitionState.SLOTS; slot++) {
            if (!state.has(slot, sets(slot) ? get(slot) : Value.NONE)) {
                return false;
            }
        }
        return creates && others == null && state.others() == Values.NONE;
    }

    /** A missing value stays as it is. */
    static Value plus(Value value, int more) {
        return more != 0 && value instanceof Value.Number known ? number(known.number() + more) : value;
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
