package kraftaudit.audit.views.timeline.exports;

import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import kraftaudit.audit.print.Escape;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Look;
import kraftaudit.audit.views.timeline.Pen;
import kraftaudit.audit.views.timeline.drawing.Palette;

/** Writes SVG elements. The same calls always give the same bytes. */
public final class SvgPen implements Pen {
    private final StringBuilder out;
    private final Palette palette;
    private final String prefix;
    private final Set<String> hatches = new HashSet<>();
    private int clips;

    /** @param prefix of all ids, which have to be unique on a page with several pictures */
    public SvgPen(StringBuilder out, Palette palette, String prefix) {
        this.prefix = prefix;
        this.out = out;
        this.palette = palette;
    }

    /** The patterns, one for each look with dots. */
    void definitions() {
        out.append("<defs>\n");
        for (Look look : Look.values()) {
            if (look.isDotted()) {
                String dots = palette.dots(look);
                out.append("<pattern id=\"").append(id(look))
                    .append("\" width=\"6\" height=\"6\" patternUnits=\"userSpaceOnUse\">")
                    .append("<rect width=\"6\" height=\"6\" fill=\"").append(palette.fill(look)).append("\"/>")
                    .append("<circle cx=\"1.5\" cy=\"1.5\" r=\"0.9\" fill=\"").append(dots)
                    .append("\"/><circle cx=\"4.5\" cy=\"4.5\" r=\"0.9\" fill=\"").append(dots).append("\"/></pattern>\n");
            }
        }
        out.append("</defs>\n");
    }

    private String id(Look look) {
        return prefix + "dots-" + look.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public void shape(double x, double y, double width, double height, Look look, Item item, int count) {
        String fill = look.isDotted() ? "url(#" + id(look) + ")" : palette.fill(look);
        String paint = " fill=\"" + fill + "\" stroke=\"" + (look.form() == Look.Form.THIN ? "none" : palette.stroke(look))
            + "\"";
        String title = "<title>" + escaped(item.text(count)) + "</title>";
        double right = x + width;
        double bottom = y + height;
        double middle = x + width / 2;
        double centre = y + height / 2;
        out.append(switch (look.form()) {
            case DIAMOND -> "<polygon points=\"" + points(middle, y, right, centre, middle, bottom, x, centre) + "\"" + paint
                + ">" + title + "</polygon>\n";
            case ENDS -> "<path d=\"M" + number(x) + "," + number(y) + " V" + number(bottom) + " H" + number(right) + " V"
                + number(y) + "\" fill=\"none\" stroke=\"" + palette.stroke(look) + "\">" + title + "</path>\n";
            default -> rectangle(x, y, width, height) + paint + outline(look, width) + ">" + title + "</rect>\n";
        });
    }

    /** The beginning of the element. */
    private static String rectangle(double x, double y, double width, double height) {
        return "<rect x=\"" + number(x) + "\" y=\"" + number(y) + "\" width=\"" + number(width) + "\" height=\""
            + number(height) + "\"";
    }

    private static String outline(Look look, double width) {
        if (look.form() == Look.Form.BAR) {
            return " rx=\"" + number(Math.min(3, width / 3)) + "\"";
        }
        return look.form() == Look.Form.DASHED ? " stroke-dasharray=\"4,3\"" : "";
    }

    private static String points(double... points) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < points.length; i += 2) {
            text.append(i == 0 ? "" : " ").append(number(points[i])).append(',').append(number(points[i + 1]));
        }
        return text.toString();
    }

    @Override
    public void doubt(double x, double y, double width, double height) {
        out.append(rectangle(x, y, width, height)).append(" fill=\"url(#").append(id(Look.UNPROVEN))
            .append(")\" fill-opacity=\"0.5\" pointer-events=\"none\"/>\n");
    }

    @Override
    public void line(double x1, double y1, double x2, double y2, Rule rule) {
        out.append("<line x1=\"").append(number(x1)).append("\" y1=\"").append(number(y1)).append("\" x2=\"").append(number(x2))
            .append("\" y2=\"")
            .append(number(y2)).append("\" stroke=\"").append(palette.line(rule)).append('"')
            .append(rule == Rule.BASE ? " stroke-dasharray=\"1,3\"" : "").append("/>\n");
    }

    @Override
    public void text(double x, double y, String text, Type type, Align align) {
        if (text.isEmpty()) {
            return;
        }
        out.append("<text x=\"").append(number(x)).append("\" y=\"").append(number(y)).append("\" font-size=\"")
            .append(size(type)).append("\" fill=\"")
            .append(palette.text(type)).append('"');
        if (type == Type.TITLE || type == Type.HEADING) {
            out.append(" font-weight=\"bold\"");
        }
        if (type == Type.ALARM || type == Type.LABEL_ON_DOTS) {
            out.append(" stroke=\"").append(palette.background()).append("\" stroke-width=\"3\" paint-order=\"stroke\"");
        }
        if (align != Align.LEFT) {
            out.append(" text-anchor=\"").append(align == Align.MIDDLE ? "middle" : "end").append('"');
        }
        out.append('>').append(escaped(text)).append("</text>\n");
    }

    private static String size(Type type) {
        return switch (type) {
            case TITLE -> "16";
            case HEADING -> "10.5";
            case NAME -> "12";
            case DETAIL -> "9.5";
            case TICK -> "10.5";
            case LABEL, LABEL_ON_DOTS, ALARM -> "11";
        };
    }

    @Override
    public void open(String name) {
        out.append("<g role=\"list\" aria-label=\"").append(escaped(name)).append("\">\n");
    }

    @Override
    public void close() {
        out.append("</g>\n");
    }

    @Override
    public void clip(double x, double y, double width, double height) {
        String name = prefix + "c" + clips++;
        out.append("<clipPath id=\"" + name + "\">" + rectangle(x - 6, y, width + 12, height) + "/></clipPath>")
            .append("<g clip-path=\"url(#" + name + ")\">\n");
    }

    @Override
    public void unclip() {
        out.append("</g>\n");
    }

    @Override
    public boolean isDark() {
        return palette == Palette.DARK;
    }

    @Override
    public void fill(double x, double y, double width, double height, String colour) {
        out.append(rectangle(x, y, width, height) + " fill=\"" + colour + "\"/>\n");
    }

    @Override
    public void hatch(double x, double y, double width, double height, String colour) {
        String id = prefix + "hatch-" + colour.substring(1);
        if (hatches.add(id)) {
            out.append("<pattern id=\"" + id + "\" width=\"5\" height=\"5\" patternUnits=\"userSpaceOnUse\" "
                + "patternTransform=\"rotate(45)\"><rect width=\"1.6\" height=\"5\" fill=\"" + colour + "\"/></pattern>\n");
        }
        fill(x, y, width, height, "url(#" + id + ")");
    }

    @Override
    public void disc(double x, double y, double radius, String colour) {
        out.append("<circle cx=\"" + number(x) + "\" cy=\"" + number(y) + "\" r=\"" + number(radius) + "\" fill=\"" + colour
            + "\"/>\n");
    }

    @Override
    public void polygon(String colour, double... points) {
        out.append("<polygon points=\"" + points(points) + "\" fill=\"" + colour + "\"/>\n");
    }

    @Override
    public void stroke(String colour, double... points) {
        out.append("<polyline points=\"" + points(points) + "\" fill=\"none\" stroke=\"" + colour
            + "\" stroke-width=\"1.7\" stroke-linecap=\"round\"/>\n");
    }

    @Override
    public void dashes(String colour, double... points) {
        out.append("<polyline points=\"" + points(points) + "\" fill=\"none\" stroke=\"" + colour
            + "\" stroke-width=\"1.7\" stroke-dasharray=\"4,3\"/>\n");
    }

    @Override
    public void caption(double x, double baseline, String text, String colour) {
        out.append("<text x=\"" + number(x) + "\" y=\"" + number(baseline) + "\" font-size=\"11\" fill=\"" + colour + "\">"
            + escaped(text) + "</text>\n");
    }

    @Override
    public void titled(Supplier<String> title, Runnable drawing) {
        out.append("<g><title>").append(escaped(title.get())).append("</title>\n");
        drawing.run();
        out.append("</g>\n");
    }

    /** A length rounded to a tenth of a pixel, without a trailing zero. */
    static String number(double value) {
        long tenths = Math.round(value * 10);
        return tenths % 10 == 0 ? Long.toString(tenths / 10)
            : (tenths < 0 ? "-" : "") + Math.abs(tenths) / 10 + "." + Math.abs(tenths) % 10;
    }

    /** Text for XML. Characters that XML forbids or that nobody can see are written as in every other format. */
    public static String escaped(String text) {
        return Escape.text(text).replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("\"", "&quot;");
    }
}
