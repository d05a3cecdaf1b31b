package kraftaudit.audit.print;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** Times and durations for people, in the {@link Zone} of the run. Each time can be pasted back as a moment. */
public final class TimeWords {
    /** The last millisecond of the year 9999, beyond which ISO 8601 needs a sign. */
    public static final long LAST = 253_402_300_799_999L;
    private static final int DATE = "2026-12-01 ".length();

    private TimeWords() {
    }

    public static boolean isTime(long timestamp) {
        return timestamp >= 0 && timestamp <= LAST;
    }

    /** How far the zone is from UTC at a time. */
    public static ZoneOffset offset(long timestamp) {
        ZoneId zone = Zone.current();
        return zone instanceof ZoneOffset fixed ? fixed : zone.getRules().getOffset(Instant.ofEpochMilli(timestamp));
    }

    /** Such as {@code 2026-12-01 02:13:07Z}, or {@code unknown time}. */
    public static String second(long timestamp) {
        if (!isTime(timestamp)) {
            return "unknown time";
        }
        LocalDateTime time = LocalDateTime.ofEpochSecond(timestamp / 1000, 0, offset(timestamp));
        return time.toLocalDate() + " " + time.toLocalTime() + (time.getSecond() == 0 ? ":00" : "") + offset(timestamp).getId();
    }

    /** Without the date if it is that of a time that was just named. */
    public static String second(long timestamp, long named) {
        String time = second(timestamp);
        return isTime(timestamp) && time.regionMatches(0, second(named), 0, DATE) ? time.substring(DATE) : time;
    }

    /** Such as {@code 2026-12-01 02:13:07Z to 02:24:07Z}. */
    public static String period(long from, long until) {
        return second(from) + " to " + second(until, from);
    }

    /** How long something lasted, in its two largest units: {@code 850 ms}, {@code 12 s}, {@code 4 min 12 s}, {@code 3 d 2 h}. */
    public static String lasted(long ms) {
        long seconds = (ms + 500) / 1000;
        if (ms < 1000) {
            return ms + " ms";
        }
        if (seconds < 60) {
            return seconds + " s";
        }
        if (seconds < 3600) {
            return both(seconds / 60, "min", seconds % 60, "s");
        }
        return seconds < 86_400 ? both(seconds / 3600, "h", seconds / 60 % 60, "min") : both(seconds / 86_400, "d",
            seconds / 3600 % 24, "h");
    }

    private static String both(long large, String unit, long small, String smaller) {
        return large + " " + unit + (small == 0 ? "" : " " + small + " " + smaller);
    }
}
