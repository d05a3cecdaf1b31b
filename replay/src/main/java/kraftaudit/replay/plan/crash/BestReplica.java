package kraftaudit.replay.plan.crash;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Partition;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Replica;

/** Compares the logs of a partition. {@link Candidates} decides which of them the repair may elect. */
public final class BestReplica {
    private BestReplica() {
    }

    /** The one that ends last, and among equals has the newest records. Empty if no log is known. */
    public static Optional<Replica> of(Partition partition) {
        if (partition.examined().size() <= 1) {
            return partition.examined().stream().findFirst();
        }
        return Optional.of(new Candidates(partition, partition.leadership().replicas(), false).leader());
    }

    /** The brokers that lead after the repair, by partition. Each of these partitions needs a known log. */
    public static Map<String, Integer> afterRepair(ClusterAtEnd cluster, List<Partition> partitions) {
        Progress progress = new Progress(cluster);
        return partitions.stream()
            .collect(Collectors.toMap(Partition::name, partition -> progress.candidates(partition.name()).leader().broker()));
    }

    /** Whether a broker's log is known to lack messages that were, or may have been, acknowledged. */
    public static boolean isShort(Partition partition, int broker) {
        Optional<ReplicaLog> own = partition.replica(broker).log();
        if (own.isEmpty()) {
            return false;
        }
        return own.get().end() < own.get().highWatermark() || !partition.isAgreed() && Takeover.cost(partition, broker).stream()
            .anyMatch(loss -> loss.kind() == Loss.Kind.TRUNCATED
                && !loss.records().sharedWith(Candidates.log(of(partition).orElseThrow()).records()).isEmpty());
    }
}
