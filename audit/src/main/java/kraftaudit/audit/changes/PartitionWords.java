package kraftaudit.audit.changes;

import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.PartitionChange;

/** Changes of partitions. */
public final class PartitionWords {
    private PartitionWords() {
    }

    /** Whether Kafka counts it as an unclean election. {@link PartitionChange#election} tells which kind. */
    public static boolean isUnclean(Change change) {
        return PartitionChange.of(change).election().isUnclean();
    }
}
