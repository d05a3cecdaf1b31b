package kraftaudit.audit.verdict.table;

import kraftaudit.replay.account.nodes.Interval;

/**
 * A part of a cluster's history, as high watermarks of the main branch. Both bounds are inclusive. One high watermark can last
 * long, and those of a gap have no times, so an extent can be narrowed by its time too.
 */
public record Extent(long first, long last, Interval time) {
    /** Also stands for a place that is unknown, so that no period leaves it out. */
    public static final Extent ALWAYS = of(Long.MIN_VALUE, Long.MAX_VALUE);

    public static Extent of(long first, long last) {
        return new Extent(first, Math.max(first, last), Interval.ALWAYS);
    }

    public static Extent from(long first) {
        return of(first, Long.MAX_VALUE);
    }

    public static Extent of(QuorumRow row) {
        return switch (row.place()) {
            case BEFORE_CLUSTER -> of(Long.MIN_VALUE, -1);
            case AFTER_LOG -> from(Long.MAX_VALUE);
            case NO_LOG -> ALWAYS;
            default -> of(row.first().orElseThrow(), row.last().orElseThrow());
        };
    }

    public boolean overlaps(Extent other) {
        return first <= other.last && other.first <= last && time.overlaps(other.time);
    }

    /** From the beginning of this extent to the end of another. */
    public Extent through(Extent other) {
        return new Extent(first, Math.max(first, other.last), new Interval(time.first(), other.time.last()));
    }
}
