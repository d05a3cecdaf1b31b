package kraftaudit.replay.lineage;

import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.copy.order.CopyDates;
import kraftaudit.replay.copy.order.CopyOrder;

/** For a side that a later one contradicts, decides whether it has ended, and which of its copies still count. */
final class TwoSides {
    private static final long SECOND = 1000;

    private final Side earlier;
    private final Side later;
    private final CopyOrder order;
    private final boolean leadsToPresent;
    /** The copies of the earlier side that do not fit into the later log. */
    private final List<CommittedLog> abandoned;
    private final Parting parting;
    private final Break.Kind kind;

    /** @param wasReplaced whether a further restore or wipe has ended the later side */
    TwoSides(Side earlier, Side later, CopyOrder order, boolean wasReplaced) {
        this.earlier = earlier;
        this.later = later;
        this.order = order;
        leadsToPresent = wasReplaced || later.logs().stream().anyMatch(log -> order.isCurrent(log.copy().id().name()));
        abandoned = earlier.logs().stream().filter(log -> later.against(log) != CommittedLog.Contradiction.NONE).toList();
        parting = new Parting(earlier, later, abandoned, order);
        kind = parting.kind();
    }

    boolean contradict() {
        return !abandoned.isEmpty();
    }

    /** The earlier side, without the copies that have only the common past and a failed election after the restore. */
    List<CopyHistory> ofEarlierLog() {
        Predicate<CommittedLog> wroteAfterRestore = log -> kind == Break.Kind.RESTORE && log.end() <= parting.resumedAt()
            && CopyDates.lastWritten(log.copy()).orElseThrow() > earlier.lastTime();
        return earlier.logs().stream().filter(log -> log == earlier.furthest() || !wroteAfterRestore.test(log))
            .map(CommittedLog::copy).toList();
    }

    /** The copies that belong to both generations: those of their common past, and the current ones of the cluster's nodes. */
    List<CommittedLog> shared() {
        return earlier.logs().stream().filter(log -> isAbandoned(log) ? isCurrent(log) && isMember(log)
            : isCurrent(log) || log.held().endOffset() <= commonEnd()).toList();
    }

    /** Whether a copy from before the earlier side also belongs to the later generation. */
    boolean keeps(CommittedLog log) {
        return isCurrent(log) && isMember(log) || log.held().endOffset() <= commonEnd();
    }

    private long commonEnd() {
        return parting.fork().map(Break.Fork::offset).orElse(0L);
    }

    private boolean isAbandoned(CommittedLog log) {
        return abandoned.stream().anyMatch(one -> one == log);
    }

    /** What {@code collect} saw before the log went back says nothing about the node afterwards, nor does its former disk. */
    private boolean isCurrent(CommittedLog log) {
        boolean isOutdated = kind.isSuccession() && CopyDates.of(log.copy()).noted()
            .filter(noted -> noted.toEpochMilli() < parting.resumedTime()).isPresent();
        boolean isCopiedAgain = kind.isSuccession() && log.copy().id().nodeId().isPresent() && later.logs().stream()
            .anyMatch(one -> one.copy().id().nodeId().equals(log.copy().id().nodeId())
                && one.held().endOffset() > parting.resumedAt() && order.isCurrent(one.copy().id().name()));
        return order.isCurrent(log.copy().id().name()) && !isOutdated && !isCopiedAgain && !hasMovedOn(log);
    }

    /** A node that has split off can follow the other log on top of its own records, so only a new disk ends that. */
    private boolean hasMovedOn(CommittedLog log) {
        boolean wasReplaced = kind.isSuccession() || kind == Break.Kind.INTERLUDE;
        return wasReplaced && leadsToPresent && parting.hasFollowedSince(log) || later.newDiskAfter(log).isPresent();
    }

    /** A controller that was retired, or whose addition was undone, is no longer part of the cluster. */
    private boolean isMember(CommittedLog log) {
        int node = log.copy().id().nodeId().orElse(-1);
        return !kind.isSuccession() || later.furthest().voters().contains(node)
            || !earlier.hasRetired(log) && (earlier.hasBroker(node) || !earlier.furthest().voters().contains(node));
    }

    private Break.Basis basis() {
        List<CommittedLog> open = abandoned.stream().filter(log -> isCurrent(log) && isMember(log)).toList();
        boolean hasEarlierCopy = Stream.concat(abandoned.stream(), later.logs().stream())
            .anyMatch(log -> !order.isCurrent(log.copy().id().name()));
        if (kind.mayBeTwoClusters() || !leadsToPresent && !open.isEmpty()) {
            return hasEarlierCopy ? Break.Basis.UNORDERED_COPIES : Break.Basis.CURRENT_COPIES;
        }
        if (kind.isSuccession()) {
            return open.isEmpty() || !abandoned.stream().allMatch(this::isCurrent) ? Break.Basis.EARLIER_COPIES
                : Break.Basis.CURRENT_COPIES;
        }
        if (!open.isEmpty()) {
            return Break.Basis.CURRENT_COPIES;
        }
        return rejoined() < Long.MAX_VALUE ? Break.Basis.EARLIER_COPIES : Break.Basis.UNORDERED_COPIES;
    }

    /** A log that began anew beside one that is still in use is the second one. Otherwise it is the one that ended first. */
    private boolean laterSplitOff() {
        boolean beganAnew = parting.offset() == 0 && Parting.beginsAfter(later, earlier) || parting.resumedAt() == 0;
        return beganAnew && abandoned.stream().anyMatch(this::isCurrent);
    }

    private List<Integer> splitOff() {
        return laterSplitOff() ? controllersFrom(0, later) : controllersFrom(parting.offset(), earlier);
    }

    private static List<Integer> controllersFrom(long offset, Side side) {
        return side.nodesFrom(offset).stream().filter(side.furthest().voters()::contains).toList();
    }

    /** By when all controllers of a side that split off are shown on the other one, or the log had a leader again. */
    private long rejoined() {
        if (kind == Break.Kind.INTERLUDE) {
            return later.spans().filter(span -> span.startOffset() >= parting.resumedAt() && span.leaderChange().isPresent())
                .mapToLong(EpochSpan::firstTimestamp).min().orElse(Long.MAX_VALUE);
        }
        return splitOff().stream().mapToLong(this::rejoined).max().orElse(Long.MAX_VALUE);
    }

    private long rejoined(int node) {
        LongStream copied = later.logsOf(node).filter(log -> log.lastTime() > earlier.lastTime())
            .mapToLong(log -> CopyDates.of(log.copy()).followedSince().map(Instant::toEpochMilli)
                .filter(since -> since > earlier.lastTime()).orElse(log.lastTime()));
        LongStream added = earlier.logsOf(node).flatMapToLong(log -> later.newDiskAfter(log).stream())
            .filter(time -> time > earlier.lastTime());
        return LongStream.concat(copied, added).min().orElse(Long.MAX_VALUE);
    }

    Break toBreak() {
        Break.Basis basis = basis();
        boolean byRecords = abandoned.stream().anyMatch(log -> later.against(log) == CommittedLog.Contradiction.RECORDS);
        List<Integer> nodes = kind.isSuccession() ? controllersFrom(parting.resumedAt(), later) : splitOff();
        List<Integer> holders = abandoned.stream().filter(this::isCurrent)
            .filter(log -> isMember(log) || !earlier.hasRetired(log))
            .flatMap(log -> log.copy().id().nodeId().stream().boxed()).distinct().sorted().toList();
        // While a node is still on the log of an interlude, two logs are in use.
        Break.Kind now = kind == Break.Kind.INTERLUDE && basis != Break.Basis.EARLIER_COPIES ? Break.Kind.SPLIT : kind;
        return new Break(now, byRecords ? Break.Doubt.NONE : Break.Doubt.WRONG_CLOCK, basis, during(basis), parting.fork(),
            earlier.furthest().end(), nodes, holders,
            List.of(earlier.furthest().copy().id().name(), later.furthest().copy().id().name()));
    }

    private Interval during(Break.Basis basis) {
        if (kind.isSuccession()) {
            long seen = parting.resumedTime();
            return new Interval(parting.fork().isPresent() ? seen : Math.min(seen, earlier.lastTime() + SECOND), seen);
        }
        // A side that splits off begins with an election. Without that record, the split begins when both have records.
        boolean wasElected = kind == Break.Kind.SPLIT && !laterSplitOff() && parting.offset() > 0
            && earlier.spans().anyMatch(span -> span.startOffset() == parting.offset() && span.leaderChange().isPresent());
        long began = wasElected ? parting.firstOwn(earlier) : Math.max(parting.firstOwn(earlier), parting.firstOwn(later));
        return new Interval(began, basis == Break.Basis.EARLIER_COPIES ? Math.max(began, rejoined()) : Long.MAX_VALUE);
    }
}
