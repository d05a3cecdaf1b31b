package kraftaudit.audit.views.timeline;

import java.util.Arrays;
import kraftaudit.reader.batch.Sorted;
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
    long lastBefore(double time) {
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

    /** Index of the first value above this one. */
    private static int after(long[] sorted, double value) {
        return Sorted.first(sorted.length, i -> sorted[i] > value);
    }

    /** Collects the timestamps of records in any order. */
    static final class Builder {
        private long[] offsets = new long[64];
        private long[] times = new long[64];
        private int count;

        void add(long offset, long timestamp) {
            if (offset < 0 || !LogClock.isTime(timestamp)) {
                return;
            }
            if (count == offsets.length) {
                offsets = Arrays.copyOf(offsets, count * 2);
                times = Arrays.copyOf(times, count * 2);
            }
            offsets[count] = offset;
            times[count++] = timestamp;
        }

        Clock build() {
            if (count == 0) {
                return NONE;
            }
            long[][] points = new long[count][];
            for (int i = 0; i < count; i++) {
                points[i] = new long[] {offsets[i], times[i]};
            }
            Arrays.sort(points, (a, b) -> a[0] != b[0] ? Long.compare(a[0], b[0]) : Long.compare(a[1], b[1]));
            long[] at = new long[count];
            long[] time = new long[count];
            int kept = 0;
            long greatest = Long.MIN_VALUE;
            for (long[] point : points) {
                greatest = Math.max(greatest, point[1]);
                if (kept > 0 && at[kept - 1] == point[0]) {
                    time[kept - 1] = greatest;
                } else {
                    at[kept] = point[0];
                    time[kept++] = greatest;
                }
            }
            return new Clock(Arrays.copyOf(at, kept), Arrays.copyOf(time, kept));
        }
    }
}
