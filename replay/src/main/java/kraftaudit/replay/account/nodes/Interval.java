package kraftaudit.replay.account.nodes;

/** A stretch of time, in milliseconds since 1970. Both ends belong to it. */
public record Interval(long first, long last) {

    /** Also stands for a time that is unknown, so that no period leaves it out. */
    public static final Interval ALWAYS = new Interval(Long.MIN_VALUE, Long.MAX_VALUE);

    /** @param first negative if it is unknown */
    public static Interval since(long first) {
        return first < 0 ? ALWAYS : new Interval(first, Long.MAX_VALUE);
    }

    /** @param time negative if it is unknown */
    public static Interval at(long time) {
        return time < 0 ? ALWAYS : new Interval(time, time);
    }

    public boolean hasEnd() {
        return last < Long.MAX_VALUE;
    }

    public boolean overlaps(Interval other) {
        return first <= other.last && other.first <= last;
    }

    /** The shortest interval that includes both. */
    public Interval with(Interval other) {
        return new Interval(Math.min(first, other.first), Math.max(last, other.last));
    }
}
