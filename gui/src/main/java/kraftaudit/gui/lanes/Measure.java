package kraftaudit.gui.lanes;

import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.drawing.Viewport;

/** A range that was marked on the ruler, as places on an axis. */
public record Measure(Axis axis, double from, double to) {
    /** Between two pixels of a view, in any order. What lies beside the view is left out. */
    static Measure between(Viewport view, double x1, double x2) {
        return new Measure(view.axis(), view.place(Math.max(0, Math.min(x1, x2))),
            view.place(Math.min(view.width(), Math.max(0, Math.max(x1, x2)))));
    }

    /** In milliseconds or records. */
    public long length() {
        return Math.round(to) - Math.round(from);
    }

    /** Such as {@code 11 min 20 s, 2026-12-19 02:13:00Z to 02:24:20Z}. */
    String words() {
        if (axis == Axis.OFFSET) {
            return Names.count(length(), "record") + ", " + Names.number(Math.round(from)) + " to "
                + Names.number(Math.round(to));
        }
        return Times.lasted(length()) + ", " + Times.period(Math.round(from), Math.round(to));
    }
}
