package kraftaudit.audit.remedy.repair;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.replicas.Outlook;
import kraftaudit.audit.facts.replicas.Replica;
import kraftaudit.audit.facts.replicas.Replicas;
import kraftaudit.replay.account.nodes.QuorumAtEnd;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.plan.crash.AssumedRecovery;
import kraftaudit.replay.plan.crash.ClusterAtEnd;
import kraftaudit.replay.plan.crash.ClusterAtEnd.MetadataLog;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Node;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Partition;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Process;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Trace;
import kraftaudit.replay.plan.crash.Leadership;
import kraftaudit.replay.plan.crash.RepairPlanner;
import kraftaudit.replay.plan.crash.ReplicaLog;
import kraftaudit.replay.plan.crash.Step;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;

/** Turns the nodes and partitions of a capture into the values of a {@link RestartModel}. */
final class RestartModelBuilder {
    private final Analysis analysis;
    private final Replicas replicas;
    private final QuorumAtEnd quorum;
    private final IntPredicate assumedCrashed;
    private final boolean recovering;
    private final List<Integer> gone;
    private final Optional<BestLog> best;
    private final Map<Integer, Broker.Phase> phases = new HashMap<>();
    private final SortedMap<Integer, Node> nodes = new TreeMap<>();
    private final List<Partition> partitions = new ArrayList<>();
    private final Map<String, Outlook> outlooks = new HashMap<>();

    RestartModelBuilder(Analysis analysis, QuorumAtEnd quorum, IntPredicate assumedCrashed) {
        this.analysis = analysis;
        this.quorum = quorum;
        this.assumedCrashed = assumedCrashed;
        replicas = analysis.replicas();
        recovering = analysis.recovery().isPresent();
        gone = analysis.recovery().map(AssumedRecovery::gone).orElse(List.of());
        best = recovering ? Optional.empty() : BestLog.of(analysis, quorum);
        ClusterState end = analysis.end().orElseThrow();
        end.entities(Kind.BROKER).forEach(broker -> phases.put(broker.nodeId(), Broker.of(end, broker).phase()));
    }

    RestartModel build(List<Integer> nodeIds) {
        nodeIds.forEach(this::addNode);
        replicas.outlooks().forEach(this::addIfAffected);
        ClusterAtEnd cluster = new ClusterAtEnd(nodes, quorum.voters(), partitions, List.of(), Set.of());
        return new RestartModel(cluster.withSaved(savedEarlier(cluster)).acceptingLossIn(analysis.lossAccepted()), outlooks,
            best);
    }

    private void addNode(int id) {
        nodes.put(id, node(id));
    }

    private Node node(int id) {
        if (nodes.containsKey(id)) {
            return nodes.get(id);
        }
        Broker.Phase phase = phases.getOrDefault(id, Broker.Phase.UNREGISTERED);
        boolean unfenced = phase == Broker.Phase.ONLINE || phase == Broker.Phase.UNKNOWN;
        Process process = assumedCrashed.test(id) || gone.contains(id) ? Process.CRASHED : replicas.states().process(id);
        if (recovering) {
            // A recovery moves each node's metadata log aside, with whatever is in its folder.
            return new Node(id, process, unfenced, MetadataLog.REPLACED, Trace.NONE);
        }
        Trace trace = replicas.node(id).flatMap(copy -> BrokerCopy.history(copy.node(), analysis.cluster()))
            .map(copy -> Traces.of(analysis.cluster(), copy)).orElse(Trace.NONE);
        return new Node(id, process, unfenced, best.map(log -> log.status(id)).orElse(MetadataLog.UNFIT), trace);
    }

    private void addIfAffected(Outlook outlook) {
        if (outlook.partition().isEmpty() || outlooks.containsKey(outlook.name())) {
            return;
        }
        Entity entity = outlook.partition().get();
        if (isAffected(outlook, entity) || RestartModel.isStuck(replicas, entity)) {
            replicas.leadership(entity).ifPresent(leadership -> add(outlook, leadership));
        }
    }

    /** Under a running leader, a broker that shut down cleanly can only lose what an examined folder holds. */
    private boolean isAffected(Outlook outlook, Entity partition) {
        Node leader = nodes.get(partition.partitionState().leader());
        boolean leaderRuns = leader != null && leader.isRunning();
        for (Replica replica : outlook.replicas()) {
            Node node = nodes.get(replica.broker());
            boolean isDown = node != null && !node.isRunning();
            if (isDown && (node.process().mayHaveCrashed() || !leaderRuns || replica.folder().isPresent())) {
                return true;
            }
        }
        return false;
    }

    private void add(Outlook outlook, Leadership leadership) {
        outlooks.put(outlook.name(), outlook);
        leadership.replicas().forEach(this::addNode);
        Partition partition = replicas.model(outlook, this::node, replica -> missedCrashedLeader(leadership, replica));
        for (int broker : leadership.replicas().stream().filter(gone::contains).toList()) {
            partition = partition.with(broker, ReplicaLog.EMPTY, false);
        }
        partitions.add(recovering ? partition.withRaisedEpoch() : partition);
    }

    /** A leader that came back from a crash can lack acknowledged messages, although Kafka calls its election clean. */
    private boolean missedCrashedLeader(Leadership leadership, Replica replica) {
        long metadataEnd = replicas.node(replica.broker()).orElseThrow().metadataEnd();
        for (Episode down : analysis.health().episodes()) {
            boolean cameBackFromCrash = down.isFailure() && !down.isStall() && !down.lasts();
            boolean ofOtherReplica = down.node() != replica.broker() && leadership.replicas().contains(down.node());
            if (cameBackFromCrash && ofOtherReplica && down.until(analysis.last()).offset() >= metadataEnd) {
                return true;
            }
        }
        return false;
    }

    /** What a plan would save now, if the repair with which the log ends has noted that it saved just that. */
    private List<Step.Save> savedEarlier(ClusterAtEnd cluster) {
        if (best.isEmpty() || !best.get().endsWithRepair()) {
            return List.of();
        }
        List<Step> saves = RepairPlanner.plan(cluster, List.of(), Set.of()).saves();
        return best.get().hasSaved(saves) ? saves.stream().map(Step.Save.class::cast).toList() : List.of();
    }
}
