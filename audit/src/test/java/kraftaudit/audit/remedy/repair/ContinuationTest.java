package kraftaudit.audit.remedy.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.remedy.repair.Continuation.Log;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContinuationTest {
    private static final Log BEST = new Log(true, 20, 100, 5, 0, offset -> offset % 10 == 0);

    @ParameterizedTest
    @CsvSource(textBlock = """
        # readable, end, epoch, checkpoint, divergence, overtaken, common part, refusal
        true,  100, 5,    100, ,   false, 100,
        true,  120, 4,    0,   80, false, 80,
        true,  90,  1005, 0,   80, true,  80,
        false, 80,  5,    0,   ,   false, 80,  DAMAGED
        true,  110, 5,    0,   ,   false, 100, ENDS_LATER
        true,  90,  6,    0,   80, false, 80,  ENDS_LATER
        true,  90,  4,    90,  80, false, 80,  CHECKPOINT_BEYOND
        true,  20,  4,    0,   ,   false, 20,  NO_OVERLAP
        true,  85,  5,    0,   ,   false, 85,  WITHIN_BATCH
        """)
    void eachRefusalHasItsOwnReason(boolean readable, long end, int epoch, long checkpoint, Long divergence, boolean overtaken,
        long common, Continuation.Refusal refusal) {
        Log voter = new Log(readable, 0, end, epoch, checkpoint, offset -> true);
        OptionalLong diverges = divergence == null ? OptionalLong.empty() : OptionalLong.of(divergence);
        assertEquals(new Continuation(common, Optional.ofNullable(refusal)), Continuation.of(voter, BEST, diverges, overtaken));
    }
}
