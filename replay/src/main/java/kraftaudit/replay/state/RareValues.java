package kraftaudit.replay.state;

import java.util.Arrays;

/**
 * The values that most partitions lack: those of reassignments, eligible leaders and recovery, fields that later releases of
 * Kafka add, and whatever is too large to be {@link Packed}. Immutable. Nearly all partitions share {@link #NONE}.
 */
final class RareValues {
    static final RareValues NONE = new RareValues(filled(Value.NONE), 0, Values.NONE);

    private final Value[] slots;
    /** A bit for each slot that is not {@link Value#NONE}. */
    private final int given;
    private final Values others;

    private RareValues(Value[] slots, int given, Values others) {
        this.slots = slots;
        this.given = given;
        this.others = others;
    }

    static Value[] filled(Value value) {
        Value[] slots = new Value[PartitionState.SLOTS];
        Arrays.fill(slots, value);
        return slots;
    }

    /** Keeps the array. */
    static RareValues of(Value[] slots, Values others) {
        int given = 0;
        for (int slot = 0; slot < slots.length; slot++) {
            given |= slots[slot] == Value.NONE ? 0 : 1 << slot;
        }
        return given == 0 && others == Values.NONE ? NONE : new RareValues(slots, given, others);
    }

    Value get(int slot) {
        return slots[slot];
    }

    /** The fields without a slot. */
    Values others() {
        return others;
    }

    RareValues with(int slot, Value value) {
        if (slots[slot] == value) {
            return this;
        }
        Value[] changed = slots.clone();
        changed[slot] = value;
        return of(changed, others);
    }

    RareValues withOthers(Values values) {
        return values == others ? this : of(slots, values);
    }

    /** @param taken a bit for each slot that gets the other's value */
    RareValues with(int taken, RareValues other) {
        int affected = taken & (given | other.given);
        return affected == 0 ? this : taking(affected, other);
    }

    private RareValues taking(int taken, RareValues other) {
        Value[] changed = slots.clone();
        for (int slot = 0; slot < changed.length; slot++) {
            if ((taken & 1 << slot) != 0) {
                changed[slot] = other.slots[slot];
            }
        }
        return of(changed, others);
    }

    /** A bit for each slot that differs, and bit {@link PartitionState#SLOTS} for the fields without a slot. */
    int slotsUnlike(RareValues other) {
        int unlike = others.equals(other.others) ? 0 : 1 << PartitionState.SLOTS;
        for (int slot = 0; slot < slots.length; slot++) {
            unlike |= slots[slot].equals(other.slots[slot]) ? 0 : 1 << slot;
        }
        return unlike;
    }
}
