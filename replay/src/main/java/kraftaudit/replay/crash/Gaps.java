package kraftaudit.replay.crash;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.replay.crash.ClusterAtEnd.Partition;
import kraftaudit.replay.crash.ClusterAtEnd.Replica;

/**
 * A leader would pass its gap on to every follower that fetches that part. So a gap that the crash has left counts as a hole if
 * another replica has records there: the log ends at it, and what lies behind it is saved.
 *
 * <p>An older gap does not, because months of messages can follow it. Nor does one that nobody could fill.
 *
 * @param partition with the logs that remain
 * @param behind    the records behind those gaps
 */
record Gaps(Partition partition, List<Step.Cut> cuts, List<Loss> behind) {
    /** Cuts the best replica until the best one has no such gap. */
    static Gaps of(Partition whole) {
        Partition partition = whole;
        List<Step.Cut> cuts = new ArrayList<>();
        List<Loss> behind = new ArrayList<>();
        for (Optional<Step.Cut> next = next(partition); next.isPresent(); next = next(partition)) {
            Step.Cut cut = next.get();
            ReplicaLog log = partition.replica(cut.node()).log().orElseThrow();
            cuts.add(cut);
            behind.add(new Loss(Loss.Kind.BEHIND_GAP, whole.name(), Leadership.NONE, cut.node(), cut.folder(),
                log.records().from(cut.from())));
            partition = partition.with(cut.node(), log.cutAt(cut.from()), false);
        }
        return new Gaps(partition, cuts, behind);
    }

    private static Optional<Step.Cut> next(Partition partition) {
        Optional<Replica> best = BestReplica.of(partition).filter(replica -> !replica.intact());
        if (best.isEmpty() || best.get().log().orElseThrow().gaps().isEmpty()) {
            return Optional.empty();
        }
        ReplicaLog log = best.get().log().orElseThrow();
        Offsets held = Takeover.cost(partition, best.get().broker()).stream().filter(loss -> loss.kind() == Loss.Kind.TRUNCATED)
            .map(Loss::records).reduce(Offsets.NONE, Offsets::plus);
        return log.gaps().stretches().stream()
            .filter(gap -> gap.from() >= log.synced() && !held.from(gap.from()).below(gap.to()).isEmpty()).findFirst()
            .map(gap -> new Step.Cut(best.get().broker(), partition.name(), log.folder(), gap.from()));
    }
}
