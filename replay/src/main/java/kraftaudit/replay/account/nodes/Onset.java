package kraftaudit.replay.account.nodes;

/**
 * When a node went away, in milliseconds since 1970.
 *
 * @param exact whether it still worked a moment earlier. Otherwise this is only the first time at which it was missed
 * @param alive its last sign of life before that; negative if there is none
 */
public record Onset(long time, boolean exact, long alive) {
    static Onset at(long time) {
        return new Onset(time, true, time);
    }

    static Onset by(long time) {
        return new Onset(time, false, -1);
    }

    static Onset of(long time, boolean exact) {
        return exact ? at(time) : by(time);
    }

    /** The better of two datings of one event. */
    Onset refined(Onset other) {
        return !exact && other.time <= time ? other : this;
    }

    /** It cannot have begun before a sign of life. */
    Onset notBefore(long sign) {
        return sign > time ? at(sign) : new Onset(time, exact, Math.max(alive, sign));
    }
}
