package kraftaudit.audit.views.timeline.exports;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.ChangeFigure;
import kraftaudit.audit.views.timeline.Group;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Look;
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
import kraftaudit.audit.views.timeline.drawing.Ticks;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.audit.views.timeline.drawing.Widths;
import kraftaudit.audit.views.timeline.lanes.BrokerLanes;
import kraftaudit.reader.collect.RedactedCopy;
import kraftaudit.replay.LogClock;

/**
 * Draws timelines as one SVG document. It needs no script, font or other file, and the same timeline always gives the same
 * bytes. Every shape has a {@code title} for tooltips and screen readers, and shapes and words say the same as the colours.
 */
public final class TimelineSvg {
    private static final double GUTTER = 190;
    private static final double MARGIN = 24;
    private static final double HEADER = 58;
    private static final double LEGEND_LINE = 22;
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
        return document(timelines.stream().map(timeline -> whole(timeline, axis, all)).toList(), palette, false,
            isOfRedactedCopy);
    }

    /** A timeline over time without a heading, for a page that also has a full picture. The two share no id. */
    public static String inset(Timeline timeline, double width) {
        return document(List.of(whole(timeline, Axis.TIME, Math.max(width, LEAST_WIDTH))), Palette.LIGHT, true, false);
    }

    private static Picture whole(Timeline all, Axis axis, double width) {
        long end = all.mainEnd();
        Timeline timeline = shown(all, axis);
        // A part of the log says nothing about what lasts when the log ends.
        Ending ending = end > all.offsetTo() || all.timeTo() < all.clock().last() ? Ending.NONE : Ending.of(timeline, end);
        double plot = Math.max(LEAST_PLOT, width - GUTTER - ending.width() - MARGIN);
        List<Row> rows = BrokerLanes.foldedRows(timeline);
        List<String> top = QuorumView.top(rows).stream().map(Row::key).toList();
        Layout layout = Layout.of(rows, new Layout.Choice(top, List.of(), Set.of(), Set.of()), Comparator.naturalOrder())
                .withoutPins(top);
        return new Picture(all, layout, Viewport.all(timeline, timeline.hasTimes() ? axis : Axis.OFFSET, plot), GUTTER, ending);
    }

    /** Over time, the picture shows the quorum and the cluster. The lanes about the log itself belong to the offsets. */
    private static Timeline shown(Timeline all, Axis axis) {
        if (axis == Axis.OFFSET || all.lanes().stream().noneMatch(lane -> lane.shows(StateFigure.class))) {
            return all;
        }
        List<Lane> top = QuorumView.top(Row.of(all)).stream().flatMap(row -> row.lanes().stream()).toList();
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
    public static String svg(Picture picture, Palette palette, boolean isOfRedactedCopy) {
        return document(List.of(picture), palette, false, isOfRedactedCopy);
    }

    private static String document(List<Picture> pictures, Palette palette, boolean inset, boolean isOfRedactedCopy) {
        String prefix = inset ? "inset-" : "";
        double top = inset ? -HEADER : 0;
        double width = pictures.stream().mapToDouble(TimelineSvg::width).max().orElse(LEAST_WIDTH);
        double height = top + pictures.stream().mapToDouble(TimelineSvg::height).sum();
        String name = String.join("; ", pictures.stream().map(picture -> title(picture.timeline())).toList());
        StringBuilder out = new StringBuilder(1 << 16);
        out.append("<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"").append(SvgPen.number(width)).append("\" height=\"")
            .append(SvgPen.number(height))
            .append("\" viewBox=\"0 0 ").append(SvgPen.number(width)).append(' ').append(SvgPen.number(height))
            .append("\" role=\"img\" aria-labelledby=\"" + prefix + "title " + prefix + "desc\" "
                + "font-family=\"system-ui, 'Segoe UI', 'DejaVu Sans', Helvetica, Arial, sans-serif\">\n")
            .append("<title id=\"" + prefix + "title\">").append(SvgPen.escaped(name)).append("</title>\n")
            .append("<desc id=\"" + prefix + "desc\">").append(
            SvgPen.escaped(String.join(" ", pictures.stream().map(TimelineSvg::description).toList())))
            .append("</desc>\n");
        SvgPen pen = new SvgPen(out, palette, prefix);
        pen.definitions();
        out.append("<rect width=\"100%\" height=\"100%\" fill=\"").append(palette.background()).append("\"/>\n");
        for (Picture picture : pictures) {
            if (!inset) {
                heading(pen, picture, top);
            }
            draw(pen, picture, top);
            top += height(picture);
        }
        if (isOfRedactedCopy) {
            pen.text(12, 10, RedactedCopy.NOTICE, Pen.Type.TICK, Pen.Align.LEFT);
        }
        return out.append("</svg>\n").toString();
    }

    private static double width(Picture picture) {
        return picture.gutter() + picture.viewport().width() + picture.ending().width() + MARGIN;
    }

    private static double legendTop(Picture picture) {
        return HEADER + Picture.RULER + picture.layout().height() + 20;
    }

    private static double height(Picture picture) {
        return legendTop(picture) + legend(new SvgPen(new StringBuilder(), Palette.LIGHT, ""), picture, 0) + 8;
    }

    private static void heading(SvgPen pen, Picture picture, double top) {
        pen.text(12, top + 26, Widths.fitted(title(picture.timeline()), 16, width(picture) - 24), Pen.Type.TITLE, Pen.Align.LEFT);
        pen.text(12, top + 43, range(picture), Pen.Type.TICK, Pen.Align.LEFT);
    }

    private static void draw(SvgPen pen, Picture picture, double top) {
        double rows = top + HEADER + Picture.RULER;
        picture.ruler(pen, rows);
        picture.rows(pen, rows, rows, rows + picture.layout().height());
        legend(pen, picture, top + legendTop(picture));
    }

    private static String title(Timeline timeline) {
        return "Timeline of cluster " + (timeline.clusterId().isEmpty() ? "without a known id" : timeline.clusterId());
    }

    private static String range(Picture picture) {
        Viewport viewport = picture.viewport();
        return viewport.axis() == Axis.OFFSET
            ? "log offsets " + (long) Math.floor(viewport.from()) + " to " + (long) (Math.ceil(viewport.to()) - 1)
                + "; high watermark h is drawn above the record at offset h - 1"
            : Ticks.time(viewport.from()) + " to " + Ticks.time(viewport.to())
            + ", according to the leaders' clocks";
    }

    /** The findings and the voters in words, for people who cannot see the picture. */
    private static String description(Picture picture) {
        StringBuilder text = new StringBuilder(range(picture)).append(". ");
        for (Lane lane : picture.timeline().lanes()) {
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

    // ---- legend ----

    /** The looks that appear in the rows shown. */
    private static Set<Look> looks(Picture picture) {
        Set<Look> looks = EnumSet.noneOf(Look.class);
        for (Layout.Line line : picture.layout().lines()) {
            for (Lane lane : line.row().filter(row -> !row.hasCurve()).map(Row::lanes).orElse(List.of())) {
                for (Item item : lane.hasFigures() ? List.<Item>of() : lane.items()) {
                    looks.add(Look.drawn(item, 0));
                }
            }
        }
        looks.removeIf(look -> look.form() == Look.Form.HIDDEN || look.symbol().isPresent());
        return looks;
    }

    /** Returns its height. Over the offsets, where all lanes are shown, it explains every look. */
    private static double legend(SvgPen pen, Picture picture, double top) {
        Map<String, BiConsumer<Double, Double>> entries = new LinkedHashMap<>();
        QuorumView.symbols(picture.timeline(), picture.layout())
            .forEach(symbol -> entries.put(symbol.words(), (x, y) -> symbol.draw(pen, x, y, 20, 14)));
        boolean hasFigures = picture.timeline().lanes().stream().anyMatch(Lane::hasFigures);
        if (!hasFigures || picture.viewport().axis() == Axis.OFFSET) {
            looks(picture).forEach(look -> entries.put(look.words() + (entries.containsKey(look.words()) ? " records" : ""),
                (x, y) -> sample(pen, look, x, y)));
        } else {
            QuorumView.looks(picture.timeline(), picture.layout())
                .forEach(look -> entries.put(look.words(), (x, y) -> sample(pen, look, x, y)));
        }
        pen.open("Legend");
        double x = 14;
        double y = top;
        for (Map.Entry<String, BiConsumer<Double, Double>> entry : entries.entrySet()) {
            double width = 42 + Widths.of(entry.getKey(), Picture.LABEL_SIZE);
            if (x + width > width(picture)) {
                x = 14;
                y += LEGEND_LINE;
            }
            entry.getValue().accept(x, y);
            pen.text(x + 25, y + 11, entry.getKey(), Pen.Type.TICK, Pen.Align.LEFT);
            x += width;
        }
        pen.close();
        return y + LEGEND_LINE - top;
    }

    private static void sample(SvgPen pen, Look look, double x, double y) {
        Item sample = new Item(Kind.NOTE, -1, -1, -1, -1, Optional.empty(), look.words(), Locator.offset("", -1));
        if (look.form().isMark() && look.form() != Look.Form.TICK) {
            pen.shape(x + 8, y + 2, 10, 10, look, sample, 1);
        } else {
            double height = look.form() == Look.Form.THIN ? 3 : look.form() == Look.Form.ENDS ? 5 : 12;
            pen.shape(x, y + 7 - height / 2, look.form() == Look.Form.TICK ? 2 : 20, height, look, sample, 1);
        }
    }
}
