package kraftaudit.replay.account.nodes;

import java.util.Optional;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.LogEvent;

/**
 * A time for which a process stood still, as it logged when it went on.
 *
 * @param from in milliseconds since 1970
 */
public record Standstill(long from, long millis) {
    /** Empty unless the event reports exactly one. Of several, it only keeps the length of the longest. */
    public static Optional<Standstill> of(LogEvent event) {
        long woke = event.first().millis();
        boolean single = event.first().utc().isPresent() && event.last().millis() - woke <= NodeStates.SAME_MOMENT_MS;
        if (CauseKind.of(event) != CauseKind.FROZEN || !single) {
            return Optional.empty();
        }
        return event.field(Field.MILLIS).map(Long::parseLong).map(millis -> new Standstill(woke - millis, millis));
    }

    /** Whether a node that was missed at a time can have been missed for this. */
    public boolean explains(long missed) {
        return from <= missed + NodeStates.SAME_MOMENT_MS && missed <= from + millis + NodeStates.SAME_MOMENT_MS;
    }

    /** The same for a fencing. A machine that slept finds the rest of the broker's session still to run when it wakes. */
    public boolean explainsFencing(long fenced) {
        long awake = fenced - from - millis;
        return explains(fenced) || millis > Absences.FENCED_WITHIN_MS && awake > 0 && awake <= Absences.FENCED_WITHIN_MS;
    }
}
