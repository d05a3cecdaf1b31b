package kraftaudit.audit.verdict.diagnosis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.remedy.Task;
import kraftaudit.audit.remedy.repair.RepairSteps;
import kraftaudit.audit.remedy.repair.RepairSteps.OnController;
import kraftaudit.replay.account.nodes.NodeStates;
import kraftaudit.replay.account.nodes.QuorumAtEnd;
import kraftaudit.replay.plan.crash.ClusterAtEnd;
import kraftaudit.replay.plan.crash.Repair;
import kraftaudit.replay.plan.crash.Stakes;
import kraftaudit.replay.plan.crash.Step;
import kraftaudit.simulation.restart.Advisor;
import kraftaudit.simulation.restart.RestartCampaign;

/**
 * Gives the simulation of restarts the product's own planner, which merges, orders and drops the steps, and its gate.
 */
public final class PlannedRestarts implements Advisor, RepairSteps.Calls {
    /** Takes the first seed and the number of histories. */
    public static void main(String[] args) {
        RestartCampaign.report(args, new PlannedRestarts());
    }

    @Override
    public Advice advise(NodeStates states, ClusterAtEnd copies, Set<Integer> held) {
        Nodes nodes = nodes(states, copies);
        // The rules about health ask for the start of every node that is down, and those about a crash to wait for the plan.
        List<Action> asked = new ArrayList<>(List.of(Action.start(copies.down())));
        if (!Stakes.of(copies, List.of()).isEmpty()) {
            asked.add(Action.keepDown(copies.down()));
        }
        held.forEach(node -> asked.add(Action.of(Type.HOLD, List.of(node), "Leave it stopped.")));
        Repairs repairs = Repairs.of(nodes, copies, false, List.of(), asked,
            (repair, others) -> new RepairSteps(copies, repair, this).of(others, false));
        if (repairs.repair().hold().isPresent()) {
            return new Advice(repairs.repair(), List.of(), List.of());
        }
        return new Advice(repairs.repair(),
            CheckedPlan.of(nodes, copies, Optional.empty(), repairs.actions()).stream().map(Action::effects).toList(),
            repairs.toConfirm());
    }

    private static Nodes nodes(NodeStates states, ClusterAtEnd copies) {
        List<Integer> all = List.copyOf(copies.nodes().keySet());
        List<Integer> brokers = copies.partitions().stream().flatMap(partition -> partition.leadership().replicas().stream())
            .distinct().toList();
        QuorumAtEnd quorum = QuorumAtEnd.of(copies.voters().stream()
            .map(id -> new QuorumAtEnd.Voter(id, states.liveness(id), false, false, false)).toList(), List.of(), List.of(), 1);
        return new Nodes(quorum, brokers, all, all.stream().collect(Collectors.toMap(id -> id, states::liveness)), List.of(),
            brokers.stream().filter(id -> states.signs(id).isPresent()).toList(), copies.voters(), states.unconfirmed());
    }

    private static Task task(int node, String subject, List<Step> effects) {
        return new Task(List.of(subject + node)).causing(effects).withReceipt(node, subject + node);
    }

    @Override
    public List<OnController> onControllers(Repair repair) {
        return repair.blocked().stream().map(node -> new OnController(task(node, "install", repair.onController(node)),
            task(node, "release", List.of(new Step.Release(node))))).toList();
    }

    @Override
    public List<Task> rescue(List<Step> rescues) {
        return rescues.stream().map(step -> task(step.node(), "rescue", List.of(step))).toList();
    }

    @Override
    public List<Task> replicas(Repair repair, List<Step> edits) {
        return List.of();
    }
}
