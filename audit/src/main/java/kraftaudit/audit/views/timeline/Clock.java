package kraftaudit.audit.views.timeline;

import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import kraftaudit.replay.LogClock;

/**
 * Maps the log offsets of one branch to times, by the timestamps of its records. The clocks of leaders may run backwards, but
 * the time here never does: a timestamp smaller than an earlier one counts as the greatest so far. Between two records the
 * time is interpolated so that an axis can be drawn. A time that is printed is always one that was written.
 */
public final class Clock {
    private static final Clock NONE = new Clock(new long[0], new long[0]);
    private final long[] offsets;
    private final long[] times;

    private Clock(long[] offsets, long[] times) {
        this.offsets = offsets;
        this.times = times;
    }

    /** Whether no record has a usable timestamp. */
    public boolean isEmpty() {
        return offsets.length == 0;
    }

    /** Time of the first record, milliseconds since 1970; 0 if there is none. */
    public long first() {
        return isEmpty() ? 0 : times[0];
    }

    /** Time of the last record, milliseconds since 1970; 0 if there is none. */
    public long last() {
        return isEmpty() ? 0 : times[times.length - 1];
    }

    /** Time of the last record before this time; 0 if there is none. */
    public long lastBefore(double time) {
        int after = after(times, Math.nextDown(time));
        return after == 0 ? 0 : times[after - 1];
    }

    /** Milliseconds since 1970 at an offset, interpolated. Outside the known offsets it is the first or the last time. */
    public double timeAt(double offset) {
        return interpolated(offsets, times, offset);
    }

    /** Whether the time of an offset was read from its record, or must be that of the records around it. */
    public boolean isKnown(long offset) {
        int after = after(offsets, offset);
        return after > 0 && (offsets[after - 1] == offset || after < times.length && times[after - 1] == times[after]);
    }

    /** The offset at a time, interpolated; if several offsets share the time, the last of them. */
    public double offsetAt(double time) {
        return interpolated(times, offsets, time);
    }

    /** The offset after the last record of a time. It does not overflow if a damaged batch has the highest offset. */
    public long endAt(double time) {
        return (long) (offsetAt(time) + 1);
    }

    /** The value of {@code to} that corresponds to a value of {@code from}; 0 if there are none. */
    private static double interpolated(long[] from, long[] to, double value) {
        if (from.length == 0) {
            return 0;
        }
        int after = after(from, value);
        if (after == 0) {
            return to[0];
        }
        if (after == from.length) {
            return to[after - 1];
        }
        double part = (value - from[after - 1]) / (from[after] - from[after - 1]);
        return to[after - 1] + part * (to[after] - to[after - 1]);
    }

    /** Index of the first value above this one. The chart asks several times for each pixel, so this is a plain loop. */
    private static int after(long[] sorted, double value) {
        int low = 0;
        int high = sorted.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (sorted[middle] > value) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /** Collects the timestamps of records in any order. */
    public static final class Builder {
        private final SortedMap<Long, Long> timeByOffset = new TreeMap<>();

        public void add(long offset, long timestamp) {
            if (offset >= 0 && LogClock.isTime(timestamp)) {
                timeByOffset.merge(offset, timestamp, Math::max);
            }
        }

        public Clock build() {
            if (timeByOffset.isEmpty()) {
                return NONE;
            }
            long[] times = timeByOffset.values().stream().mapToLong(Long::longValue).toArray();
            for (int i = 1; i < times.length; i++) {
                times[i] = Math.max(times[i - 1], times[i]);
            }
            long[] offsets = timeByOffset.keySet().stream().mapToLong(Long::longValue).toArray();
            // Of the records with the same time, the first and the last say everything. Fewer are quicker to search.
            int[] kept = IntStream.range(0, times.length)
                .filter(i -> i == 0 || i == times.length - 1 || times[i - 1] < times[i + 1]).toArray();
            return new Clock(at(kept, offsets), at(kept, times));
        }

        private static long[] at(int[] indexes, long[] values) {
            return Arrays.stream(indexes).mapToLong(i -> values[i]).toArray();
        }
    }
}
