package kraftaudit.replay.quorum.watermark;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongUnaryOperator;

/**
 * How far the high watermark had probably got. From Kafka 3.7 on, a leader resigns unless a majority fetches within 1.5 fetch
 * timeouts, so one that keeps writing has probably committed what it wrote three timeouts earlier.
 *
 * <p>That is wrong whenever a majority fetches without keeping up, which can leave no trace in the files. The estimate is
 * therefore only shown to people. It reads the {@link Bounds}, and nothing that decides anything reads it.
 */
public final class Estimate {
    /** A follower needs one fetch to get a record and another to acknowledge it, and each can take 1.5 fetch timeouts. */
    public static final int FETCH_TIMEOUTS_OF_LAG = 3;

    private final List<Term> terms;
    private final Trail trail;

    /** @param terms one for each stretch of the log that has the same leader and the same voters */
    public Estimate(List<Term> terms) {
        this.terms = List.copyOf(terms);
        trail = new Trail(terms);
    }

    /**
     * A value within the range of that time.
     *
     * @param logEnd the end of the log at a time
     */
    public long at(long time, Bounds.Range range, LongUnaryOperator logEnd) {
        return trail.at(time, range.atLeast(), range.atMost(), logEnd);
    }

    /** By when a record was probably committed, if it could be from a time on; empty if its leader did not go on for so long. */
    public OptionalLong committedBy(long offset, long since) {
        return terms.stream().filter(term -> term.firstOffset() <= offset && offset < term.endOffset())
            .flatMapToLong(term -> term.committedBy(since).stream()).findFirst();
    }
}
