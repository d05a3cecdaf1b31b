package kraftaudit.reader.threads;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Passes the items of a source to a receiver, in their order, on two threads that take turns. One fills a load while the other
 * delivers the load that it filled before. Unlike with a {@link Handover}, items stay in the cache of the core that made them.
 * Neither the source nor the receiver has to be thread-safe, as long as they share no state.
 */
public final class Relay<T> {
    private static final int CORES = Runtime.getRuntime().availableProcessors();
    /** As long as other relays keep all cores busy, a second thread would only take time from them. */
    private static final AtomicInteger RUNNING = new AtomicInteger();

    private final Source<T> source;
    private final Consumer<T> receiver;
    private final Lock filling = new ReentrantLock();
    private final Lock delivering = new ReentrantLock();
    /** Guarded by {@link #filling}. */
    private boolean hasMore = true;
    private volatile boolean failed;

    /** Makes items, many at a time. */
    public interface Source<T> {
        /** Adds the next items to an empty load. False if they are the last. */
        boolean fill(List<T> load);
    }

    private Relay(Source<T> source, Consumer<T> receiver) {
        this.source = source;
        this.receiver = receiver;
    }

    /** Returns when the receiver has taken all items, or throws what either side threw. A single load starts no thread. */
    public static <T> void run(Source<T> source, Consumer<T> receiver) {
        Relay<T> relay = new Relay<>(source, receiver);
        RUNNING.incrementAndGet();
        try {
            if (relay.takeTurnsWhile(() -> RUNNING.get() >= Math.max(2, CORES))) {
                try (SecondThread second = new SecondThread()) {
                    second.execute(() -> relay.takeTurnsWhile(() -> true));
                    relay.takeTurnsWhile(() -> true);
                    second.finish();
                }
            }
        } finally {
            RUNNING.decrementAndGet();
        }
    }

    /** Takes at least one turn. False if nothing is left to do. */
    private boolean takeTurnsWhile(BooleanSupplier goesOn) {
        while (takeTurn()) {
            if (Thread.currentThread().isInterrupted()) {
                throw new CancellationException();
            }
            if (!goesOn.getAsBoolean()) {
                return true;
            }
        }
        return false;
    }

    /** False if nothing is left to do. */
    private boolean takeTurn() {
        List<T> load = new ArrayList<>();
        boolean goesOn;
        filling.lock();
        try {
            attempt(() -> hasMore = hasMore && source.fill(load));
            goesOn = hasMore;
            // Taking this lock before giving up the other keeps the loads in order.
            delivering.lock();
        } finally {
            filling.unlock();
        }
        try {
            attempt(() -> load.forEach(receiver));
        } finally {
            delivering.unlock();
        }
        return goesOn && !failed;
    }

    /** No step follows one that has thrown, because that may have left its work half done. */
    private void attempt(Runnable step) {
        try {
            if (!failed) {
                step.run();
            }
        } catch (RuntimeException | Error failure) {
            failed = true;
            throw failure;
        }
    }
}
