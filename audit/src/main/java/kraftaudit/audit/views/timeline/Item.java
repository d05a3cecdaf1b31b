package kraftaudit.audit.views.timeline;

import java.util.Optional;
import kraftaudit.audit.facts.Locator;
import kraftaudit.replay.Status;

/**
 * A range or a mark on a lane. An item that ends before it begins is refused.
 *
 * @param offsetFrom    first log offset, inclusive; -1 for a finding without an offset
 * @param offsetTo      exclusive; equal to {@code offsetFrom} for a place between two records, such as the end of a
 *                      checkpoint
 * @param timestampFrom of the record at the beginning, milliseconds since 1970 by the leader's clock; -1 if unknown
 * @param timestampTo   of the record at {@code offsetTo}, or of the last record if the log ends there; -1 if unknown
 * @param status        commit status, if the item has one
 * @param label         a few words, without a full stop
 * @param locator       where the capture shows it
 * @param share         the part of the row's height that it takes; 1 for all of it
 * @param planned       whether it is part of routine
 * @param fact          the values that the label names
 */
public record Item(Kind kind, long offsetFrom, long offsetTo, long timestampFrom, long timestampTo, Optional<Status> status,
                   String label, Locator locator, double share, boolean planned, Fact fact) {
    public Item {
        if (offsetFrom < -1 || offsetTo < offsetFrom) {
            throw new IllegalArgumentException("item from " + offsetFrom + " to " + offsetTo);
        }
    }

    /** An item that takes the full height of its row. */
    public Item(Kind kind, long offsetFrom, long offsetTo, long timestampFrom, long timestampTo, Optional<Status> status,
        String label, Locator locator) {
        this(kind, offsetFrom, offsetTo, timestampFrom, timestampTo, status, label, locator, 1, false, Fact.NONE);
    }

    public Item with(Fact other) {
        return new Item(kind, offsetFrom, offsetTo, timestampFrom, timestampTo, status, label, locator, share, planned, other);
    }

    /** The same at other offsets and times. */
    public Item over(long first, long end, long from, long until) {
        return new Item(kind, first, end, from, until, status, label, locator, share, planned, fact);
    }

    /** Whether it has a place on the axis. */
    public boolean isPlaced() {
        return offsetFrom >= 0;
    }

    /**
     * How important it is not to miss this item. When several fall on one pixel, the one with the greatest weight is shown.
     *
     * @return 0 to 7
     */
    public int weight() {
        return switch (kind) {
            case VIOLATION -> 7;
            case LOST, LOST_REMOVAL, DAMAGE, CHECK_FAILED -> 6;
            case IRREGULAR, DEAD_BRANCH, GAP, UNCLEAN_LEADER, LOGGED_ERROR -> 5;
            case UNKNOWN, CHECK_UNDECIDED, LEADERLESS, FENCED -> planned ? 3 : 4;
            case PENDING, PENDING_REMOVAL, UNPROVEN, UNDER_MIN_ISR -> 3;
            case NOTE -> status.isPresent() ? 5 : 2;
            default -> status.filter(s -> s == Status.LOST).isPresent() ? 6 : 1;
        };
    }

    /** Kind, label and offsets in one line, for tooltips, screen readers and search. */
    public String text() {
        StringBuilder text = new StringBuilder(label.isEmpty() ? kind.words() : label);
        if ((fact instanceof Fact.Voters || fact instanceof Fact.Member) && !status.equals(Optional.of(Status.LOST))) {
            // Neither their offsets nor the status of their record say how far the high watermark got.
            return text.toString();
        }
        if (isPlaced()) {
            text.append(offsetTo > offsetFrom + 1 ? ", offsets " + offsetFrom + " to " + (offsetTo - 1)
                : ", offset " + offsetFrom);
        }
        status.ifPresent(s -> text.append(", ").append(s));
        return text.toString();
    }

    /** The text for a place that it shares with others, which have less weight. */
    public String text(int count) {
        return count == 1 ? text() : count + " items here; the most important: " + text();
    }

    /** Whether it is a broker that was down, or partitions in trouble, as part of routine. */
    public boolean isRoutine() {
        return planned && (kind == Kind.FENCED || kind == Kind.LEADERLESS || kind == Kind.UNDER_MIN_ISR);
    }
}
