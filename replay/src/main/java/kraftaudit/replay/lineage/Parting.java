package kraftaudit.replay.lineage;

import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.copy.order.CopyDates;
import kraftaudit.replay.copy.order.CopyOrder;

/** Where and when two sides part, and the {@link Signs} that decide the kind of their break. */
final class Parting {
    /** A restored log lists the brokers of its backup as in service, until their sessions have expired. */
    private static final long SESSIONS_EXPIRE_MS = 30_000;
    private final Side earlier;
    private final Side later;
    private final List<CommittedLog> abandoned;
    private final CopyOrder order;
    private final OptionalLong divergence;
    /** The first epoch, or part of one, that the later side wrote after the earlier one had ended. */
    private final Optional<EpochSpan> resumed;
    private final Optional<EpochSpan> kept;
    /** When each node was last seen on what the later side wrote since it resumed. */
    private final Map<Integer, Long> followers;
    private final Break.Kind kind;

    /** @param abandoned the copies of the earlier side that do not fit into the later log */
    Parting(Side earlier, Side later, List<CommittedLog> abandoned, CopyOrder order) {
        this.earlier = earlier;
        this.later = later;
        this.abandoned = abandoned;
        this.order = order;
        divergence = abandoned.stream().flatMap(log -> later.logs().stream().filter(log::overlaps).map(log::divergence))
            .flatMapToLong(OptionalLong::stream).min();
        boolean isReformatted = isReformatted();
        resumed = later.spans().filter(span -> isReformatted || span.firstTimestamp() > earlier.lastTime())
            .min(Comparator.comparingLong(EpochSpan::startOffset));
        // An earlier copy can have a longer, unproven tail in the last epoch that was kept.
        kept = later.spans().filter(span -> span.startOffset() < resumedAt()).max(Comparator
            .comparing((EpochSpan span) -> span.endOffset() == resumedAt()).thenComparingLong(EpochSpan::endOffset));
        followers = followers();
        Signs signs = isReformatted ? new Signs(Signs.Timing.IN_TURN, true, false, false, commonPast())
            : new Signs(timing(), haveSameControllers(), haveOtherAddresses(), areSecondDisks(), commonPast());
        kind = signs.kind();
    }

    private Map<Integer, Long> followers() {
        Map<Integer, Long> seen = new HashMap<>(later.followersFrom(resumedAt()));
        later.newBrokers(earlier).forEach((broker, time) -> {
            if (resumed.isPresent() && time > resumedTime() + SESSIONS_EXPIRE_MS) {
                seen.merge(broker, time, Math::max);
            }
        });
        return seen;
    }

    Break.Kind kind() {
        return kind;
    }

    /** The first offset at which they committed different records; 0 if no copies overlap there. */
    long offset() {
        return divergence.orElse(0);
    }

    /** When the later log of a restore or a wipe is first seen. */
    long resumedTime() {
        return resumed.orElseThrow().firstTimestamp();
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
    static boolean beginsAfter(Side side, Side other) {
        return side.spans().filter(span -> span.startOffset() == 0).findFirst()
            .filter(first -> other.spans().anyMatch(span -> span.firstTimestamp() < first.firstTimestamp())).isPresent();
    }

    long resumedAt() {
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
        boolean precedesOwnPast = earlier.spans()
            .anyMatch(span -> span.startOffset() >= resumedAt() && span.firstTimestamp() < keptTime);
        return keptTime > earlier.lastTime() || goesOnInOneEpoch() || precedesOwnPast;
    }

    /** If they wrote at once, the nodes of the earlier side may only have joined the later one afterwards. */
    private boolean haveSameControllers() {
        if (isInterlude()) {
            return leavesNoMajority(earlier.nodesFrom(divergence.orElseThrow()), later.furthest().votersAt(resumedAt()));
        }
        if (wroteAtOnce()) {
            boolean isCopiedTwice = earlier.logs().stream().anyMatch(one -> later.logs().stream()
                .anyMatch(other -> one.copy().id().nodeId().equals(other.copy().id().nodeId())));
            return isCopiedTwice && leavesNoMajority(earlier.nodesFrom(offset()), later.furthest().voters())
                && leavesNoMajority(later.nodesFrom(offset()), earlier.furthest().voters());
        }
        // A leader with an outdated list of voters can be elected without any controller of the other side.
        Set<Integer> goingOn = later.nodesFrom(resumedAt());
        List<Integer> electors = resumedAt() == 0 ? List.of() : earlier.electorsAt(resumedAt());
        boolean electedApart = !electors.isEmpty() && Collections.disjoint(electors, goingOn);
        Set<Integer> seen = new HashSet<>(goingOn);
        Set<Integer> staying = abandoned.stream().filter(log -> !hasFollowedSince(log))
            .flatMap(log -> log.copy().id().nodeId().stream().boxed()).collect(Collectors.toSet());
        followers.keySet().stream().filter(node -> !staying.contains(node)).forEach(seen::add);
        return !electedApart && leavesNoMajority(seen, earlier.furthest().voters());
    }

    /** Whether the later log stood still while the earlier side went its own way, and was then recovered or restored. */
    private boolean isInterlude() {
        return divergence.orElse(Long.MAX_VALUE) < resumedAt() && commonPast() == Signs.CommonPast.SHOWN
            && kept.orElseThrow().lastTimestamp() < firstOwn(earlier) && !goesOnInOneEpoch() && !haveOtherAddresses();
    }

    /** A log that was brought back needs an election. Without one, its leader has been running all the time. */
    private boolean goesOnInOneEpoch() {
        return resumed.orElseThrow().epoch() == kept.orElseThrow().epoch();
    }

    private static boolean leavesNoMajority(Set<Integer> taken, Set<Integer> voters) {
        return voters.stream().filter(id -> !taken.contains(id)).count() <= voters.size() / 2;
    }

    private boolean haveOtherAddresses() {
        Map<Integer, List<Endpoint>> before = earlier.addresses();
        Map<Integer, List<Endpoint>> after = later.addresses();
        List<Integer> both = later.nodesFrom(resumedAt()).stream().filter(before::containsKey).filter(after::containsKey)
            .toList();
        boolean haveMoved = !both.isEmpty() && both.stream().noneMatch(id -> before.get(id).equals(after.get(id)));
        return haveMoved && !isRecovery() && !wasSeenGoingBack(both);
    }

    /** A clone runs on other disks. If a collector saw both logs in one directory, that machine has only moved. */
    private boolean wasSeenGoingBack(List<Integer> controllers) {
        return controllers.stream().flatMap(later::logsOf).filter(log -> log.held().endOffset() > resumedAt())
            .anyMatch(after -> abandoned.stream()
                .anyMatch(before -> CopyDates.of(before.copy()).isOfSameCollector(CopyDates.of(after.copy()))));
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

    boolean hasFollowedSince(CommittedLog log) {
        long copied = CopyDates.of(log.copy()).noted().map(Instant::toEpochMilli)
            .orElseGet(() -> CopyDates.lastWritten(log.copy()).orElseThrow());
        return followers.getOrDefault(log.copy().id().nodeId().orElse(-1), -1L) > copied;
    }

    Optional<Break.Fork> fork() {
        if (!kind.isSuccession()) {
            return divergence.stream().mapToObj(offset -> new Break.Fork(offset, -1, false)).findFirst();
        }
        return kind == Break.Kind.RESTORE_OR_WIPE ? Optional.empty()
            : Optional.of(new Break.Fork(resumedAt(), kept.map(EpochSpan::lastTimestamp).orElse(-1L), isRecovery()));
    }

    long firstOwn(Side side) {
        long first = side.spans().filter(span -> span.endOffset() > offset()).mapToLong(EpochSpan::firstTimestamp)
            .min().orElse(0);
        return wroteAtOnce() ? Math.min(first, earlier.lastTime()) : first;
    }
}
