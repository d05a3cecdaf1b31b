package kraftaudit.replay.state;

import kraftaudit.reader.batch.Batches;

/** Where the record that is being applied comes from. All records of a checkpoint share one {@link Origin}. */
final class Source {
    private final Batches in;
    private final Origin checkpoint;
    private long offset;

    /** @param checkpoint null for a log */
    Source(Batches in, Origin checkpoint) {
        this.in = in;
        this.checkpoint = checkpoint;
    }

    /** The record is the one at this offset in the current batch. */
    void moveTo(long recordOffset) {
        offset = recordOffset;
    }

    boolean isCheckpoint() {
        return checkpoint != null;
    }

    long offset() {
        return checkpoint != null ? checkpoint.offset() : offset;
    }

    long baseOffset() {
        return checkpoint != null ? checkpoint.offset() : in.baseOffset();
    }

    Origin origin() {
        return checkpoint != null ? checkpoint : new Origin(offset, in.epoch(), in.baseTimestamp(), false);
    }
}
