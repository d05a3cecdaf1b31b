package kraftaudit.audit.answers;

import java.util.List;
import java.util.Optional;
import kraftaudit.replay.Status;

/**
 * The whole answer for high watermarks of one branch. Both bounds are inclusive, and node ids ascend.
 *
 * @param voters   the committed voters; empty if they are unknown
 * @param status   how far they are proven here; empty if they are unknown or the settings of a static quorum
 * @param reached  PROVEN, or UNPROVEN for "these voters, if it was reached", even if the records can no longer be lost.
 * @param disputed whether another quorum committed other records at the same offsets
 * @param appended the appended voters at {@code last}, if they are other nodes
 * @param actedOn  the older voters that elected the leader, if it had missed those of its own log
 * @param note     why a check did not pass, and any condition, for people; empty if there is nothing to say
 */
public record QuorumSpan(BranchName branch, long first, long last, Optional<List<Integer>> voters, Optional<Status> status,
    Status reached, boolean disputed, Optional<List<Integer>> appended, Optional<List<Integer>> actedOn,
    ClusterIdSpan.Result clusterIdCheck, String note) {
}
