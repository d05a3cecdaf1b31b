package kraftaudit.audit.moment;

import java.util.Optional;
import kraftaudit.audit.watermarks.VoterAnswer;
import kraftaudit.replay.clusterid.ClusterIdCheck;
import kraftaudit.replay.clusterid.ClusterIdProblem;
import kraftaudit.replay.clusterid.ClusterIdSpans.InForce;

/**
 * High watermarks at which neither the answer about the voters, nor the metadata.version, nor the cluster id record changed. Both
 * bounds are inclusive.
 *
 * @param known empty if the copies do not show these high watermarks
 */
public record CheckedSpan(long first, long last, Optional<Known> known, ClusterIdCheck.Result clusterIdCheck) {
    public record Known(VoterAnswer voters, InForce inForce, Optional<ClusterIdProblem> problem) {
    }
}
