package kraftaudit.audit.print;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/** Times as reports print them: {@code iso} in UTC for programs, all others in the zone of the run for people. */
public final class Times {

    /** The last millisecond of the year 9999, beyond which ISO 8601 needs a sign. */
    public static final long LAST = 253_402_300_799_999L;
    private static final int DATE = "2026-12-01 ".length();
    private static final DateTimeFormatter ISO = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSXXXXX", Locale.ROOT);

    private Times() {
    }

    /** Such as {@code 2023-11-14T22:13:20.000Z}; empty for -1 (none) and for times outside of 1970 to 9999. */
    public static Optional<String> iso(long timestamp) {
        return written(timestamp, ZoneOffset.UTC);
    }

    /** As {@link #iso(long)}. */
    public static Optional<String> iso(OptionalLong timestamp) {
        return timestamp.isPresent() ? iso(timestamp.getAsLong()) : Optional.empty();
    }

    /** The time for text reports, {@code no time} for -1, or the raw number marked as out of range. */
    public static String shown(long timestamp) {
        return timestamp == -1 ? "no time" : local(timestamp).orElse(timestamp + " ms (out of range)");
    }

    /** Like {@link #iso(long)}, in the zone of the run: {@code 2023-11-14T23:13:20.000+01:00}. */
    public static Optional<String> local(long timestamp) {
        return written(timestamp, offset(timestamp));
    }

    private static Optional<String> written(long timestamp, ZoneOffset offset) {
        return isTime(timestamp) ? Optional.of(ISO.format(Instant.ofEpochMilli(timestamp).atOffset(offset))) : Optional.empty();
    }

    /** Such as {@code 22:13:20Z}, or {@code unknown time}. */
    public static String clock(long timestamp) {
        return second(timestamp).replaceFirst("^[0-9+-]+ ", "");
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

    /** As {@link #second(long)}, but empty for what is not a time. */
    public static String ifKnown(long timestamp) {
        return ifKnown("", timestamp);
    }

    /** With words before it; empty for what is not a time. */
    public static String ifKnown(String before, long timestamp) {
        return isTime(timestamp) ? before + second(timestamp) : "";
    }
}
