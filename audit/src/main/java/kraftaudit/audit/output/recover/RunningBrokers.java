package kraftaudit.audit.output.recover;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.replay.plan.crash.Liveness;

/**
 * Brokers keep serving without a quorum. Their replicas then differ because they were copied at different moments, and their
 * files keep changing, so such copies cannot be the basis of a repair.
 *
 * @param lostLeaders whether the recovery is known to undo a change of a partition's leader or ISR
 */
record RunningBrokers(Analysis analysis, List<Integer> gone, boolean lostLeaders) {
    /** Whether all brokers go on replicating under the leaders that the recovered log has. */
    boolean keepReplicasInSync() {
        return !lostLeaders && !copied().isEmpty() && copied().stream().allMatch(this::wasRunning);
    }

    /** Refuses a repair of brokers that may be running. If they must stop in any case, a step asks the operator instead. */
    Optional<Action> check(List<Action> repair) throws RecoveryRefused {
        List<Integer> unsure = repair.stream().filter(action -> action.type() == Action.Type.KEEP_DOWN)
            .flatMap(action -> action.nodes().stream()).filter(copied()::contains)
            .filter(id -> !analysis.replicas().liveness(id).mayBeDown()).distinct().sorted().toList();
        if (unsure.isEmpty()) {
            return Optional.empty();
        }
        String brokers = Names.nodes("broker", unsure);
        boolean areVoters = Nodes.of(analysis).quorum().voters().containsAll(unsure);
        if (unsure.stream().anyMatch(this::wasRunning) && (!areVoters || analysis.cluster().options().running())) {
            throw RecoveryRefused.input("this recovery has to repair partitions, and cannot do that from copies of running "
                + "brokers; stop " + brokers + ", which takes their partitions offline, copy them again, and add --stopped");
        }
        boolean stopAnyway = lostLeaders || areVoters;
        if (!stopAnyway) {
            throw RecoveryRefused.usage("the replicas differ, and the files do not show whether " + brokers + " ran during the "
                + "copy; add --running if the brokers have kept running, or --stopped if they were down");
        }
        return Optional.of(Action.of(Action.Type.CHECK, unsure, "Check that Kafka was down when you copied the files. If it was "
            + "running, this plan does not apply: stop it, copy the files again, and run `recover` with --stopped."));
    }

    private List<Integer> copied() {
        return analysis.nodes().stream().filter(NodeCopy::hasFolders).map(NodeCopy::id).filter(id -> !gone.contains(id)).toList();
    }

    private boolean wasRunning(int broker) {
        Liveness liveness = analysis.replicas().liveness(broker);
        return liveness == Liveness.RUNNING || liveness == Liveness.UNKNOWN && analysis.cluster().options().running();
    }
}
