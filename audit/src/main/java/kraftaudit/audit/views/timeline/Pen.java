package kraftaudit.audit.views.timeline;

import java.util.function.Supplier;

/**
 * Draws a {@link kraftaudit.audit.views.timeline.drawing.Picture}, in SVG or in the window. Lengths are in pixels, and y grows
 * downwards.
 */
public interface Pen {
    /** The styles of text. The last two have a rim in the background colour, which keeps them readable. */
    enum Type { TITLE, HEADING, NAME, DETAIL, TICK, LABEL, LABEL_ON_DOTS, ALARM }

    /** How text is aligned to its x. */
    enum Align { LEFT, MIDDLE, RIGHT }

    /** What a line is for. */
    enum Rule { GRID, BORDER, BASE }

    /**
     * Something on a lane.
     *
     * @param item  the item, or the one with the greatest weight if several share the place
     * @param count number of items that share the place, at least 1
     */
    void shape(double x, double y, double width, double height, Look look, Item item, int count);

    /** Dots over what is drawn already: nothing proves it. */
    void doubt(double x, double y, double width, double height);

    /** A straight line. */
    void line(double x1, double y1, double x2, double y2, Rule rule);

    /** One line of text on a baseline. */
    void text(double x, double y, String text, Type type, Align align);

    /** Everything up to {@link #close} belongs to a row or heading with this name. */
    void open(String name);

    /** Ends what {@link #open} began. */
    void close();

    /** Everything up to {@link #unclip} is drawn only within these bounds. */
    void clip(double x, double y, double width, double height);

    /** Ends what {@link #clip} began. */
    void unclip();

    // ---- the strokes from which symbols and charts are drawn; colours are #rrggbb ----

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
