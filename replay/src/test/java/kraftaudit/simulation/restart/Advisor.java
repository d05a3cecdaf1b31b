package kraftaudit.simulation.restart;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import kraftaudit.replay.account.nodes.NodeStates;
import kraftaudit.replay.plan.crash.ClusterAtEnd;
import kraftaudit.replay.plan.crash.Repair;
import kraftaudit.replay.plan.crash.RepairPlanner;
import kraftaudit.replay.plan.crash.Step;

/** What turns the copies into a plan. The tests of {@code audit} put the product's own planner here. */
public interface Advisor {
    /** Only the model's part: it starts every node that is down and not held. */
    Advisor MODEL = (states, copies, held) -> {
        Repair repair = RepairPlanner.plan(copies, List.of(), held);
        List<List<Step>> stages = new ArrayList<>(repair.stages());
        stages.add(copies.down().stream().filter(id -> !held.contains(id)).<Step>map(Step.Start::new).toList());
        return new Advice(repair, stages, states.unconfirmed());
    };

    /**
     * @param stages    what the numbered steps do, with the starts
     * @param toConfirm the brokers of which the operator has to check that they have kept running, if there is no quorum
     */
    record Advice(Repair repair, List<List<Step>> stages, List<Integer> toConfirm) {
    }

    /** @param held the nodes that something else keeps from starting */
    Advice advise(NodeStates states, ClusterAtEnd copies, Set<Integer> held);
}
