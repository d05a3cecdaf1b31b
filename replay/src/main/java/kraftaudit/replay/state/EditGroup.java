package kraftaudit.replay.state;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Edits that wait for their sink. Those of partitions lie in flat arrays, which pass quickly from one processor to another. */
final class EditGroup {
    private static final int SIZE = 1024;

    private final long[] heads = new long[PartitionEdit.HEAD * SIZE];
    private final long[] offsets = new long[SIZE];
    /** The source of the first record of each edit's batch. */
    private final Source[] batches = new Source[SIZE];
    private final Object[] values = new Object[PartitionEdit.MOST_VALUES * SIZE];
    private final List<Other> others = new ArrayList<>();
    private int count;
    private int valueCount;

    /** @param after how many edits of partitions come before it in its group */
    private record Other(int after, Consumer<Edit.Sink> call) {
    }

    void add(PartitionEdit edit, Source source) {
        valueCount = edit.pack(heads, PartitionEdit.HEAD * count, values, valueCount);
        boolean sameBatch = count > 0 && batches[count - 1].isInBatchOf(source);
        batches[count] = sameBatch ? batches[count - 1] : source.copy();
        offsets[count++] = source.offset();
    }

    void add(Consumer<Edit.Sink> call) {
        others.add(new Other(count, call));
    }

    boolean isFull() {
        return count + others.size() >= SIZE;
    }

    /** @param next room for the edits that the sink is told to expect */
    void passTo(Edit.Sink sink, PartitionEdit[] next) {
        Source source = new Source(null);
        int other = 0;
        int value = 0;
        for (int from = 0; from < count; from += next.length) {
            int length = Math.min(next.length, count - from);
            for (int i = 0; i < length; i++) {
                value = next[i].unpack(heads, PartitionEdit.HEAD * (from + i), values, value);
            }
            sink.expect(next, length);
            for (int i = 0; i < length; i++) {
                other = passOthers(other, from + i, sink);
                source.moveTo(batches[from + i], offsets[from + i]);
                sink.edit(next[i], source);
            }
        }
        passOthers(other, count, sink);
    }

    /** Returns the first one that has to wait for more edits of partitions. */
    private int passOthers(int first, int passed, Edit.Sink sink) {
        int other = first;
        while (other < others.size() && others.get(other).after() == passed) {
            others.get(other++).call().accept(sink);
        }
        return other;
    }

    void clear() {
        count = 0;
        valueCount = 0;
        others.clear();
    }
}
