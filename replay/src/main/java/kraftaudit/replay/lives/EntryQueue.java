package kraftaudit.replay.lives;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import kraftaudit.reader.text.Entry;
import kraftaudit.reader.threads.SecondThread;

/**
 * Passes entries on in groups and in their order, so that a second thread examines them while the next ones are read. Fast path
 * only: the listener gets the same entries without it. A log that fits into one group starts no thread.
 */
final class EntryQueue implements Consumer<Entry>, AutoCloseable {
    private static final int CHARACTERS_IN_GROUP = 1 << 18;

    private final Consumer<Entry> listener;
    private final SecondThread second = new SecondThread();
    private List<Entry> group = new ArrayList<>();
    private int characters;

    EntryQueue(Consumer<Entry> listener) {
        this.listener = listener;
    }

    @Override
    public void accept(Entry entry) {
        group.add(entry);
        characters += entry.length();
        if (characters >= CHARACTERS_IN_GROUP) {
            List<Entry> full = group;
            second.execute(() -> full.forEach(listener));
            group = new ArrayList<>();
            characters = 0;
        }
    }

    /** Returns when the listener has taken all entries. */
    void finish() {
        second.finish();
        group.forEach(listener);
    }

    @Override
    public void close() {
        second.close();
    }
}
