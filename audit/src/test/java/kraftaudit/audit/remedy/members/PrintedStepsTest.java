package kraftaudit.audit.remedy.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.replay.plan.members.Member;
import kraftaudit.replay.plan.members.Member.Disk;
import kraftaudit.replay.plan.members.Member.Log;
import kraftaudit.replay.plan.members.Member.Process;
import kraftaudit.replay.plan.members.Member.Role;
import kraftaudit.replay.plan.members.Move;
import kraftaudit.replay.plan.members.Quorum;
import kraftaudit.replay.plan.members.Quorum.Phase;
import kraftaudit.replay.plan.members.Route.Obstacle;
import org.junit.jupiter.api.Test;

class PrintedStepsTest {
    private static final List<Integer> VOTERS = List.of(1, 2, 3);
    private static final Quorum HEALTHY = new Quorum(true, Set.of(), Phase.LED, VOTERS, VOTERS, Optional.of(1), VOTERS.stream()
        .map(id -> new Member(id, Role.CONTROLLER, Process.RUNNING, Disk.OWN, Log.CAUGHT_UP, VOTERS, VOTERS, Set.of())).toList());
    private static final Action REMOVAL = Action.of(Type.ADMINISTER, "Remove controller 3.").about(new Purpose.Membership(
        Type.ADMINISTER, Optional.of(new Move(Move.Kind.REMOVE, List.of(3), List.of(), false, HEALTHY))));

    private static PrintedSteps check(Action... plan) {
        return PrintedSteps.check(Optional.of(HEALTHY), List.of(plan));
    }

    @Test
    void aStopByAnotherDiagnosisMakesASafeRemovalUnsafe() {
        assertEquals(Optional.empty(), check(REMOVAL).objection());
        assertEquals(Optional.of(ConcernWords.of(Obstacle.LOSES_LEADER)),
            check(Action.of(Type.STOP, List.of(2), ""), REMOVAL).objection());
    }

    @Test
    void aRestartAnnouncesTheOutageThatAnEarlierStepMakesOfIt() {
        Action restart = Action.restart(List.of(1, 2));

        assertEquals(restart, check(restart).actions().get(0));
        assertTrue(check(REMOVAL, restart).actions().get(1).text().endsWith(Action.OUTAGE));
    }
}
