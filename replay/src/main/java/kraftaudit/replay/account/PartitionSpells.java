package kraftaudit.replay.account;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import kraftaudit.replay.account.facts.Evidence;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.Inference;
import kraftaudit.replay.account.facts.NodeState;
import kraftaudit.replay.account.facts.PartitionSpell;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.faults.Leadership;
import kraftaudit.replay.account.faults.Timeouts;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.Term;
import kraftaudit.replay.health.Cause;
import kraftaudit.replay.health.Dependencies;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.state.PartitionState;

/**
 * Finds when partitions took no writes with acks=all. The records prove that for a partition without a leader or below
 * min.insync.replicas. Before Kafka notices a fault, it follows from the {@link Dependencies} on the broker.
 */
final class PartitionSpells {
    /** The brokers act on a record within this time. */
    private static final long EFFECT_MS = 1_000;
    private static final long SLACK_MS = 3_000;
    /** A replica that has come back can need this long to catch up. */
    private static final long CATCH_UP_MS = 30 * 60_000;

    private final QuorumEvidence quorum;
    private final Account.Replayed replayed;
    private final Leadership leadership;
    private final Timeouts timeouts;
    private final FaultIndex faults;
    private final Recorded recorded;
    private final long filesEnd;
    private final boolean endsLeaderless;
    private final Shares shares;
    private final List<PartitionSpell> found = new ArrayList<>();

    PartitionSpells(QuorumEvidence quorum, Account.Replayed replayed, Leadership leadership, Timeouts timeouts, FaultIndex faults,
                    Recorded recorded, long filesEnd, boolean endsLeaderless) {
        this.endsLeaderless = endsLeaderless;
        this.quorum = quorum;
        this.replayed = replayed;
        this.leadership = leadership;
        this.timeouts = timeouts;
        this.faults = faults;
        this.recorded = recorded;
        this.filesEnd = filesEnd;
        shares = new Shares(replayed.health().dependencies(), replayed.end());
    }

    List<PartitionSpell> all() {
        long logStart = replayed.coverage().from().map(Origin::timestamp).orElse(When.NEVER);
        faults.all().stream().filter(fault -> fault.span().from().latest() >= logStart)
            .filter(fault -> !quorum.isUndone(fault.span().from().latest())).forEach(this::addBeforeNotice);
        recorded.incidents().forEach(this::addRecorded);
        found.sort(Comparator.comparingLong(spell -> spell.span().from().latest()));
        return Overlaps.trimmed(found);
    }

    /** What partitions have in common if they share a spell. */
    private record Kind(PartitionSpell.State state, boolean isCertain, Span span) {
    }

    /**
     * All that decides the spells of a partition in a fault. Thousands of partitions have the same few roles.
     *
     * @param relief     the time of the record that took it from the broker
     * @param hasPartner whether the broker replicates it with one of those with which replication failed
     * @param tookOver   when another broker handed its lead over or lost it
     */
    private record Role(Optional<Long> relief, boolean isDrop, boolean led, boolean hasPartner, Optional<Long> tookOver) {
        Optional<When> relieved() {
            return relief.map(PartitionSpells::effect);
        }
    }

    private void addBeforeNotice(Fault fault) {
        Map<Kind, List<Dependencies.Share>> byKind = new LinkedHashMap<>();
        Map<Role, List<List<Dependencies.Share>>> listsOf = new HashMap<>();
        Function<Role, List<List<Dependencies.Share>>> lists = role -> kind(fault, role).stream()
            .flatMap(kind -> split(kind, role.tookOver())).filter(kind -> isFelt(kind.span()) || isStranded(fault))
            .map(kind -> byKind.computeIfAbsent(kind, _ -> new ArrayList<>())).toList();
        Map<Entity, Long> tookOver = shares.handedOverDuring(fault);
        for (Dependencies.Share share : shares.of(fault)) {
            Role role = new Role(share.relief().map(Origin::timestamp), share.isDrop(), share.led(),
                hasPartnerIn(share, fault.reach().brokers()), Optional.ofNullable(tookOver.get(share.partition())));
            for (List<Dependencies.Share> own : listsOf.computeIfAbsent(role, lists)) {
                own.add(share);
            }
        }
        boolean isRoutine = fault.mayBeOrderly() && !isStranded(fault) && !byKind.isEmpty()
            && recorded.isCalm(fault.span().core());
        byKind.forEach((kind, own) -> found.add(spell(fault, kind, own, isRoutine)));
    }

    private static PartitionSpell spell(Fault fault, Kind kind, List<Dependencies.Share> own, boolean isRoutine) {
        Optional<Origin> relief = own.getFirst().relief().filter(at -> at.timestamp() + EFFECT_MS == kind.span().end().latest());
        return new PartitionSpell(own.stream().map(Dependencies.Share::partition).distinct().toList(), kind.state(),
            kind.isCertain(), kind.span(), fault.evidence().by(Inference.NEEDED_REPLICA), List.of(fault), relief, isRoutine);
    }

    /** A broker that is stopped or fenced can leave the lead to one whose failure Kafka has not noticed yet. */
    private static Stream<Kind> split(Kind kind, Optional<Long> tookOver) {
        if (kind.state() != PartitionSpell.State.LEADER_DOWN || tookOver.filter(kind.span()::holdsAt).isEmpty()) {
            return Stream.of(kind);
        }
        When moved = effect(tookOver.get());
        return Stream.of(new Kind(PartitionSpell.State.WAITS, kind.isCertain(), Span.of(kind.span().from(), moved)),
            new Kind(kind.state(), kind.isCertain(), kind.span().beginning(moved)));
    }

    private static When effect(long record) {
        return new When(record, record + EFFECT_MS);
    }

    /** The record that took a partition from a failed broker, unless that served it again before. */
    private static Optional<When> until(Fault fault, Role role, boolean hasEnded) {
        Optional<When> relieved = role.relieved();
        // Followers and clients need a moment to connect again.
        Optional<When> back = fault.span().until().map(end -> new When(end.earliest(), end.latest() + 2 * EFFECT_MS));
        if (!hasEnded) {
            return Stream.concat(relieved.stream(), back.stream()).reduce(When::orSooner);
        }
        // A new process leads nothing before it has registered, but it can fetch as a follower.
        return relieved.map(end -> role.led() ? end : end.orSooner(When.after(fault.span().end().earliest())))
            .or(() -> back.filter(end -> When.isKnown(end.latest())));
    }

    /** Whether its process is gone while nobody can move its partitions. */
    private boolean isStranded(Fault fault) {
        return endsLeaderless && fault.hasEnded() && fault.span().lasts() && fault.evidence().source() instanceof Evidence.Copy;
    }

    private boolean isFelt(Span span) {
        return span.lasts() ? filesEnd - span.from().latest() > SLACK_MS
            : span.end().latest() - span.from().earliest() > 2 * EFFECT_MS;
    }

    private Optional<Kind> kind(Fault fault, Role role) {
        Span span = fault.span();
        Optional<When> relieved = role.relieved();
        if (role.isDrop()) {
            return Optional.of(new Kind(PartitionSpell.State.WAITS, true, untilDrop(fault, relieved.orElseThrow())));
        }
        PartitionSpell.State state = role.led() ? PartitionSpell.State.LEADER_DOWN : PartitionSpell.State.WAITS;
        boolean cameBackNew = fault.states().contains(NodeState.DEAD) && !span.lasts() && !fault.mayBeOrderly();
        Optional<When> until = until(fault, role, fault.hasEnded() || cameBackNew);
        if (fault.states().equals(Set.of(NodeState.STOPPED))) {
            return Optional.of(new Kind(state, true, new Span(span.from(), until)))
                .filter(kind -> (relieved.isPresent() || !span.lasts()) && kind.span().atLeast(filesEnd) > EFFECT_MS);
        }
        if (fault.isDown() && !fault.mayBeOrderly() || cameBackNew || isStranded(fault)) {
            return Optional.of(new Kind(state, true, new Span(span.from(), until)));
        }
        return whileRunning(fault, role, state, until);
    }

    /** A broker that may have run only held up writes for certain if replication is seen to have failed. */
    private Optional<Kind> whileRunning(Fault fault, Role role, PartitionSpell.State state, Optional<When> until) {
        Span span = fault.span();
        // If the leader may have been dead, nothing shows that writes waited for its followers.
        boolean waited = role.hasPartner() && !(role.led() && fault.states().contains(NodeState.DEAD));
        Optional<Span> unreplicated = fault.reach().replication().filter(_ -> waited)
            .map(replication -> new Span(replication.from(), until)).filter(time -> time.atLeast(filesEnd) > EFFECT_MS);
        if (unreplicated.isPresent()) {
            return Optional.of(new Kind(PartitionSpell.State.WAITS, role.relief().isPresent() || !outlastsLag(unreplicated.get()),
                unreplicated.get()));
        }
        boolean mayBeUnreachable =
            !fault.isOfLink() && (role.relief().isPresent() || fault.isDown() || !fault.reach().controllers().isEmpty());
        return Optional.of(new Kind(state, false, new Span(span.from(), until)))
            .filter(_ -> mayBeUnreachable && (!fault.mayBeOrderly() || !recorded.isCalm(span.core())));
    }

    /** If a follower stays in the ISR for longer than it may lag, the partition was idle, or its replication still worked. */
    private boolean outlastsLag(Span span) {
        long end = Math.min(span.end().earliest(), leadership.at(When.NEVER).map(Term::last).orElse(When.LONG_AGO));
        return leadership.before(end, timeouts.lag().most() * 3 / 2 + SLACK_MS) > span.from().latest();
    }

    /** A follower is dropped once it has been behind for a time, so an earlier start of its fault did not yet hold up writes. */
    private Span untilDrop(Fault fault, When dropped) {
        When began = fault.reach().replication().orElse(fault.span()).from();
        When byLag = new When(leadership.before(dropped.earliest(), timeouts.lag().most() * 3 / 2 + SLACK_MS),
            dropped.earliest() - timeouts.lag().least() + EFFECT_MS);
        return Span.of(began.overlaps(byLag) ? began.notBefore(byLag.earliest()).notAfter(byLag.latest()) : byLag, dropped);
    }

    /** Whether the broker replicates the partition from one of these, or one of these from it. */
    private static boolean hasPartnerIn(Dependencies.Share share, List<Integer> brokers) {
        if (brokers.isEmpty()) {
            return false;
        }
        return share.led() ? brokers.stream().anyMatch(other -> other != share.broker() && share.before().isInSync(other))
            : brokers.contains(share.before().leader());
    }

    private void addRecorded(Incident incident) {
        record Same(Episode.Type type, long from, Optional<Long> until, List<Integer> replicas, List<Integer> lacking) {
        }
        Map<Same, List<Episode>> bySame = new LinkedHashMap<>();
        for (Episode episode : incident.episodes()) {
            if (episode.isOutage()) {
                PartitionState state = episode.state();
                List<Integer> replicas = state.replicas().stream().sorted().boxed().toList();
                bySame.computeIfAbsent(
                    new Same(episode.type(), episode.began().time(), episode.ended().map(Cause::time), replicas,
                        replicas.stream().filter(id -> state.leader() < 0 || !state.isInSync(id)).toList()),
                    _ -> new ArrayList<>()).add(episode);
            }
        }
        bySame.forEach((same, episodes) -> found
            .add(recorded(episodes, faultsOf(same.replicas(), same.lacking(), same.from()), incident.planned())));
    }

    private PartitionSpell recorded(List<Episode> episodes, List<Fault> lacking, boolean isPlanned) {
        Episode first = episodes.getFirst();
        long time = first.began().time();
        Optional<When> until =
            first.ended().map(end -> end.type() == Cause.Type.GAP ? When.after(end.time()) : effect(end.time()));
        boolean isOffline = first.type() == Episode.Type.OFFLINE;
        // The only replica needs no other broker to acknowledge a write.
        boolean mayLeadOn = isOffline && first.state().replicas().stream().count() == 1
            && lacking.stream().anyMatch(fault -> fault.ranOutOfTouchAt(time));
        return new PartitionSpell(episodes.stream().map(episode -> episode.partition().orElseThrow()).toList(),
            isOffline ? PartitionSpell.State.NO_LEADER : PartitionSpell.State.REFUSES, !mayLeadOn,
            new Span(first.from().checkpoint() ? When.by(time) : effect(time), until), Evidence.proven(first.from().offset()),
            lacking, first.ended().filter(end -> end.type() != Cause.Type.GAP).map(Cause::at),
            isPlanned && lacking.stream().allMatch(Fault::mayBeOrderly));
    }

    /** For each replica that a partition lacks: the fault of its link to the leader, or else its own last one. */
    private List<Fault> faultsOf(List<Integer> replicas, List<Integer> lacking, long time) {
        Interval now = new Interval(time - SLACK_MS, time + EFFECT_MS);
        return lacking.stream()
            .flatMap(broker -> faults.last(broker, now)
                .or(() -> faults.during(now)
                    .filter(fault -> fault.reach().brokers().contains(broker) && replicas.containsAll(fault.nodes())).findFirst())
                .or(() -> faults.last(broker, new Interval(time - CATCH_UP_MS, time))).stream())
            .distinct().sorted(Comparator.comparingLong(fault -> fault.span().from().latest())).toList();
    }
}
