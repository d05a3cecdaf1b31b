package kraftaudit.replay.health;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import kraftaudit.replay.cluster.Coverage;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.ConfigResource;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.state.PartitionChange;
import kraftaudit.replay.state.PartitionState;

/**
 * Counts the partitions whose health is unknown for a while. Before the oldest checkpoint, a leader or an ISR is unknown up to
 * the first record that sets it. Mostly that record shows that there was no trouble: only a partition with a leader can lose it
 * or get a clean new one from a broker that is online, an ISR grows by one at a time, and it shrinks when a broker goes down.
 */
final class EarlyHealth {
    private final MinIsr minIsr;
    private final List<Coverage.Hole> holes = new ArrayList<>();
    private final Set<Entity> partitions = new HashSet<>();
    /** Whose min ISR was unknown at first. */
    private final Set<ConfigResource> unsettled = new HashSet<>();
    /** Topics that the checkpoint no longer has. */
    private final Set<Entity> incomplete = new HashSet<>();
    /** Where the state that was filled in backwards begins; -1 if the state is of another kind. */
    private long from = -1;
    private long to;
    private long deletedTopics;
    private long lastDeletion;

    EarlyHealth(MinIsr minIsr) {
        this.minIsr = minIsr;
    }

    void restored(Origin at, ClusterState state) {
        close();
        state.entities(Kind.TOPIC, Entity::isIncomplete).forEach(incomplete::add);
        from = at.offset() + 1;
    }

    /** Call it if the leader, the ISR or the replicas were unknown before the change. */
    void changed(ClusterState state, PartitionChange change, List<Cause> events) {
        PartitionState before = change.before();
        PartitionState after = change.after();
        if (from < 0 || !change.partition().isNamed()) {
            return;
        }
        boolean doubt = !after.exists() || before.leader() == PartitionState.NOT_KNOWN
            && after.leader() != PartitionState.NOT_KNOWN
            && (change.election().isUnclean() || change.changesReplicas());
        if (!doubt && before.isrCount() < 0 && after.isrCount() >= 0) {
            boolean anew = change.election().isUnclean() || after.isrCount() == 1
                && change.election() != PartitionChange.Election.NONE && after.eligible().count() > 0;
            int fewest = Math.max(1, after.isrCount() + (!anew && isFailover(change, events) ? 1 : -1));
            if (fewest != before.replicaCount()) {
                int least = minIsr.highest(state, change.partition(), before);
                doubt = least == MinIsr.UNKNOWN || fewest < least || isUnsettled(change.partition());
            }
        }
        if (doubt || partitions.contains(change.partition())) {
            doubt(change.partition(), change.at());
        }
    }

    private boolean isUnsettled(Entity partition) {
        return !unsettled.isEmpty() && (unsettled.contains(ConfigResource.ALL_BROKERS)
            || unsettled.contains(ConfigResource.topic(partition.topic().name())));
    }

    /** Whether the change follows from a broker that goes down in the same decision. */
    boolean isFailover(PartitionChange change, List<Cause> events) {
        for (Cause event : events) {
            if (event.type() != Cause.Type.UNFENCED && event.type() != Cause.Type.REGISTERED && change.after().replicaCount() >= 0
                && change.drops(event.node())) {
                return true;
            }
        }
        return false;
    }

    /** The health of a partition is unknown at this record. */
    void doubt(Entity partition, Origin at) {
        if (from >= 0 && partition.isNamed()) {
            partitions.add(partition);
            to = at.offset() + 1;
        }
    }

    /** A min ISR that was unknown is set here, so doubts can have lasted until now. */
    void minIsrSet(ConfigResource resource, Origin at) {
        unsettled.add(resource.isTopic() ? resource : ConfigResource.ALL_BROKERS);
        to = at.offset() + 1;
    }

    void deleted(Change topic) {
        if (from >= 0 && incomplete.remove(topic.entity())) {
            deletedTopics++;
            lastDeletion = topic.at().offset();
        }
    }

    /** Ends a stretch of the log, and returns the holes of all stretches. */
    List<Coverage.Hole> close() {
        if (deletedTopics > 0) {
            holes.add(new Coverage.Hole(Coverage.Reason.DELETED_TOPICS, from, lastDeletion + 1, deletedTopics));
        }
        if (!partitions.isEmpty()) {
            holes.add(new Coverage.Hole(Coverage.Reason.EARLY_HEALTH, from, Math.max(to, from + 1), partitions.size()));
        }
        partitions.clear();
        unsettled.clear();
        deletedTopics = 0;
        from = -1;
        return holes;
    }
}
