package kraftaudit.gui;

import kraftaudit.audit.report.Times;
import kraftaudit.audit.words.TimeWords;
import kraftaudit.gui.model.ClusterViewModel;

/** Formats times. */
final class Digits {
    private Digits() {
    }

    /** The time at the cursor, such as {@code 20:06:59Z}, or {@code about 20:06:59Z} if it is estimated. */
    static String clock(ClusterViewModel model) {
        String clock = clock(model.cursorTime());
        return clock.isEmpty() || model.isCursorTimeKnown() ? clock : "about " + clock;
    }

    /** The time of day, such as {@code 20:06:59Z}; empty for an unknown time. */
    static String clock(long timestamp) {
        return TimeWords.isTime(timestamp) ? Times.clock(timestamp) : "";
    }
}
