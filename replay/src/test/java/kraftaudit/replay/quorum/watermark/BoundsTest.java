package kraftaudit.replay.quorum.watermark;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.replay.quorum.watermark.Bounds.AtLeast;
import kraftaudit.replay.quorum.watermark.Bounds.AtMost;
import kraftaudit.replay.quorum.watermark.Bounds.Basis;
import kraftaudit.replay.quorum.watermark.Bounds.Reached;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The model, row by row. The log has 100 records, and the record at offset n was written at second n. The evidence is written as:
 *
 * <pre>
 * proof H T, line H T, ack H T                at least H by second T, or by the end
 * hold H T                                    at most H until second T, or to the end
 * timed FROM LAST [END]                       a leader's text log has no wait between two seconds; it got to that offset
 * term FROM LAST TIMEOUT [HELD]               a leader wrote from one second to another, which only gives an estimate
 * change OFFSET                               a voter change
 * </pre>
 */
class BoundsTest {
    private static final long LOG_END = 100;
    private static final Map<String, Basis> BASES = Map.of("proof", Basis.PROOF, "line", Basis.TEXT_LOG,
        "ack", Basis.ACKNOWLEDGEMENTS);

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        only the log end is known                    |                                  | 50  | 0..51
        a proof holds from its time on               | proof 10 20                      | 50  | 10..51 PROOF
        and not before                               | proof 10 20                      | 19  | 0..20
        a checkpoint has no time                     | proof 90 end                     | 99  | 0..100
        but counts at the end                        | proof 90 end                     | end | 90..100 PROOF
        the highest bound wins                       | proof 10 20; line 30 31          | 50  | 30..51 TEXT_LOG
        the stronger of two equal ones               | ack 30 31; proof 30 45           | 50  | 30..51 PROOF
        no bound exceeds the log                     | proof 10 20; line 80 30          | 50  | 10..51 PROOF
        a wait holds until its line                  | hold 40 60                       | 50  | 0..40
        and not for ever                             | hold 40 60                       | 60  | 0..61
        the lowest of two holds                      | hold 40 60; hold 45 70           | 50  | 0..40
        then the other                               | hold 40 60; hold 45 70           | 65  | 0..45
        stopped voters hold at any time              | hold 40 end                      | 50  | 0..40
        and at the end                               | hold 40 end; proof 10 20         | end | 10..40 PROOF
        a proof refutes a hold                       | hold 40 60; proof 41 55          | 50  | 0..51
        so does a line                               | hold 40 end; line 41 end         | end | 41..100 TEXT_LOG
        a later proof does not                       | hold 40 60; proof 41 61          | 50  | 0..40
        a hold refutes an acknowledgement            | hold 40 60; ack 41 45            | 70  | 0..71
        one that logged no wait trails by 2 s        | timed 0 99                       | 50  | 49..51 LOGGED_WAITS
        not before its text log begins               | timed 49 99                      | 50  | 0..51
        and not after it ends                        | timed 0 30                       | 50  | 29..51 LOGGED_WAITS
        no further than it is known to have got      | timed 0 99 30                    | 50  | 30..51 LOGGED_WAITS
        nothing if that is not beyond its election   | timed 30 99 30                   | 50  | 0..51
        no further than a hold                       | timed 0 99; hold 40 60           | 50  | 40..40 LOGGED_WAITS
        a voter change stops it                      | timed 0 99; change 20            | 50  | 20..51 LOGGED_WAITS
        until another bound passes that              | timed 0 99; change 20; ack 21 22 | 50  | 49..51 LOGGED_WAITS
        """)
    void theRangeAtATime(String rule, String evidence, String second, String expected) {
        Bounds.Range range = bounds(evidence).at(millis(second), millis(second), BoundsTest::logEnd);

        assertEquals(expected, range.atLeast() + ".." + range.atMost()
            + range.reaching(Math.max(1, range.atLeast())).map(bound -> " " + bound.restsOn()).orElse(""));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        a leader trails by three timeouts            | term 0 99 2                      | 50  | 45
        with any timeout                             | term 0 99 10                     | 50  | 21
        not before it has led for so long            | term 40 99 10                    | 69  | 0
        and not after its last write                 | term 0 30 2                      | 50  | 25
        its last records wait at the end too         | term 0 99 2                      | end | 94
        the next leader starts again                 | term 0 30 2; term 40 99 2        | 45  | 25
        and then takes over                          | term 0 30 2; term 40 99 2        | 46  | 41
        no further than a majority was copied        | term 0 99 2 30                   | 50  | 30
        no higher than the upper bound               | term 0 99 2; hold 40 60          | 50  | 40
        no lower than the lower bound                | term 0 99 2; line 49 50          | 50  | 49
        """)
    void theEstimateAtATime(String rule, String evidence, String second, long expected) {
        Estimate estimate = new Estimate(Arrays.stream(evidence.split("; ")).map(statement -> statement.split(" "))
            .filter(words -> words[0].equals("term")).map(words -> term(words, 3 * millis(words[3]), 4)).toList());
        Bounds.Range range = bounds(evidence).at(millis(second), millis(second), BoundsTest::logEnd);

        assertEquals(expected, estimate.at(millis(second), range, BoundsTest::logEnd));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        without evidence                             |                                  | OPEN
        a bound at its offset excludes it            | proof 40 45                      | OPEN
        one above it includes it                     | proof 41 45                      | COMMITTED by 45
        the earliest evidence dates it               | proof 41 70; line 50 52          | COMMITTED by 52
        it waited until the latest hold              | hold 40 50; hold 38 45; line 41 52 | COMMITTED after 50 by 52
        a hold above it says nothing                 | hold 41 end                      | OPEN
        a wait that has ended leaves it open         | hold 40 50                       | OPEN after 50
        one that lasts is a stall                    | hold 40 end                      | STALLED after end
        whatever the followers hold                  | hold 40 end; ack 41 end          | STALLED after end
        a text log without a wait does not commit it | timed 0 99; change 40            | OPEN
        """)
    void theChangeAtOffset40(String rule, String evidence, String expected) {
        Bounds bounds = bounds(evidence);

        assertEquals(expected, bounds.stateOf(40) + bounds.lastBelow(40).map(hold -> " after " + second(hold.until())).orElse("")
            + bounds.firstAbove(40).map(bound -> " by " + second(bound.time())).orElse(""));
    }

    @Test
    void aWrongClockWidensBothEnds() {
        Bounds.Range range = bounds("timed 0 99").at(millis("45"), millis("55"), BoundsTest::logEnd);

        assertEquals(List.of(44L, 56L), List.of(range.atLeast(), range.atMost()));
    }

    private static Bounds bounds(String evidence) {
        List<AtLeast> lower = new ArrayList<>();
        List<AtMost> upper = new ArrayList<>();
        List<Term> terms = new ArrayList<>();
        List<Long> changes = new ArrayList<>();
        for (String statement : evidence == null ? new String[0] : evidence.split("; ")) {
            String[] words = statement.split(" ");
            long offset = Long.parseLong(words[1]);
            switch (words[0]) {
                case "hold" -> upper.add(new AtMost(offset, millis(words[2]), Stall.Sign.LEADER_WAITED, Optional.empty()));
                case "timed" -> terms.add(term(words, 2000, 3));
                case "term" -> { }
                case "change" -> changes.add(offset);
                default -> lower.add(new Reached(offset, millis(words[2]), BASES.get(words[0])));
            }
        }
        return new Bounds(lower, upper, terms, changes);
    }

    private static Term term(String[] words, long lag, int placeOfEnd) {
        return new Term(Long.parseLong(words[1]), words.length > placeOfEnd ? Long.parseLong(words[placeOfEnd]) : LOG_END,
            millis(words[1]), millis(words[2]), lag, new Waits(List.of()));
    }

    private static long logEnd(long time) {
        return Math.min(LOG_END, time / 1000 + 1);
    }

    private static long millis(String second) {
        return second.equals("end") ? Bounds.END : Long.parseLong(second) * 1000;
    }

    private static String second(long millis) {
        return millis == Bounds.END ? "end" : Long.toString(millis / 1000);
    }
}
