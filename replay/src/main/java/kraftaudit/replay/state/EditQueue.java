package kraftaudit.replay.state;

import java.util.function.Consumer;
import kraftaudit.reader.threads.SecondThread;

/**
 * Passes edits on to a sink in groups, and in their order. The sink then knows which partitions come next, and can work on a
 * second thread while the next records are read. Fast path only: the sink gets the same edits without it.
 */
final class EditQueue implements Edit.Sink, AutoCloseable {
    /** Used in turn: one is filled while the others wait. */
    private final EditGroup[] groups = new EditGroup[SecondThread.MOST_WAITING + 1];
    private int turn;
    private EditGroup group;
    private Edit.Sink sink;
    /** Null if the sink works on the caller's thread. */
    private SecondThread second;

    void useSecondThread() {
        second = second == null ? new SecondThread() : second;
    }

    /** The edits up to {@link #finish} are for this sink. */
    void begin(Edit.Sink receiver) {
        sink = receiver;
        beginGroup();
    }

    private void beginGroup() {
        if (groups[turn] == null) {
            groups[turn] = new EditGroup();
        }
        group = groups[turn];
        group.clear();
    }

    /** Returns when the sink has taken all edits. */
    void finish() {
        if (second != null) {
            second.finish();
        }
        group.passTo(sink);
    }

    /** Between {@link #finish} and {@link #begin}, runs two steps at the same time if there is a second thread. */
    void alongside(Runnable other, Runnable own) {
        if (second == null) {
            other.run();
            own.run();
        } else {
            second.execute(other);
            try {
                own.run();
            } finally {
                second.finish();
            }
        }
    }

    /** Call {@link #added} after a change was added here. */
    PlainChanges changes() {
        return group.changes();
    }

    void added(Source source) {
        group.added(source);
        passIfFull();
    }

    @Override
    public void edit(PartitionEdit edit, Source source) {
        add(new OfPartition(edit, source.copy()));
    }

    /** Not a lambda, which takes several times as long to create without the second compiler. A checkpoint has many. */
    private record OfPartition(PartitionEdit edit, Source source) implements Consumer<Edit.Sink> {
        @Override
        public void accept(Edit.Sink receiver) {
            receiver.edit(edit, source);
        }
    }

    @Override
    public void edit(Edit edit, Source source) {
        Source kept = source.copy();
        add(receiver -> receiver.edit(edit, kept));
    }

    @Override
    public void unexamined(Unexamined record, Source source) {
        Source kept = source.copy();
        add(receiver -> receiver.unexamined(record, kept));
    }

    @Override
    public void decided() {
        add(Edit.Sink::decided);
    }

    private void add(Consumer<Edit.Sink> call) {
        group.add(call);
        passIfFull();
    }

    private void passIfFull() {
        if (group.isFull()) {
            pass(group, sink);
        }
    }

    private void pass(EditGroup full, Edit.Sink receiver) {
        if (second == null) {
            full.passTo(receiver);
        } else {
            second.execute(() -> full.passTo(receiver));
            turn = (turn + 1) % groups.length;
        }
        beginGroup();
    }

    @Override
    public void close() {
        if (second != null) {
            second.close();
            second = null;
        }
    }
}
