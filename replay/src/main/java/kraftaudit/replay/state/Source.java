package kraftaudit.replay.state;

import kraftaudit.reader.batch.Batches;

/** Where the record that is being applied comes from. All records of a checkpoint share one {@link Origin}. */
final class Source {
    /** Null in a log. */
    private Origin checkpoint;
    private long offset;
    private long baseOffset;
    private int epoch;
    private long timestamp;

    /** @param checkpoint null for a log */
    Source(Origin checkpoint) {
        this.checkpoint = checkpoint;
    }

    /** The record is the current one of these batches. */
    void moveTo(Batches in) {
        offset = in.offset();
        baseOffset = in.baseOffset();
        epoch = in.epoch();
        timestamp = in.baseTimestamp();
    }

    void moveTo(Source other) {
        checkpoint = other.checkpoint;
        offset = other.offset;
        baseOffset = other.baseOffset;
        epoch = other.epoch;
        timestamp = other.timestamp;
    }

    /** The record is at another offset of the same batch. */
    void moveTo(long recordOffset) {
        offset = recordOffset;
    }

    Source copy() {
        Source copy = new Source(checkpoint);
        copy.moveTo(this);
        return copy;
    }

    boolean isInBatchOf(Source other) {
        return baseOffset == other.baseOffset && timestamp == other.timestamp && epoch == other.epoch
            && checkpoint == other.checkpoint;
    }

    boolean isCheckpoint() {
        return checkpoint != null;
    }

    long offset() {
        return checkpoint != null ? checkpoint.offset() : offset;
    }

    long baseOffset() {
        return checkpoint != null ? checkpoint.offset() : baseOffset;
    }

    Origin origin() {
        return checkpoint != null ? checkpoint : new Origin(offset, epoch, timestamp, false);
    }
}
