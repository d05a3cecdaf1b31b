package kraftaudit.gui.widgets;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.image.PixelWriter;
import javafx.scene.image.WritableImage;
import javafx.scene.paint.Color;
import javafx.scene.paint.ImagePattern;
import javafx.scene.paint.Paint;
import javafx.scene.text.Font;
import javafx.scene.text.FontWeight;
import javafx.scene.text.Text;
import javafx.scene.text.TextAlignment;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Look;
import kraftaudit.audit.views.timeline.Pen;
import kraftaudit.audit.views.timeline.Symbol;
import kraftaudit.audit.views.timeline.drawing.Palette;

/** Draws on a canvas. Colours, patterns and fonts are created once. */
public final class CanvasPen implements Pen {
    private static final int PATTERN = 6;
    /** From the baseline of a text to the edges of a bar around it. */
    private static final double ABOVE = 13;
    private static final double BELOW = 5;
    private static final String FAMILY = Font.getDefault().getFamily();
    private static final Map<Type, Font> FONTS = fonts();

    private static final Map<String, Paint> HATCHES = new HashMap<>();
    private static final Map<String, Color> COLORS = new HashMap<>();

    private final GraphicsContext gc;
    private final Palette palette;
    private final Map<Look, Paint> patterns = new EnumMap<>(Look.class);
    private final Color background;
    private final List<Written> written = new ArrayList<>();

    /** A text of the frame that is being drawn. */
    private record Written(double x, double y, String text, Type type, Align align) {
        /** Whether it covers a place, with a little room around it. */
        boolean covers(double at) {
            // No letter is wider than it is high.
            if (Math.abs(at - x) > text.length() * 11 + 3) {
                return false;
            }
            double width = width(text, type);
            double left = align == Align.LEFT ? x : align == Align.MIDDLE ? x - width / 2 : x - width;
            return at > left - 3 && at < left + width + 3;
        }
    }

    public CanvasPen(GraphicsContext gc, Palette palette) {
        this.gc = gc;
        this.palette = palette;
        background = Color.web(palette.background());
    }

    private static Map<Type, Font> fonts() {
        Map<Type, Font> fonts = new EnumMap<>(Type.class);
        for (Type type : Type.values()) {
            fonts.put(type, switch (type) {
                case TITLE -> Font.font(FAMILY, FontWeight.BOLD, 16);
                case HEADING -> Font.font(FAMILY, FontWeight.BOLD, 10.5);
                case NAME -> Font.font(FAMILY, 12);
                case DETAIL -> Font.font(FAMILY, 9.5);
                case TICK -> Font.font("Monospaced", 10.5);
                case LABEL, LABEL_ON_DOTS, ALARM -> Font.font(FAMILY, 11);
            });
        }
        return fonts;
    }

    private static Color color(String web) {
        return COLORS.computeIfAbsent(web, any -> web.equals("none") ? Color.TRANSPARENT : Color.web(web));
    }

    /** Made on first use: a pattern is an image, and most pens draw only one sign of the legend. */
    private Paint fillOf(Look look) {
        return look.isDotted() ? patterns.computeIfAbsent(look, this::pattern) : color(palette.fill(look));
    }

    /** The dots as an image of twice the size, so that they stay sharp on high-resolution screens. */
    private Paint pattern(Look look) {
        int size = PATTERN * 2;
        WritableImage image = new WritableImage(size, size);
        PixelWriter pixels = image.getPixelWriter();
        Color fill = color(palette.fill(look));
        Color dots = color(palette.dots(look));
        for (int y = 0; y < size; y++) {
            for (int x = 0; x < size; x++) {
                boolean on = Math.hypot(x - 2.5, y - 2.5) < 1.7 || Math.hypot(x - 8.5, y - 8.5) < 1.7;
                pixels.setColor(x, y, on ? dots : fill);
            }
        }
        return new ImagePattern(image, 0, 0, PATTERN, PATTERN, false);
    }

    @Override
    public void shape(double x, double y, double width, double height, Look look, Item item, int count) {
        Paint stroke = color(palette.stroke(look));
        gc.setFill(fillOf(look));
        switch (look.form()) {
            case BAR -> bar(x, y, width, height, stroke);
            case DASHED -> {
                box(x, y, x + width, y + height);
                gc.setStroke(stroke);
                gc.setLineWidth(1);
                gc.setLineDashes(4, 3);
                gc.strokeRect(x + 0.5, y + 0.5, Math.max(1, width - 1), height - 1);
                gc.setLineDashes();
            }
            case THIN, TICK -> box(x, y, x + width, y + height);
            case ENDS -> {
                gc.setFill(stroke);
                box(x, y, x + 1, y + height);
                box(x, y + height - 1, x + width, y + height);
                box(x + width - 1, y, x + width, y + height);
            }
            case DIAMOND -> diamond(x, y, width, height, stroke);
            case HIDDEN, SYMBOL -> {
            }
        }
    }

    // One frame can have thousands of rectangles. On whole pixels they are filled many times faster than paths.

    /** Fills from corner to corner. */
    private void box(double left, double top, double right, double bottom) {
        double x = Math.rint(left);
        double y = Math.rint(top);
        gc.fillRect(x, y, Math.max(1, Math.rint(right) - x), Math.max(1, Math.rint(bottom) - y));
    }

    private void bar(double x, double y, double width, double height, Paint stroke) {
        double left = Math.rint(x);
        double top = Math.rint(y);
        double right = Math.max(left + 1, Math.rint(x + width));
        double bottom = Math.rint(y + height);
        if (right - left < 3) {
            gc.fillRect(left, top, right - left, bottom - top);
            return;
        }
        double corner = Math.min(right - left, bottom - top) < 8 ? 0 : 1;
        gc.fillRect(left + corner, top + corner, right - left - 2 * corner, bottom - top - 2 * corner);
        gc.setFill(stroke);
        frame(left, top, right, bottom, corner);
    }

    /** The outline of a box, one pixel wide, with its corners cut off by a number of pixels. */
    private void frame(double left, double top, double right, double bottom, double corner) {
        double along = right - left - 4 * corner;
        double down = bottom - top - 4 * corner;
        gc.fillRect(left + 2 * corner, top, along, 1);
        gc.fillRect(left + 2 * corner, bottom - 1, along, 1);
        gc.fillRect(left, top + 2 * corner, 1, down);
        gc.fillRect(right - 1, top + 2 * corner, 1, down);
        if (corner > 0) {
            gc.fillRect(left + 1, top + 1, 1, 1);
            gc.fillRect(right - 2, top + 1, 1, 1);
            gc.fillRect(left + 1, bottom - 2, 1, 1);
            gc.fillRect(right - 2, bottom - 2, 1, 1);
        }
    }

    private void diamond(double x, double y, double width, double height, Paint stroke) {
        double[] xs = {x + width / 2, x + width, x + width / 2, x};
        double[] ys = {y, y + height / 2, y + height, y + height / 2};
        gc.setStroke(stroke);
        gc.setLineWidth(1);
        gc.fillPolygon(xs, ys, xs.length);
        gc.strokePolygon(xs, ys, xs.length);
    }

    @Override
    public void doubt(double x, double y, double width, double height) {
        gc.setGlobalAlpha(0.5);
        gc.setFill(fillOf(Look.UNPROVEN));
        box(x, y, x + width, y + height);
        gc.setGlobalAlpha(1);
    }

    @Override
    public void line(double x1, double y1, double x2, double y2, Rule rule) {
        gc.setFill(color(palette.line(rule)));
        gc.fillRect(Math.floor(x1), Math.floor(y1), Math.max(1, Math.floor(x2) - Math.floor(x1)),
            Math.max(1, Math.floor(y2) - Math.floor(y1)));
    }

    @Override
    public void text(double x, double y, String text, Type type, Align align) {
        gc.setFont(FONTS.get(type));
        gc.setTextAlign(align == Align.LEFT ? TextAlignment.LEFT : align == Align.MIDDLE ? TextAlignment.CENTER
            : TextAlignment.RIGHT);
        String shown = printable(text);
        written.add(new Written(x, y, shown, type, align));
        if (type == Type.ALARM || type == Type.LABEL_ON_DOTS) {
            // A thin line or a pattern of dots may pass behind the text.
            double width = width(shown, type);
            gc.setFill(background);
            box(align == Align.RIGHT ? x - width - 2 : x - 2, y - 9, align == Align.RIGHT ? x + 2 : x + width + 2, y + 3);
        }
        gc.setFill(color(palette.text(type)));
        gc.fillText(shown, x, y);
    }

    private static double width(String text, Type type) {
        Text measured = new Text(text);
        measured.setFont(FONTS.get(type));
        return measured.getLayoutBounds().getWidth();
    }

    @Override
    public boolean isDark() {
        return palette == Palette.DARK;
    }

    @Override
    public void fill(double x, double y, double width, double height, String colour) {
        gc.setFill(color(colour));
        box(x, y, x + width, y + height);
    }

    @Override
    public void hatch(double x, double y, double width, double height, String colour) {
        gc.setFill(HATCHES.computeIfAbsent(colour, CanvasPen::stripes));
        box(x, y, x + width, y + height);
    }

    private static Paint stripes(String colour) {
        int size = PATTERN * 2;
        WritableImage image = new WritableImage(size, size);
        for (int y = 0; y < size; y++) {
            for (int x = 0; x < size; x++) {
                image.getPixelWriter().setColor(x, y, (x + y) % size < 4 ? color(colour) : Color.TRANSPARENT);
            }
        }
        return new ImagePattern(image, 0, 0, PATTERN, PATTERN, false);
    }

    @Override
    public void disc(double x, double y, double radius, String colour) {
        gc.setFill(color(colour));
        gc.fillOval(x - radius, y - radius, 2 * radius, 2 * radius);
        if (radius > Symbol.MARK / 2) {
            // The cursor passes behind a mark, as it does behind a text.
            written.add(new Written(x, y + BELOW, "O", Type.LABEL, Align.MIDDLE));
        }
    }

    @Override
    public void polygon(String colour, double... points) {
        gc.setFill(color(colour));
        gc.fillPolygon(everyOther(points, 0), everyOther(points, 1), points.length / 2);
    }

    private static double[] everyOther(double[] values, int first) {
        double[] chosen = new double[values.length / 2];
        for (int i = 0; i < chosen.length; i++) {
            chosen[i] = values[2 * i + first];
        }
        return chosen;
    }

    @Override
    public void stroke(String colour, double... points) {
        gc.setStroke(color(colour));
        gc.setLineWidth(1.6);
        for (int i = 2; i < points.length; i += 2) {
            gc.strokeLine(points[i - 2], points[i - 1], points[i], points[i + 1]);
        }
    }

    @Override
    public void dashes(String colour, double... points) {
        gc.setStroke(color(colour));
        gc.setLineWidth(1.6);
        gc.setLineDashes(3, 4);
        gc.strokePolyline(everyOther(points, 0), everyOther(points, 1), points.length / 2);
        gc.setLineDashes();
    }

    @Override
    public void caption(double x, double baseline, String text, String colour) {
        gc.setFont(FONTS.get(Type.LABEL));
        gc.setTextAlign(TextAlignment.LEFT);
        gc.setFill(color(colour));
        gc.fillText(printable(text), x, Math.rint(baseline));
        written.add(new Written(x, baseline, text, Type.LABEL, Align.LEFT));
    }

    /** Begins a frame. */
    public void begin() {
        written.clear();
    }

    /** Removes the labels of the ruler that a badge between two places would cover in part. */
    public void eraseTicks(double from, double to) {
        gc.setFill(background);
        List<Written> covered = written.stream()
            .filter(text -> text.type() == Type.TICK && text.covers(Math.max(from, Math.min(to, text.x())))).toList();
        for (Written tick : covered) {
            double half = width(tick.text(), Type.TICK) / 2 + 1;
            box(tick.x() - half, tick.y() - 10, tick.x() + half, tick.y() + 2);
        }
        written.removeAll(covered);
    }

    /** Draws a vertical line that passes behind the texts in its way and the bars that they are on. */
    public void upright(double x, double from, double to) {
        double at = from;
        List<Written> inTheWay = written.stream().filter(text -> text.covers(x)).sorted(Comparator.comparingDouble(Written::y))
            .toList();
        for (Written text : inTheWay) {
            if (text.y() - ABOVE > at) {
                gc.strokeLine(x, at, x, text.y() - ABOVE);
            }
            at = Math.max(at, text.y() + BELOW);
        }
        if (to > at) {
            gc.strokeLine(x, at, x, to);
        }
    }

    /**
     * Replaces control characters, also those that change the direction of text: logs and file names can contain anything.
     */
    public static String printable(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isISOControl(c) || Character.getType(c) == Character.FORMAT) {
                return text.replaceAll("[\\p{Cntrl}\\p{Cf}]", "\ufffd");
            }
        }
        return text;
    }

    @Override
    public void open(String name) {
    }

    @Override
    public void close() {
    }

    @Override
    public void clip(double x, double y, double width, double height) {
        gc.save();
        gc.beginPath();
        gc.rect(x - 6, y, width + 12, height);
        gc.clip();
    }

    @Override
    public void unclip() {
        gc.restore();
    }
}
