package kraftaudit.audit.print;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.OptionalLong;

/** Times as reports print them: {@code iso} in UTC for programs, all others in the zone of the run for people. */
public final class Times {
    /** @deprecated use {@link When#LAST} */
    @Deprecated
    public static final long LAST = When.LAST;

    private static final long DAY = 86_400_000;

    private Times() {
    }

    /** Such as {@code 2023-11-14T22:13:20.000Z}; empty for -1 (none) and for times outside of 1970 to 9999. */
    public static Optional<String> iso(long timestamp) {
        return timestamp < 0 || timestamp > When.LAST ? Optional.empty() : Optional.of(written(timestamp, "Z"));
    }

    /** Written by hand: reports have thousands of times, and setting up a formatter takes as long as a short report. */
    private static String written(long timestamp, String zone) {
        int ms = (int) Math.floorMod(timestamp, DAY);
        StringBuilder text = new StringBuilder(24).append(LocalDate.ofEpochDay(Math.floorDiv(timestamp, DAY))).append('T');
        digits(text, ms / 3_600_000, 2).append(':');
        digits(text, ms / 60_000 % 60, 2).append(':');
        digits(text, ms / 1000 % 60, 2).append('.');
        return digits(text, ms % 1000, 3).append(zone).toString();
    }

    private static StringBuilder digits(StringBuilder text, int number, int width) {
        for (int power = width == 3 ? 100 : 10; power > 0; power /= 10) {
            text.append((char) ('0' + number / power % 10));
        }
        return text;
    }

    /** How long something lasted, in its two largest units: {@code 850 ms}, {@code 12 s}, {@code 4 min 12 s}, {@code 3 d 2 h}. */
    public static String lasted(long ms) {
        return TimeWords.lasted(ms);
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
        ZoneOffset offset = TimeWords.offset(timestamp);
        return timestamp < 0 || timestamp > When.LAST ? Optional.empty()
            : Optional.of(written(timestamp + 1000L * offset.getTotalSeconds(), offset.getId()));
    }

    /** As {@link #local(long)}. */
    public static Optional<String> local(OptionalLong timestamp) {
        return timestamp.isPresent() ? local(timestamp.getAsLong()) : Optional.empty();
    }

    /** Such as {@code 2023-11-14 22:13:20Z}, or {@code unknown time}. */
    public static String second(long timestamp) {
        return TimeWords.second(timestamp);
    }

    /** Such as {@code 22:13:20Z}, or {@code unknown time}. */
    public static String clock(long timestamp) {
        return second(timestamp).replaceFirst("^[0-9+-]+ ", "");
    }
}
