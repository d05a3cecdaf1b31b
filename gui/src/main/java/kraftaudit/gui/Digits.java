package kraftaudit.gui;

import java.time.Instant;
import java.time.LocalDate;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.print.Zone;
import kraftaudit.gui.model.ClusterViewModel;

/** Formats times. */
final class Digits {
    private Digits() {
    }

    /** The time at the cursor, such as {@code 20:06:59Z}, or {@code about 20:06:59Z} if it is estimated. */
    static String clock(ClusterViewModel model) {
        // With the date if the timeline spans several days.
        long time = model.cursorTime();
        boolean oneDay = date(model.whole().timeFrom()).equals(date(model.whole().timeTo()));
        String clock = oneDay || !Times.isTime(time) ? clock(time) : Times.second(time);
        return clock.isEmpty() || model.isCursorTimeKnown() ? clock : "about " + clock;
    }

    private static LocalDate date(long timestamp) {
        return LocalDate.ofInstant(Instant.ofEpochMilli(timestamp), Zone.current());
    }

    /** The time of day, such as {@code 20:06:59Z}; empty for an unknown time. */
    static String clock(long timestamp) {
        return Times.isTime(timestamp) ? Times.clock(timestamp) : "";
    }
}
