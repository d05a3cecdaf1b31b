package kraftaudit.replay.state;

/**
 * An epoch or a short list of node ids as one {@code long}. A large cluster has millions of such values, and as objects they
 * would keep the processor waiting for memory. An epoch stands for itself. A list has its length in the highest bits, and below
 * that its ids, which share the other bits equally.
 */
final class Packed {
    static final long NONE = Long.MIN_VALUE;
    static final long UNKNOWN = NONE + 1;
    /** The value does not fit, and is kept as an object. */
    static final long TOO_LARGE = NONE + 2;
    static final long NOBODY = 0;

    private static final int COUNT_AT = 60;
    /** The bits of each id, by the length of the list. */
    private static final int[] WIDTHS = {0, 31, 30, 20, 15, 12, 10, 8};

    private Packed() {
    }

    /** The first ids of an array. */
    static long ofIds(int[] ids, int count) {
        if (count >= WIDTHS.length) {
            return TOO_LARGE;
        }
        int width = WIDTHS[count];
        long packed = 0;
        for (int i = count - 1; i >= 0; i--) {
            if (ids[i] >>> width != 0) {
                return TOO_LARGE;
            }
            packed = packed << width | ids[i];
        }
        return (long) count << COUNT_AT | packed;
    }

    /** A list of one id, or of none for {@link PartitionState#NO_LEADER}. */
    static long ofLeader(int id) {
        if (id >= 0) {
            return 1L << COUNT_AT | id;
        }
        return id == PartitionState.NO_LEADER ? NOBODY : TOO_LARGE;
    }

    static long ofIds(Value value) {
        return value instanceof Value.Ids ids ? ofIds(ids.toArray(), ids.count()) : ofMissing(value);
    }

    static long ofEpoch(Value value) {
        return value instanceof Value.Number epoch && isEpoch(epoch.number()) ? epoch.number() : ofMissing(value);
    }

    private static long ofMissing(Value value) {
        if (value == Value.NONE) {
            return NONE;
        }
        return value == Value.UNKNOWN ? UNKNOWN : TOO_LARGE;
    }

    static boolean isList(long packed) {
        return packed >= 0;
    }

    static boolean isEpoch(long packed) {
        return packed > TOO_LARGE;
    }

    static int count(long list) {
        return (int) (list >>> COUNT_AT);
    }

    static int id(long list, int index) {
        int width = WIDTHS[count(list)];
        return (int) (list >>> index * width & (1L << width) - 1);
    }

    /** The reverse of {@link #ofLeader}; {@link PartitionState#NOT_KNOWN} for a missing value. */
    static int toLeader(long packed) {
        if (packed > NOBODY) {
            return (int) packed;
        }
        return packed == NOBODY ? PartitionState.NO_LEADER : PartitionState.NOT_KNOWN;
    }

    static boolean has(long list, int id) {
        for (int i = count(list) - 1; i >= 0; i--) {
            if (id(list, i) == id) {
                return true;
            }
        }
        return false;
    }

    /** A missing epoch stays as it is. */
    static long plus(long epoch, int more) {
        return isEpoch(epoch) ? epoch + more : epoch;
    }

    /** @param object the value if it is too large */
    static Value toIds(long packed, Value object) {
        if (!isList(packed)) {
            return toMissing(packed, object);
        }
        int[] ids = new int[count(packed)];
        for (int i = 0; i < ids.length; i++) {
            ids[i] = id(packed, i);
        }
        return new Value.Ids(ids);
    }

    /** @param object the value if it is too large */
    static Value toEpoch(long packed, Value object) {
        return isEpoch(packed) ? new Value.Number(packed) : toMissing(packed, object);
    }

    private static Value toMissing(long packed, Value object) {
        if (packed == NONE) {
            return Value.NONE;
        }
        return packed == UNKNOWN ? Value.UNKNOWN : object;
    }
}
