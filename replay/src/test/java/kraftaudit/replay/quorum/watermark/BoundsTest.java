package kraftaudit.replay.quorum.watermark;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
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
 * proof H T, line H T, ack H T, timeout H T   at least H by second T, or by the end
 * hold H T                                    at most H until second T, or to the end
 * term FROM LAST TIMEOUT [LONGEST [HELD]]     a leader wrote from one second to another; the only voter has the timeout 0
 * change OFFSET                               a voter change
 * </pre>
 */
class BoundsTest {
    private static final long LOG_END = 100;
    private static final Map<String, Basis> BASES = Map.of("proof", Basis.PROOF, "line", Basis.TEXT_LOG,
        "ack", Basis.ACKNOWLEDGEMENTS, "timeout", Basis.FETCH_TIMEOUT);

    /** The leader wrote offset 30 at second 30, and then froze until second 90. */
    @ParameterizedTest
    @CsvSource({"term 0 99 0", "term 0 99 2"})
    void aRecordDoesNotCountBeforeItsLeaderHasWrittenAnother(String evidence) {
        Bounds.Range range = bounds(evidence).at(millis("80"), millis("80"), time -> Math.min(31, logEnd(time)));

        assertEquals(30, range.atLeast());
    }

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
        and a timeout                                | hold 40 60; timeout 41 43        | 70  | 0..71
        a leader trails by three timeouts            | term 0 99 2                      | 50  | 45..51 FETCH_TIMEOUT
        with any timeout                             | term 0 99 10                     | 50  | 21..51 FETCH_TIMEOUT
        not before it has led for so long            | term 40 99 10                    | 69  | 0..70
        and not after its last write                 | term 0 30 2                      | 50  | 25..51 FETCH_TIMEOUT
        its last records wait at the end too         | term 0 99 2                      | end | 94..100 FETCH_TIMEOUT
        an assumed timeout counts while it goes on   | term 0 99 2 10                   | 50  | 45..51 FETCH_TIMEOUT
        but not shortly before it stops              | term 0 99 2 10                   | 98  | 70..99 FETCH_TIMEOUT
        the next leader starts again                 | term 0 30 2; term 40 99 2        | 45  | 25..46 FETCH_TIMEOUT
        and then takes over                          | term 0 30 2; term 40 99 2        | 46  | 41..47 FETCH_TIMEOUT
        no further than a majority was copied        | term 0 99 2 2 30                 | 50  | 30..51 FETCH_TIMEOUT
        nothing if they lack its first record        | term 30 99 2 2 30                | 50  | 0..51
        no further than a hold                       | term 0 99 2; hold 40 60          | 50  | 40..40 FETCH_TIMEOUT
        a voter change stops it                      | term 0 99 2; change 20           | 50  | 20..51 FETCH_TIMEOUT
        until another bound passes that              | term 0 99 2; change 20; ack 21 22 | 50 | 45..51 FETCH_TIMEOUT
        the only voter just flushes                  | term 0 99 0                      | 50  | 49..51 ACKNOWLEDGEMENTS
        """)
    void theRangeAtATime(String rule, String evidence, String second, String expected) {
        Bounds.Range range = bounds(evidence).at(millis(second), millis(second), BoundsTest::logEnd);

        assertEquals(expected, range.atLeast() + ".." + range.atMost()
            + range.reaching(Math.max(1, range.atLeast())).map(bound -> " " + bound.restsOn()).orElse(""));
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
        a leader that keeps writing does not commit it | term 0 99 2; change 40         | OPEN
        """)
    void theChangeAtOffset40(String rule, String evidence, String expected) {
        Bounds bounds = bounds(evidence);

        assertEquals(expected, bounds.stateOf(40) + bounds.lastBelow(40).map(hold -> " after " + second(hold.until())).orElse("")
            + bounds.firstAbove(40).map(bound -> " by " + second(bound.time())).orElse(""));
    }

    @Test
    void aWrongClockWidensBothEnds() {
        Bounds.Range range = bounds("term 0 99 2").at(millis("45"), millis("55"), BoundsTest::logEnd);

        assertEquals(List.of(40L, 56L), List.of(range.atLeast(), range.atMost()));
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
                case "term" -> terms.add(term(offset, words));
                case "change" -> changes.add(offset);
                default -> lower.add(new Reached(offset, millis(words[2]), BASES.get(words[0])));
            }
        }
        return new Bounds(lower, upper, terms, changes);
    }

    private static Term term(long offset, String[] words) {
        boolean isAlone = millis(words[3]) == 0;
        return new Term(isAlone ? Term.Kind.ONLY_VOTER : Term.Kind.FETCHING, offset,
            words.length > 5 ? Long.parseLong(words[5]) : LOG_END, millis(words[1]), millis(words[2]),
            isAlone ? 2000 : 3 * millis(words[3]), isAlone ? 2000 : 3 * millis(words[Math.min(4, words.length - 1)]),
                    new Waits(List.of()));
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
