package kraftaudit.replay.quorum.timing;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * The interval in which a committed voter change took effect. Before it the old voters hold, and from its end on the new ones.
 *
 * @param from      empty if nothing shows when the change was written
 * @param by        the earliest evidence that it had been committed; empty if no file has any
 * @param wasHeldUp whether text logs show that it could not be committed until some time after it was written
 * @param skew      by how much the interval was widened, because the clocks disagree
 * @param probablyBy an earlier end that only the fetch timeout suggests, and that decides nothing
 */
public record TookEffect(OptionalLong from, Optional<Commit> by, boolean wasHeldUp, Skew skew, OptionalLong probablyBy) {
    /** Empty if no file shows it. */
    public OptionalLong until() {
        return by.stream().mapToLong(commit -> commit.time() + skew.behind()).findFirst();
    }

    public boolean beginsAfter(long time) {
        return from.isPresent() && from.getAsLong() > time;
    }
}
