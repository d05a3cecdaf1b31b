package kraftaudit.audit.verdict.diagnosis;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.remedy.members.PrintedSteps;
import kraftaudit.replay.plan.crash.ClusterAtEnd;
import kraftaudit.replay.plan.crash.Gate;
import kraftaudit.replay.plan.crash.Loss;
import kraftaudit.replay.plan.members.Quorum;

/**
 * Puts a plan through the crash gate and the invariants of the quorum, after all merging and dropping of actions. One that fails
 * becomes a hold.
 */
final class CheckedPlan {
    private CheckedPlan() {
    }

    static List<Action> of(Nodes nodes, ClusterAtEnd cluster, Optional<Quorum> quorum, List<Action> wanted) {
        List<Action> plan = Planner.ordered(nodes, wanted);
        Optional<Gate.Objection> objection = Gate.check(cluster, plan.stream().map(action -> action.effects().stream()
            .filter(step -> cluster.nodes().containsKey(step.node())).toList()).toList());
        PrintedSteps printed = PrintedSteps.check(quorum, plan);
        Optional<Action> hold = objection.map(found -> hold(nodes, found)).or(() -> printed.objection().map(CheckedPlan::hold));
        if (hold.isEmpty()) {
            return printed.actions();
        }
        List<Action> harmless = wanted.stream().filter(action -> action.type().isHarmless()).toList();
        return Planner.ordered(nodes, Stream.concat(hold.stream(), harmless.stream()).toList());
    }

    private static Action hold(String objection) {
        return Action.of(Type.HOLD, "Do not start any node that is down, and change no voter. The steps for these problems are "
            + "not safe together, because " + objection + ". Correct the reported settings without restarting Kafka, and "
            + "repeat the audit with new copies.");
    }

    private static Action hold(Nodes nodes, Gate.Objection objection) {
        String partitions = Names.partitions(objection.losses().stream().map(Loss::partition));
        List<Integer> brokers = objection.losses().stream().map(Loss::broker).distinct().sorted().toList();
        String reason = switch (objection.flaw()) {
            case LOSES -> "the steps that were found could lose messages of " + partitions;
            case UNSAFE_HALFWAY -> "the steps that were found could lose messages of " + partitions + " if they were interrupted";
            case WORSE_THAN_PLAIN_START -> "the steps that were found could leave fewer messages in a topic than a plain start";
            case UNSETTLED -> "the controllers disagree about the last changes of leaders";
            case STAYS_BLOCKED -> "an earlier repair still blocks a controller";
            case SPLITS_QUORUM -> "the steps that were found could split the quorum";
        };
        String copies = brokers.isEmpty() ? "every controller" : "every node, and above all of " + nodes.name(brokers);
        return Action.of(Type.HOLD, "Do not start any node that is down: " + reason + ". Stop all nodes, and repeat this with "
            + "the whole "
            + "log directories of " + copies + ". If the answer stays the same, keep those copies as a backup before you start "
            + "any node.").tool("plan", "--stopped");
    }
}
