package kraftaudit.audit.views.timeline.drawing;

import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.Timeline;

/**
 * The part of an axis in view, and the pixels that it is spread over. An empty part and a width of 0 are refused.
 *
 * @param from  place at the left edge
 * @param to    place at the right edge, above {@code from}
 * @param width pixels between them, above 0
 */
public record Viewport(Axis axis, double from, double to, double width) {
    public Viewport {
        if (!(to > from) || !(width > 0) || !Double.isFinite(to - from)) {
            throw new IllegalArgumentException("viewport from " + from + " to " + to + " over " + width);
        }
    }

    /** The whole timeline. */
    public static Viewport all(Timeline timeline, Axis axis, double width) {
        return new Viewport(axis, timeline.start(axis), timeline.end(axis), width);
    }

    /** The pixel for a place: 0 at the left edge, and outside {@code [0, width]} if the place is not in view. */
    public double x(double place) {
        return (place - from) / (to - from) * width;
    }

    /** The place at a pixel. */
    public double place(double x) {
        return from + x / width * (to - from);
    }

    /** How much of the axis one pixel covers. */
    public double grain() {
        return (to - from) / width;
    }

    /** The same part of the axis over another number of pixels. */
    public Viewport over(double pixels) {
        return new Viewport(axis, from, to, pixels);
    }

    /**
     * Zooms in or out. The place under a pixel stays there as far as the limits allow.
     *
     * @param factor below 1 to zoom in
     */
    public Viewport zoom(double x, double factor, Limits limits) {
        double fixed = place(x);
        double span = Math.min(Math.max((to - from) * factor, limits.least()), limits.end() - limits.start());
        double start = fixed - x / width * span;
        return limits.within(axis, start, start + span, width);
    }

    /** Moves by some pixels; a positive number moves to higher places. */
    public Viewport pan(double pixels, Limits limits) {
        double by = pixels * grain();
        return limits.within(axis, from + by, to + by, width);
    }

    /** The part between two pixels, in either order. */
    public Viewport between(double x1, double x2, Limits limits) {
        return limits.within(axis, place(Math.min(x1, x2)), place(Math.max(x1, x2)), width);
    }

    /** Moves, without zooming, until a place is in view. If it was not, it is then a third of the width from the left edge. */
    public Viewport showing(double place, Limits limits) {
        if (place >= from && place <= to) {
            return this;
        }
        double start = place - (to - from) / 3;
        return limits.within(axis, start, start + to - from, width);
    }

    /** The same part of the history on the other axis. */
    public Viewport on(Axis other, Timeline timeline) {
        if (other == axis) {
            return this;
        }
        Limits limits = Limits.of(timeline, other);
        double start = timeline.place(other, timeline.offset(axis, from));
        double end = timeline.place(other, timeline.offset(axis, to));
        // Places after the last record of the main branch have no counterpart on the other axis.
        boolean whole = from <= timeline.start(axis) && to >= timeline.end(axis);
        return whole ? all(timeline, other, width) : limits.within(other, start, end, width);
    }

    /**
     * How far the user can move and zoom.
     *
     * @param least the smallest range that can be shown
     */
    public record Limits(double start, double end, double least) {
        /** The whole timeline, and at least two offsets or ten milliseconds. */
        public static Limits of(Timeline timeline, Axis axis) {
            double span = timeline.end(axis) - timeline.start(axis);
            return new Limits(timeline.start(axis), timeline.end(axis), Math.min(span, axis == Axis.OFFSET ? 2 : 10));
        }

        /** The part {@code [from, to]}, widened to the smallest range and moved or cut to stay within the limits. */
        Viewport within(Axis axis, double from, double to, double width) {
            double span = Math.min(Math.max(to - from, least), end - start);
            double middle = to - from < least ? (from + to) / 2 - span / 2 : from;
            double first = Math.max(start, Math.min(middle, end - span));
            return new Viewport(axis, first, Math.max(Math.min(first + span, end), Math.nextUp(first)), width);
        }
    }
}
