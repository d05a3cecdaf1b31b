package kraftaudit.replay.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignsTest {
    private static final List<Boolean> EITHER = List.of(true, false);
    @ParameterizedTest
    @CsvSource({"SHOWN, RESTORE", "EXCLUDED, WIPE", "UNKNOWN, RESTORE_OR_WIPE"})
    void onlyTheSameMachinesOneAfterTheOtherAreASuccession(Signs.CommonPast past, Break.Kind succession) {
        for (boolean disks : EITHER) {
            assertEquals(succession, new Signs(Signs.Timing.IN_TURN, true, false, disks, past).kind());
            boolean isLeftover = disks && past == Signs.CommonPast.EXCLUDED;
            assertEquals(isLeftover ? Break.Kind.LEFTOVER : Break.Kind.CLONE,
                new Signs(Signs.Timing.IN_TURN, true, true, disks, past).kind());
            for (boolean addresses : EITHER) {
                assertEquals(isLeftover ? Break.Kind.LEFTOVER : Break.Kind.SPLIT,
                    new Signs(Signs.Timing.IN_TURN, false, addresses, disks, past).kind());
                assertEquals(Break.Kind.CLONE, new Signs(Signs.Timing.AT_ONCE, true, addresses, disks, past).kind());
                assertEquals(Break.Kind.SPLIT, new Signs(Signs.Timing.AT_ONCE, false, addresses, disks, past).kind());
                assertEquals(Break.Kind.INTERLUDE, new Signs(Signs.Timing.RECOVERED, true, addresses, disks, past).kind());
                assertEquals(Break.Kind.SPLIT, new Signs(Signs.Timing.RECOVERED, false, addresses, disks, past).kind());
            }
        }
    }
}
