package kraftaudit.replay.quorum;

import java.util.Optional;
import kraftaudit.replay.quorum.clusterid.ClusterIdCheck;
import kraftaudit.replay.quorum.clusterid.ClusterIdProblem;
import kraftaudit.replay.quorum.clusterid.ClusterIdSpans.InForce;
import kraftaudit.replay.quorum.watermark.VoterAnswer;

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
