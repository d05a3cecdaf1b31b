package kraftaudit.gui;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.timeline.Layout;
import kraftaudit.audit.timeline.Layout.Line;

/**
 * The lines of a layout that fit into a pane whole. The first few stay in place, and the others scroll line by line.
 *
 * @param fixed  height of the lines that stay in place
 * @param height of the pane
 */
record LanesInView(Layout all, double fixed, double height, double scrolled) {
    /** By how much the lines that scroll have moved up. */
    private double shift() {
        return all.lines().stream().mapToDouble(Line::y).filter(y -> y >= fixed + scrolled).min().orElse(all.height()) - fixed;
    }

    /** The lines in view, where they are drawn. */
    Layout layout() {
        double shift = shift();
        List<Line> lines = new ArrayList<>();
        for (Line line : all.lines()) {
            double y = line.y() < fixed ? line.y() : line.y() - shift;
            if ((line.y() < fixed || y >= fixed) && y + line.height() <= height) {
                lines.add(new Line(line.group(), line.row(), line.left(), line.right(), y, line.height(), line.folded(),
                    line.pinned()));
            }
        }
        Line last = lines.isEmpty() ? null : lines.get(lines.size() - 1);
        if (last != null && last.row().isEmpty() && !last.folded()) {
            // A heading without its rows.
            lines.remove(lines.size() - 1);
        }
        return new Layout(lines, lines.stream().mapToDouble(line -> line.y() + line.height()).max().orElse(0));
    }

    /** The line of the whole layout that is drawn at a place. */
    Optional<Line> at(double x, double y) {
        return layout().at(x, y).flatMap(drawn -> all.at(x, y < fixed ? y : y + shift()));
    }

    /** How far to scroll, as little as possible, to bring a line into view. */
    double scrolledTo(Line line) {
        double bottom = line.y() + line.height();
        if (line.y() < fixed || line.y() - shift() >= fixed && bottom - shift() <= height) {
            return scrolled;
        }
        return Math.min(line.y() - fixed, line.y() - shift() < fixed ? Double.MAX_VALUE : bottom - height);
    }
}
