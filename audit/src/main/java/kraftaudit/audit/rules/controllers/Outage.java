package kraftaudit.audit.rules.controllers;

import java.util.Optional;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.textlog.LogLine;

/**
 * A period in which a controller did not work, or may not have. Times are in milliseconds since 1970.
 *
 * @param until {@link #OPEN} if it is ongoing when the files end
 * @param line  the line of a text log that shows it
 */
public record Outage(Type type, long from, long until, CauseKind cause, Optional<LogLine> line) {
    public static final long OPEN = Long.MAX_VALUE;

    /** Where two overlap, the one that is listed first counts. */
    public enum Type {
        /** Its process had ended. */
        DOWN,
        /** It was frozen, or the others could not reach it. */
        UNREACHABLE,
        /** Its process ended at an unknown time in this period. */
        WENT_DOWN,
        /** It is shown to have missed the records of its leader. */
        NOT_FOLLOWING,
        /** A new process registered at the end of this period. Nothing shows for how long the controller was down. */
        RESTARTED,
        /** Something suggests an outage, such as a copy that ends early. */
        UNKNOWN
    }

    /** Whether the next period shows the same state. Each restart stays an event of its own. */
    boolean isContinuedBy(Outage next) {
        return type == next.type && cause == next.cause && type != Type.WENT_DOWN && type != Type.RESTARTED;
    }

    Outage through(Outage next) {
        return new Outage(type, Math.min(from, next.from), Math.max(until, next.until), cause, line.or(next::line));
    }
}
