package kraftaudit.replay.quorum.watermark;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import kraftaudit.reader.batch.Sorted;

/** The times in which a leader's records were committed later than usual, or may have been. */
public final class Waits {

    /** Each one begins and ends later than the one before. */
    private final List<Wait> rising = new ArrayList<>();

    /** What was written from one time on need not have been committed before another. */
    public record Wait(long from, long until) {
        public long millis() {
            return until - from;
        }
    }

    public Waits(Collection<Wait> waits) {
        for (Wait wait : waits.stream().sorted(Comparator.comparingLong(Wait::from)).toList()) {
            if (rising.isEmpty() || wait.until() > rising.getLast().until()) {
                rising.add(wait);
            }
        }
    }

    /** Without those that lie within another one. */
    public List<Wait> all() {
        return Collections.unmodifiableList(rising);
    }

    /** The time of the last writes that were no longer waiting at a time. */
    public long overAt(long time) {
        int first = Sorted.first(rising.size(), i -> rising.get(i).until() > time);
        return first < rising.size() ? rising.get(first).from() - 1 : Long.MAX_VALUE;
    }

    /** When the writes of a time, and all earlier ones, were no longer waiting. */
    public long endFor(long written) {
        int after = Sorted.first(rising.size(), i -> rising.get(i).from() > written);
        return after == 0 ? written : Math.max(written, rising.get(after - 1).until());
    }

    /** Each chain of overlapping waits as one wait, in the order of time. */
    public List<Wait> joined() {
        List<Wait> joined = new ArrayList<>();
        for (Wait wait : rising) {
            boolean continues = !joined.isEmpty() && wait.from() <= joined.getLast().until();
            joined.add(continues ? new Wait(joined.removeLast().from(), wait.until()) : wait);
        }
        return joined;
    }

    /** The longest single wait that began within a time. */
    public long longestIn(Wait time) {
        int first = Sorted.first(rising.size(), i -> rising.get(i).from() >= time.from());
        return rising.subList(first, rising.size()).stream().takeWhile(wait -> wait.from() <= time.until())
            .mapToLong(Wait::millis).max().orElse(0);
    }
}
