package kraftaudit.replay.plan.crash;

import java.util.List;
import kraftaudit.replay.state.ClusterState;

/**
 * A quorum that is about to be recovered, for asking what its start will do to the partitions.
 *
 * @param state    what the recovered log holds
 * @param voters   the node ids of the new voters
 * @param wentBack whether the old quorum may have committed more. Its leaders and in-sync replicas can then be out of date
 * @param gone     the nodes that never come back with their disks
 */
public record AssumedRecovery(ClusterState state, List<Integer> voters, boolean wentBack, List<Integer> gone) {
}
