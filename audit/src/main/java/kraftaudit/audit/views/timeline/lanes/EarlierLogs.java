package kraftaudit.audit.views.timeline.lanes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.BreakFigure;
import kraftaudit.audit.views.timeline.ChangeFigure;
import kraftaudit.audit.views.timeline.CheckFigure;
import kraftaudit.audit.views.timeline.Clock;
import kraftaudit.audit.views.timeline.Fact;
import kraftaudit.audit.views.timeline.Figure;
import kraftaudit.audit.views.timeline.Group;
import kraftaudit.audit.views.timeline.IncidentFigure;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.LeaderFigure;
import kraftaudit.audit.views.timeline.SpanFigure;
import kraftaudit.audit.views.timeline.StateFigure;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.lineage.Lineage;

/**
 * Draws the logs that a restore or a wipe has replaced on the axis of the present one. Their offsets mean nothing in the present
 * log, so their items only have times, and stand at the offset at which the two logs part.
 *
 * @param isUndone whether the earlier log had left a common past by then, so that its records were undone
 */
public record EarlierLogs(Timeline present, Timeline earlier, Interval time, long fork, boolean isUndone) {
    /**
     * @param timeline that of a generation. Only the present one gets other logs
     * @param reportOn gives the report on another generation
     */
    public static Timeline addedTo(Timeline timeline, CaptureInput capture, Analysis generation,
        Function<Analysis, ClusterReport> reportOn) {
        Lineage lineage = generation.lineage();
        if (Generations.of(generation) != lineage.present() || !timeline.hasTimes()) {
            return timeline;
        }
        Stream<Lineage.Part> interludes = lineage.earlier().stream().flatMap(one -> one.endedBy()
            .filter(event -> event.kind() == Break.Kind.INTERLUDE)
            .map(event -> new Lineage.Part(one, new Interval(event.during().first(), event.during().last() - 1))).stream());
        Timeline all = timeline;
        for (Lineage.Part part : Stream.concat(lineage.parts().stream(), interludes).toList()) {
            if (part.generation() != lineage.present()) {
                Analysis own = Generations.analysisOf(part.generation(), generation);
                all = add(all, ClusterLanes.of(Generations.only(capture, List.of(own)), reportOn.apply(own)), part);
            }
        }
        return all;
    }

    /** The earlier log is drawn before the present one begins, and after the last record that both have. */
    private static Timeline add(Timeline present, Timeline earlier, Lineage.Part part) {
        if (earlier.clock().isEmpty()) {
            return present;
        }
        Clock clock = present.clock();
        // A part begins one millisecond after the last record of the part before it.
        long from = Math.max(part.time().first(), earlier.clock().first() + 1) - 1;
        long until = Math.min(part.time().last(), earlier.clock().last());
        long kept = clock.lastBefore(until + 1.0);
        Break end = part.generation().endedBy().orElseThrow();
        long shared = end.fork().map(Break.Fork::keptTime).orElse(-1L);
        Timeline all = present;
        long older = Math.min(until, kept > 0 ? Math.min(kept, votersKnownFrom(present)) : shared);
        if (from < older) {
            all = new EarlierLogs(all, earlier, new Interval(from, older), present.offsetFrom(), false).merged();
        }
        long left = Math.max(from, Math.max(kept, older));
        if (left < until) {
            long fork = kept > 0 ? clock.endAt(kept) : present.offsetFrom();
            all = new EarlierLogs(all, earlier, new Interval(left, until), fork, true).merged();
        }
        return kept > 0 || until >= clock.first() ? all : bridged(all, end, until);
    }

    /** The copies of the present can lack the first voters of the common past, which the earlier ones have. */
    private static long votersKnownFrom(Timeline present) {
        return present.lanes().stream().filter(lane -> lane.subject().isMain(Subject.Type.VOTER_SETS))
            .flatMap(lane -> lane.items().stream().limit(1)).filter(bar -> bar.kind() == Kind.UNKNOWN)
            .mapToLong(Item::timestampTo).reduce(present.clock().first(), Math::max);
    }

    /** Neither log has the time between the end of one and the beginning of the next. The bar of their break covers it. */
    private static Timeline bridged(Timeline timeline, Break end, long from) {
        long until = Math.min(end.time(), timeline.clock().first());
        long offset = timeline.offsetFrom();
        Item unknown = new Item(Kind.UNKNOWN, offset, offset, from, Math.max(from, until), Optional.empty(), "unknown",
            Locator.offset("", -1));
        return timeline.withLanes(timeline.lanes().stream().map(lane -> {
            if (lane.subject().isMain(Subject.Type.VOTER_SETS)) {
                return lane.plus(ClusterLanes.lane(lane.name(), lane.clock(), List.of(unknown)));
            }
            return !lane.shows(BreakFigure.class) ? lane : lane.replacing(bar -> Stream.of(
                breakOf(lane, bar).equals(Optional.of(end)) && bar.timestampFrom() > from
                    ? bar.over(bar.offsetFrom(), bar.offsetTo(), from, bar.timestampTo()) : bar),
                UnaryOperator.identity(), lane.clock());
        }).toList());
    }

    private Timeline merged() {
        Map<String, Lane> lanes = new LinkedHashMap<>();
        List<Lane> others = new ArrayList<>();
        for (Lane lane : present.lanes()) {
            if (continues(lane)) {
                lanes.put(lane.name(), withoutTheTime(lane));
            } else {
                others.add(lane);
            }
        }
        for (Lane lane : earlier.lanes()) {
            if (continues(lane)) {
                lanes.merge(lane.name(), moved(lane), EarlierLogs::joined);
            } else if (lane.subject().isMain(Subject.Type.CLUSTER) && lane.name().equals(ClusterLanes.CHANGES)) {
                Lane changes = changes(lane);
                others.stream().filter(own -> own.name().equals(changes.name())).findFirst().ifPresentOrElse(
                    own -> others.set(others.indexOf(own), joined(own, changes)), () -> others.add(changes));
            }
        }
        List<Lane> all = Stream.concat(lanes.values().stream(), others.stream()).filter(lane -> !lane.items().isEmpty()
            || lane.subject().is(Subject.Type.COMMITS))
            .sorted(Comparator.comparing(Lane::group)).toList();
        return new Timeline(present.clusterId(), all, present.offsetFrom(), present.offsetTo(),
            Math.min(present.timeFrom(), time.first()), present.timeTo(), present.clock());
    }

    /** Whether the lane goes on in the other log. */
    private static boolean continues(Lane lane) {
        boolean isOfQuorum = lane.group() != Group.CLUSTER && lane.hasFigures() && !lane.shows(CheckFigure.class);
        return lane.subject().isMain(Subject.Type.VOTER_SETS) || lane.subject().is(Subject.Type.COMMITS)
            || isOfQuorum && lane.subject().onlyOn().isEmpty();
    }

    /** Both can have a break, and a text log can show a voter change in both. */
    private static Lane joined(Lane own, Lane more) {
        Set<Long> changes = own.items().stream().filter(item -> item.kind() == Kind.VOTER_CHANGE).map(Item::timestampFrom)
            .collect(Collectors.toSet());
        Set<Break> breaks = own.items().stream().flatMap(item -> breakOf(own, item).stream()).collect(Collectors.toSet());
        return own.plus(more.filtered(item -> !changes.contains(item.timestampFrom())
            && breakOf(more, item).filter(breaks::contains).isEmpty()));
    }

    private static Optional<Break> breakOf(Lane lane, Item item) {
        return lane.figure(item).filter(BreakFigure.class::isInstance).map(figure -> ((BreakFigure) figure).event());
    }

    private Lane withoutTheTime(Lane lane) {
        return lane.replacing(bar -> {
            if (bar.kind().isMark() || bar.kind() == Kind.BREAK || !LogClock.isTime(bar.timestampFrom())
                    || bar.timestampTo() <= time.first()
                || bar.timestampFrom() >= time.last()) {
                return Stream.of(bar);
            }
            long cut = Math.max(bar.offsetFrom(), Math.min(bar.offsetTo(), fork));
            Item before = bar.over(bar.offsetFrom(), cut, bar.timestampFrom(), Math.max(bar.timestampFrom(), time.first()));
            Item after = bar.over(cut, bar.offsetTo(), Math.min(bar.timestampTo(), time.last()), bar.timestampTo());
            return Stream.of(before, after).filter(part -> part.timestampFrom() < part.timestampTo()
                || part.offsetFrom() < part.offsetTo() && !lane.hasFigures());
        }, UnaryOperator.identity(), present.clock());
    }

    private Lane moved(Lane lane) {
        return lane.replacing(item -> within(lane, item).map(own -> own.fact() instanceof Fact.Voters voters
            ? renumbered(own, voters, isUndone && item.timestampFrom() > time.first() && item.offsetFrom() > 0) : own),
            EarlierLogs::goingOn, present.clock());
    }

    /** The part of an item that is in the time, at the fork. */
    private Stream<Item> within(Lane lane, Item item) {
        long from = Math.max(time.first(), (long) lane.from(item, Axis.TIME));
        long until = Math.min(time.last(), (long) lane.to(item, Axis.TIME));
        boolean isInside = item.kind().isMark() ? from == until && (from > time.first() || !isUndone) : from < until;
        return Stream.of(item).filter(any -> item.isPlaced() && isInside).map(own -> own.over(fork, fork, from, until));
    }

    /** The same nodes have the same number in both logs. */
    private Item renumbered(Item bar, Fact.Voters voters, boolean wasUndone) {
        int number = present.items(Subject.Type.VOTER_SETS).map(Item::fact).filter(Fact.Voters.class::isInstance)
            .map(Fact.Voters.class::cast).filter(own -> own.ids().equals(voters.ids())).mapToInt(Fact.Voters::number).findFirst()
            .orElse(voters.number() + (int) present.items(Subject.Type.VOTER_SETS).count());
        return new Item(bar.kind(), fork, fork, bar.timestampFrom(), bar.timestampTo(), bar.status(),
            bar.label() + (wasUndone ? ", then undone" : ""), bar.locator())
            .with(new Fact.Voters(voters.ids(), voters.fromZeroCheckpoint(), number, voters.isOpen()));
    }

    /** The last bar of an earlier log is not the last one of its lane. */
    private static Figure goingOn(Figure figure) {
        return switch (figure) {
            case LeaderFigure bar -> new LeaderFigure(bar.period(), false, bar.isSplit(), bar.isCalm());
            case StateFigure bar -> new StateFigure(bar.state(), false, bar.isCalm());
            case ChangeFigure _, CheckFigure _, IncidentFigure _, BreakFigure _, SpanFigure _ -> figure;
        };
    }

    private Lane changes(Lane lane) {
        List<Item> marks = lane.items().stream().flatMap(mark -> within(lane, mark))
            .map(mark -> isUndone ? mark.with(new Fact.Undone()) : mark).toList();
        return ClusterLanes.lane(isUndone ? "undone changes" : lane.name(), present.clock(), marks);
    }
}
