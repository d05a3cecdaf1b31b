package kraftaudit.audit.answers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Moments in a log that ends at offset 118 and 2026-11-29T20:06:30.946Z; its batch at offset 67 was written at 20:06:12.764. */
class MomentTest {
    private static CaptureHistory history;

    @BeforeAll
    static void load() throws Exception {
        history = CaptureLoader.load(List.of(Samples.folder("reconfiguration")), Pipe.Settings.defaults()).clusters().get(0);
    }

    @ParameterizedTest
    @CsvSource({"67, 67, 67", "0, 0, 0", "end, 118, 118", "END, 118, 118",
        "2026-11-29T20:06:12.764Z, 74, 67", "2026-11-29T20:06:12.763Z, 67, 67", "2026-11-29T21:06:12.764+01:00, 74, 67",
        "2026-11-29 20:06:12.764, 74, 67", "20:06:12.764, 74, 67", "20:06:12.764Z, 74, 67",
        "2026-11-29, 0, 0", "2026-11-30, 118, 118", "-1d, 0, 0", "2027-01-01T00:00Z, 118, 118"})
    void isAHighWatermark(String given, long highWatermark, long firstOffset) throws IOException {
        assertEquals(highWatermark, Moment.parse(given).highWatermark(history));
        assertEquals(firstOffset, Moment.parse(given).firstOffset(history));
    }

    @Test
    void aTimeBeforeTheEndCountsFromTheLastRecord() throws IOException {
        long tenSecondsBefore = Moment.parse("-10s").highWatermark(history);
        assertTrue(tenSecondsBefore > 76 && tenSecondsBefore < 118, "at " + tenSecondsBefore);
    }

    /** If a log ends at 01:30, then 23:50 means the day before. */
    @ParameterizedTest
    @CsvSource({"23:50, 2026-12-01T23:50:00Z", "01:10, 2026-12-02T01:10:00Z", "01:40, 2026-12-02T01:40:00Z"})
    void aTimeOfDayIsTheOneNearestToTheEnd(String given, Instant meant) {
        assertEquals(meant, Moment.parse(given).time(Instant.parse("2026-12-02T01:30:00Z")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"now", "", "-5", "-5x", "25:00", "1.5", "99999999999999999999", "2026-13-01", "-999999999d9"})
    void anythingElseIsRefusedInOneSentence(String given) {
        String message = assertThrows(IllegalArgumentException.class, () -> Moment.parse(given)).getMessage();
        assertEquals("expected an offset, a time (2026-12-01T02:13Z, 02:13, -15m) or 'end', got '" + given + "'", message);
    }
}
