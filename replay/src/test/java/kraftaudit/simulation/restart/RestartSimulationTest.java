package kraftaudit.simulation.restart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumSet;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class RestartSimulationTest {
    private static final int HISTORIES = 10_000;

    /** Only a node that cannot be copied may leave the cluster down; any other hold that does not end is a fault. */
    @Test
    void followingThePlanLosesNothingAndEndsInARunningCluster() {
        RestartCampaign.Summary summary = RestartCampaign.run(0, HISTORIES);
        assertEquals(List.of(), summary.faults());
        assertEquals(EnumSet.allOf(Trial.Ending.class), summary.endings().keySet());
    }

    /** Combinations of faults that are too rare for the histories above. */
    @ParameterizedTest(name = "{1}")
    @CsvSource({
        "84887, most voters have an unfit metadata log",
        "45358, only a folder that waits for deletion has an acknowledged message",
        "43707, the metadata has gone back and no replica is short",
        "106722, the complete replica that returns ends in a gap",
        "189915, the replica that returns is complete once a gap is cut from the one that is held back",
        "427624, every replica has a gap that another one can fill"})
    void rareHistoriesLoseNothingEither(long seed, String faults) {
        assertEquals(List.of(), RestartCampaign.run(seed, 1).faults(), faults);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void theSimulationNoticesEachTrap(Canary canary) {
        assertTrue(LongStream.range(0, HISTORIES).anyMatch(seed -> new Trial(seed, canary).run().fault().isPresent()));
    }

    /** The other traps cost availability and no message, so they are the planner's to avoid. */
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
