package kraftaudit.gui;

import java.util.List;
import java.util.Optional;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.paint.Color;
import javafx.scene.text.Font;
import javafx.scene.text.FontWeight;
import javafx.scene.text.TextAlignment;
import kraftaudit.audit.timeline.Axis;
import kraftaudit.audit.timeline.Item;
import kraftaudit.audit.timeline.Lane;
import kraftaudit.audit.timeline.Layout;
import kraftaudit.audit.timeline.Look;
import kraftaudit.audit.timeline.Palette;
import kraftaudit.audit.timeline.Pen;
import kraftaudit.audit.timeline.Picture;
import kraftaudit.audit.timeline.Viewport;
import kraftaudit.gui.model.ClusterViewModel;
import kraftaudit.gui.model.Session;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.state.Origin;

/**
 * Draws the cursor, the pin, the selection and the notes over the lanes.
 *
 * @param pen has drawn the lanes
 * @param layout the lines in view
 * @param incidents those that get a band
 */
record Overlay(GraphicsContext gc, CanvasPen pen, ClusterViewModel model, Palette palette, Layout layout,
               List<Incident> incidents) {
    private static final double TOP = TimelinePane.RULER;
    /** The least width of an incident, in pixels. */
    private static final double LEAST_BAND = 10;
    /** Narrower bars, in pixels, are easily missed. */
    private static final double SEEN = 24;
    private static final Font BADGE = Font.font(Font.getDefault().getFamily(), FontWeight.BOLD, 10.5);

    /** A band behind the lanes for each incident, so that trouble can be seen at every zoom. */
    void incidents(double bottom) {
        // The colours are opaque, so that bands that overlap do not add up. The narrow ones are stronger, and on top.
        for (boolean narrow : new boolean[] {false, true}) {
            eachIncident((look, x, width) -> {
                if (width <= SEEN == narrow) {
                    gc.setFill(band(palette, look, narrow));
                    gc.fillRect(x, TimelinePane.RULER, width, bottom - TimelinePane.RULER);
                }
            });
        }
    }

    static Color band(Palette palette, Look look, boolean narrow) {
        return Color.web(palette.background()).interpolate(Color.web(palette.stroke(look)), narrow ? 0.25 : 0.07);
    }

    static Look look(Incident incident) {
        return !incident.offline().isEmpty() || incident.mayLoseData() ? Look.LEADERLESS : Look.IRREGULAR;
    }

    /** The upper edges of the bands, on the ruler. */
    void incidentCaps() {
        eachIncident((look, x, width) -> {
            gc.setFill(Color.web(palette.stroke(look)));
            gc.fillRect(x, TimelinePane.RULER - 4, width, 5);
        });
    }

    private interface Band {
        void draw(Look look, double x, double width);
    }

    private void eachIncident(Band band) {
        Viewport viewport = model.viewport().get();
        // The worst comes first in the list, and is drawn last.
        for (int i = incidents.size() - 1; i >= 0; i--) {
            Incident incident = incidents.get(i);
            double from = viewport.x(place(incident.from()));
            double to = viewport.x(place(incident.until()));
            if (to >= 0 && from <= viewport.width()) {
                double left = Math.max(0, Math.min(from - 2, viewport.width() - LEAST_BAND));
                double right = Math.min(viewport.width(), Math.max(to, left + LEAST_BAND));
                band.draw(look(incident), TimelinePane.GUTTER + left, right - left);
            }
        }
    }

    private double place(Origin at) {
        Axis axis = model.viewport().get().axis();
        return axis == Axis.TIME && at.timestamp() >= 0 ? at.timestamp() : model.whole().place(axis, at.offset());
    }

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
            line.row().filter(model::opens).ifPresent(row -> pen.text(5, TOP + line.y() + line.height() / 2 + 4,
                model.choice().get().folded().contains(row.key()) ? "▸" : "▾", Pen.Type.HEADING, Pen.Align.LEFT));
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
        for (Layout.Line line : picture.layout().lines()) {
            if (line.row().isPresent() && line.row().get().lanes().contains(lane.get())) {
                double from = item.get().isPlaced() ? viewport.x(lane.get().from(item.get(), viewport.axis())) : 0;
                double to = item.get().isPlaced() && !item.get().kind().isMark()
                    ? viewport.x(lane.get().to(item.get(), viewport.axis())) : from;
                Optional<double[]> atTheEnd = picture.ending().place(line.row().get(), item.get())
                    .filter(place -> to - from < SEEN);
                if (atTheEnd.isPresent()) {
                    frame(viewport.width() + atTheEnd.get()[0] - 2, atTheEnd.get()[1] + 4, line);
                } else if (item.get().isPlaced() && to >= 0 && from <= viewport.width()) {
                    double around = item.get().kind().isMark() ? 8 : 2;
                    double left = Math.max(-8, from);
                    frame(left - around, Math.max(4, Math.min(viewport.width() + 8, to) - left) + 2 * around, line);
                }
            }
        }
    }

    /** @param x from the beginning of the axis */
    private void frame(double x, double width, Layout.Line line) {
        gc.setStroke(Color.web(palette.text()));
        gc.setLineWidth(2);
        gc.strokeRoundRect(TimelinePane.GUTTER + x, TOP + line.y() + 2, width, line.height() - 4, 6, 6);
        gc.setLineWidth(1);
    }

    /**
     * A vertical line at a high watermark, with a badge above the ruler.
     *
     * @param place x coordinate in the view
     * @param text  text of the badge
     */
    void cursor(long h, double place, String text, String colour, boolean dashed, double height) {
        if (h == ClusterViewModel.NONE) {
            return;
        }
        // At the end of the axis it stands beside the last bars, which can be very narrow.
        double x = TimelinePane.GUTTER + place + (place > model.viewport().get().width() - 2 ? 2 : 0);
        if (x < TimelinePane.GUTTER - 1 || x > TimelinePane.GUTTER + model.viewport().get().width() + 3) {
            return;
        }
        Color color = Color.web(colour);
        gc.setStroke(color);
        gc.setLineWidth(1.5);
        gc.setLineDashes(dashed ? new double[] {5, 4} : new double[0]);
        pen.upright(x, 19, height);
        gc.setLineDashes();
        badge(x, text, color);
    }

    private void badge(double x, String text, Color color) {
        double half = 6 + text.length() * 3.3;
        double middle = Math.max(TimelinePane.GUTTER + half - 8,
            Math.min(TimelinePane.GUTTER + model.viewport().get().width() + TimelinePane.MARGIN - half, x));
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
            double x = TimelinePane.GUTTER + model.x(note.offset());
            if (x >= TimelinePane.GUTTER && x <= TimelinePane.GUTTER + model.viewport().get().width()) {
                gc.fillPolygon(new double[] {x, x + 9, x, x}, new double[] {22, 26, 30, TimelinePane.RULER}, 4);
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
