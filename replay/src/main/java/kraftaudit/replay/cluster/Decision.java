package kraftaudit.replay.cluster;

import java.util.List;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.state.PartitionChange;

/**
 * What one batch or transaction changed. It took effect at once. The lists are valid only while an observer is called.
 *
 * @param first      the first record that changed something
 * @param last       the last such record
 * @param changes    of everything but partitions
 * @param partitions in the order of the log; a partition can come more than once
 */
public record Decision(Origin first, Origin last, List<Change> changes, List<PartitionChange> partitions) {
}
