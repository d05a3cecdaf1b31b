package kraftaudit.replay.lineage;

import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.nodes.Interval;
import kraftaudit.replay.order.CopyDates;
import kraftaudit.replay.order.CopyOrder;

/** Compares a side with a later one that contradicts it, and decides whether the earlier one has ended. */
final class TwoSides {
    private static final long SECOND = 1000;

    private final Side earlier;
    private final Side later;
    private final CopyOrder order;
    private final boolean leadsToPresent;
    /** The copies of the earlier side that do not fit into the later log. */
    private final List<CommittedLog> abandoned;
    private final OptionalLong divergence;
    /** The first epoch, or part of one, that the later side wrote after the earlier one had ended. */
    private final Optional<EpochSpan> resumed;
    private final Optional<EpochSpan> kept;
    private final Break.Kind kind;

    /** @param wasReplaced whether a further restore or wipe has ended the later side */
    TwoSides(Side earlier, Side later, CopyOrder order, boolean wasReplaced) {
        this.earlier = earlier;
        this.later = later;
        this.order = order;
        leadsToPresent = wasReplaced || later.logs().stream().anyMatch(log -> order.isCurrent(log.copy().id().name()));
        abandoned = earlier.logs().stream().filter(log -> later.against(log) != CommittedLog.Contradiction.NONE).toList();
        divergence = abandoned.stream().flatMap(log -> later.logs().stream().filter(log::overlaps).map(log::divergence))
            .flatMapToLong(OptionalLong::stream).min();
        boolean isReformatted = isReformatted();
        resumed = later.spans().filter(span -> isReformatted || span.firstTimestamp() > earlier.lastTime())
            .min(Comparator.comparingLong(EpochSpan::startOffset));
        kept = later.spans().filter(span -> span.startOffset() < resumedAt()).max(Comparator.comparingLong(EpochSpan::endOffset));
        Signs signs = isReformatted ? new Signs(Signs.Timing.IN_TURN, true, false, false, commonPast())
            : new Signs(timing(), haveSameControllers(), haveOtherAddresses(), areSecondDisks(), commonPast());
        kind = signs.kind();
    }

    private Signs.Timing timing() {
        if (isInterlude()) {
            return Signs.Timing.RECOVERED;
        }
        return wroteAtOnce() ? Signs.Timing.AT_ONCE : Signs.Timing.IN_TURN;
    }

    private boolean areSecondDisks() {
        Set<Integer> nodes = later.logs().stream().flatMap(log -> log.copy().id().nodeId().stream().boxed())
            .collect(Collectors.toSet());
        return earlier.logs().stream().map(log -> log.copy().id())
            .allMatch(copy -> order.isCurrent(copy.name()) && nodes.contains(copy.nodeId().orElse(-1)));
    }

    /** If only observers have kept the earlier log, it has ended, even if its last leader wrote on or the hosts are new. */
    private boolean isReformatted() {
        return beginsAfter(later, earlier) && UnrelatedLogs.of(earlier.furthest().history(), later.furthest().history())
            .filter(logs -> !logs.reformattedVoters().isEmpty()).isPresent();
    }

    /** Whether one side began a log of its own, at offset 0, when the other one already existed. */
    private static boolean beginsAfter(Side side, Side other) {
        return side.spans().filter(span -> span.startOffset() == 0).findFirst()
            .filter(first -> other.spans().anyMatch(span -> span.firstTimestamp() < first.firstTimestamp())).isPresent();
    }

    boolean contradict() {
        return !abandoned.isEmpty();
    }

    private long resumedAt() {
        return resumed.map(EpochSpan::startOffset).orElse(Long.MAX_VALUE);
    }

    /** After a restore, all that the later side wrote before it resumed is the past of the earlier side. */
    private boolean wroteAtOnce() {
        if (resumed.isEmpty() || divergence.orElse(Long.MAX_VALUE) < resumedAt()) {
            return true;
        }
        // A clock that was set back makes the later side look like the earlier one.
        if (earlier.spans().anyMatch(span -> span.lastTimestamp() >= resumed.get().firstTimestamp())) {
            return true;
        }
        if (kept.isEmpty()) {
            return false;
        }
        long keptTime = kept.get().lastTimestamp();
        boolean goesOnInOneEpoch = resumed.get().epoch() == kept.get().epoch();
        boolean precedesOwnPast = earlier.spans()
            .anyMatch(span -> span.startOffset() >= resumedAt() && span.firstTimestamp() < keptTime);
        return keptTime > earlier.lastTime() || goesOnInOneEpoch || precedesOwnPast;
    }

    /** If they wrote at once, the nodes of the earlier side may only have joined the later one afterwards. */
    private boolean haveSameControllers() {
        if (isInterlude()) {
            return leavesNoMajority(earlier.nodesFrom(divergence.orElseThrow()), later.furthest().votersAt(resumedAt()));
        }
        if (wroteAtOnce()) {
            boolean isCopiedTwice = earlier.logs().stream().anyMatch(one -> later.logs().stream()
                .anyMatch(other -> one.copy().id().nodeId().equals(other.copy().id().nodeId())));
            return isCopiedTwice && leavesNoMajority(earlier.nodesFrom(divergence.orElse(0)), later.furthest().voters())
                && leavesNoMajority(later.nodesFrom(divergence.orElse(0)), earlier.furthest().voters());
        }
        // A leader with an outdated list of voters can be elected without any controller of the other side.
        Set<Integer> goingOn = later.nodesFrom(resumedAt());
        List<Integer> electors = resumedAt() == 0 ? List.of() : earlier.electorsAt(resumedAt());
        boolean electedApart = !electors.isEmpty() && Collections.disjoint(electors, goingOn);
        return !electedApart && leavesNoMajority(goingOn, earlier.furthest().voters());
    }

    /** Whether the later log stood still while the earlier side went its own way, and was then recovered. */
    private boolean isInterlude() {
        return isRecovery() && divergence.orElse(Long.MAX_VALUE) < resumedAt()
            && kept.filter(span -> span.lastTimestamp() < firstOwn(earlier)).isPresent();
    }

    private static boolean leavesNoMajority(Set<Integer> taken, Set<Integer> voters) {
        return voters.stream().filter(id -> !taken.contains(id)).count() <= voters.size() / 2;
    }

    private boolean haveOtherAddresses() {
        Map<Integer, List<Endpoint>> before = earlier.addresses();
        Map<Integer, List<Endpoint>> after = later.addresses();
        List<Integer> both = later.nodesFrom(resumedAt()).stream().filter(before::containsKey).filter(after::containsKey)
            .toList();
        return !isRecovery() && !both.isEmpty() && both.stream().noneMatch(id -> before.get(id).equals(after.get(id)));
    }

    private boolean isRecovery() {
        return resumed.filter(span -> span.startIsHere() && span.leaderChange().isEmpty()).isPresent();
    }

    private Signs.CommonPast commonPast() {
        if (resumedAt() == 0) {
            return Signs.CommonPast.EXCLUDED;
        }
        return kept.filter(span -> span.endOffset() == resumedAt()).isPresent() ? Signs.CommonPast.SHOWN
            : Signs.CommonPast.UNKNOWN;
    }

    /** The earlier side, without the copies that have only the common past and a failed election after the restore. */
    List<CopyHistory> ofEarlierLog() {
        Predicate<CommittedLog> wroteAfterRestore = log -> kind == Break.Kind.RESTORE && log.end() <= resumedAt()
            && CopyDates.lastWritten(log.copy()).orElseThrow() > earlier.lastTime();
        return earlier.logs().stream().filter(log -> log == earlier.furthest() || !wroteAfterRestore.test(log))
            .map(CommittedLog::copy).toList();
    }

    /** The copies that belong to both generations: those of their common past, and the current ones of the cluster's nodes. */
    List<CommittedLog> shared() {
        return earlier.logs().stream().filter(log -> isAbandoned(log) ? isCurrent(log) && isMember(log)
            : isCurrent(log) || commonEnd() > 0 && log.end() <= commonEnd()).toList();
    }

    /** Whether a copy from before the earlier side also belongs to the later generation. */
    boolean keeps(CommittedLog log) {
        return isCurrent(log) && isMember(log) || log.held().endOffset() <= commonEnd();
    }

    private long commonEnd() {
        return fork().map(Break.Fork::offset).orElse(0L);
    }

    private boolean isAbandoned(CommittedLog log) {
        return abandoned.stream().anyMatch(one -> one == log);
    }

    /** What {@code collect} saw before the log went back says nothing about the node afterwards, nor does its former disk. */
    private boolean isCurrent(CommittedLog log) {
        boolean isOutdated = kind.isSuccession() && CopyDates.of(log.copy()).noted()
            .filter(noted -> noted.toEpochMilli() < resumed.orElseThrow().firstTimestamp()).isPresent();
        boolean isCopiedAgain = kind.isSuccession() && log.copy().id().nodeId().isPresent() && later.logs().stream()
            .anyMatch(one -> one.copy().id().nodeId().equals(log.copy().id().nodeId()) && one.held().endOffset() > resumedAt()
                && order.isCurrent(one.copy().id().name()));
        return order.isCurrent(log.copy().id().name()) && !isOutdated && !isCopiedAgain && later.newDiskAfter(log).isEmpty();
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
    private List<Integer> splitOff() {
        boolean beganAnew = divergence.orElse(0) == 0 && beginsAfter(later, earlier) || resumedAt() == 0;
        if (beganAnew && abandoned.stream().anyMatch(this::isCurrent)) {
            return controllersFrom(0, later);
        }
        return controllersFrom(divergence.orElse(0), earlier);
    }

    private static List<Integer> controllersFrom(long offset, Side side) {
        return side.nodesFrom(offset).stream().filter(side.furthest().voters()::contains).toList();
    }

    /** By when all controllers of a side that split off are shown on the other one. */
    private long rejoined() {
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
        List<Integer> nodes = kind.isSuccession() ? controllersFrom(resumedAt(), later) : splitOff();
        List<Integer> holders = abandoned.stream().filter(this::isCurrent).filter(log -> isMember(log) || !earlier.hasRetired(log))
            .flatMap(log -> log.copy().id().nodeId().stream().boxed()).distinct().sorted().toList();
        return new Break(kind, byRecords ? Break.Doubt.NONE : Break.Doubt.WRONG_CLOCK, basis, during(basis), fork(),
            earlier.furthest().end(), nodes, holders,
            List.of(earlier.furthest().copy().id().name(), later.furthest().copy().id().name()));
    }

    private Optional<Break.Fork> fork() {
        if (!kind.isSuccession()) {
            return divergence.stream().mapToObj(offset -> new Break.Fork(offset, -1, false)).findFirst();
        }
        return kind == Break.Kind.RESTORE_OR_WIPE ? Optional.empty()
            : Optional.of(new Break.Fork(resumedAt(), kept.map(EpochSpan::lastTimestamp).orElse(-1L), isRecovery()));
    }

    private Interval during(Break.Basis basis) {
        if (kind.isSuccession()) {
            long seen = resumed.orElseThrow().firstTimestamp();
            return new Interval(fork().isPresent() ? seen : Math.min(seen, earlier.lastTime() + SECOND), seen);
        }
        // A side that splits off begins with an election. Without that record, it is as old as its first one.
        long began = Math.max(firstOwn(earlier), firstOwn(later));
        return new Interval(began, basis == Break.Basis.EARLIER_COPIES ? Math.max(began, rejoined()) : Long.MAX_VALUE);
    }

    private long firstOwn(Side side) {
        long first = side.spans().filter(span -> span.endOffset() > divergence.orElse(0)).mapToLong(EpochSpan::firstTimestamp)
            .min().orElse(0);
        return wroteAtOnce() ? Math.min(first, earlier.lastTime()) : first;
    }
}
