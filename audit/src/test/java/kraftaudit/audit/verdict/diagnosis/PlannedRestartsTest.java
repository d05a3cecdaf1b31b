package kraftaudit.audit.verdict.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.repair.RepairSteps;
import kraftaudit.replay.plan.crash.ClusterAtEnd;
import kraftaudit.replay.plan.crash.Repair;
import kraftaudit.replay.plan.crash.RepairBatch;
import kraftaudit.replay.plan.crash.Step;
import kraftaudit.simulation.restart.RestartCampaign;
import kraftaudit.written.Sampled;
import kraftaudit.written.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlannedRestartsTest {
    @Sampled
    @Test
    void theMergedPlanLosesNothingAndEndsInARunningCluster() {
        long first = Sweep.seed(-1500);
        assertEquals(List.of(), RestartCampaign.run(first, Sweep.of(3000), new PlannedRestarts()).faults());
    }

    /**
     * In these histories a voter has come back unnoticed: with an empty disk, while the plan starts only a broker, while a dead
     * broker is held, and as a broker that is then stopped.
     */
    @ParameterizedTest
    @ValueSource(longs = {5054948, 5077334, 5156641, 5587551, 5593080})
    void aQuorumThatReturnsByItselfLosesNothing(long seed) {
        assertEquals(List.of(), RestartCampaign.run(seed, 1, new PlannedRestarts()).faults());
    }

    /** The release checks a saved folder again, and would refuse if another call had moved its segments. */
    @Test
    void aFolderIsSavedInTheStepThatCutsIt() {
        List<Step> both = List.of(new Step.Cut(1, "a-0", "a-0", 24), new Step.Save(1, "a-0", "a-0", 21));
        Repair repair = new Repair(RepairBatch.NONE, List.of(7), List.of(), both, List.of(), List.of(), Optional.empty());
        List<Action> actions = new RepairSteps(ClusterAtEnd.UNKNOWN, repair, new PlannedRestarts()).of(List.of(), false);
        assertEquals(List.of(both),
            actions.stream().filter(step -> step.type() == Action.Type.SAVE).map(Action::effects).toList());
    }

    /** Retention has emptied a log, or compaction and the crash have left gaps in different replicas. */
    @ParameterizedTest
    @ValueSource(longs = {-6079, -37213, -55858, -60369, -66304, -86793, -892420})
    void whatKafkaHasRemovedDoesNotMisleadTheElection(long seed) {
        assertEquals(List.of(), RestartCampaign.run(seed, 1, new PlannedRestarts()).faults());
    }

    /** The unclean leader and the former one both lack acknowledged messages, which a folder that awaits deletion still has. */
    @Test
    void whatOnlyALeftoverFolderHasOfTheOldBranchIsSaved() {
        assertEquals(List.of(), RestartCampaign.run(464239, 1, new PlannedRestarts()).faults());
    }

    /** The only broker that is down is held, and the others have gone on without some of its messages. */
    @ParameterizedTest
    @ValueSource(longs = {5383361, 5389212, 5529417, 5714175, 5996713})
    void whatOnlyAHeldBrokerHasIsSaved(long seed) {
        assertEquals(List.of(), RestartCampaign.run(seed, 1, new PlannedRestarts()).faults());
    }
}
