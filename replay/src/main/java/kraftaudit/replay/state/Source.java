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

    /** The record is at an offset in the batch of another source. */
    void moveTo(Source batch, long recordOffset) {
        checkpoint = batch.checkpoint;
        offset = recordOffset;
        baseOffset = batch.baseOffset;
        epoch = batch.epoch;
        timestamp = batch.timestamp;
    }

    Source copy() {
        Source copy = new Source(checkpoint);
        copy.moveTo(this, offset);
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
