package kraftaudit.replay.quorum.clusterid;

import java.util.List;
import java.util.Optional;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.VoterSet;

/** Log directories without a readable cluster.id that may be a voter's. Not every version of KIP-1262 allows that. */
public final class UnnamedVoters {
    public static final String WHY_UNDECIDED = "a node that may be a voter has no meta.properties with a readable cluster.id";

    private UnnamedVoters() {
    }

    public static List<CopyHistory> of(CaptureHistory cluster) {
        return cluster.series().current().stream()
            .filter(copy -> copy.id().clusterId().isEmpty() && copy.scan().isFolder() && mayBeAVoter(cluster, copy)).toList();
    }

    /** Whether a copy is a voter's, and its meta.properties lacks the cluster id that its own log holds. */
    public static boolean lacksRecordedId(CaptureHistory cluster, CopyHistory copy) {
        boolean votes = cluster.main().flatMap(Branch::lastVoters)
            .filter(voters -> copy.id().nodeId().stream().anyMatch(voters::hasId)).isPresent();
        boolean recorded = copy.state().clusterId().at(Long.MAX_VALUE).value().isPresent();
        return votes && recorded && copy.scan().metaProperties().isPresent() && copy.id().clusterId().isEmpty();
    }

    /** Without an id, a copy is only known to be no voter's if it was never formatted, or all voters have other copies. */
    public static boolean mayBeAVoter(CaptureHistory cluster, CopyHistory copy) {
        Optional<VoterSet> voters = cluster.main().flatMap(Branch::lastVoters);
        if (copy.id().nodeId().isPresent()) {
            return voters.map(set -> set.hasId(copy.id().nodeId().getAsInt())).orElse(true);
        }
        return !copy.bootstraps().isEmpty() && voters
            .filter(set -> set.voters().stream().noneMatch(voter -> cluster.series().copiesOf(voter).isEmpty())).isEmpty();
    }
}
