package kraftaudit.audit.views.timeline.drawing;

import kraftaudit.audit.views.timeline.Lane;

/**
 * The items of a lane that are in view, with those that fall on the same few pixels bundled. The work grows with the pixels
 * and only with the logarithm of the items. Nothing important is hidden: a bundle shows its item with the greatest weight.
 */
public final class Bundles {
    /** Receives the bundles from left to right, by where they begin. */
    public interface Taker {
        /**
         * @param x1    left edge in pixels; may lie far outside the view
         * @param x2    right edge
         * @param index the item with the greatest weight, as an index into the order of the axis
         * @param count number of items, at least 1
         */
        void take(double x1, double x2, int index, int count);
    }

    private Bundles() {
    }

    /** @param grain neighbours closer than this many pixels are bundled */
    public static void of(Lane lane, Viewport viewport, double grain, Taker taker) {
        Lane.Order order = lane.order(viewport.axis());
        double reach = grain * viewport.grain();
        int i = order.nextReaching(0, viewport.from() - reach);
        while (i < order.count() && order.from(i) <= viewport.to() + reach) {
            double from = order.from(i);
            double x1 = viewport.x(from);
            if (order.to(i) - from >= reach) {
                taker.take(x1, viewport.x(order.to(i)), i, 1);
                i = order.nextReaching(i + 1, viewport.from() - reach);
                continue;
            }
            int end = Math.max(i + 1, order.firstFrom(i + 1, from + reach));
            int heaviest = order.heaviest(i, end);
            taker.take(x1, Math.max(viewport.x(order.to(heaviest)), x1), heaviest, end - i);
            wide(order, viewport, i, end, heaviest, from + 2 * reach, taker);
            i = order.nextReaching(end, viewport.from() - reach);
        }
    }

    /** Shows, on their own as well, a few of the items that begin in a bundle but reach far beyond it. */
    private static void wide(Lane.Order order, Viewport viewport, int start, int end, int shown, double beyond, Taker taker) {
        int left = 16;
        for (int i = order.nextReaching(start, beyond); i < end && left > 0; i = order.nextReaching(i + 1, beyond)) {
            if (i != shown) {
                taker.take(viewport.x(order.from(i)), viewport.x(order.to(i)), i, 1);
                left--;
            }
        }
    }
}
