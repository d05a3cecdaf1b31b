package kraftaudit.gui.model;

import java.util.ArrayList;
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
import kraftaudit.audit.ClusterReport;
import kraftaudit.audit.Family;
import kraftaudit.audit.Severity;
import kraftaudit.audit.timeline.BrokerLanes;
import kraftaudit.audit.timeline.Fact;
import kraftaudit.audit.timeline.Group;
import kraftaudit.audit.timeline.Item;
import kraftaudit.audit.timeline.Kind;
import kraftaudit.audit.timeline.Lane;
import kraftaudit.audit.timeline.Layout;
import kraftaudit.audit.timeline.Row;
import kraftaudit.audit.timeline.Subject;
import kraftaudit.audit.timeline.Timeline;
import kraftaudit.replay.Branch;
import kraftaudit.replay.Status;

/**
 * The rows of the window. They are those of the timeline, arranged so that nothing is told twice at first sight: one row stands
 * for all copies with the same history, the set of voters for the single voters, and the epochs for those that were lost, which
 * the copies show too. All of them can be opened.
 */
final class Rows {
    /** Rules about the files of a single copy. */
    private static final Set<Family> OWN = EnumSet.of(Family.F, Family.C, Family.I);
    /** The rows that are always on top and open, in their order. */
    private static final List<Subject.Type> ANSWERS = List.of(Subject.Type.VOTER_SETS, Subject.Type.METADATA_VERSION,
        Subject.Type.CLUSTER_ID);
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
    private final List<String> answers;
    /** Key of the row with the curve of proofs, which is for those who know it. */
    private final String curve;
    private final Set<String> folded = new HashSet<>(Layout.Choice.DEFAULT.folded());

    Rows(ClusterReport report, Timeline whole) {
        List<Row> rows = Row.of(whole);
        curve = rows.stream().filter(Row::hasCurve).map(Row::key).findFirst().orElse("");
        summaries = new ArrayList<>(copies(report, rows));
        Optional<Summary> voters = voters(rows);
        voters.ifPresent(summaries::add);
        lostEpochs(rows).ifPresent(summaries::add);
        BrokerLanes.others(whole).ifPresent(others -> summaries.add(new Summary(new Row(Group.CLUSTER, others.lane().row(), "",
            List.of(others.lane())),
            others.parts().stream().map(lane -> Group.CLUSTER + "/" + lane.row()).toList())));
        summaries.forEach(summary -> folded.add(summary.row().key()));
        summaries.stream().filter(summary -> rows.stream()
            .anyMatch(row -> summary.parts().contains(row.key()) && hasEmergency(row)))
            .forEach(summary -> folded.remove(summary.row().key()));
        // The lanes of single voters show who came and who went, but must not push an emergency out of view.
        boolean changed = rows.stream().flatMap(row -> row.lanes().stream()).flatMap(lane -> lane.items().stream())
            .anyMatch(item -> item.fact() instanceof Fact.Voters set && set.number() > 0);
        if (changed && rows.stream().noneMatch(Rows::hasEmergency)) {
            voters.ifPresent(summary -> folded.remove(summary.row().key()));
        }
        answers = ANSWERS.stream().flatMap(type -> rows.stream()
            .filter(row -> row.lanes().get(0).subject().isMain(type)).limit(1)).map(Row::key).toList();
    }

    private static boolean hasEmergency(Row row) {
        return row.group() == Group.CLUSTER && row.lanes().stream().flatMap(lane -> lane.items().stream().limit(1))
            .anyMatch(item -> item.kind() == Kind.DAMAGE);
    }

    /** Whether a row is one of those that are always on top. */
    boolean isAnswer(Row row) {
        return answers.contains(row.key());
    }

    private static boolean isOfSets(Row row) {
        return row.has(Subject.Type.VOTER_SETS);
    }

    private static Optional<Summary> voters(List<Row> rows) {
        return rows.stream().filter(Rows::isOfSets).findFirst().map(sets -> new Summary(sets, rows.stream()
            .filter(row -> row.group() == Group.VOTERS && !isOfSets(row)).map(Row::key).toList()));
    }

    private static Optional<Summary> lostEpochs(List<Row> rows) {
        List<String> lost = rows.stream().filter(row -> row.has(Subject.Type.EPOCHS) && row.onlyOn().isPresent()
            && row.lanes().stream().flatMap(lane -> lane.items().stream())
            .allMatch(item -> item.status().equals(Optional.of(Status.LOST)))).map(Row::key).toList();
        return rows.stream().filter(row -> row.has(Subject.Type.EPOCHS) && row.onlyOn().isEmpty() && !lost.isEmpty()).findFirst()
            .map(epochs -> new Summary(epochs, lost));
    }

    /** The usual arrangement: closed is what another row says too. */
    Layout.Choice usual() {
        return new Layout.Choice(List.of(), List.of(), folded, Set.of());
    }

    /** The same arrangement, but with everything open that hides a lane. */
    Layout.Choice showing(Lane lane, Layout.Choice choice) {
        Set<String> closed = new HashSet<>(choice.folded());
        String key = lane.group() + "/" + lane.row();
        if (answers.contains(key)) {
            return choice;
        }
        closed.remove((key.equals(curve) ? Group.LEVELS : lane.group()).name());
        summaries.stream().filter(summary -> summary.parts().contains(key))
            .filter(summary -> summary.row().lanes().stream().noneMatch(shown -> shown.subject().equals(lane.subject())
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
        Set<String> keys = all.stream().map(Row::key).collect(Collectors.toSet());
        // A timeline of one broker has none of the others that a row would stand for.
        List<Summary> whole = summaries.stream().filter(summary -> keys.containsAll(summary.parts())).toList();
        for (Row row : all) {
            Optional<Summary> its = whole.stream().filter(summary -> summary.parts().contains(row.key())).findFirst();
            if ((row.group() == Group.COPIES || row.group() == Group.CLUSTER)
                && its.filter(summary -> summary.parts().get(0).equals(row.key())).isPresent()) {
                rows.add(row.group() == Group.COPIES ? filtered(its.get().row(), timeline) : its.get().row());
            }
            if (its.isEmpty() || !choice.folded().contains(its.get().row().key()) || choice.pinned().contains(row.key())) {
                rows.add(row.key().equals(curve) ? new Row(Group.LEVELS, row.name(), row.detail(), row.lanes()) : row);
            }
        }
        rows.sort(Comparator.comparing(Row::group));
        return rows;
    }

    /** The row of several copies with the lane of a timeline that may be filtered. */
    private static Row filtered(Row row, Timeline timeline) {
        String copy = row.lanes().get(0).copy();
        return new Row(row.group(), row.name(), row.detail(), timeline.lanes().stream()
            .filter(lane -> lane.copy().equals(copy) && lane.subject().is(Subject.Type.LOG)).toList());
    }

    /** The layout of the rows that pass a filter. */
    Layout layout(Timeline timeline, Filter filter, Layout.Choice choice) {
        // In a layout a folded row is a narrow strip, but a closed row that stands for others has its full height.
        Set<String> strips = choice.folded().stream().filter(key -> !opens(key) && !answers.contains(key))
            .collect(Collectors.toSet());
        List<String> onTop = Stream.concat(answers.stream(), choice.pinned().stream()).distinct().toList();
        Layout layout = Layout.of(of(timeline, choice).stream().filter(filter::test).toList(),
            new Layout.Choice(onTop, choice.order(), strips, choice.hidden()));
        // Only what the user has pinned is marked as pinned.
        return new Layout(layout.lines().stream().map(line -> line.row().filter(this::isAnswer).isEmpty() ? line
            : new Layout.Line(line.group(), line.row(), line.left(), line.right(), line.y(), line.height(), false, false))
            .toList(),
            layout.height());
    }

    // ---- copies with the same history ----

    private static List<Summary> copies(ClusterReport report, List<Row> rows) {
        Map<String, List<Lane>> byHistory = new LinkedHashMap<>();
        for (Row row : rows) {
            if (row.group() == Group.COPIES) {
                row.lanes().stream().filter(lane -> lane.subject().is(Subject.Type.LOG)).forEach(log ->
                    byHistory.computeIfAbsent(history(report, row, log), key -> new ArrayList<>()).add(log));
            }
        }
        return byHistory.values().stream().filter(logs -> logs.size() > 1).map(Rows::together).toList();
    }

    /** One row for several copies, with the lane of the copy that holds the most. */
    private static Summary together(List<Lane> logs) {
        String names = logs.stream().map(Lane::copy).collect(Collectors.joining(", "));
        Lane most = logs.stream().reduce((a, b) -> length(b) > length(a) ? b : a).orElseThrow();
        boolean fits = names.length() <= LONGEST;
        // The title of a row is its name without the detail. The name has to differ from those of all other rows.
        return new Summary(new Row(Group.COPIES, fits ? names : logs.size() + " copies, " + names, fits ? "" : names,
            List.of(most)), logs.stream().map(log -> Group.COPIES + "/" + log.row()).toList());
    }

    private static long length(Lane log) {
        return log.items().stream().mapToLong(item -> item.offsetTo() - item.offsetFrom()).sum();
    }

    /**
     * Equal for copies on the same branch that reach as far into what is proven. A copy with trouble of its own is like no other.
     */
    private static String history(ClusterReport report, Row row, Lane log) {
        boolean alone = row.lanes().stream().flatMap(lane -> lane.items().stream())
            .anyMatch(item -> item.kind() == Kind.DAMAGE || item.kind() == Kind.GAP)
            || report.findings().stream().anyMatch(finding -> finding.where().copy().equals(log.copy())
            && finding.severity() != Severity.NOTE && OWN.contains(finding.rule().family()));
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
