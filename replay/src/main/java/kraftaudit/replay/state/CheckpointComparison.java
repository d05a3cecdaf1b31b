package kraftaudit.replay.state;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CheckpointFacts;

/**
 * A checkpoint compared with the state that follows from the log at its end. A node writes its memory to a checkpoint, so a
 * difference shows what that node served.
 *
 * @param partitions  whether partitions were compared too, which they always are
 * @param differences from the log's value to the checkpoint's, the first 1000 of each kind
 * @param count       how many entities differ
 */
public record CheckpointComparison(CheckpointFacts checkpoint, boolean partitions, List<Change> differences, int count) {
    public CheckpointComparison {
        differences = List.copyOf(differences);
    }

    /** Whether the checkpoint agrees with the log. */
    public boolean isEqual() {
        return count == 0;
    }

    /**
     * Compares every whole checkpoint on the main branch that the log leads up to. If the log begins late, some values come
     * from a checkpoint. They count only against the same copy: if two nodes differ, nothing says which is right.
     *
     * @throws IOException when a file cannot be read any more
     */
    public static List<CheckpointComparison> of(CaptureHistory history, Schemas schemas, Profile profile) throws IOException {
        List<CheckpointComparison> found = new ArrayList<>();
        for (Branch main : history.main().stream().toList()) {
            try (StateFold fold = new StateFold(history, main, schemas, profile, true)) {
                CheckpointCheck check = new CheckpointCheck(fold);
                for (CheckpointFacts checkpoint : fold.checkpoints()) {
                    fold.advance(checkpoint.id().endOffset(), check);
                    check.compare(checkpoint).ifPresent(result -> found.add(result.withLog()));
                }
            }
        }
        return found;
    }
}
