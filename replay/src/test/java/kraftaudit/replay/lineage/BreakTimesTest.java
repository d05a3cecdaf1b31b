package kraftaudit.replay.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import kraftaudit.replay.account.nodes.Interval;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a break is dated. Times are in milliseconds. */
class BreakTimesTest {

    private static Break at(long time, Break.Kind kind, Break.Basis basis) {
        return new Break(kind, Break.Doubt.NONE, basis, Interval.at(time), Optional.of(new Break.Fork(0, -1, false)), 0,
            List.of(), List.of(), List.of());
    }

    @ParameterizedTest
    @CsvSource({"RESTORE, 8000", "WIPE, 7000"})
    void thePeriodAfterABreakBeginsOnAWholeSecond(Break.Kind kind, long expected) {
        assertEquals(expected, at(7300, kind, Break.Basis.TEXT_LOG).firstSecondAfter());
    }

    @ParameterizedTest
    @CsvSource({"RESTORE, 7000", "SPLIT, 5000"})
    void aTextLogDatesASplitButNotARestoreWhoseFirstRecordWasCopied(Break.Kind kind, long expected) {
        Break copied = at(7000, kind, Break.Basis.EARLIER_COPIES);
        assertEquals(expected, copied.confirmedBy(at(5000, kind, Break.Basis.TEXT_LOG)).time());
    }
}
