package kraftaudit.replay.account.facts;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Records that a leader had written, and that are gone or may be.
 *
 * @param partitions one name if it is certain; none for the metadata log
 * @param first      the offset of the first of them
 * @param count      of offsets; empty if the files do not show it
 * @param leader     the node under which they were written
 * @param time       when they were discarded, or their leader was replaced
 * @param fault      what had happened to that leader; empty if it had no fault of its own
 * @param committed  what a copy that still has them shows to be committed
 */
public record Loss(Kind kind, boolean isCertain, List<String> partitions, OptionalLong first, OptionalLong count,
                   OptionalInt leader, When written, long time, Optional<Fault> fault, Evidence evidence,
                   Optional<Committed> committed) {
    /** Certain before possible, then by kind, and then the largest. */
    public static final Comparator<Loss> WORST_FIRST = Comparator.comparing((Loss loss) -> !loss.isCertain)
        .thenComparing(Loss::kind).thenComparingLong(loss -> -loss.count.orElse(0)).thenComparingLong(Loss::time);
    /** A leader can have a few writes under way with any setting of acks, but not this many. */
    public static final long UNDER_WAY = 10;

    public Loss {
        partitions = List.copyOf(partitions);
    }

    public Loss(Kind kind, boolean isCertain, List<String> partitions, OptionalLong first, OptionalLong count, OptionalInt leader,
                When written, long time, Optional<Fault> fault, Evidence evidence) {
        this(kind, isCertain, partitions, first, count, leader, written, time, fault, evidence, Optional.empty());
    }

    /** @param messages without markers and aborted messages; empty if the copy has no batch headers to count them by */
    public record Committed(long offsets, OptionalLong messages) {
    }

    /** The worst comes first. */
    public enum Kind {
        /** Committed metadata, which a restore or a wipe undid. */
        COMMITTED_METADATA,
        /** Messages that were committed, and so acknowledged with any setting of acks. */
        COMMITTED,
        /** Messages that only the leader had. They were acknowledged if the producer used acks=1. */
        UNREPLICATED,
        /** The same in an orderly change of leader, where that is the price of acks=1. */
        HANDED_OVER,
        /** Metadata that was never committed, so that no client was told of a success. */
        UNCOMMITTED_METADATA
    }

    /** Whether messages are gone that the cluster would have kept without a fault. */
    public boolean costsMessages() {
        return isCertain && (kind == Kind.COMMITTED || kind == Kind.UNREPLICATED);
    }

    /** Whether a replaced leader has come back, and no file shows what it discarded then. */
    public boolean mayHaveCostMessages() {
        return !isCertain && kind == Kind.UNREPLICATED && fault.filter(one -> one.span().lasts()).isEmpty();
    }

    /** The nodes under which some losses were written, in ascending order. */
    public static List<Integer> leadersOf(List<Loss> losses) {
        return losses.stream().flatMapToInt(loss -> loss.leader.stream()).distinct().sorted().boxed().toList();
    }

    /** Whether it is no more than the few writes that any leader has under way, with any setting of acks. */
    public boolean isSmall() {
        return count.orElse(0) < UNDER_WAY;
    }

    public boolean isSerious() {
        return costsMessages() && (kind == Kind.COMMITTED || !isSmall());
    }

    /** How many of the offsets were certainly committed, if that is only a part of them. */
    public OptionalLong committedPart() {
        return committed.stream().mapToLong(Committed::offsets).filter(offsets -> offsets < count.orElseThrow()).findFirst();
    }

    public OptionalLong last() {
        return first.isPresent() && count.isPresent() ? OptionalLong.of(first.getAsLong() + count.getAsLong() - 1)
            : OptionalLong.empty();
    }
}
