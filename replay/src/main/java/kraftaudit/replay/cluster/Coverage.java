package kraftaudit.replay.cluster;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.replay.state.Origin;

/**
 * How much of a cluster's history was examined. An all-clear needs {@link #isComplete}.
 *
 * @param from  the first record; empty if nothing was examined
 * @param until the last record
 * @param holes what is missing
 */
public record Coverage(Optional<Origin> from, Optional<Origin> until, List<Hole> holes) {
    public Coverage {
        holes = List.copyOf(holes);
    }

    /** The three kinds of coverage. */
    public enum Extent { COMPLETE, PARTIAL, NOT_EXAMINED }

    /** Why something could not be examined. */
    public enum Reason {
        /** No copy holds a record of the log. */
        NO_LOG,
        /** A file could not be read a second time. */
        UNREADABLE,
        /** No copy holds these offsets. */
        GAP,
        /** The period that was asked for begins before the first record, or ends after the last. */
        OUTSIDE_LOG,
        /** No checkpoint shows the state here, so only what the records change is known. */
        NO_CHECKPOINT,
        /** Records of an unknown type, or that cannot be decoded. */
        NOT_UNDERSTOOD,
        /** Committed records that are not on the main branch, as after a split of the quorum. */
        OTHER_QUORUM,
        /** Topics that were deleted before the oldest checkpoint, so that their replicas and settings are unknown. */
        DELETED_TOPICS,
        /** Partitions whose health is unknown before their first record, or before their min ISR is set. */
        EARLY_HEALTH,
        /** A migration has not yet imported the topics. */
        IN_ZOOKEEPER
    }

    /**
     * Offsets {@code [from, to)} in which something could not be examined.
     *
     * @param count how many records, topics or partitions that concerns
     */
    public record Hole(Reason reason, long from, long to, long count) {
    }

    /** Nothing was examined. */
    public static Coverage none(Reason reason) {
        return new Coverage(Optional.empty(), Optional.empty(), List.of(new Hole(reason, 0, Long.MAX_VALUE, 0)));
    }

    public Extent extent() {
        return from.isEmpty() ? Extent.NOT_EXAMINED : holes.isEmpty() ? Extent.COMPLETE : Extent.PARTIAL;
    }

    public boolean isComplete() {
        return extent() == Extent.COMPLETE;
    }

    /** With more holes. */
    public Coverage with(List<Hole> more) {
        return new Coverage(from, until, Stream.concat(holes.stream(), more.stream()).toList());
    }

    /** With only the holes that overlap offsets {@code [first, end)}. */
    public Coverage within(long first, long end) {
        return new Coverage(from, until, holes.stream().filter(hole -> hole.from < end && hole.to > first).toList());
    }
}
