package kraftaudit.audit.views.dump;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import kraftaudit.reader.threads.SecondThread;

/** The threads that render, and a queue of the renderings given to them. */
final class Workers implements AutoCloseable {
    /** Renderings beyond one for each thread, so that no thread waits for the output. */
    private static final int SPARE = 2;

    private final ExecutorService pool;
    private final boolean alone;
    private final List<Rendering> all = new ArrayList<>();
    private final Deque<Rendering> idle = new ArrayDeque<>();
    private final Deque<Given> given = new ArrayDeque<>();
    private long left;

    private record Given(Rendering rendering, Future<?> done) {
    }

    Workers(DumpOptions options, int threads) {
        left = options.limit().orElse(Long.MAX_VALUE);
        alone = threads == 1 || options.limit().isPresent();
        pool = Executors.newFixedThreadPool(threads, SecondThread.daemons("dump"));
        for (int i = 0; i < (alone ? 1 : threads + SPARE); i++) {
            all.add(new Rendering(options));
        }
        idle.addAll(all);
    }

    /** Does something with every rendering; none may be running. */
    void each(Consumer<Rendering> setUp) {
        all.forEach(setUp);
    }

    /** Whether as many records as allowed have been shown. */
    boolean limitReached() {
        return left <= 0;
    }

    boolean hasIdle() {
        return !idle.isEmpty();
    }

    boolean hasGiven() {
        return !given.isEmpty();
    }

    /** Whether the oldest rendering in the queue has finished. */
    boolean firstIsDone() {
        return !given.isEmpty() && given.peek().done().isDone();
    }

    /** Takes a rendering that is not in use. */
    Rendering take() {
        return idle.remove();
    }

    /** Number of records that may still be shown. */
    long left() {
        return left;
    }

    /** Runs a rendering: in another thread, unless there is none or the stretch is too large to be rendered beside others. */
    void give(Rendering rendering, boolean large) {
        if (alone || large) {
            rendering.run();
            given.add(new Given(rendering, CompletableFuture.completedFuture(null)));
        } else {
            given.add(new Given(rendering, pool.submit(rendering)));
        }
    }

    /**
     * Waits for the oldest rendering in the queue and returns it. The caller must give it back.
     *
     * @throws IOException if the file changed while it was read
     */
    Rendering await() throws IOException {
        Given oldest = given.remove();
        try {
            SecondThread.await(oldest.done());
        } catch (UncheckedIOException changed) {
            idle.add(oldest.rendering());
            throw changed.getCause();
        }
        left -= oldest.rendering().shown();
        return oldest.rendering();
    }

    void giveBack(Rendering rendering) {
        idle.add(rendering);
    }

    /** Waits until no rendering is running and drops their output, so that all of them can be used again. */
    void dropAll() {
        while (!given.isEmpty()) {
            Given oldest = given.remove();
            try {
                oldest.done().get();
            } catch (ExecutionException dropped) {
                // Its output would have been dropped too.
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
            idle.add(oldest.rendering());
        }
    }

    @Override
    public void close() {
        pool.shutdownNow();
    }
}
