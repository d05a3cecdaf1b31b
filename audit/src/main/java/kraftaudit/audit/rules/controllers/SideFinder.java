package kraftaudit.audit.rules.controllers;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.nodes.ClusterEnd;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.rules.controllers.ControllerState.Role;
import kraftaudit.audit.rules.start.MemberRows;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.account.nodes.NodeSigns;
import kraftaudit.replay.account.nodes.Term;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.changes.QuorumChanges;

/** Finds the controllers of each side, with their terms and the other signs of life in the metadata log. */
final class SideFinder {
    private final Analysis analysis;
    private final CaptureHistory cluster;
    private final Map<Branch, List<Leadership>> leaders = new IdentityHashMap<>();
    private final Map<Integer, NavigableMap<Long, Long>> terms = new HashMap<>();
    private final Map<Integer, NavigableSet<Long>> alive = new HashMap<>();
    private final Set<Integer> controllers = new TreeSet<>();
    private final LongSummaryStatistics recorded = new LongSummaryStatistics();

    SideFinder(Analysis analysis) throws IOException {
        this.analysis = analysis;
        cluster = analysis.cluster();
        for (Branch branch : cluster.branches()) {
            leaders.put(branch, Leadership.of(analysis, branch));
            leaders.get(branch).forEach(term -> led(term, term.until()));
            branch.state().elections().forEach(election -> election.grantingVoters()
                .forEach(voter -> alive(voter.id()).add(election.at().timestamp())));
            branch.state().events().only(Event.RegisterController.class).forEach(registration -> {
                controllers.add(registration.controllerId());
                alive(registration.controllerId()).add(registration.at().timestamp());
            });
        }
        List<Term> onMain = analysis.absences().terms();
        for (int i = 1; i < onMain.size(); i++) {
            // A new leader continues its own log, so it had fetched the last surviving record of its predecessor.
            if (onMain.get(i - 1).brokeOff()) {
                alive(onMain.get(i).leader()).add(onMain.get(i - 1).last());
            }
        }
        QuorumChanges.of(analysis.quorum()).all().forEach(this::attempted);
        controllers.addAll(Nodes.of(analysis).controllers());
    }

    private void led(Leadership term, long until) {
        recorded.accept(term.from());
        recorded.accept(until);
        term.leader().ifPresent(leader -> {
            controllers.add(leader);
            terms(leader).merge(term.from(), until, Math::max);
            alive(leader).addAll(List.of(term.from(), until));
        });
    }

    /** A leader that wrote a lost change, or aborted one, led for longer than the surviving records show. */
    private void attempted(QuorumChange change) {
        change.voterId().ifPresent(controllers::add);
        if (change.source() == QuorumChange.Source.CHECKPOINT || change.timestamp().isEmpty()) {
            return;
        }
        long acted = change.timestamp().getAsLong();
        List<Leadership> periods = leaders.get(cluster.main().orElseThrow());
        for (int i = 0; i < periods.size(); i++) {
            Leadership term = periods.get(i);
            if (term.leader().isEmpty() || !change.epoch().equals(OptionalInt.of(term.epoch())) || acted <= term.until()) {
                continue;
            }
            Optional<Leadership> pause = periods.stream().skip(i + 1L).findFirst()
                .filter(next -> next.leader().isEmpty() && next.epoch() == term.epoch() && acted < next.until());
            if (pause.isPresent() || acted - term.until() <= Histories.OUTLIVED_MS) {
                led(term, acted);
            }
            if (pause.filter(next -> !next.stalled()).isPresent()) {
                periods.set(i, term.between(term.from(), acted));
                periods.set(i + 1, pause.get().between(acted, pause.get().until()));
            }
        }
    }

    List<Controllers.Side> sides(List<Map.Entry<Branch, List<Integer>>> apart) throws IOException {
        Branch main = cluster.main().orElseThrow();
        Roles ofMain = new Roles(analysis, main);
        controllers.addAll(ofMain.votersEver());
        List<Controllers.Side> sides = new ArrayList<>();
        for (Map.Entry<Branch, List<Integer>> other : apart) {
            List<Integer> own = other.getValue().stream().filter(controllers::contains).toList();
            own.forEach(controllers::remove);
            sides.add(side(other.getKey(), new Roles(analysis, other.getKey()), own, List.of()));
        }
        sides.add(0, side(main, ofMain, List.copyOf(controllers), apart.stream().map(Map.Entry::getKey).toList()));
        return List.copyOf(sides);
    }

    /** @param otherSides a clone has the same node ids, but its terms are not those of these controllers */
    private Controllers.Side side(Branch branch, Roles roles, List<Integer> nodes, List<Branch> otherSides) {
        // The copies of a clone end at their own times.
        long end = otherSides.isEmpty() || endsWithoutLeader() ? end()
            : leaders.get(branch).stream().mapToLong(Leadership::until).max().orElse(end());
        otherSides.stream().flatMap(other -> leaders.get(other).stream())
            .filter(term -> term.leader().stream().anyMatch(nodes::contains))
            .forEach(term -> terms(term.leader().getAsInt()).compute(term.from(), (from, until) -> leaders.get(branch).stream()
                .filter(own -> own.from() == from).map(Leadership::until).findFirst().orElse(null)));
        SortedMap<Integer, List<ControllerState>> states = new TreeMap<>();
        nodes.forEach(node -> states.put(node, recorded.getCount() == 0 ? List.of() : states(node, roles.of(node), end)));
        List<Leadership> all = new ArrayList<>(beforeFirstRecord(branch));
        all.addAll(leaders.get(branch));
        if (!all.isEmpty() && !cluster.conflict() && endsWithoutLeader()) {
            Leadership last = all.getLast();
            // A leader that writes nothing when idle can have led for long after its last record.
            boolean paced = analysis.absences().terms().stream().anyMatch(Term::paced);
            boolean certain = ClusterEnd.of(analysis).voters().stream()
                .noneMatch(voter -> voter.state() == NodeEnd.State.PERHAPS_DOWN);
            all.add(new Leadership(paced ? last.until() : end, end, OptionalInt.empty(), last.epoch(), certain));
        }
        return new Controllers.Side(branch, List.copyOf(all), Collections.unmodifiableSortedMap(states));
    }

    /** A copy that diverged long ago can still have the terms that retention has deleted from the present log. */
    private List<Leadership> beforeFirstRecord(Branch branch) {
        long first = leaders.get(branch).stream().mapToLong(Leadership::from).min().orElse(Long.MIN_VALUE);
        return cluster.branches().stream().filter(other -> branch.isMain() && !cluster.conflict())
            .map(other -> leaders.get(other).stream().filter(term -> term.until() < first).toList())
            .max(Comparator.comparingInt(List::size)).orElse(List.of());
    }

    private boolean endsWithoutLeader() {
        Members members = Members.of(analysis);
        return members.waitingLeader().isEmpty()
            && (!ClusterEnd.of(analysis).mayHaveLeader() || new MemberRows(members).isLeaderless());
    }

    /** Roles can change after the copied log ends, unless the quorum has no leader. Only then do later lines count. */
    private long end() {
        if (!endsWithoutLeader()) {
            return recorded.getMax();
        }
        return analysis.textLogs().nodes().stream().filter(log -> log.nodeId().isPresent())
            .flatMapToLong(log -> log.last().utc().stream()).filter(LogClock::isTime).reduce(recorded.getMax(), Math::max);
    }

    private List<ControllerState> states(int node, NavigableMap<Long, Role> roles, long end) {
        Optional<NodeSigns> copy = analysis.replicas().states().signs(node);
        copy.map(NodeSigns::lastRecord).filter(LogClock::isTime).ifPresent(alive(node)::add);
        List<Outage> outages = new ArrayList<>(new Outages(analysis, node, alive(node)).until(end));
        long first = Math.max(start(outages), appeared(node, roles));
        // Text logs can reach back further than the metadata log, which alone gives the roles.
        roles.put(recorded.getMin(), roles.floorEntry(recorded.getMin()).getValue());
        roles.headMap(recorded.getMin()).replaceAll((time, role) -> Role.UNKNOWN);
        analysis.lineage().breaks().stream().filter(event -> event.kind().isSuccession()).map(Break::undoneTime)
            .filter(undone -> analysis.quorum().lacksRecordsOf(undone.last() - 1)).forEach(undone -> forget(roles, undone));
        if (copy.isEmpty() && roles.lastEntry().getValue() == Role.OBSERVER) {
            // Nothing records that an observer was switched off.
            long lastSign = alive(node).isEmpty() ? first : alive(node).last();
            outages.add(new Outage(Outage.Type.UNKNOWN, Math.max(lastSign, removed(roles)), Outage.OPEN, CauseKind.NOT_SHOWN,
                Optional.empty()));
        }
        return first > end ? List.of() : new StateSweep(node, roles, terms(node)).between(first, end, outages);
    }

    /** The voters can have changed in a time that a restore took back. */
    private static void forget(NavigableMap<Long, Role> roles, Interval undone) {
        roles.put(undone.last(), roles.floorEntry(undone.last()).getValue());
        // The last record that was kept still belongs to the common past.
        long from = undone.first() + 1;
        if (from < undone.last()) {
            roles.subMap(from, undone.last()).clear();
            roles.put(from, Role.UNKNOWN);
        }
    }

    /** The first record, or an earlier outage or voter change in the text logs. */
    private long start(List<Outage> outages) {
        return LongStream.concat(outages.stream().filter(outage -> outage.line().isPresent()).mapToLong(Outage::from),
                QuorumChanges.of(analysis.quorum()).all().stream().flatMapToLong(change -> change.timestamp().stream()))
            .filter(LogClock::isTime).reduce(recorded.getMin(), Math::min);
    }

    /** The first time at which a controller is known to have existed. */
    private long appeared(int node, NavigableMap<Long, Role> roles) {
        LongStream voting = roles.entrySet().stream().filter(role -> role.getValue() == Role.VOTER).mapToLong(Map.Entry::getKey);
        LongStream started = analysis.textLogs().processes(node).flatMapToLong(process -> process.first().utc().stream());
        return LongStream.concat(voting, started).reduce(alive(node).isEmpty() ? Long.MAX_VALUE : alive(node).first(), Math::min);
    }

    private static long removed(NavigableMap<Long, Role> roles) {
        return roles.descendingMap().entrySet().stream().takeWhile(role -> role.getValue() == Role.OBSERVER)
            .mapToLong(Map.Entry::getKey).min().orElseThrow();
    }

    private NavigableSet<Long> alive(int node) {
        return alive.computeIfAbsent(node, any -> new TreeSet<>());
    }

    private NavigableMap<Long, Long> terms(int node) {
        return terms.computeIfAbsent(node, any -> new TreeMap<>());
    }
}
