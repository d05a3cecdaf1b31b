package kraftaudit.replay.raft;

import java.time.Instant;
import java.util.Comparator;
import java.util.PriorityQueue;
import org.apache.kafka.common.utils.Time;

/** The simulated time, and what is due to happen. Times are in milliseconds since 1970. */
final class Events {
    static final long BEGINNING = Instant.parse("2026-12-01T10:00:00Z").toEpochMilli();

    private final PriorityQueue<Due> queue =
        new PriorityQueue<>(Comparator.comparingLong(Due::time).thenComparingLong(Due::order));
    private long now = BEGINNING;
    private long order;

    private record Due(long time, long order, Runnable action) {
    }

    long now() {
        return now;
    }

    void after(long millis, Runnable action) {
        queue.add(new Due(now + millis, order++, action));
    }

    void runFor(long millis) {
        long end = now + millis;
        while (!queue.isEmpty() && queue.peek().time() <= end) {
            Due next = queue.poll();
            now = next.time();
            next.action().run();
        }
        now = end;
    }

    /** The clock of a machine, which is ahead by so many milliseconds. */
    Time clock(long ahead) {
        return new Time() {
            @Override
            public long milliseconds() {
                return now + ahead;
            }

            @Override
            public long nanoseconds() {
                return now * 1_000_000;
            }

            @Override
            public void sleep(long millis) {
                throw new UnsupportedOperationException("the simulation has one thread");
            }
        };
    }
}
