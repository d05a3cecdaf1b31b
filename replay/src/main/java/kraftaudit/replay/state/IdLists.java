package kraftaudit.replay.state;

import java.util.Arrays;

/** An array of short lists of node ids, such as ISRs, that takes eight bytes for each. Not thread-safe. */
public final class IdLists {
    private final long[] lists;

    /** Every element begins as {@link Value#NONE}. */
    public IdLists(int size) {
        lists = new long[size];
        Arrays.fill(lists, Packed.NONE);
    }

    /** Sets an element to a list or a missing value. Returns false, and leaves the element, if the value does not fit. */
    public boolean set(int index, Value value) {
        long packed = Packed.ofIds(value);
        if (packed == Packed.TOO_LARGE) {
            return false;
        }
        lists[index] = packed;
        return true;
    }

    /** The element at an index. */
    public Value get(int index) {
        return Packed.toIds(lists[index], Value.NONE);
    }
}
