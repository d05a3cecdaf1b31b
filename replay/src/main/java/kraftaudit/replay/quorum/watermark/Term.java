package kraftaudit.replay.quorum.watermark;

import java.util.OptionalLong;

/**
 * A time in which the high watermark of one leader trailed its log by at most a lag, apart from the {@link Waits}. It is a bound
 * if the leader's text log shows that, and otherwise part of the {@link Estimate}.
 *
 * @param firstOffset of its first record
 * @param endOffset   how far it can have committed, by the copies and the other bounds
 * @param ended       its last write, or the end of the text log that timed its writes
 * @param lag         in milliseconds
 */
public record Term(long firstOffset, long endOffset, long began, long ended, long lag, Waits waits) {
    /** The time of the last writes that were committed at a time. A wait that outlasted the term need not have ended well. */
    long committedWritesUntil(long time) {
        long within = Math.min(time, ended);
        return Math.min(within - lag, waits.overAt(within));
    }

    /** By when the writes of a time were committed; empty if this term does not show that they were. */
    public OptionalLong committedBy(long written) {
        return written < began || committedWritesUntil(ended) < written ? OptionalLong.empty()
            : OptionalLong.of(Math.max(written + lag, waits.endFor(written)));
    }
}
