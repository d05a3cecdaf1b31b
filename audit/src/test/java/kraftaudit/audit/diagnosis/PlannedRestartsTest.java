package kraftaudit.audit.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import kraftaudit.simulation.restart.RestartCampaign;
import org.junit.jupiter.api.Test;

class PlannedRestartsTest {
    @Test
    void theMergedPlanLosesNothingAndEndsInARunningCluster() {
        assertEquals(List.of(), RestartCampaign.run(0, 3000, new PlannedRestarts()).faults());
    }
}
