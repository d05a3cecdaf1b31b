package kraftaudit.replay.quorum.watermark;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import kraftaudit.replay.quorum.watermark.Waits.Wait;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A leader writes one record in each second, so that the record at offset 30 has the time 30 s. */
class WaitsTest {
    private static final Wait FROM_30_TO_60 = new Wait(30_000, 60_000);

    private static Term term(long firstSecond, long lastSecond, Wait... waits) {
        return new Term(firstSecond, 100, 1000 * firstSecond, 1000 * lastSecond, 6000, new Waits(List.of(waits)));
    }

    private static long lowerBound(long second, Term... terms) {
        return new Bounds(List.of(), List.of(), List.of(terms), List.of())
            .at(1000 * second, 1000 * second, time -> Math.min(100, time / 1000 + 1)).atLeast();
    }

    @ParameterizedTest
    @CsvSource({"30, 25", "40, 30", "59, 30", "60, 55"})
    void duringAWaitOnlyEarlierWritesCount(long second, long expected) {
        assertEquals(expected, lowerBound(second, term(0, 99, FROM_30_TO_60)));
    }

    @Test
    void aBacklogIsCommittedWaitByWait() {
        assertEquals(40, lowerBound(65, term(0, 99, FROM_30_TO_60, new Wait(40_000, 70_000))));
    }

    @Test
    void aWaitThatOutlastsItsTermNeverEnds() {
        assertEquals(30, lowerBound(90, term(0, 50, FROM_30_TO_60)));
    }

    @Test
    void whatAnEarlierTermShowedStillHolds() {
        assertEquals(15, lowerBound(50, term(0, 20), term(30, 99, FROM_30_TO_60)));
    }

    @ParameterizedTest
    @CsvSource({"20, 19", "50, 30", "70, 69", "95, 80"})
    void timedWritesReachAsFarAsTheirLeaderIsKnownToHaveCommitted(long second, long expected) {
        Term timed = new Term(0, 80, 0, 99_000, 2000, new Waits(List.of(FROM_30_TO_60)));
        assertEquals(expected, lowerBound(second, timed));
    }

    @Test
    void overlappingWaitsAreOneSpell() {
        Waits waits = new Waits(List.of(new Wait(40_000, 75_000), FROM_30_TO_60, new Wait(80_000, 83_000)));
        assertEquals(List.of(new Wait(30_000, 75_000), new Wait(80_000, 83_000)), waits.joined());
        assertEquals(35_000, waits.longestIn(waits.joined().get(0)));
    }
}
