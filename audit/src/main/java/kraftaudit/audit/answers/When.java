package kraftaudit.audit.answers;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** Times to the second, as people read them: {@code 2026-11-29 20:06:59Z}. */
public final class When {
    /** The last millisecond of the year 9999, beyond which ISO 8601 needs a sign. */
    public static final long LAST = 253_402_300_799_999L;

    private When() {
    }

    /** Empty for what is not a time. */
    public static String text(long timestamp) {
        return timestamp < 0 || timestamp > LAST ? ""
            : Instant.ofEpochSecond(timestamp / 1000 + offset(timestamp).getTotalSeconds()).toString().replace('T', ' ')
                .replace("Z", offset(timestamp).getId());
    }

    /** How far the {@link Zone} of this run is from UTC at a time. */
    public static ZoneOffset offset(long timestamp) {
        ZoneId zone = Zone.current();
        return zone instanceof ZoneOffset fixed ? fixed : zone.getRules().getOffset(Instant.ofEpochMilli(timestamp));
    }

    /** With words before it; empty for what is not a time. */
    static String text(String before, long timestamp) {
        String time = text(timestamp);
        return time.isEmpty() ? "" : before + time;
    }
}
