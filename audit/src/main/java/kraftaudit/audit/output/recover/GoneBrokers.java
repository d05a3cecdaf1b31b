package kraftaudit.audit.output.recover;

import java.util.ArrayList;
import java.util.List;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.replay.plan.members.Ids;

/** The brokers of which the operator says that they never come back. */
final class GoneBrokers {
    private GoneBrokers() {
    }

    /** Refuses a request that contradicts itself or the copies. */
    static void check(Analysis analysis, Request request) throws RecoveryRefused {
        for (int id : request.gone()) {
            if (!Nodes.of(analysis).brokers().contains(id)) {
                throw RecoveryRefused.usage("--gone: the cluster has no broker " + id);
            }
            if (request.voters().stream().anyMatch(voter -> voter.id() == id)) {
                throw RecoveryRefused.usage("--gone: node " + id + " is also one of the new voters");
            }
            if (analysis.replicas().node(id).isPresent()) {
                throw RecoveryRefused.usage("--gone: there is a copy of node " + id + ", whose messages can still be saved");
            }
        }
    }

    /** Some actions without those brokers, and the steps that keep them out of the cluster. */
    static List<Action> leftOutOf(List<Action> actions, List<Integer> gone) {
        if (gone.isEmpty()) {
            return actions;
        }
        List<Action> left = new ArrayList<>();
        left.add(Action.of(Type.HOLD, gone, "Make sure that Kafka never starts from the old disks again. MESSAGES THAT NO OTHER "
            + "BROKER HAS ARE LOST.").about(Purpose.Simple.GONE));
        for (Action action : actions) {
            List<Integer> others = Ids.minus(action.nodes(), gone);
            if (action.nodes().isEmpty() || !others.isEmpty()) {
                left.add(action.on(others));
            }
        }
        left.add(Action.of(Type.FOLLOW_UP, "Reassign the replicas of " + Names.nodes("broker", gone) + " to other brokers. Until "
            + "then, a partition below min.insync.replicas refuses writes with acks=all, and one without any other replica stays "
            + "offline."));
        return left;
    }
}
