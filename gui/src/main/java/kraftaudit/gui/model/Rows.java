package kraftaudit.gui.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Family;
import kraftaudit.audit.views.timeline.Group;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.drawing.Layout;
import kraftaudit.audit.views.timeline.drawing.QuorumView;
import kraftaudit.audit.views.timeline.drawing.Row;
import kraftaudit.audit.views.timeline.drawing.Spotlight;
import kraftaudit.audit.views.timeline.lanes.BrokerLanes;
import kraftaudit.replay.Branch;
import kraftaudit.replay.Status;

/**
 * The rows of the window. Those in the {@link Spotlight} are on top, and the others are folded under their headings. There, one
 * row stands for all copies with the same history, and one for the healthy brokers.
 */
final class Rows {
    /** Rules about the files of a single copy. */
    private static final Set<Family> OWN = EnumSet.of(Family.F, Family.C, Family.I);
    /** Names with more letters than this do not fit beside the timeline. */
    private static final int LONGEST = 24;

    /**
     * A row that stands for others.
     *
     * @param parts keys of the others
     */
    private record Summary(Row row, List<String> parts) {
    }

    private final List<Summary> summaries;
    /** Keys of the rows that never scroll and cannot be hidden. */
    private final List<String> answers;
    private Spotlight spotlight = Spotlight.ALL;
    /** Keys of the rows that were on top of the last layout. */
    private List<String> top = List.of();
    private final Set<String> folded = new HashSet<>(Layout.Choice.DEFAULT.folded());

    Rows(ClusterReport report, Timeline whole) {
        List<Row> rows = Row.of(whole);
        summaries = new ArrayList<>(copies(report, rows));
        answers = QuorumView.top(rows, spotlight).stream()
            .takeWhile(row -> row.has(Subject.Type.VOTER_SETS) || row.has(Subject.Type.CLUSTER_ID)).map(Row::key).toList();
        BrokerLanes.others(whole).ifPresent(others -> summaries.add(new Summary(new Row(Group.CLUSTER, others.lane().row(), "",
            List.of(others.lane())),
            others.parts().stream().map(lane -> Group.CLUSTER + "/" + lane.row()).toList())));
        summaries.forEach(summary -> folded.add(summary.row().key()));
        if (rows.stream().filter(row -> row.group() == Group.COPIES).anyMatch(row -> hasOwnTrouble(report, row))) {
            folded.remove(Group.COPIES.name());
        }
    }

    void spotlight(Spotlight wanted) {
        spotlight = wanted;
    }

    /** Whether a row is one of those that are always on top. */
    boolean isAnswer(Row row) {
        return answers.contains(row.key());
    }

    /** The usual arrangement: closed is what another row says too. */
    Layout.Choice usual() {
        return new Layout.Choice(List.of(), List.of(), folded, Set.of());
    }

    /** The same arrangement, but with everything open that hides a lane. */
    Layout.Choice showing(Lane lane, Layout.Choice choice) {
        Set<String> closed = new HashSet<>(choice.folded());
        String key = lane.group() + "/" + lane.row();
        if (top.contains(key)) {
            return choice;
        }
        closed.remove(lane.group().name());
        summaries.stream().filter(summary -> summary.parts().contains(key))
            .filter(summary -> summary.row().lanes().stream().noneMatch(shown -> shown.name().equals(lane.name())
            && shown.copy().equals(lane.copy()))).forEach(summary -> closed.remove(summary.row().key()));
        return closed.size() == choice.folded().size() ? choice
            : new Layout.Choice(choice.pinned(), choice.order(), closed, choice.hidden());
    }

    /** Whether a row stands for others, which a click shows or hides. */
    boolean opens(Row row) {
        return opens(row.key());
    }

    private boolean opens(String key) {
        return summaries.stream().anyMatch(summary -> summary.row().key().equals(key));
    }

    /** The rows of a timeline. Those that another row stands for are left out while it is closed, unless they are pinned. */
    List<Row> of(Timeline timeline, Layout.Choice choice) {
        List<Row> rows = new ArrayList<>();
        List<Row> all = Row.of(timeline);
        List<String> first = QuorumView.top(all, spotlight).stream().map(Row::key).toList();
        Set<String> keys = all.stream().map(Row::key).collect(Collectors.toSet());
        // A timeline of one broker has none of the others that a row would stand for.
        List<Summary> whole = summaries.stream()
            .filter(summary -> keys.containsAll(summary.parts())).toList();
        for (Row row : all) {
            Optional<Summary> its = whole.stream().filter(summary -> summary.parts().contains(row.key())).findFirst();
            if ((row.group() == Group.COPIES || row.group() == Group.CLUSTER)
                && its.filter(summary -> summary.parts().get(0).equals(row.key())).isPresent()) {
                rows.add(row.group() == Group.COPIES ? filtered(its.get().row(), timeline) : its.get().row());
            }
            if (its.isEmpty() || !choice.folded().contains(its.get().row().key()) || choice.pinned().contains(row.key())
                || first.contains(row.key())) {
                rows.add(row);
            }
        }
        rows.sort(Comparator.comparing(Row::group));
        return rows;
    }

    /** The row of several copies with the lanes of a timeline that may be filtered. */
    private static Row filtered(Row row, Timeline timeline) {
        List<String> copies = row.lanes().stream().map(Lane::copy).toList();
        return new Row(row.group(), row.name(), row.detail(), timeline.lanes().stream()
            .filter(lane -> copies.contains(lane.copy()) && lane.subject().is(Subject.Type.LOG)).toList());
    }

    /** The layout of the rows that pass a filter. */
    Layout layout(Timeline timeline, Filter filter, Layout.Choice choice) {
        // In a layout a folded row is a narrow strip, but a closed row that stands for others has its full height.
        Set<String> strips = choice.folded().stream().filter(key -> !opens(key) && !answers.contains(key))
            .collect(Collectors.toSet());
        List<Row> rows = of(timeline, choice).stream().filter(filter::test).toList();
        top = QuorumView.top(rows, spotlight).stream().map(Row::key).toList();
        List<String> first = top.stream().filter(key -> !choice.hidden().contains(key) && !choice.pinned().contains(key))
            .sorted(Comparator.comparingInt(key -> rank(key, choice.order()))).toList();
        List<String> onTop = Stream.of(answers, choice.pinned(), first).flatMap(List::stream).distinct().toList();
        return Layout.of(rows, new Layout.Choice(onTop, choice.order(), strips, choice.hidden()), Comparator.naturalOrder());
    }

    /** A row that the user has not placed comes last. */
    private static int rank(String key, List<String> order) {
        return order.contains(key) ? order.indexOf(key) : order.size();
    }

    // ---- copies with the same history ----

    private static List<Summary> copies(ClusterReport report, List<Row> rows) {
        Map<String, List<Lane>> byHistory = new LinkedHashMap<>();
        for (Row row : rows) {
            if (row.group() == Group.COPIES) {
                List<Lane> logs = row.lanes().stream().filter(lane -> lane.subject().is(Subject.Type.LOG)).toList();
                String history = logs.stream().map(log -> history(report, row, log)).distinct().sorted().toList().toString();
                byHistory.computeIfAbsent(history, key -> new ArrayList<>()).addAll(logs);
            }
        }
        return byHistory.values().stream().filter(logs -> logs.stream().map(Lane::row).distinct().count() > 1)
            .map(Rows::together).toList();
    }

    private static boolean hasOwnTrouble(ClusterReport report, Row row) {
        return row.lanes().stream().filter(lane -> lane.subject().is(Subject.Type.LOG))
            .anyMatch(log -> hasOwnTrouble(report, row, log));
    }

    private static boolean hasOwnTrouble(ClusterReport report, Row row, Lane log) {
        return row.lanes().stream().flatMap(lane -> lane.items().stream())
            .anyMatch(item -> item.kind().isFailure() || item.kind() == Kind.GAP)
            || report.findings().stream().anyMatch(finding -> finding.where().copy().equals(log.copy())
            && finding.severity() != Severity.NOTE && OWN.contains(finding.rule().family()));
    }

    /** One row for several copies, with what they hold together. */
    private static Summary together(List<Lane> logs) {
        String names = logs.stream().map(Lane::row).distinct().collect(Collectors.joining(", "));
        boolean fits = names.length() <= LONGEST;
        List<Item> covering = Lane.together(logs).items();
        List<Lane> needed = logs.stream().filter(log -> !Collections.disjoint(log.items(), covering)).toList();
        // The title of a row is its name without the detail. The name has to differ from those of all other rows.
        return new Summary(new Row(Group.COPIES, fits ? names : logs.size() + " copies, " + names, fits ? "" : names,
            needed.isEmpty() ? logs : needed), logs.stream().map(log -> Group.COPIES + "/" + log.row()).distinct().toList());
    }

    /**
     * Equal for copies on the same branch that reach as far into what is proven. A copy with trouble of its own is like no other.
     */
    private static String history(ClusterReport report, Row row, Lane log) {
        boolean alone = hasOwnTrouble(report, row, log);
        List<Branch> branches = report.cluster().branches();
        int on = 0;
        while (on < branches.size() && !branches.get(on).copies().contains(log.copy())) {
            on++;
        }
        long proven = log.items().stream().filter(item -> item.status().equals(Optional.of(Status.PROVEN)))
            .mapToLong(Item::offsetTo).max().orElse(0);
        return alone ? log.copy() : on + " " + (report.cluster().series().isCurrent(log.copy()) ? proven : "earlier");
    }
}
