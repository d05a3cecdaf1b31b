package kraftaudit.audit.views.timeline;

import java.util.function.Supplier;

/** The strokes from which {@link Symbol}s are drawn, in SVG and in the window. Colours are {@code #rrggbb}. */
public interface Ink {
    boolean isDark();

    void fill(double x, double y, double width, double height, String colour);

    /** Diagonal stripes over what is drawn already. */
    void hatch(double x, double y, double width, double height, String colour);

    void disc(double x, double y, double radius, String colour);

    /** The area within points, given as x and y in turn. */
    void polygon(String colour, double... points);

    /** A line through points, given as x and y in turn. */
    void stroke(String colour, double... points);

    void dashes(String colour, double... points);

    void caption(double x, double baseline, String text, String colour);

    /** Draws something that has a tooltip, for the formats that store one. */
    default void titled(Supplier<String> title, Runnable drawing) {
        drawing.run();
    }
}
