package kraftaudit.replay.crash;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.replay.crash.ClusterAtEnd.Partition;
import kraftaudit.replay.crash.ClusterAtEnd.Replica;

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
            Optional<Gaps> joined = Optional.of(partition).filter(any -> !cluster.isLed(partition)).map(Gaps::of);
            Optional<Replica> best = joined.map(Gaps::partition).flatMap(BestReplica::of);
            Offsets kept = best.flatMap(Replica::log).map(ReplicaLog::records).orElse(Offsets.NONE);
            boolean cutsGaps = joined.filter(gaps -> !gaps.cuts().isEmpty()).isPresent();
            List<Loss> needless = losses.stream().filter(loss -> isAvoidable(loss, partition, kept, cutsGaps)).toList();
            avoidable.addAll(needless);
            List<Loss> rest = needless.isEmpty() ? losses : underBest(joined.orElseThrow(), best.orElseThrow());
            rest.stream().filter(loss -> !loss.isDoubt()).forEach(unavoidable::add);
            losses.stream().filter(Loss::isDoubt).forEach(unknown::add);
            rest.stream().filter(loss -> loss.isDoubt() && !losses.contains(loss)).forEach(unknown::add);
        }
        return new Stakes(avoidable, unavoidable, unknown);
    }

    /**
     * @param kept     the records of the best replica
     * @param cutsGaps whether the repair cuts logs at their gaps, so that no follower has records that its leader skips
     */
    private static boolean isAvoidable(Loss loss, Partition partition, Offsets kept, boolean cutsGaps) {
        if (loss.kind() == Loss.Kind.GAP || loss.leader() == Leadership.NONE) {
            return false;
        }
        return partition.replica(loss.leader()).log().map(leader -> cutsGaps ? kept.plus(leader.gaps()) : kept)
            .filter(protectable -> !loss.records().sharedWith(protectable).isEmpty()).isPresent();
    }

    private static List<Loss> underBest(Gaps joined, Replica best) {
        Offsets kept = best.log().orElseThrow().records();
        return Stream.concat(joined.behind().stream().map(loss -> loss.without(kept)).filter(loss -> !loss.isEmpty()),
            Takeover.cost(joined.partition(), best.broker()).stream()).toList();
    }

    public boolean isEmpty() {
        return avoidable.isEmpty() && unavoidable.isEmpty() && unknown.isEmpty();
    }
}
