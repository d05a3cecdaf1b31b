package kraftaudit.audit.views.timeline.drawing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.account.SpanWords;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.BreakFigure;
import kraftaudit.audit.views.timeline.CheckFigure;
import kraftaudit.audit.views.timeline.Fact;
import kraftaudit.audit.views.timeline.Figure;
import kraftaudit.audit.views.timeline.Group;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.LeaderFigure;
import kraftaudit.audit.views.timeline.Look;
import kraftaudit.audit.views.timeline.SpanFigure;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Symbol;
import kraftaudit.audit.views.timeline.Timeline;

/** The rows on top of every picture, and its legend. The window and the SVG share them. */
public final class QuorumView {
    /** The looks that have no symbol, and no words beside them. */
    private static final List<Look> EXPLAINED = List.of(Look.UNPROVEN, Look.GAP, Look.DAMAGE, Look.SEGMENT, Look.CHECKPOINT,
        Look.BOOTSTRAP, Look.RECORD);
    /** More items of one lane show no new look. */
    private static final int ENOUGH = 10_000;
    /** An ordinary election takes no longer. */
    private static final long ELECTION_MS = 5_000;
    /** The window asks again after each filter, and most of its lanes stay the same. */
    private static final Map<Lane, Set<Look>> LOOKS = Collections.synchronizedMap(new WeakHashMap<>());

    private QuorumView() {
    }

    /**
     * The committed voters, the cluster id check, the commits and the voters to spare. Then the topics that took no writes,
     * and the nodes that a picture is about. Each side of a split has its own voters, leader and controllers.
     */
    public static List<Row> top(List<Row> rows, Spotlight spotlight) {
        List<Row> leaders = rows.stream().filter(row -> row.shows(LeaderFigure.class)).toList();
        boolean isSplit = leaders.size() > 1;
        List<Row> top = new ArrayList<>(votersOf(Optional.empty(), rows));
        rows.stream().filter(row -> row.shows(BreakFigure.class) && !isSplit).forEach(top::add);
        rows.stream().filter(row -> row.shows(CheckFigure.class)).forEach(top::add);
        rows.stream().filter(row -> row.has(Subject.Type.COMMITS) || row.has(Subject.Type.MARGIN) && !isSplit).forEach(top::add);
        leaders.stream().filter(leader -> !isSplit && saysMoreThanCommits(leader, rows)).forEach(top::add);
        rows.stream().filter(Row::isOfPartitions).forEach(top::add);
        for (Row leader : isSplit ? leaders : List.<Row>of()) {
            top.addAll(votersOf(leader.onlyOn(), rows));
            top.add(leader);
            rows.stream().filter(row -> row.isOfController() && row.detail().equals(leader.detail())).forEach(top::add);
        }
        rows.stream().filter(row -> row.isOfController() && spotlight.has(row)).forEach(top::add);
        spotlight.brokersAmong(rows).forEach(top::add);
        rows.stream().filter(row -> spotlight.hasChart() && !isSplit && (row.hasCurve() || isOfUndoneChanges(row)))
            .forEach(top::add);
        return top.stream().distinct().toList();
    }

    /** Whether it has a time without a leader, or a second leader, that the lane of the commits does not show. */
    private static boolean saysMoreThanCommits(Row leader, List<Row> rows) {
        Lane own = leader.lanes().getFirst();
        List<Lane> commits = rows.stream().filter(row -> row.has(Subject.Type.COMMITS)).map(row -> row.lanes().getFirst())
            .toList();
        return own.items().stream().filter(bar -> own.figure(bar).orElseThrow().symbol().isAlarm()).anyMatch(bar ->
            commits.stream().allMatch(lane -> lane.between(Axis.TIME, bar.timestampFrom(), bar.timestampTo()).isEmpty())
                && (bar.timestampTo() - bar.timestampFrom() > ELECTION_MS || bar == own.items().getLast()));
    }

    private static boolean isOfUndoneChanges(Row row) {
        return row.group() == Group.CLUSTER && (row.onlyOn().isPresent()
            || row.lanes().getFirst().items().stream().limit(1).anyMatch(item -> item.fact() instanceof Fact.Undone));
    }

    private static List<Row> votersOf(Optional<List<String>> branch, List<Row> rows) {
        return rows.stream().filter(row -> row.has(Subject.Type.VOTER_SETS) && row.onlyOn().equals(branch)).toList();
    }

    /** The symbols for the legend of a layout. */
    public static List<Symbol> symbols(Timeline timeline, Layout layout) {
        Stream<Symbol> ofFigures = lanes(layout).flatMap(lane -> lane.figures().stream()).flatMap(QuorumView::symbols);
        Stream<Symbol> ofOthers = used(layout).flatMap(look -> look.symbol().stream());
        Stream<Symbol> ofStalls = StallBars.of(timeline).stream().map(stall -> Symbol.STALL);
        return Stream.of(ofFigures, ofOthers, ofStalls).flatMap(Function.identity()).distinct()
            .filter(symbol -> !symbol.words().isEmpty()).sorted().toList();
    }

    private static Stream<Symbol> symbols(Figure figure) {
        boolean isHatched = figure instanceof SpanFigure bar && bar.symbol().isAlarm() && (!bar.isCertain()
            || !SpanWords.isExact(bar.span().from()) || bar.span().until().filter(end -> !SpanWords.isExact(end)).isPresent());
        return isHatched ? Stream.of(figure.symbol(), Symbol.WENT_DOWN) : Stream.of(figure.symbol());
    }

    /** The looks that follow the symbols in the legend. */
    public static List<Look> looks(Timeline timeline, Layout layout) {
        Set<Look> used = used(layout).collect(Collectors.toCollection(HashSet::new));
        if (used.contains(Look.PENDING) || timeline.items(Subject.Type.PROVEN).anyMatch(item -> item.kind() == Kind.UNPROVEN)) {
            used.add(Look.UNPROVEN);
        }
        return EXPLAINED.stream().filter(used::contains).toList();
    }

    private static Stream<Look> used(Layout layout) {
        return lanes(layout).filter(lane -> !lane.hasFigures())
            .flatMap(lane -> LOOKS.computeIfAbsent(lane, any -> looks(lane)).stream());
    }

    private static Set<Look> looks(Lane lane) {
        return lane.items().stream().limit(ENOUGH).filter(item -> !item.fact().fromZeroCheckpoint())
            .map(item -> lane.look(item, 0)).collect(Collectors.toSet());
    }

    /** The lanes of a layout, without the chart. */
    public static Stream<Lane> lanes(Layout layout) {
        return layout.lines().stream().flatMap(line -> line.row().stream()).filter(row -> !row.hasCurve())
            .flatMap(row -> row.lanes().stream());
    }
}
