package kraftaudit.reader.batch;

import java.util.Arrays;

/** Where some of the batches of a file begin, so that reading can start near an offset, and where the log is idle. */
final class Marks {
    /** The least number of bytes between two marks. */
    static final int APART = 128 << 10;
    /** Fewer bytes of NoOps in a row are not noted. */
    private static final int LEAST_IDLE = 32 * IdleBatches.LENGTH;
    static final Marks NONE = new Marks();

    private int[] positions = {};
    private long[] offsets = {};
    private int size;
    /** Ranges of positions with nothing but NoOps, each as its first position and its exclusive end. */
    private int[] idle = {};
    private int idleSize;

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

    /** These bytes are sound batches of one run, each with only a NoOp. They lie behind all that was noted before. */
    void idle(int from, int to) {
        if (to - from >= LEAST_IDLE) {
            if (idleSize == idle.length) {
                idle = Arrays.copyOf(idle, 2 * idleSize + 16);
            }
            idle[idleSize++] = from;
            idle[idleSize++] = to;
        }
    }

    /** The position up to which the log is known to be idle, from that of a batch on. */
    int idleUntil(int position) {
        int range = 2 * Sorted.first(idleSize / 2, i -> idle[2 * i + 1] > position);
        return range < idleSize && idle[range] <= position ? idle[range + 1] : position;
    }

    /** The position of a batch of a run that begins at or before an offset; otherwise that of the run. */
    int before(long offset, Run run) {
        int after = Sorted.first(size, i -> positions[i] > run.position() && (positions[i] >= run.position() + run.length()
            || offsets[i] > offset));
        return Math.max(Math.toIntExact(run.position()), after == 0 ? 0 : positions[after - 1]);
    }
}
