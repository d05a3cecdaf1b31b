package kraftaudit.replay.account.facts;

import java.util.Optional;
import kraftaudit.replay.account.nodes.Interval;

/**
 * The time for which a state lasted.
 *
 * @param until empty if the files end without showing that it was over
 */
public record Span(When from, Optional<When> until) {
    /** So far a vague end counts when facts are put together. Otherwise it would join all that came after it. */
    private static final long REACH_MS = 20_000;
    private static final When NO_END = When.at(When.NEVER);

    public Span {
        long earliest = from.earliest();
        until = until.map(end -> end.orLater(When.at(earliest)));
    }

    public static Span of(When from, When until) {
        return new Span(from, Optional.of(until));
    }

    public static Span since(When from) {
        return new Span(from, Optional.empty());
    }

    public boolean lasts() {
        return until.isEmpty();
    }

    /** Its end, which is {@link When#NEVER} if it lasts. */
    public When end() {
        return until.orElse(NO_END);
    }

    /** The time in which it can have held. */
    public Interval possible() {
        return new Interval(from.earliest(), end().latest());
    }

    /** The same, without the far parts of vague ends. */
    public Interval core() {
        return new Interval(Math.max(from.earliest(), from.latest() - REACH_MS),
            Math.min(end().latest(), Math.max(from.latest(), end().earliest()) + REACH_MS));
    }

    /** Whether it certainly held at a time. */
    public boolean holdsAt(long time) {
        return from.latest() <= time && time < end().earliest();
    }

    /** @param filesEnd up to when a state counts that lasts */
    public long atLeast(long filesEnd) {
        return Math.max(0, Math.min(filesEnd, end().earliest()) - from.latest());
    }

    /** It is not {@link When#isKnown known} if a bound is missing. */
    public long atMost(long filesEnd) {
        return Math.max(0, Math.min(filesEnd, end().latest()) - from.earliest());
    }

    /** From the first of two beginnings to the last of two ends. */
    public Span with(Span other) {
        return new Span(from.orSooner(other.from),
            lasts() || other.lasts() ? Optional.empty() : Optional.of(end().orLater(other.end())));
    }

    public Span beginning(When other) {
        return new Span(other, until);
    }

    public Span widened(long millis) {
        return new Span(from.widened(millis), until.map(end -> end.widened(millis)));
    }
}
