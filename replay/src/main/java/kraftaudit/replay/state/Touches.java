package kraftaudit.replay.state;

/**
 * What the records of a log did to each partition. A row is found by its key and valid until the next {@link #rowOf}. All rows
 * lie in one array, so that a record costs one read from memory and leaves no object behind.
 */
final class Touches {
    /** The first record of the partition created it. */
    static final int CREATED = 1 << PartitionState.SLOTS;
    /** The partition had no leader before its first election. */
    static final int OFFLINE = CREATED << 1;

    /** Set in every row that is in use. */
    private static final int USED = OFFLINE << 1;
    /** A row has the two halves of the topic's id, the number with the marks, and the changes with the elections. */
    private static final int MOST = 0;
    private static final int LEAST = 1;
    private static final int MARKS = 2;
    private static final int COUNTS = 3;
    private static final int WIDTH = 4;

    private long[] rows;
    private int size;
    /** Depends on all that {@link #expect} reads, so that the compiler keeps those reads. */
    private long fetched;

    /** @param expected about how many partitions there will be */
    Touches(int expected) {
        rows = new long[WIDTH * 2 * Integer.highestOneBit(expected + expected / 5 + 8)];
    }

    /** See {@link Edit.Sink#expect}. */
    void expect(int[] hashes, int from, int to) {
        long read = 0;
        for (int i = from; i < to; i++) {
            int row = home(hashes[i]);
            read += rows[row] + rows[next(row) + MARKS];
        }
        fetched += read;
    }

    /** The row of a partition, which is added if need be. */
    int rowOf(PartitionKey key) {
        return rowOf(key.topicMost(), key.topicLeast(), key.partition());
    }

    int rowOf(long topicMost, long topicLeast, int number) {
        if (size * WIDTH >= rows.length / 8 * 7) {
            grow();
        }
        int row = place(topicMost, topicLeast, number);
        if (rows[row + MARKS] == 0) {
            rows[row + MOST] = topicMost;
            rows[row + LEAST] = topicLeast;
            rows[row + MARKS] = (long) number << Integer.SIZE | USED;
            size++;
        }
        return row;
    }

    private void grow() {
        long[] old = rows;
        rows = new long[2 * old.length];
        for (int row = 0; row < old.length; row += WIDTH) {
            if (old[row + MARKS] != 0) {
                System.arraycopy(old, row, rows, place(old[row + MOST], old[row + LEAST], number(old, row)), WIDTH);
            }
        }
    }

    private int place(long topicMost, long topicLeast, int number) {
        int row = home(PartitionKey.hash(topicMost, topicLeast, number));
        while (rows[row + MARKS] != 0
            && (rows[row + LEAST] != topicLeast || rows[row + MOST] != topicMost || number(rows, row) != number)) {
            row = next(row);
        }
        return row;
    }

    private int home(int hash) {
        return hash * WIDTH & rows.length - 1;
    }

    private int next(int row) {
        return row + WIDTH & rows.length - 1;
    }

    /** All rows that are in use. */
    int[] all() {
        int[] all = new int[size];
        int count = 0;
        for (int row = 0; row < rows.length; row += WIDTH) {
            if (rows[row + MARKS] != 0) {
                all[count++] = row;
            }
        }
        return all;
    }

    PartitionKey key(int row) {
        return new PartitionKey(rows[row + MOST], rows[row + LEAST], number(rows, row));
    }

    private static int number(long[] rows, int row) {
        return (int) (rows[row + MARKS] >> Integer.SIZE);
    }

    /** @param marks a bit for each slot that was set, {@link #CREATED} or {@link #OFFLINE} */
    void mark(int row, int marks) {
        rows[row + MARKS] |= marks;
    }

    boolean has(int row, int mark) {
        return (rows[row + MARKS] & mark) != 0;
    }

    /** A bit for each slot that was set. */
    int slots(int row) {
        return (int) rows[row + MARKS] & PartitionState.ALL_SLOTS;
    }

    void countChange(int row, boolean elects) {
        rows[row + COUNTS] += (1L << Integer.SIZE) + (elects ? 1 : 0);
    }

    int changes(int row) {
        return (int) (rows[row + COUNTS] >> Integer.SIZE);
    }

    int elections(int row) {
        return (int) rows[row + COUNTS];
    }
}
