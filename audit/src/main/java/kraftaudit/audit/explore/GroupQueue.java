package kraftaudit.audit.explore;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import kraftaudit.audit.changes.ChangeGroup;
import kraftaudit.reader.threads.SecondThread;

/** Passes groups to a receiver on a second thread, in their order. Most groups are small, so several are handed over at once. */
final class GroupQueue implements AutoCloseable {
    private static final int CHANGES_AT_ONCE = 2000;

    private final SecondThread second = new SecondThread();
    private final Consumer<ChangeGroup> receiver;
    private final List<ChangeGroup> waiting = new ArrayList<>();
    private int changes;

    GroupQueue(Consumer<ChangeGroup> receiver) {
        this.receiver = receiver;
    }

    void add(ChangeGroup group) {
        waiting.add(group);
        changes += 1 + group.effects().size();
        if (changes >= CHANGES_AT_ONCE) {
            handOver();
        }
    }

    /** Returns when the receiver has taken all groups. */
    void finish() {
        handOver();
        second.finish();
    }

    private void handOver() {
        List<ChangeGroup> groups = List.copyOf(waiting);
        waiting.clear();
        changes = 0;
        second.execute(() -> groups.forEach(receiver));
    }

    @Override
    public void close() {
        second.close();
    }
}
