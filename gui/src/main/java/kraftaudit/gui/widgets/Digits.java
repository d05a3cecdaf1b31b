package kraftaudit.gui.widgets;

import java.time.Instant;
import java.time.LocalDate;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.print.Zone;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.gui.explore.SelectedMoment;

/** Formats moments and times. */
public final class Digits {
    private Digits() {
    }

    /**
     * A moment as {@code --at} reads it, such as {@code high watermark 46} or {@code 20:06:59.250Z}. There, a whole second means
     * its last millisecond. A time has its date if the timeline spans several days.
     */
    public static String moment(SelectedMoment moment, Timeline timeline) {
        String words = inFull(moment);
        boolean isOneDay = date(timeline.timeFrom()).equals(date(timeline.timeTo()));
        return moment instanceof SelectedMoment.Time && isOneDay ? words.substring(words.indexOf(' ') + 1) : words;
    }

    /** The same, and a time always has its date. */
    public static String inFull(SelectedMoment moment) {
        return switch (moment) {
            case SelectedMoment.Time(long time) -> Times.shown(time).replace('T', ' ').replace(".999", "");
            case SelectedMoment.HighWatermark(long value, String log) ->
                "high watermark " + Names.number(value) + (log.isEmpty() ? "" : " of another log");
            case SelectedMoment.End _ -> "the end";
        };
    }

    private static LocalDate date(long timestamp) {
        return LocalDate.ofInstant(Instant.ofEpochMilli(timestamp), Zone.current());
    }

    /** The time of day, such as {@code 20:06:59Z}; empty for an unknown time. */
    static String clock(long timestamp) {
        return Times.isTime(timestamp) ? Times.clock(timestamp) : "";
    }
}
