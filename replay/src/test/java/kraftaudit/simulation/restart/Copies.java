package kraftaudit.simulation.restart;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import kraftaudit.replay.account.nodes.NodeStates;
import kraftaudit.replay.plan.crash.ClusterAtEnd;
import kraftaudit.replay.plan.crash.ClusterAtEnd.MetadataLog;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Process;
import kraftaudit.replay.plan.crash.Leadership;
import kraftaudit.replay.plan.crash.Offsets;
import kraftaudit.replay.plan.crash.ReplicaLog;
import kraftaudit.simulation.restart.Cluster.Topic;

/** What an audit of the nodes' copies would see. It is not told which messages were acknowledged. */
final class Copies {
    static final String SERVED = "served";
    static final String DELETED = "deleted";

    private final History history;
    private final Cluster cluster;
    private final NodeStates states;
    private final boolean recovering;

    private Copies(History history, NodeStates states, boolean recovering) {
        this.history = history;
        this.states = states;
        cluster = history.cluster;
        this.recovering = recovering;
    }

    /** @param recovering whether the controllers get a new log, in which no replica can be trusted to be in sync */
    static ClusterAtEnd of(History history, NodeStates states, boolean recovering) {
        Copies copies = new Copies(history, states, recovering);
        SortedMap<Integer, ClusterAtEnd.Node> nodes = new TreeMap<>();
        history.cluster.nodes().forEach(id -> nodes.put(id,
            new ClusterAtEnd.Node(id, states.process(id), history.cluster.unfenced.contains(id), copies.metadataLog(id),
                    ClusterAtEnd.Trace.NONE)));
        return new ClusterAtEnd(nodes, history.cluster.voters, history.cluster.topics.stream().map(copies::partition).toList(),
                List.of(), Set.of());
    }

    /** As far as the audit can tell. */
    private boolean serves(int broker) {
        return cluster.unfenced.contains(broker) && states.process(broker) == Process.RUNNING;
    }

    private MetadataLog metadataLog(int node) {
        if (recovering) {
            return MetadataLog.REPLACED;
        } else if (history.ahead.contains(node)) {
            return MetadataLog.AHEAD;
        }
        if (history.unseen.contains(node) || history.unfitVoters.contains(node)) {
            return MetadataLog.UNFIT;
        }
        boolean lacks = !history.committed.isEmpty() && cluster.voters.indexOf(node) > 0;
        return lacks ? MetadataLog.LACKS_DECISIONS : MetadataLog.SOUND;
    }

    private ClusterAtEnd.Partition partition(Topic topic) {
        Assignment known = topic.assignment;
        Leadership leadership = new Leadership(known.replicas, Set.copyOf(known.isr), Set.copyOf(known.elr),
            known.lastKnownElr.stream().findFirst().orElse(-1), known.leader,
            new Leadership.Rules(known.hasElr, known.minIsr, known.allowsUnclean || history.hidesSettings));
        List<ClusterAtEnd.Leftover> leftovers = new ArrayList<>();
        topic.disks.forEach((broker, disk) -> {
            Offsets behind = offsets(disk.behindHole.values());
            leftovers.add(new ClusterAtEnd.Leftover(broker, SERVED, behind,
                disk.missedUncleanLeader ? behind : behind.below(disk.checkpoint)));
        });
        topic.deleted.forEach((broker, disk) -> leftovers.add(new ClusterAtEnd.Leftover(broker, DELETED,
            offsets(disk.log.values()),
            disk.missedUncleanLeader ? offsets(disk.log.values()) : Offsets.NONE)));
        leftovers.removeIf(leftover -> leftover.records().isEmpty() || history.unseen.contains(leftover.broker()));
        return new ClusterAtEnd.Partition(topic.name, topic.name, leadership, recovering ? Integer.MAX_VALUE : known.leaderEpoch,
            known.replicas.stream().map(broker -> replica(topic, broker)).toList(), leftovers);
    }

    private ClusterAtEnd.Replica replica(Topic topic, int broker) {
        Disk disk = topic.disks.get(broker);
        boolean stoppedWhole = states.process(broker) == Process.STOPPED_CLEANLY && disk.exists;
        boolean intact = !recovering && (serves(broker) || stoppedWhole);
        ReplicaLog log = new ReplicaLog(disk.exists ? SERVED : "", start(topic, disk), disk.end,
            disk.log.isEmpty() ? disk.notedEpoch : disk.lastEpoch(), records(disk), disk.checkpoint, disk.synced);
        boolean moving = serves(broker) && broker != topic.assignment.leader
            && (serves(topic.assignment.leader) || topic.assignment.isr.contains(broker));
        return new ClusterAtEnd.Replica(broker, history.unseen.contains(broker) || moving ? Optional.empty() : Optional.of(log),
            intact, disk.missedUncleanLeader && !history.unseen.contains(broker));
    }

    /** Whether the planner is told of a gap that a log does not have. It then cannot know that the log is complete. */
    static boolean misreads(Topic topic, Disk disk) {
        return start(topic, disk) != disk.start || !offsets(disk.log.values()).minus(records(disk)).isEmpty();
    }

    /** Misread on purpose: after a change of the policy, what retention had deleted looks like a lost head. */
    private static long start(Topic topic, Disk disk) {
        if (!topic.onlyCompacted || disk.log.isEmpty()) {
            return disk.start;
        }
        return topic.disks.values().stream().filter(other -> !other.log.isEmpty()).mapToLong(other -> other.start).min()
            .orElseThrow();
    }

    /** Misread on purpose: above the cleaner's checkpoint, its work looks like gaps. */
    private static Offsets records(Disk disk) {
        // A finished pass keeps its newest message and syncs it, so the checkpoint never lies beyond the last one.
        long lastStored = disk.stored().stream().mapToLong(Disk.Message::offset).max().orElse(0);
        return offsets(disk.stored()).plus(offsets(disk.log.headMap(Math.min(disk.cleanerCheckpoint, lastStored)).values()));
    }

    private static Offsets offsets(Collection<Disk.Message> messages) {
        return new Offsets(messages.stream()
            .map(message -> new Offsets.Stretch(message.epoch(), message.offset(), message.offset() + 1)).toList());
    }
}
