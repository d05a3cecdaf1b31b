package kraftaudit.reader.batch;

/**
 * The longest row of records in a batch that have the same type and version. When a broker goes down or returns, the batch has
 * its one record and thousands that change partitions. Fast path only: the scan need not read these a second time to count them.
 */
final class AlikeRecords {
    /** The head of a record that is like no other. */
    static final int UNUSUAL = -1;

    private int added;
    /** The head of the last record, and the index of the first in its row. */
    private int head;
    private int first;
    /** The indexes {@code [from, to)} of the longest row, and the position after it. */
    private int from;
    private int to;
    private int end;

    /** Begins a batch. */
    void clear() {
        added = 0;
        head = UNUSUAL;
        from = 0;
        to = 0;
    }

    /** Adds the next record, which ends at a position. */
    void add(int itsHead, int position) {
        if (itsHead != head || itsHead == UNUSUAL) {
            head = itsHead;
            first = added;
        }
        added++;
        if (added - first > to - from) {
            from = first;
            to = added;
            end = position;
        }
    }

    /** How many records of the row follow the one at an index; 0 if that is not in it. */
    int after(int index) {
        return index >= from && index < to ? to - 1 - index : 0;
    }

    /** The position after the row. */
    int end() {
        return end;
    }
}
