package kraftaudit.replay.quorum.watermark;

import java.util.OptionalLong;

/**
 * A time in which one leader kept writing, and in which its high watermark trailed its log by at most a lag, apart from the
 * {@link Waits}.
 *
 * @param firstOffset of the record that it wrote at {@code began}
 * @param endOffset   how far it can have committed, by the copies and the other bounds
 * @param ended       its last write, or the end of the text log that timed its writes
 * @param lag         in milliseconds
 * @param lastLag     the same for its last writes. It is greater if the fetch timeout is only assumed
 */
public record Term(Kind kind, long firstOffset, long endOffset, long began, long ended, long lag, long lastLag, Waits waits) {
    /** A follower needs one fetch to get a record and another to acknowledge it, and each can take 1.5 fetch timeouts. */
    public static final int FETCH_TIMEOUTS_OF_LAG = 3;

    /** What limits the lag. */
    public enum Kind {
        /** The only voter just flushes. */
        ONLY_VOTER(Bounds.Basis.ACKNOWLEDGEMENTS),
        /** From Kafka 4.0 on, the active controller logs every write that waits for 2 s or more, once that wait has ended. */
        TIMED(Bounds.Basis.LOGGED_WAITS),
        /**
         * From Kafka 3.7 on, a leader resigns unless a majority fetches within 1.5 fetch timeouts
         * (LeaderState.timeUntilCheckQuorumExpires).
         */
        FETCHING(Bounds.Basis.FETCH_TIMEOUT);

        private final Bounds.Basis basis;

        Kind(Bounds.Basis basis) {
            this.basis = basis;
        }

        Bounds.Basis basis() {
            return basis;
        }
    }

    /** The time of the last writes that were committed at a time. A wait that outlasted the term need not have ended well. */
    long committedWritesUntil(long time) {
        long within = Math.min(time, ended);
        return Math.min(Math.min(within - lag, ended - lastLag), waits.overAt(within));
    }

    /** By when the writes of a time were committed; empty if this term does not show that they were. */
    public OptionalLong committedBy(long written) {
        return written < began || committedWritesUntil(ended) < written ? OptionalLong.empty()
            : OptionalLong.of(Math.max(written + lag, waits.endFor(written)));
    }
}
