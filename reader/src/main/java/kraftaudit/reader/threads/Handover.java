package kraftaudit.reader.threads;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * Passes items to a receiver on a second thread, in their order and many at a time. Fast path only: the receiver gets the same
 * items without it. No thread is started if all items fit into one load.
 */
public final class Handover<T> implements Consumer<T>, AutoCloseable {
    private final SecondThread second = new SecondThread();
    private final Consumer<T> receiver;
    private final ToIntFunction<T> weigh;
    private final int fullLoad;
    private List<T> load = new ArrayList<>();
    private int weight;

    /** @param fullLoad the weight at which the waiting items are handed over */
    public Handover(Consumer<T> receiver, ToIntFunction<T> weigh, int fullLoad) {
        this.receiver = receiver;
        this.weigh = weigh;
        this.fullLoad = fullLoad;
    }

    @Override
    public void accept(T item) {
        load.add(item);
        weight += weigh.applyAsInt(item);
        if (weight >= fullLoad) {
            List<T> full = load;
            second.execute(() -> full.forEach(receiver));
            load = new ArrayList<>();
            weight = 0;
        }
    }

    /** Returns when the receiver has taken all items. */
    public void finish() {
        second.finish();
        load.forEach(receiver);
    }

    @Override
    public void close() {
        second.close();
    }
}
