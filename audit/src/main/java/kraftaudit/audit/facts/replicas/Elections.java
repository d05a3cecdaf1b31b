package kraftaudit.audit.facts.replicas;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.reader.node.PartitionFolder;
import kraftaudit.replay.cluster.Decision;
import kraftaudit.replay.cluster.Observer;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.state.PartitionChange;
import kraftaudit.replay.state.PartitionState;
import kraftaudit.replay.state.Value;

/** Notes the unclean elections of each partition. */
public final class Elections implements Observer {
    private final Map<Entity, List<Election>> byPartition = new HashMap<>();

    /**
     * @param epoch  the new leader epoch; negative if unknown
     * @param former the leader before it; negative if unknown
     */
    public record Election(Origin at, int epoch, int former) {
    }

    /** Knows no election yet. */
    public Elections() {
    }

    @Override
    public void decided(Decision decision, ClusterState state) {
        for (PartitionChange change : decision.partitions()) {
            if (change.election().isUnclean()) {
                PartitionState before = change.before();
                Value.Ids last = before.isrCount() > 0 ? before.isr() : before.lastKnownEligible();
                byPartition.computeIfAbsent(change.partition().snapshot(), key -> new ArrayList<>()).add(new Election(change.at(),
                    change.after().leaderEpoch(), before.leader() < 0 && last.count() == 1 ? last.get(0) : before.leader()));
            }
        }
    }

    List<Election> of(Entity partition) {
        return byPartition.getOrDefault(partition, List.of());
    }

    /** The first one after a replica's last batch. */
    public Optional<Election> after(Entity partition, Replica replica) {
        return of(partition).stream().filter(election -> election.epoch() > replica.log().lastEpoch()).findFirst();
    }

    /** Whether the partition of a folder had an unclean election after the folder's last batch. */
    boolean wasUncleanAfter(PartitionFolder folder) {
        return byPartition.entrySet().stream()
            .filter(entry -> entry.getKey().id().equals(folder.topicId()) && entry.getKey().partition() == folder.name().number())
            .flatMap(entry -> entry.getValue().stream()).anyMatch(election -> election.epoch() > folder.log().lastEpoch());
    }
}
