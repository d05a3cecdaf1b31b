package kraftaudit.audit.views.compare;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.reader.event.Place;

/**
 * What the comparison of two copies of a cluster shows.
 *
 * @param one        name of a copy
 * @param other      name of another
 * @param relation   how they are related
 * @param commonFrom first offset that both hold, inclusive; empty if they share none
 * @param commonEnd  exclusive end of what is equal in both; empty if they share nothing
 * @param divergence where they part
 * @param oneEnd     exclusive end of {@code one}
 * @param otherEnd   exclusive end of {@code other}
 * @param aheadMs    milliseconds between the last records of the two if one is a prefix of the other, by the writers' clocks;
 *                   empty if unknown or negative
 * @param unequal    offsets where the bytes differ although offsets and epochs are equal, which no valid history explains
 */
public record PairOfCopies(String one, String other, Relation relation, OptionalLong commonFrom, OptionalLong commonEnd,
                           Optional<Divergence> divergence, long oneEnd, long otherEnd, OptionalLong aheadMs,
                           Optional<Unequal> unequal) {
    /** How two copies are related. */
    public enum Relation {
        /** They are equal and end at the same offset. */
        SAME_END,
        /** The first is an earlier state of the second: skew, no divergence. */
        ONE_IS_PREFIX,
        /** The second is an earlier state of the first: skew, no divergence. */
        OTHER_IS_PREFIX,
        /** From some offset on they hold different records. */
        DIVERGED,
        /** No offset is in both. */
        NOTHING_SHARED
    }

    /** The first offset where the epochs of the two differ, and who wrote each record. */
    public record Divergence(long offset, Side one, Side other) {
    }

    /**
     * The record of one copy at the divergence.
     *
     * @param leader    of its epoch; empty if nothing names it
     * @param timestamp milliseconds since 1970, -1 is none
     * @param place     empty if the file could not be read again
     */
    public record Side(int epoch, OptionalInt leader, long timestamp, Optional<Place> place) {
    }

    /** Offsets {@code [from, to)} with unequal batches somewhere inside. */
    public record Unequal(long from, long to) {
    }

    /** Number of records by which the longer copy is ahead if one is a prefix of the other. */
    public long ahead() {
        return Math.abs(oneEnd - otherEnd);
    }
}
