package kraftaudit.audit.views.partitions;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.replicas.Outlook;
import kraftaudit.audit.facts.replicas.Replica;
import kraftaudit.audit.remedy.repair.RestartModel;
import kraftaudit.replay.plan.crash.BestReplica;
import kraftaudit.replay.plan.crash.ClusterAtEnd;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Partition;

/**
 * The best folder of each partition. Where a log has a gap, its end says too little, and the model of the restart decides.
 *
 * @param byModel the broker of the best replica, by the name of such a partition
 */
record BestFolders(Map<String, Integer> byModel) {
    static BestFolders of(Analysis analysis) {
        return analysis.derived(BestFolders.class, any -> {
            ClusterAtEnd cluster = RestartModel.of(analysis).cluster();
            List<Partition> withGaps = cluster.partitions().stream().filter(BestFolders::hasGap).toList();
            return new BestFolders(BestReplica.afterRepair(cluster, withGaps));
        });
    }

    private static boolean hasGap(Partition partition) {
        return partition.replicas().stream().flatMap(replica -> replica.log().stream()).anyMatch(log -> !log.gaps().isEmpty());
    }

    Optional<Replica> in(Outlook outlook) {
        return Optional.ofNullable(byModel.get(outlook.name())).flatMap(outlook::served).or(outlook::best);
    }
}
