package kraftaudit.audit.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import kraftaudit.simulation.restart.RestartCampaign;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlannedRestartsTest {
    @Test
    void theMergedPlanLosesNothingAndEndsInARunningCluster() {
        assertEquals(List.of(), RestartCampaign.run(-1500, 3000, new PlannedRestarts()).faults());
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

    /** Retention has emptied a log, or compaction and the crash have left gaps in different replicas. */
    @ParameterizedTest
    @ValueSource(longs = {-6079, -37213, -55858, -60369, -66304, -86793})
    void whatKafkaHasRemovedDoesNotMisleadTheElection(long seed) {
        assertEquals(List.of(), RestartCampaign.run(seed, 1, new PlannedRestarts()).faults());
    }

    /** The only broker that is down is held, and the others have gone on without some of its messages. */
    @ParameterizedTest
    @ValueSource(longs = {5383361, 5389212, 5529417, 5714175, 5996713})
    void whatOnlyAHeldBrokerHasIsSaved(long seed) {
        assertEquals(List.of(), RestartCampaign.run(seed, 1, new PlannedRestarts()).faults());
    }
}
