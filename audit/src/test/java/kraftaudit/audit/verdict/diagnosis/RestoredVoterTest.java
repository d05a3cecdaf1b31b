package kraftaudit.audit.verdict.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.remedy.Action;
import kraftaudit.replay.account.nodes.QuorumAtEnd;
import kraftaudit.replay.plan.crash.Liveness;
import org.junit.jupiter.api.Test;

/** A voter with an older disk has forgotten what it acknowledged, so its vote must not decide an election. */
class RestoredVoterTest {
    private static List<String> plan(List<Integer> restored) {
        List<Integer> all = List.of(1, 2, 3);
        Nodes nodes = new Nodes(new QuorumAtEnd(all, all, List.of(), restored, 0, 0, List.of(), List.of()), List.of(), all,
            Map.of(1, Liveness.STOPPED, 2, Liveness.STOPPED, 3, Liveness.OLDER_DISK), List.of(), List.of(), List.of(),
            List.of());
        return Planner.ordered(nodes, List.of(Action.start(all))).stream().map(step -> step.type() + " " + step.nodes()).toList();
    }

    @Test
    void itStartsOnceTheOthersHaveALeader() {
        assertEquals(List.of("START [1, 2]", "WAIT []", "START_LAST [3]"), plan(List.of(3)));
    }

    @Test
    void thePlanDoesNotWaitForALeaderThatCannotCome() {
        assertEquals(List.of("START [1, 2, 3]"), plan(List.of(2, 3)));
    }
}
