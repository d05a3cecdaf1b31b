package kraftaudit.replay.account.facts;

/** The interval in which something happened, in milliseconds since 1970. More evidence only makes it narrower. */
public record When(long earliest, long latest) {
    /** Stands for an upper bound that is not known. It leaves room for arithmetic. */
    public static final long NEVER = Long.MAX_VALUE / 4;
    /** Stands for a lower bound that is not known. */
    public static final long LONG_AGO = -NEVER;

    /** Bounds that contradict each other give the interval between them. */
    public When {
        long first = Math.min(earliest, latest);
        latest = clamped(Math.max(earliest, latest));
        earliest = clamped(first);
    }

    private static long clamped(long time) {
        return isKnown(time) ? time : Long.signum(time) * NEVER;
    }

    public static When at(long time) {
        return new When(time, time);
    }

    public static When by(long time) {
        return new When(LONG_AGO, time);
    }

    public static When after(long time) {
        return new When(time, NEVER);
    }

    public static boolean isKnown(long bound) {
        return LONG_AGO / 2 < bound && bound < NEVER / 2;
    }

    public long width() {
        return latest - earliest;
    }

    /** When the first of two things happened. */
    public When orSooner(When other) {
        return new When(Math.min(earliest, other.earliest), Math.min(latest, other.latest));
    }

    /** When the last of two things happened. */
    public When orLater(When other) {
        return new When(Math.max(earliest, other.earliest), Math.max(latest, other.latest));
    }

    /** With a further lower bound, as far as that lies within this interval. */
    public When notBefore(long time) {
        return new When(Math.clamp(time, earliest, latest), latest);
    }

    /** With a further upper bound, as far as that lies within this interval. */
    public When notAfter(long time) {
        return new When(earliest, Math.clamp(time, earliest, latest));
    }

    public When widened(long millis) {
        return new When(earliest - millis, latest + millis);
    }

    public boolean overlaps(When other) {
        return earliest <= other.latest && other.earliest <= latest;
    }
}
