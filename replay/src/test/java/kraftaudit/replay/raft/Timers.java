package kraftaudit.replay.raft;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.raft.ExpirationService;
import org.apache.kafka.server.util.Scheduler;

/** The timeouts and the background tasks of one process. They wait while it is frozen, and end with it. */
final class Timers implements ExpirationService, Scheduler {
    private static final long THAW_CHECK_MS = 100;
    /** Kafka only keeps the futures of its tasks in order to cancel them, so any future will do. */
    private static final ScheduledFuture<?> DONE = done();

    private final Controller node;
    private final int process;

    Timers(Controller node) {
        this.node = node;
        process = node.process();
    }

    private static ScheduledFuture<?> done() {
        ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
        ScheduledFuture<?> future = executor.schedule(() -> { }, 0, TimeUnit.SECONDS);
        executor.shutdown();
        return future;
    }

    @Override
    public <T> CompletableFuture<T> failAfter(long millis) {
        CompletableFuture<T> future = new CompletableFuture<>();
        after(millis, () -> future.completeExceptionally(new TimeoutException()));
        return future;
    }

    /** Periodic tasks only expire producers, of which this log has none. */
    @Override
    public ScheduledFuture<?> schedule(String name, Runnable task, long delay, long period) {
        if (period < 0 && delay == 0) {
            task.run();
        } else if (period < 0) {
            after(delay, task);
        }
        return DONE;
    }

    private void after(long millis, Runnable task) {
        node.later(process, millis, () -> {
            if (node.isFrozen()) {
                after(THAW_CHECK_MS, task);
            } else {
                task.run();
            }
        });
    }

    @Override
    public void startup() {
    }

    @Override
    public void shutdown() {
    }

    @Override
    public void resizeThreadPool(int size) {
    }
}
