package kraftaudit.audit.views.timeline.exports;

import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Kind;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Look;
import kraftaudit.audit.views.timeline.Pen;
import kraftaudit.audit.views.timeline.Symbol;
import kraftaudit.audit.views.timeline.drawing.Layout;
import kraftaudit.audit.views.timeline.drawing.Palette;
import kraftaudit.audit.views.timeline.drawing.Picture;
import kraftaudit.audit.views.timeline.drawing.QuorumView;
import kraftaudit.audit.views.timeline.drawing.Row;
import kraftaudit.audit.views.timeline.drawing.Ticks;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.audit.views.timeline.drawing.Widths;

/**
 * A picture that can be read without the window: with a title, its range, the user's notes and a legend.
 *
 * @param lines what stands below the title, such as the headline of an incident or the name of a filter
 */
public record Plate(Picture picture, boolean hasHeading, List<String> lines, List<Note> notes) {
    static final double MARGIN = 24;

    private static final double HEADER = 58;
    private static final double TEXT_LINE = 16;
    private static final double LEGEND_LINE = 22;
    /** The notes have their numbers above the ruler. */
    private static final double FLAGS = 16;

    /** @param place on the axis of the picture */
    public record Note(double place, String text) {
    }

    public Plate {
        Viewport shown = picture.viewport();
        notes = notes.stream().filter(note -> shown.from() <= note.place() && note.place() <= shown.to()).toList();
    }

    public double width() {
        return picture.gutter() + picture.viewport().width() + picture.ending().width() + MARGIN;
    }

    public double height() {
        return draw(new SvgPen(new StringBuilder(), Palette.LIGHT, ""), 0, false);
    }

    public void draw(Pen pen, double top) {
        draw(pen, top, true);
    }

    /** Returns its lower edge. */
    private double draw(Pen pen, double top, boolean withLanes) {
        double y = top;
        if (hasHeading) {
            pen.text(12, y + 26, Widths.fitted(title(), 16, width() - MARGIN), Pen.Type.TITLE, Pen.Align.LEFT);
            pen.text(12, y + 43, range(), Pen.Type.TICK, Pen.Align.LEFT);
            y += HEADER;
        }
        y = paragraphs(pen, lines, y) + (notes.isEmpty() ? 0 : FLAGS);
        double rows = y + Picture.RULER;
        double bottom = rows + picture.layout().height();
        if (withLanes) {
            picture.ruler(pen, rows);
            picture.rows(pen, rows, rows, bottom);
            flags(pen, y, bottom);
        }
        y = legend(pen, bottom + 20);
        return paragraphs(pen, IntStream.range(0, notes.size()).mapToObj(i -> "Note " + (i + 1) + ", " + notes.get(i).text())
            .toList(), y) + 8;
    }

    private void flags(Pen pen, double top, double bottom) {
        String colour = pen.isDark() ? "#58a6ff" : "#0969da";
        for (int i = 0; i < notes.size(); i++) {
            double x = picture.gutter() + picture.viewport().x(notes.get(i).place());
            pen.dashes(colour, x, top + Picture.RULER - 4, x, bottom);
            pen.disc(x, top - 4, 8, colour);
            String number = Integer.toString(i + 1);
            pen.caption(x - Widths.of(number, Picture.LABEL_SIZE) / 2, top, number, Symbol.paper(pen));
        }
    }

    private double paragraphs(Pen pen, List<String> texts, double top) {
        double y = top;
        for (String text : texts) {
            String line = "";
            for (String word : text.split("\\s+")) {
                if (!line.isEmpty() && Widths.of(line + " " + word, 12.6) > width() - MARGIN) {
                    pen.text(12, y + 12, line, Pen.Type.NAME, Pen.Align.LEFT);
                    y += TEXT_LINE;
                    line = "";
                }
                line = line.isEmpty() ? word : line + " " + word;
            }
            pen.text(12, y + 12, line, Pen.Type.NAME, Pen.Align.LEFT);
            y += TEXT_LINE;
        }
        return y;
    }

    String title() {
        String id = picture.timeline().clusterId();
        return "Timeline of cluster " + (id.isEmpty() ? "without a known id" : id);
    }

    String range() {
        Viewport viewport = picture.viewport();
        return viewport.axis() == Axis.OFFSET
            ? "log offsets " + (long) Math.floor(viewport.from()) + " to " + (long) (Math.ceil(viewport.to()) - 1)
                + "; high watermark h is drawn above the record at offset h - 1"
            : Ticks.time(viewport.from()) + " to " + Ticks.time(viewport.to()) + ", according to the leaders' clocks";
    }

    // ---- legend ----

    /** The looks that appear in the rows shown. */
    private Set<Look> looks() {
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

    /** Returns its lower edge. Over the offsets, where all lanes are shown, it explains every look. */
    private double legend(Pen pen, double top) {
        Map<String, BiConsumer<Double, Double>> entries = new LinkedHashMap<>();
        QuorumView.symbols(picture.timeline(), picture.layout())
            .forEach(symbol -> entries.put(symbol.words(), (x, y) -> symbol.draw(pen, x, y, 20, 14)));
        boolean hasFigures = picture.timeline().lanes().stream().anyMatch(Lane::hasFigures);
        if (!hasFigures || picture.viewport().axis() == Axis.OFFSET) {
            looks().forEach(look -> entries.put(look.words() + (entries.containsKey(look.words()) ? " records" : ""),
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
            if (x + width > width()) {
                x = 14;
                y += LEGEND_LINE;
            }
            entry.getValue().accept(x, y);
            pen.text(x + 25, y + 11, entry.getKey(), Pen.Type.LABEL, Pen.Align.LEFT);
            x += width;
        }
        pen.close();
        return y + LEGEND_LINE;
    }

    private static void sample(Pen pen, Look look, double x, double y) {
        Item sample = new Item(Kind.NOTE, -1, -1, -1, -1, Optional.empty(), look.words(), Locator.offset("", -1));
        if (look.form().isMark() && look.form() != Look.Form.TICK) {
            pen.shape(x + 8, y + 2, 10, 10, look, sample, 1);
        } else {
            double height = look.form() == Look.Form.THIN ? 3 : look.form() == Look.Form.ENDS ? 5 : 12;
            pen.shape(x, y + 7 - height / 2, look.form() == Look.Form.TICK ? 2 : 20, height, look, sample, 1);
        }
    }
}
