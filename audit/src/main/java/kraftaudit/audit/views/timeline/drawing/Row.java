package kraftaudit.audit.views.timeline.drawing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import kraftaudit.audit.views.timeline.ChangeFigure;
import kraftaudit.audit.views.timeline.Figure;
import kraftaudit.audit.views.timeline.Group;
import kraftaudit.audit.views.timeline.IncidentFigure;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.LeaderFigure;
import kraftaudit.audit.views.timeline.LogChart;
import kraftaudit.audit.views.timeline.SpanFigure;
import kraftaudit.audit.views.timeline.StateFigure;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Timeline;

/**
 * Lanes that are drawn over each other on one line of the picture.
 *
 * @param lanes at least one; the first is drawn below the others
 */
public record Row(Group group, String name, String detail, List<Lane> lanes) {
    public Row {
        lanes = List.copyOf(lanes);
    }

    /** The rows of a timeline, in its order. */
    public static List<Row> of(Timeline timeline) {
        Map<String, List<Lane>> byRow = new LinkedHashMap<>();
        for (Lane lane : timeline.lanes()) {
            // Incidents are drawn behind all rows.
            if (!lane.shows(IncidentFigure.class)) {
                byRow.computeIfAbsent(lane.group() + "/" + lane.row(), key -> new ArrayList<>()).add(lane);
            }
        }
        return byRow.values().stream().map(
            lanes -> new Row(lanes.get(0).group(), lanes.get(0).row(), lanes.get(0).detail(), lanes)).toList();
    }

    /** The name without the part that the detail repeats. */
    public String title() {
        if (lanes.stream().anyMatch(lane -> lane.subject().isMain(Subject.Type.VOTER_SETS))) {
            return "committed voters";
        }
        if (hasCurve()) {
            return "metadata log";
        }
        // The other topics, or the other partitions of one, have their number as the detail.
        if (has(Subject.Type.TOPIC)) {
            return detail.isEmpty() ? name : detail + " more topics";
        }
        if (has(Subject.Type.PARTITION)) {
            return detail.isEmpty() ? name.substring(name.indexOf(' ') + 1) : detail + " more partitions";
        }
        int end = name.length() - detail.length();
        boolean said = !detail.isEmpty() && end > 1 && name.endsWith(detail);
        return said ? name.substring(0, end).replaceFirst("[, ]+$", "") : name;
    }

    /** Group and name; no other row of the timeline has the same. */
    public String key() {
        return group + "/" + name;
    }

    /** Node id of the voter or observer that the row is about; empty for other rows. */
    public OptionalInt voter() {
        return lanes.stream().flatMapToInt(lane -> lane.subject().voter().stream()).findFirst();
    }

    /** Whether one of its lanes has this type. */
    public boolean has(Subject.Type type) {
        return lanes.stream().anyMatch(lane -> lane.subject().is(type));
    }

    /** The copies that hold the branch that the row is about; empty unless that is another one than the main branch. */
    public Optional<List<String>> onlyOn() {
        return lanes.stream().findFirst().flatMap(lane -> lane.subject().onlyOn());
    }

    /** Whether the curve of the proven high watermark is drawn on this row. */
    public boolean hasCurve() {
        return chart().isPresent();
    }

    Optional<LogChart> chart() {
        return lanes.stream().flatMap(lane -> lane.chart().stream()).findFirst();
    }

    /** Whether it is about the main branch. Copies and findings say themselves what is proven. */
    boolean isOfMain() {
        return group != Group.FINDINGS && group != Group.COPIES && onlyOn().isEmpty() && !isOfController()
            && !shows(LeaderFigure.class) && !hasTrack() && !isOfPartitions() && !shows(SpanFigure.class);
    }

    public boolean isOfPartitions() {
        return has(Subject.Type.TOPIC) || has(Subject.Type.PARTITION);
    }

    /** Whether it only has bars for trouble, or for some of the time. */
    boolean hasTrack() {
        return has(Subject.Type.COMMITS) || has(Subject.Type.MARGIN) || has(Subject.Type.TOPIC);
    }

    /** A line parts the quorum, the topics and the nodes on top of a picture. */
    int part() {
        if (isOfPartitions()) {
            return 1;
        }
        return isOfController() || has(Subject.Type.BROKER) ? 2 : 0;
    }

    public boolean shows(Class<? extends Figure> type) {
        return lanes.stream().anyMatch(lane -> lane.shows(type));
    }

    public boolean isOfController() {
        return shows(StateFigure.class) || shows(ChangeFigure.class);
    }

    /** Height in pixels. */
    double height() {
        if (lanes.stream().anyMatch(Lane::hasFigures)) {
            return FigureBrush.BAR_ROW + (shows(ChangeFigure.class) && shows(StateFigure.class) ? FigureBrush.MARK_ROW : 0);
        }
        if (lanes.stream().anyMatch(CountChart::draws)) {
            return CountChart.HEIGHT;
        }
        return hasCurve() ? ChartBrush.HEIGHT : FigureBrush.BAR_ROW;
    }
}
