package kraftaudit.reader.text;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.Set;

/**
 * A time as a log line gives it.
 *
 * @param written       milliseconds since 1970 on the writer's wall clock, as if that clock showed UTC
 * @param offsetSeconds how far that clock is ahead of UTC, or {@link #NO_OFFSET}
 * @param end           position in the line just after the time
 * @param setBack       whether the writer's clock was set back for the winter earlier in the same file
 */
public record Stamp(long written, int offsetSeconds, int end, boolean setBack) {
    /** The line does not name its zone. */
    public static final int NO_OFFSET = Integer.MIN_VALUE;
    /** The line has no time. */
    public static final Stamp NONE = new Stamp(-1, NO_OFFSET, 0);

    private static final int SECONDS_END = "2026-12-01 02:13:07".length();
    private static final int SHORTEST_MONTH = 28;
    private static final int HOUR = 3_600_000;
    private static final Set<Month> AUTUMN = Set.of(Month.OCTOBER, Month.NOVEMBER, Month.APRIL);
    private static final int QUARTER_HOUR = 900_000;
    private static final int LARGEST_OFFSET = 14 * 3_600_000;
    /** The most that two clocks may differ, apart from their zones, for the difference to tell the zone. */
    private static final int TOLERANCE = 120_000;

    public Stamp(long written, int offsetSeconds, int end) {
        this(written, offsetSeconds, end, false);
    }

    /** Whether it follows a later time of the same hour, in a night in which summer time ends somewhere. */
    public boolean repeatsHourOf(Stamp before) {
        if (before.written - written < TOLERANCE || hasOffset() || !isKnown() || written / HOUR != before.written / HOUR) {
            return false;
        }
        LocalDateTime time = LocalDateTime.ofEpochSecond(written / 1000, 0, ZoneOffset.UTC);
        return time.getDayOfWeek() == DayOfWeek.SUNDAY && time.getHour() <= 3 && AUTUMN.contains(time.getMonth());
    }

    public boolean isKnown() {
        return written >= 0;
    }

    public boolean hasOffset() {
        return offsetSeconds != NO_OFFSET;
    }

    /** Milliseconds since 1970 in UTC; only meaningful with an offset. */
    long utc() {
        return written - offsetSeconds * 1000L;
    }

    /** The offset of a wall clock that showed {@code written} at about the instant {@code utc}, or {@link #NO_OFFSET}. */
    public static int offsetBetween(long written, long utc) {
        long difference = written - utc;
        long rounded = Math.round(difference / (double) QUARTER_HOUR) * QUARTER_HOUR;
        boolean plausible = Math.abs(rounded) <= LARGEST_OFFSET && Math.abs(difference - rounded) <= TOLERANCE;
        return plausible ? (int) (rounded / 1000) : NO_OFFSET;
    }

    /**
     * Reads {@code 2026-12-01 02:13:07,120} or {@code 01.12.2026 02:13:07} and their variants at a position;
     * {@link #NONE} if there is none.
     */
    static Stamp parse(String text, int from) {
        if (text.length() < from + SECONDS_END || text.charAt(from + 13) != ':' || text.charAt(from + 16) != ':') {
            return NONE;
        }
        boolean dayFirst = text.charAt(from + 2) == '.';
        int century = twoDigits(text, from + (dayFirst ? 6 : 0));
        int yearOfCentury = twoDigits(text, from + (dayFirst ? 8 : 2));
        int year = century * 100 + yearOfCentury;
        int month = twoDigits(text, from + (dayFirst ? 3 : 5));
        int day = twoDigits(text, from + (dayFirst ? 0 : 8));
        int hour = twoDigits(text, from + 11);
        int minute = twoDigits(text, from + 14);
        int second = twoDigits(text, from + 17);
        boolean isDate = yearOfCentury >= 0 && year > 1970 && year < 9999 && month >= 1 && month <= 12 && day >= 1
            && (day <= SHORTEST_MONTH || day <= Month.of(month).length(Year.isLeap(year)));
        if (!isDate || (hour | minute | second) < 0 || hour > 23 || minute > 59 || second > 60) {
            return NONE;
        }
        long written = (LocalDate.of(year, month, day).toEpochDay() * 86_400 + hour * 3600 + minute * 60 + second) * 1000;
        int at = from + SECONDS_END;
        if (isDigit(text, at + 1) && (text.charAt(at) == ',' || text.charAt(at) == '.')) {
            at++;
            for (int unit = 100; isDigit(text, at); unit /= 10) {
                written += (long) unit * (text.charAt(at++) - '0');
            }
        }
        return withZone(text, at, written);
    }

    private static Stamp withZone(String text, int at, long written) {
        char sign = at < text.length() ? text.charAt(at) : ' ';
        if (sign == 'Z') {
            return new Stamp(written, 0, at + 1);
        }
        int hours = sign == '+' || sign == '-' ? twoDigits(text, at + 1) : -1;
        if (hours < 0 || hours > 14) {
            return new Stamp(written, NO_OFFSET, at);
        }
        int minutesAt = text.startsWith(":", at + 3) ? at + 4 : at + 3;
        int minutes = twoDigits(text, minutesAt);
        int seconds = hours * 3600 + Math.max(0, minutes) * 60;
        return new Stamp(written, sign == '-' ? -seconds : seconds, minutes < 0 ? at + 3 : minutesAt + 2);
    }

    /** The number in the two digits at a position, or -1. */
    private static int twoDigits(String text, int at) {
        if (at + 2 > text.length()) {
            return -1;
        }
        int tens = text.charAt(at) - '0';
        int ones = text.charAt(at + 1) - '0';
        return (tens | ones | 9 - tens | 9 - ones) < 0 ? -1 : tens * 10 + ones;
    }

    private static boolean isDigit(String text, int at) {
        return at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9';
    }
}
