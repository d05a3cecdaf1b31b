package kraftaudit.production;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.function.LongSupplier;
import org.apache.kafka.common.Uuid;

/** Simulated time and seeded chance. */
public final class Agenda {
    public static final long SECOND = 1000;
    public static final long MINUTE = 60 * SECOND;
    public static final long HOUR = 60 * MINUTE;
    public static final long DAY = 24 * HOUR;
    public static final long START = Instant.parse("2026-12-14T12:00:00Z").toEpochMilli();

    public final Random random;
    private final Queue<Task> tasks = new PriorityQueue<>(Comparator.comparingLong(Task::time).thenComparingLong(Task::order));
    private long now = START;
    private long order;

    private record Task(long time, long order, Runnable work) {
    }

    public Agenda(long seed) {
        random = new Random(seed);
    }

    public long now() {
        return now;
    }

    /** Moves on to the next task and runs it. */
    public void step() {
        Task task = tasks.remove();
        now = task.time();
        task.work().run();
    }

    public void at(long time, Runnable work) {
        tasks.add(new Task(time, order++, work));
    }

    public void after(long delay, Runnable work) {
        at(now + delay, work);
    }

    public void repeat(LongSupplier delay, Runnable work) {
        after(delay.getAsLong(), () -> {
            work.run();
            repeat(delay, work);
        });
    }

    /** Repeats at random, with this mean period. */
    public void about(long period, Runnable work) {
        repeat(() -> 1 + random.nextLong(2 * period), work);
    }

    public <T> T pick(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }

    public Uuid uuid() {
        return new Uuid(random.nextLong() >>> 1, random.nextLong());
    }

    public byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }
}
