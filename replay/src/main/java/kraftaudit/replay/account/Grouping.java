package kraftaudit.replay.account;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.replay.account.facts.Evidence;
import kraftaudit.replay.account.facts.Factor;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.facts.Loss;
import kraftaudit.replay.account.facts.Milestone;
import kraftaudit.replay.account.facts.PartitionSpell;
import kraftaudit.replay.account.facts.QuorumSpell;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.account.facts.TopicImpact;
import kraftaudit.replay.account.facts.VoterStep;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.faults.Leadership;
import kraftaudit.replay.account.faults.Timeouts;
import kraftaudit.replay.account.nodes.Absences;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.Sighting;
import kraftaudit.replay.account.nodes.TimeIndex;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.traces.Silences;
import kraftaudit.replay.health.Health;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.textlog.LogCoverage.Lines;

/** Puts the facts together that belong to one incident: trouble that overlaps, and the faults behind it. */
final class Grouping {
    /** A fault that has lasted for longer is only the background of new trouble. */
    private static final long TOGETHER_MS = 15 * 60_000;
    private static final long NO_BREAK_MS = 2_000;
    /** A node that fails again this soon had not recovered. */
    private static final long RELAPSE_MS = 15_000;
    /** The controller notices the end of a broker's session within this time. */
    private static final long NOTICED_MS = 3_000;

    private final Causes causes;
    private final Leadership leadership;
    private final Recorded recorded;
    private final TextLogs logs;
    private final Map<Integer, Sighting> sightings;
    private final long session;
    private final long filesEnd;
    private final Set<Integer> brokers = new HashSet<>();
    private final NavigableMap<Long, List<Milestone>> milestones = new TreeMap<>();
    private final NavigableMap<Long, VoterStep> lostChanges = new TreeMap<>();

    /** @param time when it and its cause were at work */
    private record Part(Interval time, Consumer<Group> adding) {
    }

    private static final class Group {
        private final List<Fault> faults = new ArrayList<>();
        /** The faults of controllers that were no voters. */
        private final List<Fault> unneeded = new ArrayList<>();
        private final List<QuorumSpell> quorum = new ArrayList<>();
        private final List<PartitionSpell> partitions = new ArrayList<>();
        private final List<Loss> losses = new ArrayList<>();
        private Interval time;
        private long lastStart;
    }

    Grouping(Causes causes, Leadership leadership, Health health, Recorded recorded, QuorumEvidence quorum,
             Timeouts timeouts, long filesEnd) {
        this.causes = causes;
        this.leadership = leadership;
        this.recorded = recorded;
        logs = quorum.textLogs();
        sightings = Sighting.of(quorum.cluster());
        session = timeouts.session().most() + NOTICED_MS;
        this.filesEnd = filesEnd;
        for (Health.BrokerPhase phase : health.brokers()) {
            brokers.add(phase.broker());
            if (!phase.from().checkpoint() && (phase.phase() == Broker.Phase.FENCED || phase.phase() == Broker.Phase.ONLINE)) {
                add(new Milestone(phase.phase() == Broker.Phase.FENCED ? Milestone.Kind.FENCED : Milestone.Kind.UNFENCED,
                    phase.broker(), phase.from().timestamp(), Evidence.proven(phase.from().offset())));
            }
        }
        quorum.cluster().main().stream().flatMap(main -> main.state().elections())
            .forEach(election -> add(new Milestone(Milestone.Kind.ELECTED, election.leaderId(), election.at().timestamp(),
                Evidence.proven(election.at().offset()))));
        Leaders.lostChanges(quorum).forEach(change -> lostChanges.put(change.time(), change));
    }

    private void add(Milestone milestone) {
        milestones.computeIfAbsent(milestone.time(), _ -> new ArrayList<>()).add(milestone);
    }

    List<IncidentAccount> of(List<Fault> faults, List<QuorumSpell> quorum, List<PartitionSpell> partitions, List<Loss> losses) {
        List<Part> parts = new ArrayList<>();
        Map<List<Integer>, Long> lastEnds = new HashMap<>();
        List<Fault> unneeded = new ArrayList<>();
        for (Fault fault : faults.stream().filter(one -> !one.mayBeOrderly()).toList()) {
            whileNeeded(fault).ifPresentOrElse(time -> {
                long back = lastEnds.getOrDefault(fault.nodes(), When.LONG_AGO);
                parts.add(new Part(time.first() - back <= RELAPSE_MS ? time.with(Interval.at(Math.min(back, time.first())))
                    : time, group -> group.faults.add(fault)));
                lastEnds.put(fault.nodes(), time.last());
            }, () -> unneeded.add(fault));
        }
        quorum.stream().filter(this::isTrouble)
            .forEach(spell -> parts.add(new Part(spell.span().core(), group -> group.quorum.add(spell))));
        partitions.stream().filter(spell -> !spell.isRoutine())
            .forEach(spell -> parts.add(new Part(withCause(spell.span().core(), spell.faults().reversed().stream().findFirst()),
                group -> group.partitions.add(spell))));
        losses.stream().filter(Grouping::isTrouble)
            .forEach(loss -> parts.add(new Part(withCause(loss), group -> group.losses.add(loss))));
        List<Group> groups = grouped(parts);
        NavigableMap<Long, Group> byStart = new TreeMap<>();
        groups.forEach(group -> byStart.put(group.time.first(), group));
        // What would be no incident by itself is told with the one in which it happened.
        quorum.stream().filter(spell -> spell.holdsUpWrites() && !isTrouble(spell))
            .forEach(spell -> at(byStart, spell.span().from().latest()).ifPresent(group -> group.quorum.add(spell)));
        unneeded.forEach(fault -> at(byStart, fault.span().from().latest()).ifPresent(group -> group.unneeded.add(fault)));
        losses.stream().filter(loss -> !isTrouble(loss) && loss.kind() != Loss.Kind.COMMITTED_METADATA)
            .forEach(loss -> at(byStart, loss.time()).ifPresent(group -> group.losses.add(loss)));
        TimeIndex<QuorumSpell> margins = new TimeIndex<>();
        quorum.stream().filter(spell -> !spell.holdsUpWrites()).forEach(spell -> margins.add(spell, spell.span().core()));
        return groups.stream().map(group -> incident(group, margins)).sorted(worstFirst()).toList();
    }

    private static Optional<Group> at(NavigableMap<Long, Group> byStart, long time) {
        return Optional.ofNullable(byStart.floorEntry(time + NO_BREAK_MS)).map(Map.Entry::getValue)
            .filter(group -> time <= Math.min(group.time.last(), group.lastStart + TOGETHER_MS) + NO_BREAK_MS);
    }

    /** A controller that is no voter is needed by nobody, so its fault ends when it is removed. */
    private Optional<Interval> whileNeeded(Fault fault) {
        Interval time = fault.span().core();
        int node = fault.nodes().getFirst();
        List<Integer> voters = leadership.votersAt(fault.span().from().latest());
        if (fault.isOfLink() || brokers.contains(node) || voters.isEmpty()) {
            return Optional.of(time);
        }
        List<VoterStep> changes = leadership.changes(time);
        boolean isNeeded = voters.contains(node) || changes.stream().anyMatch(change -> change.added().contains(node));
        return Optional.of(new Interval(time.first(), changes.stream().filter(change -> change.removed().contains(node))
            .mapToLong(VoterStep::time).findFirst().stream().filter(_ -> fault.span().lasts()).findFirst().orElse(time.last())))
            .filter(_ -> isNeeded);
    }

    /** A possible loss that goes with a fault is a part of that fault's incident. */
    private static boolean isTrouble(Loss loss) {
        return loss.costsMessages() || loss.kind() == Loss.Kind.COMMITTED || loss.mayHaveCostMessages() && loss.fault().isEmpty();
    }

    /** An ordinary election is no trouble, and neither is a planned stop of the whole cluster or of its only voter. */
    private boolean isTrouble(QuorumSpell spell) {
        if (!spell.holdsUpWrites()) {
            return false;
        }
        Span span = spell.span();
        long length = Math.min(filesEnd, span.end().earliest()) - Math.min(span.from().latest(),
            Math.max(span.from().earliest(), span.from().latest() - TOGETHER_MS) + Leadership.PATIENCE_MS);
        if (spell.state() == QuorumSpell.State.LATE_COMMITS || spell.stalled().isPresent()) {
            return true;
        }
        List<Fault> behind = causes.of(spell).faults().toList();
        boolean isOrderly = behind.stream().allMatch(Fault::mayBeOrderly);
        boolean lacksSpare = leadership.votersAt(span.from().latest()).size() < 3;
        boolean isExpected = lacksSpare || behind.isEmpty() && !span.lasts() || hasNoBroker(span);
        return length >= Silences.USUAL_MS && !(isOrderly && isExpected && recorded.isCalm(span.core()));
    }

    /** Whether the whole cluster was shut down, or its controllers were stopped just before they were copied. */
    private boolean hasNoBroker(Span span) {
        return recorded.incidents().stream().anyMatch(
            incident -> incident.type() == Incident.Type.FULL_SHUTDOWN && new Interval(incident.from().timestamp() - TOGETHER_MS,
                incident.lasts() ? When.NEVER : incident.until().timestamp()).overlaps(span.core()))
            || span.lasts() && filesEnd - span.from().latest() < Absences.SLACK_MS && !hasRunningVoter(span);
    }

    private boolean hasRunningVoter(Span span) {
        return leadership.votersAt(span.from().latest()).stream().flatMap(node -> Stream.ofNullable(sightings.get(node)))
            .anyMatch(seen -> seen.ranAfter(span.from().latest()));
    }

    /** A healthy leader is only fenced if it has not reached the quorum for a session. */
    private Interval withCause(Loss loss) {
        return loss.fault().isEmpty() && loss.leader().isPresent() ? new Interval(loss.time() - session, loss.time())
            : withCause(Interval.at(loss.time()), loss.fault());
    }

    private static Interval withCause(Interval time, Optional<Fault> cause) {
        return cause.map(fault -> fault.span().core().first()).filter(began -> time.first() - began <= TOGETHER_MS)
            .map(began -> time.with(Interval.at(began))).orElse(time);
    }

    private static List<Group> grouped(List<Part> parts) {
        List<Group> groups = new ArrayList<>();
        for (Part part : parts.stream().sorted(Comparator.comparingLong(one -> one.time().first())).toList()) {
            long start = part.time().first();
            if (groups.isEmpty() || start > groups.getLast().time.last() + NO_BREAK_MS
                || start - groups.getLast().lastStart > TOGETHER_MS) {
                groups.add(new Group());
                groups.getLast().time = part.time();
            }
            Group group = groups.getLast();
            group.time = group.time.with(part.time());
            group.lastStart = start;
            part.adding().accept(group);
        }
        return groups;
    }

    private IncidentAccount incident(Group group, TimeIndex<QuorumSpell> margins) {
        group.partitions.sort(Comparator.comparingLong(spell -> spell.span().from().latest()));
        group.losses.sort(Loss.WORST_FIRST);
        List<TopicImpact> impact = Impacts.of(group.partitions, filesEnd);
        Causes.Explanation why = causes.of(impact,
            group.partitions.stream().sorted(Comparator.comparingLong(spell -> -length(spell.span()) * spell.partitions().size()))
                .toList(),
            group.losses, group.quorum.stream().sorted(Comparator.comparingLong(spell -> -length(spell.span()))).toList(),
            group.faults, filesEnd);
        List<Fault> faults = Stream.concat(why.faults(), Stream.concat(group.faults.stream(), group.unneeded.stream())).distinct()
            .sorted(Comparator.comparingLong(fault -> fault.span().from().latest())).toList();
        Interval told =
            faults.stream().map(fault -> withCause(group.time, Optional.of(fault))).reduce(group.time, Interval::with);
        List<QuorumSpell> quorum = Stream
            .concat(group.quorum.stream(), margins.near(group.time).filter(spell -> spell.span().core().overlaps(group.time)))
            .sorted(Comparator.comparingLong(spell -> spell.span().from().latest())).toList();
        long firstChange = why.factors().stream()
            .mapToLong(factor -> factor instanceof Factor.FewerVoters(VoterStep change) ? change.time() : told.first())
            .reduce(told.first(), Math::min);
        long last = Math.min(told.last(), group.lastStart + TOGETHER_MS) + NO_BREAK_MS;
        Set<Integer> nodes = Stream.concat(faults.stream().flatMap(fault -> fault.nodes().stream()),
            Loss.leadersOf(group.losses.stream().filter(Loss::costsMessages).toList()).stream()).collect(Collectors.toSet());
        List<Milestone> own = milestones.subMap(told.first(), true, Math.max(told.first(), last), true).values().stream()
            .flatMap(List::stream).filter(one -> one.kind() == Milestone.Kind.ELECTED || nodes.contains(one.node())).toList();
        return new IncidentAccount(span(group), group.time, why.triggers(), why.factors(), impact,
            group.losses, faults, quorum, group.partitions, leadership.changes(new Interval(firstChange, last)),
            List.copyOf(lostChanges.subMap(told.first() - NO_BREAK_MS, Math.max(told.first(), last)).values()), own,
            unseen(faults));
    }

    private Span span(Group group) {
        return Stream.concat(group.partitions.stream().map(PartitionSpell::span), group.quorum.stream().map(QuorumSpell::span))
            .reduce(Span::with).or(() -> group.faults.stream().map(this::untilRemoved).reduce(Span::with))
            .orElseGet(() -> Span.of(When.at(group.losses.getFirst().time()), When.at(group.losses.getFirst().time())));
    }

    private Span untilRemoved(Fault fault) {
        long end = whileNeeded(fault).orElseThrow().last();
        return fault.span().lasts() && When.isKnown(end) ? Span.of(fault.span().from(), When.at(end)) : fault.span();
    }

    private List<Integer> unseen(List<Fault> faults) {
        return faults.stream()
            .flatMap(fault -> fault.nodes().stream()
                .filter(node -> logs.ofNode(node).stream()
                    .noneMatch(log -> log.coverage().of(Lines.LIFE).stream()
                        .anyMatch(stretch -> fault.span().core()
                            .overlaps(new Interval(stretch.from().millis(), stretch.until().millis() + TOGETHER_MS))))))
            .distinct().sorted().toList();
    }

    private long length(Span span) {
        return Math.max(0, Math.min(filesEnd, span.core().last()) - span.core().first());
    }

    /** A loss, then partitions times the time without writes, then the time without commits. */
    private Comparator<IncidentAccount> worstFirst() {
        return Comparator.comparing((IncidentAccount incident) -> !incident.hasSeriousLoss())
            .thenComparingLong(incident -> -incident.impact().stream().filter(TopicImpact::isCertain)
                .mapToLong(topic -> length(topic.longest()) * topic.partitions().size()).sum())
            .thenComparingLong(incident -> -incident.heldUp().stream().mapToLong(spell -> length(spell.span())).sum())
            .thenComparing(incident -> incident.impact().isEmpty())
            .thenComparingLong(incident -> incident.span().from().latest());
    }
}
