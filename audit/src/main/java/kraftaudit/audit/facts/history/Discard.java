package kraftaudit.audit.facts.history;

import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.state.Change;

/**
 * The last records of a leader, which the next leader did not have. They were never committed, so no client was told that its
 * request had succeeded.
 *
 * @param offset  of the first of them
 * @param count   how many there were at least
 * @param from    when the last record before them was written
 * @param until   when that leader wrote the last one, or stepped down; empty if it was killed at an unknown time
 * @param changes those that a copy still has
 * @param logged  those that only the leader's text log shows
 * @param place   the copies or the line that show them
 */
public record Discard(int epoch, OptionalInt leader, long offset, long count, long from, OptionalLong until, List<Change> changes,
                      List<RaftMessage.Applied> logged, String place) {
    /** A leader that fails usually leaves a NoOp record or two behind. */
    private static final long USUAL_COUNT = 3;

    /** Whether it is more than the usual end of a term. */
    public boolean isNotable() {
        return count > USUAL_COUNT || hasChanges();
    }

    public boolean hasChanges() {
        return !changes.isEmpty() || !logged.isEmpty();
    }
}
