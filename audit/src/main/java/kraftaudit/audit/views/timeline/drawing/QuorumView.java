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
import kraftaudit.audit.views.timeline.BreakFigure;
import kraftaudit.audit.views.timeline.CheckFigure;
import kraftaudit.audit.views.timeline.Figure;
import kraftaudit.audit.views.timeline.IncidentFigure;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.LeaderFigure;
import kraftaudit.audit.views.timeline.Look;
import kraftaudit.audit.views.timeline.Spell;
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
    /** The window asks again after each filter, and most of its lanes stay the same. */
    private static final Map<Lane, Set<Look>> LOOKS = Collections.synchronizedMap(new WeakHashMap<>());

    private QuorumView() {
    }

    /** The committed voters, the cluster id check, the leader and the controllers of each side, and the chart. */
    public static List<Row> top(List<Row> rows) {
        List<Row> leaders = rows.stream().filter(row -> row.shows(LeaderFigure.class)).toList();
        List<Row> top = new ArrayList<>(votersOf(Optional.empty(), rows));
        // Both sides of a split that lasts have rows of their own.
        rows.stream().filter(row -> row.shows(BreakFigure.class) && leaders.size() == 1).forEach(top::add);
        rows.stream().filter(row -> row.shows(CheckFigure.class)).forEach(top::add);
        for (Row leader : leaders) {
            top.addAll(votersOf(leader.onlyOn(), rows));
            top.add(leader);
            rows.stream().filter(row -> row.isOfController() && row.detail().equals(leader.detail())).forEach(top::add);
        }
        rows.stream().filter(Row::isOfController).forEach(top::add);
        rows.stream().filter(Row::hasCurve).forEach(top::add);
        return top.stream().distinct().toList();
    }

    private static List<Row> votersOf(Optional<List<String>> branch, List<Row> rows) {
        return rows.stream().filter(row -> row.has(Subject.Type.VOTER_SETS) && row.onlyOn().equals(branch)).toList();
    }

    /** The symbols for the legend of a layout. */
    public static List<Symbol> symbols(Timeline timeline, Layout layout) {
        Stream<Symbol> ofFigures = Stream
            .concat(lanes(layout), timeline.lanes().stream().filter(lane -> lane.shows(IncidentFigure.class)))
            .flatMap(lane -> lane.figures().stream()).map(Figure::symbol);
        Stream<Symbol> ofOthers = used(layout).flatMap(look -> look.symbol().stream());
        Stream<Symbol> ofStalls = StallBars.of(timeline).stream().map(stall -> Symbol.STALL);
        Stream<Symbol> ofChart = Spell.between(timeline, 0, Double.MAX_VALUE).stream().map(Spell::symbol);
        return Stream.of(ofFigures, ofOthers, ofStalls, ofChart).flatMap(Function.identity()).distinct()
            .filter(symbol -> !symbol.words().isEmpty()).sorted().toList();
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
