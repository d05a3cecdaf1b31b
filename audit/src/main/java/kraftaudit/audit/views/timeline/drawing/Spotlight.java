package kraftaudit.audit.views.timeline.drawing;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.facts.Milestone;
import kraftaudit.replay.account.nodes.Interval;

/**
 * What a picture is about, which decides the rows that get its height.
 *
 * @param brokers     those whose rows are on top; empty for those that ever had trouble
 * @param hasControllers whether the rows of the controllers are
 * @param hasChart    whether the chart of the metadata log is
 */
public record Spotlight(Optional<Set<Integer>> brokers, boolean hasControllers, boolean hasChart) {
    /** For the whole history. */
    public static final Spotlight ALL = new Spotlight(Optional.empty(), true, false);
    /** For a voter change, a restore or a split. */
    public static final Spotlight LOG = new Spotlight(Optional.of(Set.of()), true, true);

    private static final int MOST_BROKERS = 6;
    private static final long LEAST_MARGIN_MS = 15_000;
    private static final long LEAST_REACH_MS = 120_000;

    public static Spotlight of(IncidentAccount incident) {
        boolean isOfQuorum = !incident.quorum().isEmpty() || !incident.voterChanges().isEmpty()
            || incident.milestones().stream().anyMatch(milestone -> milestone.kind() == Milestone.Kind.ELECTED);
        return new Spotlight(Optional.of(incident.faults().stream().flatMap(fault -> fault.nodes().stream())
            .collect(Collectors.toSet())), isOfQuorum, false);
    }

    /** The range of its picture: the trouble, the faults as far as they are near it, and a margin on both sides. */
    public static Interval timeOf(IncidentAccount incident, Timeline timeline) {
        Interval core = within(incident.span().core(), timeline.timeFrom(), timeline.timeTo());
        long reach = Math.max(LEAST_REACH_MS, core.last() - core.first());
        Interval all = incident.faults().stream()
            .map(fault -> within(fault.span().core(), core.first() - reach, Math.min(core.last() + reach, timeline.timeTo())))
            .reduce(core, Interval::with);
        long margin = Math.max(LEAST_MARGIN_MS, (all.last() - all.first()) / 8);
        return within(new Interval(all.first() - margin, all.last() + margin), timeline.timeFrom(),
            Math.max(timeline.timeTo(), timeline.timeFrom() + 1));
    }

    private static Interval within(Interval time, long first, long last) {
        return new Interval(Math.clamp(time.first(), first, last), Math.clamp(time.last(), first, last));
    }

    /** A controller at fault is shown even if the quorum took no harm. */
    boolean has(Row controller) {
        return hasControllers || controller.voter().stream().anyMatch(id -> brokers.orElse(Set.of()).contains(id));
    }

    /** A broker whose disk needs attention at the end is always among them. */
    Stream<Row> brokersAmong(List<Row> rows) {
        Set<String> names = brokers.stream().flatMap(Set::stream).map(id -> "broker " + id).collect(Collectors.toSet());
        return rows.stream().filter(row -> row.has(Subject.Type.BROKER)).filter(row -> names.contains(row.name())
            || row.lanes().stream().anyMatch(lane -> lane.items().stream().limit(lane.hasFigures() ? Long.MAX_VALUE : 1)
                .anyMatch(item -> item.kind().isFailure() || brokers.isEmpty() && item.kind() == Kind.FAULT && !item.planned())))
            .limit(MOST_BROKERS);
    }
}
