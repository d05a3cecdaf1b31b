package kraftaudit.gui.lanes;

import java.util.Optional;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.paint.Color;
import javafx.scene.text.Font;
import javafx.scene.text.FontWeight;
import javafx.scene.text.TextAlignment;
import kraftaudit.audit.views.timeline.Figure;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Look;
import kraftaudit.audit.views.timeline.Pen;
import kraftaudit.audit.views.timeline.Subject;
import kraftaudit.audit.views.timeline.Symbol;
import kraftaudit.audit.views.timeline.drawing.Layout;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.audit.views.timeline.drawing.Picture;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.model.Session;
import kraftaudit.gui.widgets.CanvasPen;

/**
 * Draws the cursor, the pin, the selection and the notes over the lanes.
 *
 * @param pen has drawn the lanes
 * @param layout the lines in view
 */
record Overlay(GraphicsContext gc, CanvasPen pen, ClusterViewModel model, Palette palette, Layout layout) {
    private static final double TOP = TimelinePane.RULER;
    /** Narrower bars, in pixels, are easily missed. */
    private static final double SEEN = 24;
    private static final Font BADGE = Font.font(Font.getDefault().getFamily(), FontWeight.BOLD, 10.5);

    /** The background of the row that the keys act on. */
    void currentRow(Layout.Line current, double width) {
        gc.setFill(Color.web(palette.stroke(Look.PENDING), 0.14));
        layout.lines().stream().filter(line -> line.group() == current.group() && line.row().equals(current.row()))
            .forEach(line -> gc.fillRect(line.left(), TOP + line.y(), Math.min(width, line.right()) - line.left(),
            line.height()));
    }

    /** The signs of rows that a click opens or closes, like those of the headings. */
    void openers() {
        for (Layout.Line line : layout.lines()) {
            line.row().filter(model::opens).ifPresent(row -> pen.text(row.has(Subject.Type.PARTITION) ? 17 : 5, TOP + line.y()
                + line.height() / 2 + 4,
                model.isOpen(row) ? "▾" : "▸", Pen.Type.HEADING, Pen.Align.LEFT));
        }
    }

    /** One frame around the selected item: on the axis if it can be seen there, otherwise in the column at the end. */
    void selection(Picture picture) {
        Optional<Item> item = model.selected().get();
        Optional<Lane> lane = item.flatMap(model::lane);
        if (lane.isEmpty()) {
            return;
        }
        Viewport viewport = picture.viewport();
        Optional<Figure> figure = lane.get().figure(item.get());
        for (Layout.Line line : picture.layout().lines()) {
            if (line.row().isPresent() && line.row().get().lanes().contains(lane.get())) {
                double from = item.get().isPlaced() ? viewport.x(lane.get().from(item.get(), viewport.axis())) : 0;
                double to = item.get().isPlaced() && !item.get().kind().isMark()
                    ? viewport.x(lane.get().to(item.get(), viewport.axis())) : from;
                Optional<double[]> atTheEnd = picture.ending().place(line.row().get(), item.get())
                    .filter(place -> to - from < SEEN);
                if (atTheEnd.isPresent()) {
                    frame(viewport.width() + atTheEnd.get()[0] - 2, atTheEnd.get()[1] + 4, line, figure);
                } else if (item.get().isPlaced() && to >= 0 && from <= viewport.width()) {
                    double around = item.get().kind().isMark() ? 8 : 2;
                    double left = Math.max(-8, from);
                    frame(left - around, Math.max(4, Math.min(viewport.width() + 8, to) - left) + 2 * around, line, figure);
                }
            }
        }
    }

    /** @param x from the beginning of the axis */
    private void frame(double x, double width, Layout.Line line, Optional<Figure> figure) {
        double top = TOP + line.y();
        gc.setStroke(Color.web(palette.text()));
        gc.setLineWidth(2);
        if (figure.isEmpty()) {
            gc.strokeRoundRect(TimelinePane.GUTTER + x, top + 1, width, line.height() - 2, 6, 6);
        } else if (figure.get().symbol().isMark()) {
            boolean isAboveBars = line.height() > Symbol.BAR + Symbol.MARK;
            double y = isAboveBars ? top + 1 : top + (line.height() - Symbol.MARK) / 2;
            gc.strokeOval(TimelinePane.GUTTER + x - 1, y - 2, Symbol.MARK + 4, Symbol.MARK + 4);
        } else {
            double height = Math.min(line.height(), Symbol.BAR + 2);
            gc.strokeRoundRect(TimelinePane.GUTTER + x + 1, top + line.height() - height - 1, width - 3, height, 3, 3);
        }
        gc.setLineWidth(1);
    }

    /**
     * A vertical line at a moment, with a badge on the ruler.
     *
     * @param place x coordinate in the view
     * @param text  text of the badge
     */
    void cursor(double place, String text, String colour, boolean dashed, double height) {
        // At the end of the axis it stands beside the last bars, which can be very narrow.
        double x = TimelinePane.GUTTER + place + (place > model.viewport().get().width() - 2 ? 2 : 0);
        if (x < TimelinePane.GUTTER - 1 || x > TimelinePane.GUTTER + model.viewport().get().width() + 3) {
            return;
        }
        Color color = Color.web(colour);
        gc.setStroke(color);
        gc.setLineWidth(1.5);
        gc.setLineDashes(dashed ? new double[] {5, 4} : new double[0]);
        badge(x, text, color);
        pen.upright(x, 21, height);
        gc.setLineDashes();
    }

    private void badge(double x, String text, Color color) {
        double half = 6 + text.length() * 3.3;
        double middle = Math.max(TimelinePane.GUTTER + half - 8,
            Math.min(TimelinePane.GUTTER + model.viewport().get().width() + 5 - half, x));
        pen.eraseTicks(middle - half, middle + half);
        gc.setFill(color);
        gc.fillRoundRect(middle - half, 5, 2 * half, 16, 6, 6);
        gc.setFill(Color.web(palette.background()));
        gc.setFont(BADGE);
        gc.setTextAlign(TextAlignment.CENTER);
        gc.fillText(text, middle, 17);
    }

    /** A flag on the ruler for each note. */
    void notes() {
        gc.setFill(Color.web(palette.fill(Look.IRREGULAR)));
        for (Session.Note note : model.notes()) {
            double x = TimelinePane.GUTTER + model.viewport().get().x(model.placeOf(note.at()));
            if (x >= TimelinePane.GUTTER && x <= TimelinePane.GUTTER + model.viewport().get().width()) {
                gc.fillPolygon(new double[] {x, x + 9, x, x}, new double[] {TOP - 6, TOP - 2, TOP + 2, TOP + 6}, 4);
            }
        }
    }

    /** The range that is marked on the ruler, with its length above it. */
    void measure(Measure marked, double bottom) {
        Viewport viewport = model.viewport().get();
        double from = TimelinePane.GUTTER + Math.max(0, viewport.x(marked.from()));
        double to = TimelinePane.GUTTER + Math.min(viewport.width(), viewport.x(marked.to()));
        if (to > from) {
            Color accent = Color.web(palette == Palette.DARK ? "#58a6ff" : "#0969da");
            gc.setFill(accent.deriveColor(0, 1, 1, 0.13));
            gc.fillRect(from, 21, to - from, bottom - 21);
            gc.setFill(accent);
            gc.fillRect(from, 21, 1, bottom - 21);
            gc.fillRect(to - 1, 21, 1, bottom - 21);
            gc.fillRect(from, 21, to - from, 2);
            badge((from + to) / 2, marked.words() + "  ·  Z zooms in", accent);
        }
    }
}
