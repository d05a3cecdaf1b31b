package kraftaudit.audit.views.timeline.exports;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.ChangeFigure;
import kraftaudit.audit.views.timeline.Group;
import kraftaudit.audit.views.timeline.IncidentFigure;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.LeaderFigure;
import kraftaudit.audit.views.timeline.Pen;
import kraftaudit.audit.views.timeline.StateFigure;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.audit.views.timeline.drawing.Ending;
import kraftaudit.audit.views.timeline.drawing.Layout;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.audit.views.timeline.drawing.Picture;
import kraftaudit.audit.views.timeline.drawing.QuorumView;
import kraftaudit.audit.views.timeline.drawing.Row;
import kraftaudit.audit.views.timeline.drawing.Spotlight;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.audit.views.timeline.lanes.BrokerLanes;
import kraftaudit.audit.views.timeline.lanes.TopicLanes;
import kraftaudit.audit.views.timeline.lanes.WindowLanes;
import kraftaudit.reader.collect.RedactedCopy;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.nodes.Interval;

/**
 * Draws timelines as one SVG document. It needs no script, font or other file, and the same timeline always gives the same
 * bytes. Every shape has a {@code title} for tooltips and screen readers, and shapes and words say the same as the colours.
 */
public final class TimelineSvg {
    private static final double GUTTER = 190;
    private static final double LEAST_WIDTH = 400;
    private static final double LEAST_PLOT = 120;

    private TimelineSvg() {
    }

    /** Several whole timelines, one below the other, each with its own axis. */
    public static String svg(List<Timeline> timelines, Axis axis, double width, Palette palette) {
        return svg(timelines, axis, width, palette, false);
    }

    /** @param isOfRedactedCopy whether a line above the title says so */
    public static String svg(List<Timeline> timelines, Axis axis, double width, Palette palette, boolean isOfRedactedCopy) {
        double all = Math.max(width, LEAST_WIDTH);
        return document(timelines.stream().map(timeline -> new Plate(whole(timeline, axis, all), true, List.of(), List.of()))
            .toList(),
            palette, "", isOfRedactedCopy);
    }

    /** The quorum over time without a heading, for a page that also has a full picture. The two share no id. */
    public static String inset(Timeline timeline, double width) {
        Picture whole = whole(timeline.withLanes(timeline.lanes().stream().filter(lane -> !lane.subject().is(Subject.Type.MARGIN)
            && (lane.group() != Group.CLUSTER || lane.shows(IncidentFigure.class))).toList()), Axis.TIME,
                Math.max(width, LEAST_WIDTH));
        return document(List.of(new Plate(onlyTop(whole), false, List.of(), List.of())), Palette.LIGHT, "inset-", false);
    }

    /**
     * One incident as the window first shows it, without a heading. Empty if the timeline does not have its time.
     *
     * @param prefix of all ids, which have to be unique on a page with several pictures
     */
    public static Optional<String> ofIncident(Timeline all, IncidentAccount incident, Analysis analysis, double width,
        String prefix) {
        Timeline timeline = WindowLanes.withTopics(all, new TopicLanes(analysis, all.clock())
            .of(incident.impact().stream().map(topic -> topic.topic().name()).distinct().toList()));
        Interval time = Spotlight.timeOf(incident, timeline);
        if (time.first() >= time.last()) {
            return Optional.empty();
        }
        Picture picture = new Picture(timeline, layout(Row.of(timeline), Spotlight.of(incident)),
            new Viewport(Axis.TIME, time.first(), time.last(), width - GUTTER - Plate.MARGIN), GUTTER, Ending.NONE);
        return Optional.of(svg(new Plate(onlyTop(picture), false, List.of(), List.of()), prefix));
    }

    /** For a page of a report. */
    public static String svg(Plate plate, String prefix) {
        return document(List.of(plate), Palette.LIGHT, prefix, false);
    }

    private static Picture onlyTop(Picture picture) {
        return new Picture(picture.timeline(), picture.layout().only(Layout.Line::pinned), picture.viewport(), picture.gutter(),
            picture.ending());
    }

    private static Layout layout(List<Row> rows, Spotlight spotlight) {
        List<String> top = QuorumView.top(rows, spotlight).stream().map(Row::key).toList();
        return Layout.of(rows, new Layout.Choice(top, List.of(), Set.of(), Set.of()), Comparator.naturalOrder());
    }

    private static Picture whole(Timeline all, Axis axis, double width) {
        long end = all.mainEnd();
        Timeline timeline = shown(all, axis);
        // A part of the log says nothing about what lasts when the log ends.
        Ending ending = end > all.offsetTo() || all.timeTo() < all.clock().last() ? Ending.NONE : Ending.of(timeline, end);
        double plot = Math.max(LEAST_PLOT, width - GUTTER - ending.width() - Plate.MARGIN);
        Layout layout = layout(BrokerLanes.foldedRows(timeline), Spotlight.ALL);
        return new Picture(all, layout, Viewport.all(timeline, timeline.hasTimes() ? axis : Axis.OFFSET, plot), GUTTER, ending);
    }

    /** Over time, the picture shows the quorum and the cluster. The lanes about the log itself belong to the offsets. */
    private static Timeline shown(Timeline all, Axis axis) {
        if (axis == Axis.OFFSET || all.lanes().stream().noneMatch(lane -> lane.shows(StateFigure.class))) {
            return all;
        }
        List<Row> rows = Row.of(all);
        List<Lane> top = Stream.concat(QuorumView.top(rows, Spotlight.ALL).stream(),
            rows.stream().filter(row -> row.hasCurve() || row.shows(LeaderFigure.class))).flatMap(row -> row.lanes().stream())
                .toList();
        List<Lane> lanes = all.lanes().stream()
            .filter(lane -> top.contains(lane) || lane.group() == Group.CLUSTER || lane.group() == Group.FINDINGS).toList();
        boolean isPart = all.timeFrom() > all.clock().first() || all.timeTo() < all.clock().last();
        if (isPart) {
            return all.withLanes(lanes);
        }
        // Text logs can show earlier voter changes and later outages. Their earlier restarts would squeeze the picture.
        long from = top.stream().filter(lane -> lane.shows(ChangeFigure.class)).flatMap(lane -> lane.items().stream())
            .mapToLong(Item::timestampFrom).filter(LogClock::isTime).reduce(all.timeFrom(), Math::min);
        long to = top.stream().flatMap(lane -> lane.items().stream()).mapToLong(Item::timestampTo).filter(LogClock::isTime)
            .reduce(all.timeTo(), Math::max);
        return new Timeline(all.clusterId(), lanes, all.offsetFrom(), all.offsetTo(), from, to, all.clock());
    }

    /** The same, with the notice of a redacted copy if it is of one. */
    public static String svg(Plate plate, Palette palette, boolean isOfRedactedCopy) {
        return document(List.of(plate), palette, "", isOfRedactedCopy);
    }

    private static String document(List<Plate> plates, Palette palette, String prefix, boolean isOfRedactedCopy) {
        double top = 0;
        double width = plates.stream().mapToDouble(Plate::width).max().orElse(LEAST_WIDTH);
        double height = plates.stream().mapToDouble(Plate::height).sum();
        String name = String.join("; ", plates.stream().map(Plate::title).toList());
        StringBuilder out = new StringBuilder(1 << 16);
        out.append("<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"").append(SvgPen.number(width)).append("\" height=\"")
            .append(SvgPen.number(height))
            .append("\" viewBox=\"0 0 ").append(SvgPen.number(width)).append(' ').append(SvgPen.number(height))
            .append("\" role=\"img\" aria-labelledby=\"" + prefix + "title " + prefix + "desc\" "
                + "font-family=\"system-ui, 'Segoe UI', 'DejaVu Sans', Helvetica, Arial, sans-serif\">\n")
            .append("<title id=\"" + prefix + "title\">").append(SvgPen.escaped(name)).append("</title>\n")
            .append("<desc id=\"" + prefix + "desc\">").append(
            SvgPen.escaped(String.join(" ", plates.stream().map(TimelineSvg::description).toList())))
            .append("</desc>\n");
        SvgPen pen = new SvgPen(out, palette, prefix);
        pen.definitions();
        out.append("<rect width=\"100%\" height=\"100%\" fill=\"").append(palette.background()).append("\"/>\n");
        for (Plate plate : plates) {
            plate.draw(pen, top);
            top += plate.height();
        }
        if (isOfRedactedCopy) {
            pen.text(12, 10, RedactedCopy.NOTICE, Pen.Type.TICK, Pen.Align.LEFT);
        }
        return out.append("</svg>\n").toString();
    }

    /** The findings and the voters in words, for people who cannot see the picture. */
    private static String description(Plate plate) {
        StringBuilder text = new StringBuilder(plate.range()).append(". ");
        for (Lane lane : plate.picture().timeline().lanes()) {
            if (lane.group() == Group.FINDINGS || lane.subject().is(Subject.Type.VOTER_SETS) || lane.shows(ChangeFigure.class)) {
                text.append(lane.name()).append(": ");
                lane.items().stream().limit(20).forEach(item -> text.append(item.text()).append("; "));
                if (lane.items().size() > 20) {
                    text.append("and ").append(lane.items().size() - 20).append(" more. ");
                }
            }
        }
        return text.toString().trim();
    }
}
