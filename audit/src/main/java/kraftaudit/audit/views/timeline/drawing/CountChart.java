package kraftaudit.audit.views.timeline.drawing;

import kraftaudit.audit.print.Names;
import kraftaudit.audit.views.timeline.Fact;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Look;
import kraftaudit.audit.views.timeline.Pen;
import kraftaudit.audit.views.timeline.Symbol;

/**
 * Draws a number of partitions over time, with a scale up to the greatest number in view. A column of pixels shows the greatest
 * number that falls on it. Trouble is drawn over routine, and is never too narrow or too low to see.
 */
public final class CountChart {
    static final double HEIGHT = 34;
    /** The least width and height of trouble, in pixels. */
    static final int LEAST_TROUBLE = 6;
    private static final int LEAST_ROUTINE = 2;
    private static final double ABOVE = 7;
    private static final double BELOW = 4;

    private final double left;
    private final double top;
    private final double bottom;
    private final Item[] trouble;
    private final Item[] routine;
    private int most;

    CountChart(Lane lane, Viewport viewport, double left, double y) {
        this.left = left;
        top = y + ABOVE;
        bottom = y + HEIGHT - BELOW;
        trouble = new Item[(int) Math.ceil(viewport.width())];
        routine = new Item[trouble.length];
        for (Item item : lane.between(viewport.axis(), viewport.from(), viewport.to())) {
            add(item, viewport.x(lane.from(item, viewport.axis())), viewport.x(lane.to(item, viewport.axis())));
        }
    }

    public static boolean draws(Lane lane) {
        return !lane.items().isEmpty() && lane.items().get(0).fact() instanceof Fact.Partitions;
    }

    private static int count(Item item) {
        return item != null && item.fact() instanceof Fact.Partitions partitions ? partitions.count() : 0;
    }

    private void add(Item item, double from, double to) {
        Item[] columns = item.planned() ? routine : trouble;
        int least = item.planned() ? LEAST_ROUTINE : LEAST_TROUBLE;
        int first = (int) Math.max(0, Math.min(from, columns.length - least));
        int end = (int) Math.min(columns.length, Math.max(first + least, to));
        for (int x = first; x < end; x++) {
            if (count(item) > count(columns[x])) {
                columns[x] = item;
            }
        }
        most = Math.max(most, count(item));
    }

    void scale(Pen pen) {
        pen.line(left - 3, bottom, left + trouble.length, bottom, Pen.Rule.BORDER);
        pen.text(left - 6, bottom + 2, "0", Pen.Type.DETAIL, Pen.Align.RIGHT);
        if (most > 0) {
            pen.line(left - 3, top, left + trouble.length, top, Pen.Rule.GRID);
            pen.line(left, top, left, bottom, Pen.Rule.BORDER);
            pen.text(left - 6, top + 4, Names.number(most), Pen.Type.DETAIL, Pen.Align.RIGHT);
        }
    }

    void columns(Pen pen) {
        steps(routine, (x, width, item) -> column(pen, x, width, item, Look.drawn(item, 0), LEAST_ROUTINE));
        steps(trouble, (x, width, item) -> column(pen, x, width, item, Look.drawn(item, 0), LEAST_TROUBLE));
    }

    private void column(Pen pen, int x, int width, Item item, Look look, int least) {
        double height = Math.max(least, height(item));
        look.draw(pen, left + x, bottom - height, width, height, item, 1);
    }

    private double height(Item item) {
        return (bottom - top) * count(item) / most;
    }

    /** Writes its number on each step of trouble that has room for it, or above it if the step is low. */
    void numbers(Pen pen) {
        steps(trouble, (x, width, item) -> {
            String number = Names.number(count(item));
            double height = Math.max(LEAST_TROUBLE, height(item));
            double baseline = height > Picture.LABEL_SIZE + 4 ? bottom - 4 : bottom - height - 3;
            if (Widths.of(number, Picture.LABEL_SIZE) + 8 <= width) {
                Symbol symbol = Look.drawn(item, 0).symbol().orElseThrow();
                pen.caption(left + x + 4, baseline, number,
                    height > Picture.LABEL_SIZE + 4 ? symbol.textColour(pen) : symbol.inkColour(pen));
            }
        });
    }

    /** Receives neighbouring columns that show the same item. */
    private interface Step {
        void take(int x, int width, Item item);
    }

    private static void steps(Item[] columns, Step step) {
        int first = 0;
        for (int x = 1; x <= columns.length; x++) {
            if (x == columns.length || columns[x] != columns[first]) {
                if (columns[first] != null) {
                    step.take(first, x - first, columns[first]);
                }
                first = x;
            }
        }
    }
}
