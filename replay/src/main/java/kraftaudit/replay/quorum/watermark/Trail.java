package kraftaudit.replay.quorum.watermark;

import java.util.Collection;
import java.util.Comparator;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

/** The high watermark that a sequence of {@link Term}s gives for a time. */
final class Trail {
    /** By the time from which each shows a commit. */
    private final NavigableMap<Long, Term> terms = new TreeMap<>();

    Trail(Collection<Term> all) {
        all.stream().filter(term -> term.committedWritesUntil(Bounds.END) >= term.began())
            .sorted(Comparator.comparingLong(Term::firstOffset))
            .forEach(term -> terms.put(term.began() + term.lag(), term));
    }

    /**
     * @param reached the result is no lower than this
     * @param limit   and no higher than this
     * @param logEnd  the end of the log at a time
     */
    long at(long time, long reached, long limit, LongUnaryOperator logEnd) {
        // If the latest term shows nothing yet, what an earlier one has shown still holds.
        for (Term term : terms.headMap(time, true).descendingMap().values()) {
            long end = Math.min(logEnd.applyAsLong(term.committedWritesUntil(time)), Math.min(term.endOffset(), limit));
            // A leader commits nothing until it has committed a record of its own.
            if (end > term.firstOffset()) {
                return Math.max(reached, end);
            } else if (term.firstOffset() < reached) {
                break;
            }
        }
        return reached;
    }
}
