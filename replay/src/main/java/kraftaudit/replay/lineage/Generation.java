package kraftaudit.replay.lineage;

import java.util.List;
import java.util.Optional;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.cluster.TextLogs;

/**
 * The copies from a time in which Raft's guarantees held, as far as copies show. Offsets and epochs are compared only within one.
 *
 * @param logs    the text logs, without what the Raft client logged about another generation
 * @param endedBy empty for the present
 * @param breaks  those that do not separate it from other copies
 */
public record Generation(CaptureHistory history, TextLogs logs, Optional<Break> endedBy, List<Break> breaks) {
    public Generation {
        breaks = List.copyOf(breaks);
    }

    /** Whether it ran beside the cluster's own log, and was given up. */
    public boolean isSideOfSplit() {
        return endedBy.filter(event -> !event.kind().isSuccession()).isPresent();
    }
}
