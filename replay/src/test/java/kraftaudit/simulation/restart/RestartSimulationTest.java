package kraftaudit.simulation.restart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class RestartSimulationTest {
    private static final int HISTORIES = 5_000;

    /** Only a node that cannot be copied may leave the cluster down; any other hold that does not end is a fault. */
    @Slow
    @Test
    void followingThePlanLosesNothingAndEndsInARunningCluster() {
        RestartCampaign.Summary summary = RestartCampaign.run(-HISTORIES / 2, HISTORIES);
        assertEquals(List.of(), summary.faults());
        assertEquals(EnumSet.allOf(Trial.Ending.class), summary.endings().keySet());
    }

    /** These traps need combinations of faults that are too rare for the histories above. */
    @ParameterizedTest
    @CsvSource({"8090, UNCOMMITTED_CHANGES_ARE_TRUSTED",
        "8872, LEADER_EPOCHS_ARE_NOT_COMPARED", "11174, UNSEEN_SHUTDOWN_IS_TRUSTED"})
    void theSimulationNoticesEachRareTrap(long seed, Canary canary) {
        assertEquals(Optional.empty(), new Trial(seed, Canary.NONE).run().fault());
        assertTrue(new Trial(seed, canary).run().fault().isPresent());
    }

    @Slow
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = {"NONE", "UNCOMMITTED_CHANGES_ARE_TRUSTED",
        "LEADER_EPOCHS_ARE_NOT_COMPARED", "UNSEEN_SHUTDOWN_IS_TRUSTED"})
    void theSimulationNoticesEachTrap(Canary canary) {
        assertTrue(LongStream.range(0, HISTORIES).anyMatch(seed -> new Trial(seed, canary).run().fault().isPresent()));
    }

    /** The other traps cost availability and no message, so they are the planner's to avoid. */
    @Slow
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = {"NONE", "ISR_HAS_A_BROKER_THAT_NEVER_RETURNS",
        "CHECKPOINT_BEYOND_THE_LOG_IS_IGNORED", "LEADER_EPOCHS_ARE_NOT_COMPARED"})
    void theGateRefusesEveryPlanThatTheSimulationFindsHarmful(Canary canary) {
        List<Long> passed = LongStream.range(0, HISTORIES / 10).boxed().filter(seed -> {
            Trial.Result result = new Trial(seed, canary).run();
            return !result.refused() && result.fault().filter(fault -> !fault.contains("offline")).isPresent();
        }).toList();
        assertEquals(List.of(), passed);
    }
}
