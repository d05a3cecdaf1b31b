package kraftaudit.replay.state;

import kraftaudit.reader.batch.Batches;

/** Where the record that is being applied comes from. All records of a checkpoint share one {@link Origin}. */
final class Source {
    private final Batches in;
    private final Origin checkpoint;

    /** @param checkpoint null for a log */
    Source(Batches in, Origin checkpoint) {
        this.in = in;
        this.checkpoint = checkpoint;
    }

    boolean isCheckpoint() {
        return checkpoint != null;
    }

    long offset() {
        return checkpoint != null ? checkpoint.offset() : in.offset();
    }

    long baseOffset() {
        return checkpoint != null ? checkpoint.offset() : in.baseOffset();
    }

    Origin origin() {
        return checkpoint != null ? checkpoint : new Origin(in.offset(), in.epoch(), in.baseTimestamp(), false);
    }
}
