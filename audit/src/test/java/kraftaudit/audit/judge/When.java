package kraftaudit.audit.judge;

import java.time.Instant;

/** An interval of time, usually that in which something happened. An end that is null is open. */
public record When(Instant earliest, Instant latest) {
    /** Later than any history, and small enough to calculate with. */
    static final long NEVER = Long.MAX_VALUE / 4;

    public static When between(long earliestMs, long latestMs) {
        return new When(Instant.ofEpochMilli(earliestMs), Instant.ofEpochMilli(latestMs));
    }

    public long first() {
        return earliest == null ? 0 : earliest.toEpochMilli();
    }

    public long last() {
        return latest == null ? NEVER : latest.toEpochMilli();
    }

    long length() {
        return last() - first();
    }

    boolean meets(When other) {
        return first() <= other.last() && other.first() <= last();
    }

    boolean contains(When other) {
        return first() <= other.first() && other.last() <= last();
    }

    /** The common part, whose length is negative if there is none. */
    When within(When other) {
        return between(Math.max(first(), other.first()), Math.min(last(), other.last()));
    }
}
