package kraftaudit.audit.repair;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.replicas.BrokerCopy;
import kraftaudit.audit.replicas.Outlook;
import kraftaudit.audit.replicas.Replica;
import kraftaudit.audit.replicas.Replicas;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.crash.ClusterAtEnd;
import kraftaudit.replay.crash.ClusterAtEnd.MetadataLog;
import kraftaudit.replay.crash.ClusterAtEnd.Node;
import kraftaudit.replay.crash.ClusterAtEnd.Partition;
import kraftaudit.replay.crash.ClusterAtEnd.Process;
import kraftaudit.replay.crash.ClusterAtEnd.Trace;
import kraftaudit.replay.crash.Leadership;
import kraftaudit.replay.crash.RepairPlanner;
import kraftaudit.replay.crash.Step;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;

/**
 * A capture as the model of a restart sees it.
 *
 * @param cluster has only the partitions that a start can affect
 * @param outlooks of those partitions, by name
 * @param best    empty if no copy has a metadata log that can be continued
 */
public record RestartModel(ClusterAtEnd cluster, Map<String, Outlook> outlooks, Optional<BestLog> best) {
    private static final RestartModel NONE = new RestartModel(ClusterAtEnd.UNKNOWN, Map.of(), Optional.empty());

    /**
     * @param forgetful   the voters whose disks are new or from an older snapshot
     * @param alsoCrashed nodes to take for crashed, although nothing shows it
     */
    public static RestartModel of(Analysis analysis, List<Integer> voters, List<Integer> forgetful, List<Integer> ids,
        List<Integer> alsoCrashed) {
        Replicas replicas = analysis.replicas();
        boolean recovering = analysis.recovery().isPresent();
        boolean allRun = alsoCrashed.isEmpty() && ids.stream().noneMatch(id -> replicas.liveness(id).mayBeDown());
        // Without any partition folder, the plan of a recovery says what it cannot protect.
        boolean unprotected = recovering && !replicas.areExamined()
            && replicas.nodes().stream().noneMatch(copy -> copy.blank() || copy.isUnformatted());
        if (analysis.end().isEmpty() || allRun && stuck(analysis).isEmpty() || unprotected) {
            return NONE;
        }
        Optional<BestLog> best = recovering ? Optional.empty() : BestLog.of(analysis, voters, forgetful);
        Map<Integer, Broker.Phase> phases = new HashMap<>();
        ClusterState end = analysis.end().get();
        end.entities(Kind.BROKER).forEach(broker -> phases.put(broker.nodeId(), Broker.of(end, broker).phase()));
        SortedMap<Integer, Node> nodes = new TreeMap<>();
        Function<Integer, Node> node = id -> {
            Broker.Phase phase = phases.getOrDefault(id, Broker.Phase.UNREGISTERED);
            MetadataLog log = recovering ? MetadataLog.REPLACED : best.map(known -> known.status(id)).orElse(MetadataLog.UNFIT);
            Process process = alsoCrashed.contains(id) ? Process.CRASHED : replicas.states().process(id);
            // A recovery moves each node's metadata log aside, with whatever is in its folder.
            Trace trace = replicas.node(id).flatMap(copy -> BrokerCopy.history(copy.node(), analysis.cluster()))
                .map(copy -> Traces.of(analysis.cluster(), copy)).orElse(Trace.NONE);
            boolean unfenced = phase == Broker.Phase.ONLINE || phase == Broker.Phase.UNKNOWN;
            return new Node(id, process, unfenced, log, recovering ? Trace.NONE : trace);
        };
        ids.forEach(id -> nodes.computeIfAbsent(id, node));
        List<Partition> partitions = new ArrayList<>();
        Map<String, Outlook> outlooks = new HashMap<>();
        for (Outlook outlook : replicas.outlooks()) {
            Optional<Leadership> leadership = outlook.partition()
                .filter(partition -> isAffected(outlook, nodes) || isStuck(replicas, partition))
                .flatMap(replicas::leadership);
            if (leadership.isPresent() && outlooks.putIfAbsent(outlook.name(), outlook) == null) {
                leadership.get().replicas().forEach(id -> nodes.computeIfAbsent(id, node));
                Partition partition = replicas.model(outlook, id -> nodes.containsKey(id) ? nodes.get(id) : node.apply(id),
                    replica -> missedCrashedLeader(analysis, leadership.get(), replica));
                partitions.add(recovering ? partition.withRaisedEpoch() : partition);
            }
        }
        ClusterAtEnd cluster = new ClusterAtEnd(nodes, voters, partitions).acceptingLossIn(analysis.lossAccepted());
        return new RestartModel(best.filter(BestLog::endsWithRepair).map(log -> withSaved(cluster, log)).orElse(cluster),
            outlooks, best);
    }

    private static ClusterAtEnd withSaved(ClusterAtEnd cluster, BestLog best) {
        List<Step> rescues = RepairPlanner.plan(cluster, List.of(), Set.of()).rescues();
        return !best.hasSaved(rescues) ? cluster : cluster.withSaved(
            rescues.stream().filter(Step.Save.class::isInstance).map(Step.Save.class::cast).toList());
    }

    /** The partitions in which Kafka never elects a leader again by itself. */
    public static List<Entity> stuck(Analysis analysis) {
        return analysis.derived(Stuck.class, Stuck::of).partitions();
    }

    private record Stuck(List<Entity> partitions) {
        static Stuck of(Analysis analysis) {
            Replicas replicas = analysis.replicas();
            return new Stuck(analysis.end().stream()
                .flatMap(end -> end.entities(Kind.PARTITION, partition -> isStuck(replicas, partition))).toList());
        }
    }

    private static boolean isStuck(Replicas replicas, Entity partition) {
        return partition.partitionState().isrCount() == 0
            && replicas.leadership(partition).filter(Leadership::isStuck).isPresent();
    }

    /** A leader that came back from a crash can lack acknowledged messages, although Kafka calls its election clean. */
    private static boolean missedCrashedLeader(Analysis analysis, Leadership leadership, Replica replica) {
        long metadataEnd = analysis.replicas().node(replica.broker()).orElseThrow().metadataEnd();
        return analysis.health().episodes().stream()
            .anyMatch(down -> down.isFailure() && !down.isStall() && !down.lasts() && down.node() != replica.broker()
                && leadership.replicas().contains(down.node()) && down.until(analysis.last()).offset() >= metadataEnd);
    }

    /** Under a running leader, a broker that shut down cleanly can only lose what an examined folder holds. */
    private static boolean isAffected(Outlook outlook, Map<Integer, Node> nodes) {
        Node leader = nodes.get(outlook.partition().orElseThrow().partitionState().leader());
        boolean led = leader != null && leader.isRunning();
        return outlook.replicas().stream().filter(replica -> nodes.containsKey(replica.broker())).anyMatch(replica -> {
            Process process = nodes.get(replica.broker()).process();
            return process.mayHaveCrashed() || process != Process.RUNNING && (!led || replica.folder().isPresent());
        });
    }

    /** The folder that the model knows by its place. */
    public Replica folder(String partition, int broker, String place) {
        return outlooks.get(partition).replicas().stream()
            .filter(replica -> replica.broker() == broker && replica.folder().isPresent() && replica.place().equals(place))
            .findFirst().orElseThrow();
    }
}
