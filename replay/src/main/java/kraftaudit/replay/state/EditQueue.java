package kraftaudit.replay.state;

import java.util.Arrays;
import java.util.function.Consumer;
import kraftaudit.reader.threads.SecondThread;

/**
 * Passes edits on to a sink in groups, and in their order. The sink then knows which partitions come next, and can work on a
 * second thread while the next records are read. Fast path only: the sink gets the same edits without it.
 */
final class EditQueue implements Edit.Sink, AutoCloseable {
    /** Used in turn: one is filled while the others wait. */
    private final EditGroup[] groups = new EditGroup[SecondThread.MOST_WAITING + 1];
    private final PartitionEdit[] unpacked = new PartitionEdit[PartitionEdit.AT_ONCE];
    private int turn;
    private EditGroup group = new EditGroup();
    private Edit.Sink sink;
    /** Null if the sink works on the caller's thread. */
    private SecondThread second;

    EditQueue() {
        groups[turn] = group;
        Arrays.setAll(unpacked, any -> new PartitionEdit());
    }

    void useSecondThread() {
        second = second == null ? new SecondThread() : second;
    }

    /** The edits up to {@link #finish} are for this sink. */
    void begin(Edit.Sink receiver) {
        sink = receiver;
        group.clear();
    }

    /** Returns when the sink has taken all edits. */
    void finish() {
        if (second != null) {
            second.finish();
        }
        group.passTo(sink, unpacked);
    }

    @Override
    public void edit(PartitionEdit edit, Source source) {
        group.add(edit, source);
        passIfFull();
    }

    @Override
    public void edit(Edit edit, Source source) {
        Source kept = source.copy();
        add(receiver -> receiver.edit(edit, kept));
    }

    @Override
    public void unreadable(String type, boolean known, Source source) {
        Source kept = source.copy();
        add(receiver -> receiver.unreadable(type, known, kept));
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
        if (!group.isFull()) {
            return;
        }
        EditGroup full = group;
        Edit.Sink receiver = sink;
        if (second == null) {
            full.passTo(receiver, unpacked);
        } else {
            second.execute(() -> full.passTo(receiver, unpacked));
            turn = (turn + 1) % groups.length;
            groups[turn] = groups[turn] == null ? new EditGroup() : groups[turn];
            group = groups[turn];
        }
        group.clear();
    }

    @Override
    public void close() {
        if (second != null) {
            second.close();
            second = null;
        }
    }
}
