package kraftaudit.audit.verdict.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.remedy.Task;
import kraftaudit.audit.remedy.repair.Planned;
import kraftaudit.replay.account.nodes.QuorumAtEnd;
import kraftaudit.replay.plan.crash.Liveness;
import kraftaudit.replay.plan.crash.Step;
import kraftaudit.written.Captures;
import org.junit.jupiter.api.Test;

class PlannerTest {
    private static final List<Integer> ALL = List.of(1, 2, 3);
    private static final Nodes STOPPED = new Nodes(QuorumAtEnd.of(ALL.stream()
        .map(id -> new QuorumAtEnd.Voter(id, Liveness.STOPPED_CLEANLY, false, false, false)).toList(), List.of(), List.of(), 1),
        ALL, ALL, ALL.stream().collect(Collectors.toMap(id -> id, id -> Liveness.STOPPED_CLEANLY)), List.of(), ALL, ALL,
        List.of());

    private static Action repair(int node, String text) {
        return Action.of(Type.REPAIR_FILES, List.of(node), text).with(new Task(List.of("edit " + node)));
    }

    private static List<List<Integer>> nodesOf(Type type, Action... actions) {
        return Repeats.folded(Planner.ordered(STOPPED, List.of(actions))).stream().filter(action -> action.type() == type)
            .map(Action::nodes).toList();
    }

    @Test
    void changesAreMergedByPurposeWhateverTheirWords() {
        assertEquals(List.of(List.of(1), List.of(2)), nodesOf(Type.REPAIR_FILES, repair(1, "Same."), repair(2, "Same.")));
        assertEquals(List.of(List.of(1, 2)), nodesOf(Type.REPAIR_FILES, repair(1, "One.").about(Purpose.Simple.STALE_INDEXES),
            repair(2, "Other.").about(Purpose.Simple.STALE_INDEXES)));
    }

    @Test
    void taskThatTwoFindingsAskForIsDoneOnce() {
        assertEquals(List.of(List.of(1)), nodesOf(Type.REPAIR_FILES, repair(1, "One."), repair(1, "Other.")));
    }

    @Test
    void aNodeThatRestartsForOneReasonDoesNotRestartAgain() {
        Action forDirectory = Action.of(Type.RESTART, List.of(2), "Use the disk.").about(Purpose.Simple.FAILED_DIRECTORY);
        assertEquals(List.of(List.of(1), List.of(2)), nodesOf(Type.RESTART, Action.restart(List.of(1, 2)), forDirectory));
    }

    @Test
    void aRestartThatMayBeSkippedStandsInForNoOther() {
        Action unlessDone = Action.of(Type.RESTART, List.of(2), "Unless it was.").about(Purpose.Simple.MISSED_VOTERS);
        assertEquals(List.of(List.of(2), List.of(2)), nodesOf(Type.RESTART, Action.restart(List.of(2)), unlessDone));
    }

    @Test
    void followUpThatRestartsNodesIsAStartLikeAnyOther() {
        Action unnamed = Action.of(Type.FOLLOW_UP, "Restart them.").about(Purpose.Simple.MIGRATION);
        Action restart = unnamed.on(List.of(2));
        assertEquals(List.of(new Step.Start(2)), restart.effects());
        assertEquals(List.of(List.of(2)), nodesOf(Type.FOLLOW_UP, restart, Action.of(Type.HOLD, List.of(3), "Wait.")));
        assertEquals(List.of(), nodesOf(Type.FOLLOW_UP, restart, Action.of(Type.HOLD, List.of(2), "Wait.")));
        assertEquals(List.of(), nodesOf(Type.FOLLOW_UP, unnamed, Action.of(Type.HOLD, List.of(3), "Wait.")));
    }

    @Test
    void theGateSeesTheRestartsOfAMigrationAndOfAWrongCheckpoint() throws Exception {
        assertEquals(List.of(new Step.Start(11), new Step.Start(12)),
            Planned.of(Captures.folder("migration-2-dual-write")).effects(Step.Start.class));
        assertEquals(List.of(new Step.Start(8)),
            Planned.of(Captures.folder("migration-not-enabled")).effects(Step.Start.class));
        Planned checkpoint = Planned.of(Path.of("../samples/wrong-checkpoint"));
        assertEquals(List.of(Type.SHUT_DOWN, Type.REPAIR_FILES, Type.RESTART), checkpoint.types());
        assertEquals(List.of(new Step.Start(1)), checkpoint.effects(Step.Start.class));
    }

    @Test
    void voterThatHasLostItsVoteStartsAfterTheElection() {
        Action lost = repair(2, "Move it.").about(Purpose.Simple.QUORUM_STATE);
        assertEquals(List.of(List.of(1, 3)), nodesOf(Type.START, lost, Action.start(ALL)));
        assertEquals(List.of(List.of(2)), nodesOf(Type.START_LAST, lost, Action.start(ALL)));
    }

    @Test
    void votersThatTheElectionNeedsDoNotWaitForIt() {
        Action lost = Action.of(Type.CHECK, List.of(2, 3), "Look for it.").about(Purpose.Simple.QUORUM_STATE);
        assertEquals(List.of(ALL), nodesOf(Type.START, lost, Action.start(ALL)));
    }
}
