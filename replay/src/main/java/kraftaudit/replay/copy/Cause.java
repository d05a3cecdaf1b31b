package kraftaudit.replay.copy;

import kraftaudit.reader.event.Place;

/**
 * Why a step begins.
 *
 * @param kind      kind of evidence
 * @param copy      name of the copy with the evidence
 * @param place     where the evidence is; length 0 if it is only a boundary
 * @param offset    offset of the record; end offset - 1 of a checkpoint; first offset of a gap
 * @param epoch     leader epoch of the record or checkpoint, -1 for none
 * @param timestamp milliseconds since 1970, for a checkpoint that of its header; -1 for none
 */
public record Cause(Kind kind, String copy, Place place, long offset, int epoch, long timestamp) {
    /** The evidence for a step. */
    public enum Kind {
        /** A record in the log. If a transaction holds back the value, this is its EndTransaction. */
        RECORD,
        /** A checkpoint with an end offset above 0. */
        CHECKPOINT,
        /** A node's zero checkpoint. */
        ZERO_CHECKPOINT,
        /** The log begins at offset 0 and has no such record before the next step. */
        LOG_BEGIN,
        /** No copy holds the next offsets: there is damage or a gap, or the log starts above 0. */
        UNKNOWN
    }

    /** Without the kind, whose hash differs from run to run. */
    @Override
    public int hashCode() {
        return 31 * place.hashCode() + Long.hashCode(offset);
    }
}
