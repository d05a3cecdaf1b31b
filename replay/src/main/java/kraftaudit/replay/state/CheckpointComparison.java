package kraftaudit.replay.state;

import java.util.List;
import kraftaudit.replay.copy.CheckpointFacts;

/**
 * A checkpoint compared with the state that follows from the log at its end. A node writes its memory to a checkpoint, so a
 * difference shows what that node served.
 *
 * @param differences from the log's value to the checkpoint's, the first 1000 of each kind
 * @param count       how many entities differ
 */
public record CheckpointComparison(CheckpointFacts checkpoint, List<Change> differences, int count) {
    public CheckpointComparison {
        differences = List.copyOf(differences);
    }

    /** Whether the checkpoint agrees with the log. */
    public boolean isEqual() {
        return count == 0;
    }
}
