package kraftaudit.reader.batch;

import java.util.Arrays;

/** Where some of the batches of a file begin, so that reading can start near an offset. */
final class Marks {
    /** The least number of bytes between two marks. */
    static final int APART = 128 << 10;
    static final Marks NONE = new Marks();

    private int[] positions = {};
    private long[] offsets = {};
    private int size;

    /** The position from which the next mark is wanted. */
    int due() {
        return (int) Math.min(Integer.MAX_VALUE, (size == 0 ? 0L : positions[size - 1]) + APART);
    }

    /** Sound batches end at this position, with this exclusive offset. */
    void offer(int position, long offset) {
        if (position >= due()) {
            if (size == positions.length) {
                positions = Arrays.copyOf(positions, 2 * size + 16);
                offsets = Arrays.copyOf(offsets, positions.length);
            }
            positions[size] = position;
            offsets[size++] = offset;
        }
    }

    /** The position of a batch of a run that begins at or before an offset; otherwise that of the run. */
    int before(long offset, Run run) {
        int after = Sorted.first(size, i -> positions[i] > run.position() && (positions[i] >= run.position() + run.length()
            || offsets[i] > offset));
        return Math.max(Math.toIntExact(run.position()), after == 0 ? 0 : positions[after - 1]);
    }
}
