package kraftaudit.gui.lanes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import kraftaudit.audit.views.timeline.Symbol;
import kraftaudit.audit.views.timeline.drawing.Layout;
import kraftaudit.audit.views.timeline.drawing.Layout.Line;
import kraftaudit.audit.views.timeline.drawing.Row;

/**
 * The lines of a layout that fit into a pane whole. The quorum stays in place, and the other lines scroll one by one. Where room
 * is short, the chart gets lower, and then the marks of the voter changes move onto the controllers' bars.
 */
final class LanesInView {
    private static final double LOW_CHART = 58;
    private static final double FAIR_CHART = 80;
    private static final double HIGH_CHART = 150;
    /** For room that no other line needs. */
    private static final double HIGHEST_CHART = 240;
    private static final double ROW = Symbol.BAR + 4;
    /** A chart only grows beyond a fair height if the other lines have this much room, as for an incident. */
    private static final double AMPLE = 134;
    /** With less room than this for the other lines, they scroll together with the quorum. */
    private static final double LEAST = 2 * ROW;

    private final Layout given;
    /** The same lines, with the heights that they have here. */
    private final Layout all;
    private final double height;
    /** The height of the lines that stay in place. */
    private final double fixed;

    /**
     * @param isAnswer whether a row stays in place even if the quorum as a whole cannot
     * @param height   of the pane
     */
    LanesInView(Layout given, Predicate<Row> isAnswer, double height) {
        this.given = given;
        this.height = height;
        int quorum = (int) given.lines().stream().takeWhile(Line::pinned).count();
        double others = given.height() - heightOf(given, quorum);
        boolean isLow = heightOf(resized(LOW_CHART, false), quorum) + Math.min(others, LEAST) > height;
        double forChartAndOthers = height - heightOf(resized(0, isLow), quorum);
        double atLeast = Math.clamp(forChartAndOthers - Math.min(others, 2 * LEAST), LOW_CHART, FAIR_CHART);
        double shared = Math.min(HIGH_CHART, forChartAndOthers - Math.min(others, AMPLE));
        double unused = Math.min(HIGHEST_CHART, forChartAndOthers - others);
        all = resized(Math.floor(Math.max(atLeast, Math.max(shared, unused))), isLow);
        double answers = heightOf(all, (int) all.lines().stream().takeWhile(line -> line.row().filter(isAnswer).isPresent())
            .count());
        if (heightOf(all, quorum) + Math.min(others, LEAST) <= height) {
            fixed = heightOf(all, quorum);
        } else {
            fixed = height < 2 * answers ? 0 : answers;
        }
    }

    private static double heightOf(Layout layout, int lines) {
        return lines < layout.lines().size() ? layout.lines().get(lines).y() : layout.height();
    }

    private Layout resized(double chart, boolean isLow) {
        List<Line> lines = new ArrayList<>();
        double grown = 0;
        for (Line line : given.lines()) {
            double tall = line.height();
            if (line.row().filter(Row::hasCurve).isPresent() && !line.folded()) {
                tall = chart;
            } else if (isLow && line.row().filter(row -> row.voter().isPresent()).isPresent()) {
                tall = Math.min(tall, ROW);
            }
            lines.add(moved(line, line.y() + grown, tall));
            grown += tall - line.height();
        }
        return new Layout(lines, given.height() + grown);
    }

    private static Line moved(Line line, double y, double height) {
        return new Line(line.group(), line.row(), line.left(), line.right(), y, height, line.folded(), line.pinned());
    }

    /** The height of all lines, in view or not. */
    double wholeHeight() {
        return all.height();
    }

    /** The room for the lines that scroll. */
    double scrollingHeight() {
        return height - fixed;
    }

    /** By how much the lines that scroll have moved up. */
    private double shift(double scrolled) {
        return all.lines().stream().mapToDouble(Line::y).filter(y -> y >= fixed + scrolled).min().orElse(all.height()) - fixed;
    }

    /** The lines in view, where they are drawn. */
    Layout layout(double scrolled) {
        double shift = shift(scrolled);
        List<Line> lines = new ArrayList<>();
        for (Line line : all.lines()) {
            double y = line.y() < fixed ? line.y() : line.y() - shift;
            if ((line.y() < fixed || y >= fixed) && y + line.height() <= height) {
                lines.add(moved(line, y, line.height()));
            }
        }
        Line last = lines.isEmpty() ? null : lines.getLast();
        if (last != null && last.row().isEmpty() && !last.folded()) {
            // A heading without its rows.
            lines.removeLast();
        }
        return new Layout(lines, lines.stream().mapToDouble(line -> line.y() + line.height()).max().orElse(0));
    }

    /** The line of the given layout that is drawn at a place. */
    Optional<Line> at(double x, double y, double scrolled) {
        return layout(scrolled).at(x, y).flatMap(drawn -> all.at(x, y < fixed ? y : y + shift(scrolled)))
            .map(line -> given.lines().get(all.lines().indexOf(line)));
    }

    /** How far to scroll, as little as possible, to bring a line of the given layout into view. */
    double scrolledTo(Line wanted, double scrolled) {
        Line line = all.lines().get(given.lines().indexOf(wanted));
        double shift = shift(scrolled);
        // An open heading only shows together with its first row.
        double bottom = line.y() + line.height() + (line.row().isEmpty() && !line.folded() ? ROW : 0);
        if (line.y() < fixed || line.y() - shift >= fixed && bottom - shift <= height) {
            return scrolled;
        }
        return Math.min(line.y() - fixed, line.y() - shift < fixed ? Double.MAX_VALUE : bottom - height);
    }
}
