package kraftaudit.audit.views.timeline.lanes;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.account.Accounts;
import kraftaudit.audit.views.timeline.Clock;
import kraftaudit.audit.views.timeline.Fact;
import kraftaudit.audit.views.timeline.Group;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.Troubles;
import kraftaudit.audit.views.timeline.drawing.Row;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.health.Health;
import kraftaudit.replay.state.Origin;

/** A lane for each broker. Pictures show the brokers of incidents, and one lane for all the others. */
public final class BrokerLanes {
    /** Up to this many brokers each keep their lane, in the order of their ids. */
    private static final int FEW = 6;
    private static final int MOST_TROUBLED = 10;
    /** A shorter overlap with the time online can come from the clocks. */
    private static final long SHORTEST_DOWNTIME_MS = 2500;

    private BrokerLanes() {
    }

    /**
     * One lane that stands for many.
     *
     * @param lane  has the times when any of them was not online
     * @param parts at least two
     */
    public record Others(Lane lane, List<Lane> parts) {
    }

    static List<Lane> of(Analysis analysis, Clock clock, String copy) {
        Map<Integer, List<Health.BrokerPhase>> phases = new TreeMap<>();
        analysis.health().brokers().forEach(phase -> phases.computeIfAbsent(phase.broker(), id -> new ArrayList<>()).add(phase));
        Set<Integer> order = new LinkedHashSet<>();
        Accounts.of(analysis).incidents().stream().filter(_ -> phases.size() > FEW)
            .flatMap(incident -> incident.faults().stream()).forEach(fault -> order.addAll(fault.nodes()));
        Troubles troubles = Troubles.of(analysis);
        Map<Integer, List<Fault>> down = Accounts.of(analysis).faults().stream().filter(Fault::isDown)
            .collect(Collectors.groupingBy(fault -> fault.nodes().getFirst()));
        order.retainAll(phases.keySet());
        order.addAll(phases.keySet());
        return order.stream().map(id -> ClusterLanes.lane(Subject.Type.BROKER, "broker " + id, clock,
            items(phases.get(id), troubles, ClusterLanes.end(analysis), copy).stream()
                .flatMap(bar -> withoutDowntimes(bar, down.getOrDefault(id, List.of()), clock)).toList())).toList();
    }

    /** The metadata calls a silent broker online until its session expires, and for as long as the quorum has no leader. */
    private static Stream<Item> withoutDowntimes(Item bar, List<Fault> faults, Clock clock) {
        List<Item> parts = new ArrayList<>();
        long free = bar.timestampFrom();
        for (Fault fault : bar.kind() == Kind.ONLINE ? faults : List.<Fault>of()) {
            long from = Math.max(free, fault.span().core().first());
            long until = Math.min(bar.timestampTo(), fault.span().core().last());
            if (until - from >= SHORTEST_DOWNTIME_MS) {
                parts.add(part(bar, free, from, clock));
                // A new process is only online after a registration of its own, which ends the bar.
                free = fault.hasEnded() && from > bar.timestampFrom() ? bar.timestampTo() : until;
            }
        }
        if (parts.isEmpty()) {
            return Stream.of(bar);
        }
        parts.add(part(bar, free, bar.timestampTo(), clock));
        return parts.stream().filter(part -> part.timestampFrom() < part.timestampTo());
    }

    private static Item part(Item bar, long from, long until, Clock clock) {
        long first = from == bar.timestampFrom() ? bar.offsetFrom() : offsetIn(bar, from, clock);
        long end = until == bar.timestampTo() ? bar.offsetTo() : offsetIn(bar, until, clock);
        return bar.over(first, Math.max(first, end), from, until);
    }

    private static long offsetIn(Item bar, long time, Clock clock) {
        return Math.clamp(clock.endAt(time), bar.offsetFrom(), bar.offsetTo());
    }

    private static List<Item> items(List<Health.BrokerPhase> phases, Troubles troubles, Origin end, String copy) {
        List<Item> items = new ArrayList<>();
        for (int i = 0; i < phases.size(); i++) {
            Broker.Phase phase = phases.get(i).phase();
            Origin from = phases.get(i).from();
            Origin until = i + 1 < phases.size() ? phases.get(i + 1).from() : end;
            long first = ClusterLanes.offset(from);
            if ((phase.isDown() || phase == Broker.Phase.ONLINE) && until.offset() > first) {
                Kind kind = switch (phase) {
                    case ONLINE -> Kind.ONLINE;
                    case FENCED, SHUT_DOWN -> Kind.FENCED;
                    default -> Kind.STARTING_OR_STOPPING;
                };
                items.add(new Item(kind, first, until.offset(), from.timestamp(), until.timestamp(), Optional.empty(),
                    phase.name().toLowerCase(Locale.ROOT).replace('_', ' '), Locator.offset(copy, first), 1, phase.isDown()
                    && troubles.spare(from.timestamp(), from.timestamp()), new Fact.Phase(phase)));
            }
        }
        return items;
    }

    static boolean isOne(Lane lane) {
        return lane.subject().is(Subject.Type.BROKER) && !lane.items().isEmpty() && !lane.hasFigures();
    }

    /** The brokers that need no lane of their own; empty in a small cluster. */
    public static Optional<Others> others(Timeline timeline) {
        List<Lane> rest = new ArrayList<>(timeline.lanes().stream().filter(BrokerLanes::isOne).toList());
        int all = rest.size();
        Set<String> withErrors = timeline.lanes().stream().filter(lane -> lane.group() == Group.CLUSTER
            && lane.items().stream().anyMatch(item -> item.kind() == Kind.LOGGED_ERROR || item.kind() == Kind.FAULT
                && !item.planned())).map(Lane::row)
            .collect(Collectors.toSet());
        rest.removeAll(rest.stream().filter(lane -> withErrors.contains(lane.row())
            || lane.items().stream().anyMatch(item -> item.kind() != Kind.ONLINE
            && !item.planned())).limit(MOST_TROUBLED).toList());
        if (all <= FEW || rest.size() < 2) {
            return Optional.empty();
        }
        List<Item> items = rest.stream().flatMap(lane -> lane.items().stream().filter(item -> item.kind() != Kind.ONLINE)
            .map(item -> new Item(item.kind(), item.offsetFrom(), item.offsetTo(), item.timestampFrom(), item.timestampTo(),
            item.status(),
                lane.name() + " " + item.label(), item.locator(), 1, item.planned(), item.fact()))).toList();
        return Optional.of(new Others(ClusterLanes.lane(rest.size() + (rest.size() < all ? " other" : "") + " brokers",
            timeline.clock(), items), rest));
    }

    /** The rows of a picture that cannot be unfolded. */
    public static List<Row> foldedRows(Timeline timeline) {
        List<Row> rows = new ArrayList<>(Row.of(timeline));
        others(timeline).ifPresent(others -> {
            Lane last = others.parts().getLast();
            rows.replaceAll(row -> row.lanes().contains(last) ? new Row(Group.CLUSTER, others.lane().row(), "",
                List.of(others.lane())) : row);
            rows.removeIf(row -> others.parts().contains(row.lanes().getFirst()));
        });
        return rows;
    }
}
