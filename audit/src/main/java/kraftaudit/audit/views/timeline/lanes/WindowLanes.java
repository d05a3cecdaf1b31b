package kraftaudit.audit.views.timeline.lanes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.words.ChangeSentences;
import kraftaudit.audit.print.English;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.audit.views.timeline.CheckFigure;
import kraftaudit.audit.views.timeline.Clock;
import kraftaudit.audit.views.timeline.Clocks;
import kraftaudit.audit.views.timeline.Fact;
import kraftaudit.audit.views.timeline.Group;
import kraftaudit.audit.views.timeline.IncidentFigure;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.Troubles;
import kraftaudit.audit.views.timeline.drawing.CountChart;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Origin;

/** The lanes that only the window has: the answers, text logs, other branches, and the history of a part of the cluster. */
public final class WindowLanes {
    private WindowLanes() {
    }

    /**
     * Adds lanes to a timeline, and moves the counts of partitions above the brokers.
     *
     * @param logs  the marks of each node's text log, by the name of its row. Those of a broker or a controller go on its row
     * @param aside the changes of each branch that is not the main one
     */
    public static Timeline with(Timeline timeline, CaptureHistory cluster, Map<String, List<Item>> logs,
                                Map<Branch, List<Change>> aside) {
        List<Lane> lanes = new ArrayList<>(timeline.lanes());
        logs.forEach((row, marks) -> addToRow(lanes, Subject.Type.TEXT_LOG, row, "text log of " + row, timeline.clock(), marks));
        if (!aside.isEmpty()) {
            Clocks clocks = new Clocks(cluster, List.of());
            aside.forEach((branch, changes) -> lanes.add(changes(cluster, branch, clocks.of(branch), changes)));
        }
        return Timeline.of(timeline.clusterId(), ordered(lanes), timeline.clock());
    }

    /**
     * Adds what is wrong at the end, and the cluster id check unless the timeline has it.
     *
     * @param emergencies a mark for each node in trouble, by the name of its row
     */
    public static Timeline withAnswers(Timeline timeline, QuorumTable table, Map<String, Item> emergencies) {
        List<Lane> lanes = new ArrayList<>(timeline.lanes());
        if (lanes.stream().noneMatch(lane -> lane.shows(CheckFigure.class))) {
            Stream.of(CheckLane.of(table, timeline.clock())).filter(Lane::hasFigures).forEach(lanes::add);
        }
        emergencies.forEach((row, mark) ->
            addToRow(lanes, Subject.Type.CLUSTER, row, "emergency of " + row, timeline.clock(), List.of(mark)));
        return timeline.withLanes(ordered(lanes));
    }

    /** The same axis with other lanes of topics and partitions. */
    public static Timeline withTopics(Timeline timeline, List<Lane> topics) {
        return timeline.withLanes(ordered(Stream.concat(topics.stream(), timeline.lanes().stream()
            .filter(lane -> !lane.subject().is(Subject.Type.TOPIC) && !lane.subject().is(Subject.Type.PARTITION))).toList()));
    }

    /** Leaves out the lane of the cluster id check. */
    public static Timeline withoutCheck(Timeline timeline) {
        return timeline.withLanes(timeline.lanes().stream().filter(lane -> !lane.shows(CheckFigure.class)).toList());
    }

    /** On the row of a controller, the new lane is about that controller too, and not of the type given. */
    private static void addToRow(List<Lane> lanes, Subject.Type type, String row, String name, Clock clock, List<Item> items) {
        int last = lanes.stream().map(Lane::row).toList().lastIndexOf(row);
        boolean isController = last >= 0 && lanes.get(last).subject().voter().isPresent();
        Subject subject = isController ? lanes.get(last).subject() : Subject.of(type);
        lanes.add(last < 0 ? lanes.size() : last + 1, new Lane(subject, row, name, "", "", clock, items));
    }

    private static List<Lane> ordered(List<Lane> lanes) {
        return lanes.stream().sorted(Comparator.comparing(Lane::group).thenComparing(lane -> !CountChart.draws(lane))).toList();
    }

    private static Lane changes(CaptureHistory cluster, Branch branch, Clock clock, List<Change> changes) {
        String copy = branch.copies().stream().findFirst().orElse("");
        List<Item> marks = changes.stream().map(change -> mark(change.at(), copy,
            Optional.of(cluster.status(change.at().offset(), change.at().epoch())), ChangeSentences.of(change))).toList();
        boolean lost = marks.stream().allMatch(mark -> mark.status().equals(Optional.of(Status.LOST)));
        String name = (lost ? "lost changes, " : "changes, ") + Timeline.ofBranch(branch);
        return new Lane(Subject.of(Subject.Type.CLUSTER, branch), name, name, Timeline.ofBranch(branch), "", clock, marks);
    }

    /** The mark of a change. */
    public static Item mark(Origin at, String copy, Optional<Status> status, String words) {
        return new Item(Kind.CHANGED, Math.max(0, at.offset()), at.offset() + 1, at.timestamp(), at.timestamp(), status, words,
            Locator.offset(copy, at.offset()));
    }

    /**
     * The same axis with the history of a part of the cluster.
     *
     * @param episodes those of that part
     * @param changes  its marks on the main branch
     * @param rows     whether the row of a node with this name stays
     * @param kept     whether a mark of a text log or of another branch stays
     */
    public static Timeline narrowed(Timeline whole, Analysis analysis, List<Episode> episodes, List<Item> changes,
                                    Predicate<String> rows, Predicate<Item> kept) {
        String copy = analysis.cluster().main().flatMap(main -> main.copies().stream().findFirst()).orElse("");
        List<Lane> lanes = new ArrayList<>(List.of(
            ClusterLanes.lane("partitions without leader", whole.clock(),
                counts(analysis, Kind.LEADERLESS, Episode.only(Episode.Type.OFFLINE, episodes), copy)),
            ClusterLanes.lane("partitions below min ISR", whole.clock(),
                counts(analysis, Kind.UNDER_MIN_ISR, Episode.only(Episode.Type.BELOW_MIN_ISR, episodes), copy)),
            ClusterLanes.lane("unclean leaders", whole.clock(), ClusterLanes.uncleanLeaders(episodes, copy)),
            ClusterLanes.lane("changes", whole.clock(), changes)));
        for (Lane lane : whole.lanes()) {
            Subject subject = lane.subject();
            if (lane.group() != Group.CLUSTER || subject.is(Subject.Type.BROKER) && rows.test(lane.row())) {
                lanes.add(lane);
            } else if (lane.shows(IncidentFigure.class)) {
                lanes.add(lane.filtered(kept));
            } else if (subject.onlyOn().isPresent() || subject.is(Subject.Type.TEXT_LOG) && rows.test(lane.row())) {
                lanes.add(lane.filtered(kept));
            }
        }
        lanes.removeIf(lane -> lane.group() == Group.CLUSTER && lane.items().isEmpty());
        return whole.withLanes(ordered(lanes));
    }

    /** An item for each number of episodes that were under way. */
    private static List<Item> counts(Analysis analysis, Kind kind, List<Episode> episodes, String copy) {
        if (episodes.isEmpty()) {
            return List.of();
        }
        TreeMap<Origin, Integer> steps = new TreeMap<>(Comparator.comparingLong(Origin::offset));
        for (Episode episode : episodes) {
            steps.merge(episode.from(), 1, Integer::sum);
            steps.merge(episode.until(ClusterLanes.end(analysis)), -1, Integer::sum);
        }
        Troubles troubles = Troubles.of(analysis);
        List<Item> items = new ArrayList<>();
        int count = 0;
        for (Map.Entry<Origin, Integer> step : steps.entrySet()) {
            count += step.getValue();
            Origin until = steps.higherKey(step.getKey());
            long from = ClusterLanes.offset(step.getKey());
            if (count > 0 && until != null && until.offset() > from) {
                items.add(new Item(kind, from, until.offset(), step.getKey().timestamp(), until.timestamp(), Optional.empty(),
                    English.count(count, "partition") + " " + kind.words(), Locator.offset(copy, from), 1,
                    troubles.spare(step.getKey().timestamp(), step.getKey().timestamp()), new Fact.Partitions(count)));
            }
        }
        return items;
    }
}
