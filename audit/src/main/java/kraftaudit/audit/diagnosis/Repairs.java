package kraftaudit.audit.diagnosis;

import java.util.ArrayList;
import java.util.List;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.advice.Action.Type;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.nodes.Nodes;
import kraftaudit.audit.repair.RepairActions;
import kraftaudit.audit.repair.RestartModel;
import kraftaudit.audit.replicas.BrokerCopy;
import kraftaudit.replay.crash.Repair;
import kraftaudit.replay.crash.RepairPlanner;
import kraftaudit.replay.crash.Step;

/**
 * The actions that the diagnoses ask for, with the repair that lets their starts lose nothing.
 *
 * @param repair {@link Repair#NONE} if no node is started, or a plain start is safe
 */
public record Repairs(List<Action> actions, Repair repair) {
    /** The repair comes last, because it depends on which nodes the other actions hold back and which folders they change. */
    public static Repairs of(Analysis analysis, List<Action> wanted) {
        Nodes nodes = Nodes.of(analysis);
        RestartModel model = Nodes.model(analysis);
        List<Action> plan = Planner.ordered(nodes, wanted);
        boolean startsAny = analysis.recovery().isPresent() || plan.stream().flatMap(action -> action.effects().stream())
            .anyMatch(step -> step instanceof Step.Start && model.cluster().down().contains(step.node()));
        Repair repair = !startsAny ? Repair.NONE : RepairPlanner.plan(model.cluster(),
            plan.stream().flatMap(action -> action.effects().stream()).toList(), Plan.heldBack(nodes, wanted));
        List<Action> actions = new ArrayList<>(wanted);
        // An empty disk must not be formatted yet, and a script would be out of date when the hold is lifted.
        List<Integer> held = repair.hold().map(Repair.Hold::held).orElse(List.of());
        actions.removeIf(action -> action.type().compareTo(Type.CHECK) > 0 && !action.nodes().isEmpty()
            && held.containsAll(action.nodes()) && (!action.tasks().isEmpty() || hasOnlyEmptyDisks(analysis, action.nodes())));
        actions.addAll(RepairActions.of(analysis, model, repair, nodes::name));
        return new Repairs(actions, repair);
    }

    private static boolean hasOnlyEmptyDisks(Analysis analysis, List<Integer> nodes) {
        return nodes.stream().anyMatch(id -> analysis.replicas().node(id).filter(BrokerCopy::isUnformatted).isPresent());
    }
}
