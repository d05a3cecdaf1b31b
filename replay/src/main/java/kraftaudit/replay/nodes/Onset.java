package kraftaudit.replay.nodes;

/**
 * When a node went away, in milliseconds since 1970.
 *
 * @param exact whether it still worked a moment earlier. Otherwise this is only the first time at which it was missed
 */
public record Onset(long time, boolean exact) {
    static Onset at(long time) {
        return new Onset(time, true);
    }

    static Onset by(long time) {
        return new Onset(time, false);
    }

    /** The better of two datings of one event. */
    Onset refined(Onset other) {
        return !exact && other.time <= time ? other : this;
    }
}
