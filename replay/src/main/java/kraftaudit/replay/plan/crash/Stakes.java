package kraftaudit.replay.plan.crash;

import java.util.ArrayList;
import java.util.List;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Partition;

/**
 * What starting all nodes as they are can cost.
 *
 * @param avoidable   what the best replica has, and is lost if Kafka elects another one
 * @param unavoidable what leaves its partition even under the best leader, and can only be saved
 * @param unknown     the elections whose cost cannot be told
 */
public record Stakes(List<Loss> avoidable, List<Loss> unavoidable, List<Loss> unknown) {
    public Stakes {
        avoidable = List.copyOf(avoidable);
        unavoidable = List.copyOf(unavoidable);
        unknown = List.copyOf(unknown);
    }

    /** @param earlier what is done to the folders before the start */
    public static Stakes of(ClusterAtEnd cluster, List<Step> earlier) {
        Progress progress = new Progress(cluster);
        earlier.forEach(progress::apply);
        List<Loss> avoidable = new ArrayList<>();
        List<Loss> unavoidable = new ArrayList<>();
        List<Loss> unknown = new ArrayList<>();
        for (Partition partition : progress.partitions()) {
            List<Loss> losses = progress.losses(partition, RepairBatch.NONE, any -> true);
            if (losses.isEmpty()) {
                continue;
            }
            List<Loss> rest = losses;
            if (!cluster.isLed(partition) && !partition.examined().isEmpty()) {
                Candidates candidates = progress.candidates(partition.name());
                Offsets kept = candidates.leader().log().orElseThrow().records();
                List<Loss> needless = losses.stream().filter(loss -> isAvoidable(loss, partition, kept)).toList();
                avoidable.addAll(needless);
                rest = needless.isEmpty() ? losses : candidates.cost();
            }
            rest.stream().filter(loss -> !loss.isDoubt()).forEach(unavoidable::add);
            losses.stream().filter(Loss::isDoubt).forEach(unknown::add);
            rest.stream().filter(loss -> loss.isDoubt() && !losses.contains(loss)).forEach(unknown::add);
        }
        return new Stakes(avoidable, unavoidable, unknown);
    }

    /** @param kept the records of the replica that the repair would elect */
    private static boolean isAvoidable(Loss loss, Partition partition, Offsets kept) {
        if (loss.kind() == Loss.Kind.GAP || loss.kind() == Loss.Kind.UNREPLICATED || loss.leader() == Leadership.NONE) {
            return false;
        }
        return partition.replica(loss.leader()).log().isPresent() && !loss.records().sharedWith(kept).isEmpty();
    }

    public boolean isEmpty() {
        return avoidable.isEmpty() && unavoidable.isEmpty() && unknown.isEmpty();
    }
}
