package kraftaudit.simulation.restart;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.replay.plan.crash.ClusterAtEnd;
import kraftaudit.replay.plan.crash.ClusterAtEnd.MetadataLog;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Node;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Partition;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Replica;
import kraftaudit.replay.plan.crash.Leadership;
import kraftaudit.replay.plan.crash.Repair;
import kraftaudit.replay.plan.crash.RepairBatch;
import kraftaudit.replay.plan.crash.ReplicaLog;
import kraftaudit.replay.plan.crash.Step;

/** A known way to get the repair wrong, put back on purpose. The simulation has to notice each. */
enum Canary {
    NONE,
    UNCLEAN_ELECTION_STAYS_ON,
    ELIGIBLE_REPLICAS_STAY,
    ONLY_A_MINORITY_GETS_THE_BATCH,
    CONTROLLERS_ARE_NOT_BLOCKED,
    CONTROLLERS_GET_DIFFERENT_BATCHES,
    NOTHING_IS_SAVED,
    GAPS_STAY,
    LOSS_IS_ACCEPTED_UNASKED,
    LOGS_ARE_CUT_BEFORE_THE_BLOCK,
    ISR_HAS_A_BROKER_THAT_NEVER_RETURNS,
    UNEXAMINED_REPLICA_IS_LEFT_OUT,
    CHECKPOINT_BEYOND_THE_LOG_IS_IGNORED,
    UNCOMMITTED_CHANGES_ARE_TRUSTED,
    LEADER_EPOCHS_ARE_NOT_COMPARED,
    FENCED_BROKERS_SHARE_THE_ISR,
    UNSEEN_SETTINGS_COUNT_AS_OFF,
    UNSEEN_SHUTDOWN_IS_TRUSTED;

    Set<Integer> held(Set<Integer> held) {
        return this == ISR_HAS_A_BROKER_THAT_NEVER_RETURNS ? Set.of() : held;
    }

    /** What the planner is told. */
    ClusterAtEnd seen(ClusterAtEnd copies, History history) {
        SortedMap<Integer, Node> nodes = new TreeMap<>(copies.nodes());
        nodes.replaceAll((id, node) -> overlooks(node.metadataLog())
            ? new Node(id, node.process(), node.unfenced(), MetadataLog.SOUND, ClusterAtEnd.Trace.NONE) : node);
        if (this == FENCED_BROKERS_SHARE_THE_ISR) {
            nodes.replaceAll((id, node) ->
                new Node(id, node.process(), node.unfenced() || !node.isRunning(), node.metadataLog(), ClusterAtEnd.Trace.NONE));
        }
        return new ClusterAtEnd(nodes, copies.voters(), copies.partitions().stream()
                .map(partition -> new Partition(partition.name(), partition.topic(), seen(partition.leadership(), history),
                this == LEADER_EPOCHS_ARE_NOT_COMPARED ? Integer.MAX_VALUE : partition.leaderEpoch(), partition.replicas()
                .stream().map(replica -> seen(replica, nodes.get(replica.broker()))).toList(), partition.leftovers())).toList(),
                List.of(), Set.of()).acceptingLossIn(accepted(copies));
    }

    private Set<String> accepted(ClusterAtEnd copies) {
        return this != LOSS_IS_ACCEPTED_UNASKED ? copies.lossAccepted()
            : copies.partitions().stream().map(Partition::name).collect(Collectors.toSet());
    }

    private boolean overlooks(MetadataLog log) {
        return this == CHECKPOINT_BEYOND_THE_LOG_IS_IGNORED && log == MetadataLog.AHEAD
            || this == UNCOMMITTED_CHANGES_ARE_TRUSTED && log == MetadataLog.LACKS_DECISIONS;
    }

    private Leadership seen(Leadership known, History history) {
        boolean unclean = known.rules().unclean() && !(this == UNSEEN_SETTINGS_COUNT_AS_OFF && history.hidesSettings);
        return new Leadership(known.replicas(), known.isr(), known.eligible(), known.lastKnown(), known.leader(),
            new Leadership.Rules(known.rules().elr(), known.rules().minIsr(), unclean));
    }

    private Replica seen(Replica replica, Node node) {
        if (this == UNSEEN_SHUTDOWN_IS_TRUSTED && node.process() == ClusterAtEnd.Process.STOPPED_UNSEEN) {
            return new Replica(replica.broker(), replica.log(), true, false);
        }
        boolean leftOut = this == UNEXAMINED_REPLICA_IS_LEFT_OUT && replica.log().isEmpty() && !replica.intact();
        return leftOut ? new Replica(replica.broker(), Optional.of(ReplicaLog.EMPTY), false, false) : replica;
    }

    /** What the operator is told. */
    List<List<Step>> stages(Advisor.Advice advice) {
        Repair repair = advice.repair();
        if (this == LOGS_ARE_CUT_BEFORE_THE_BLOCK) {
            return Stream.concat(Stream.of(repair.cuts()), advice.stages().stream()).toList();
        }
        return advice.stages().stream().map(stage -> stage.stream().filter(step -> keeps(step, repair))
            .map(step -> step instanceof Step.Install install ? altered(install, repair) : step).toList()).toList();
    }

    private boolean keeps(Step step, Repair repair) {
        boolean onController = step instanceof Step.Block || step instanceof Step.Install || step instanceof Step.Release;
        return switch (this) {
            case ONLY_A_MINORITY_GETS_THE_BATCH -> !onController || step.node() == repair.controllers().get(0);
            case CONTROLLERS_ARE_NOT_BLOCKED -> !(step instanceof Step.Block);
            case NOTHING_IS_SAVED -> !(step instanceof Step.Save);
            case GAPS_STAY -> !(step instanceof Step.Cut);
            default -> true;
        };
    }

    private Step altered(Step.Install install, Repair repair) {
        SortedMap<String, RepairBatch.Election> elections = new TreeMap<>(install.batch().elections());
        if (this == ELIGIBLE_REPLICAS_STAY) {
            elections.replaceAll((name, election) -> new RepairBatch.Election(election.isr(), false));
        } else if (this == CONTROLLERS_GET_DIFFERENT_BATCHES && install.node() != repair.controllers().get(0)
            && !elections.isEmpty()) {
            elections.remove(elections.firstKey());
        }
        return new Step.Install(install.node(), new RepairBatch(elections,
            this == UNCLEAN_ELECTION_STAYS_ON ? new TreeSet<>() : install.batch().topics()));
    }
}
