package kraftaudit.replay.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import kraftaudit.replay.account.nodes.Interval;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Breaks that need a text log. See {@link WrittenLineage} for the notation. */
class LoggedBreaksTest {

    @TempDir
    Path folder;

    /** In the copied log, controller 2 begins epoch 2 with offset 10 at second 110, and writes until second 160. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1: 20 commit 15 1                                   | RESTORE NONE TEXT_LOG 110..110 fork=10 kept=9 reached=15 settled
        1: 20 commit 15 1; 2: 30 commit 18 1                | RESTORE reached=18 nodes=123 recovery=false
        1: -20 commit 15 1                                  | breaks=0
        3: 20 commit 15 2, 108 start, 110 leads 2           | SPLIT
        2: 20 commit 15 2, 50 start, 52 leads 2             | SPLIT
        2: 20 commit 15 3, 108 start, 110 follows 2         | breaks=0
        3: 20 commit 10 2, 108 start, 111 commit 9 2        | breaks=0
        2: 5 commit 5 1, 20 commit 15 2, 21 commit 6 1, 108 start, 110 leads 2  | RESTORE reached=15
        2: 19 commit 12 2, 20 commit 15 2, 108 start, 110 leads 2               | RESTORE reached=15
        2: 20 commit 15 3, 99 start, 100 follows 1, 101 commit 5 1, 110 leads 2 | breaks=0
        2: 20 commit 15 2, 108 start, 110 leads 2 zoneless  | RESTORE_OR_WIPE ..
        2: 20 commit 15 3, 108 start, 110 follows 2 zoneless | breaks=0
        2: 20 voters 12, 21 voters 14, 50 start, 52 leads 1, 110 leads 2        | breaks=0
        1: 20 commit 10 1                                   | breaks=0
        1: 20 commit 15 1 forged                            | breaks=0
        1: 120 commit 15 1                                  | breaks=0
        2: 20 commit 15 2, 108 start, 110 leads 2           | RESTORE reached=15
        2: 20 commit 15 2, 108 oldstart, 110 leads 2        | RESTORE
        2: 20 commit 15 2, 110 leads 2                      | breaks=0
        2: 20 commit 15 2, 108 start, 110 leads 2 forged    | breaks=0
        2: 20 commit 15 3, 100 start, 101 follows 1, 110 leads 2 | RESTORE
        3: 20 commit 15 2, 108 start, 111 commit 11 2       | RESTORE reached=15
        3: 20 commit 15 2, 108 start, 115 commit 15 2       | breaks=0
        3: 120 commit 20 2, 130 start, 131 commit 11 2      | breaks=0
        3: 120 commit 20 2, 130 start, 131 follows 1        | breaks=0
        2: 20 voters 12, 21 voters 14, 108 start, 110 leads 2 | RESTORE reached=13
        2: 20 voters 12, 108 start, 110 leads 2             | breaks=0
        2: 20 voters 12, 21 voters 14 forged, 108 start, 110 leads 2     | breaks=0
        2: 20 voters 12, 21 voters 14, 30 cut 10, 108 start, 110 leads 2 | breaks=0
        2: 20 voters 12, 21 voters 14, 99 start, 100 cut 10, 110 leads 2 | breaks=0
        2: 20 voters 12, 21 voters 14, 50 start, 52 leads 2 | breaks=0
        1: -50 commit 30 4, -2 start, 0 leads 1             | WIPE 0..0 fork=0 reached=30 nodes=1
        3: 120 commit 20 2, 200 start, 201 leads 1          | RESTORE_OR_WIPE NONE 201..201 open
        3: 120 commit 20 2, 200 start, 201 follows 1        | RESTORE_OR_WIPE ONLY_ONE_NODE
        3: 120 commit 20 2, 200 start, 201 follows 2        | breaks=0
        3: 120 commit 20 2, 200 start, 201 leads 1; 1: 120 commit 20 2, 200 start, 202 follows 1 | NONE nodes=3
        3: 120 commit 20 2, 200 start, 201 leads 1; 1: 120 commit 20 2, 900 start, 902 leads 1   | breaks=2
        3: 120 commit 20 2, 130 start, 131 leads 1          | SPLIT NONE 131.. nodes=3 settled
        3: 120 commit 20 2, 130 start, 131 leads 1, 140 start, 141 follows 2    | SPLIT 131..141
        3: 120 commit 20 2, 130 start, 131 leads 1, 141 follows 2               | SPLIT 131..
        3: 120 commit 20 2, 130 start, 131 leads 1, 140 start, 141 follows 7    | SPLIT 131..
        3: 120 commit 20 2, 130 start, 131 leads 1, 140 commit 41 2             | SPLIT 131..140
        3: 120 commit 20 2, 130 start, 131 leads 1, 140 commit 39 2             | SPLIT 131..140
        3: 120 commit 20 2, 130 start, 131 leads 1, 140 commit 41 2 forged      | SPLIT 131..
        3: 120 commit 20 2, 130 start, 131 leads 1, 140 commit 30 2, 141 commit 50 2 | SPLIT 131..
        3: 120 commit 20 2, 130 start, 131 leads 1; 1: 120 commit 20 2, 130 start, 132 leads 1   | breaks=2
        """)
    void besideOneCapture(String lines, String expected) throws Exception {
        WrittenLineage.assertFacts(expected, WrittenLineage.of(folder, "D; wait 100; lead 2; noop 50", "123", lines));
    }

    /**
     * The same log includes its first and last moment. A leader may log its election up to 5 seconds from its record, and nodes
     * that go back less than 10 minutes apart show one restore.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1: 0 commit 15 1                                      | RESTORE
        2: 0 commit 15 2, 108 start, 110 leads 2              | RESTORE
        3: 0 commit 15 2, 108 start, 111 commit 11 2          | RESTORE
        2: 0 voters 12, 21 voters 14, 108 start, 110 leads 2  | RESTORE
        1: 110 commit 15 1                                    | breaks=0
        3: 110 commit 15 2, 111 start, 112 commit 11 2        | breaks=0
        2: 20 commit 15 2, 108 start, 115 leads 2             | RESTORE
        2: 20 commit 15 2, 108 start, 116 leads 2             | SPLIT
        2: 20 voters 12, 21 voters 14, 108 start, 115 leads 2 | RESTORE
        2: 20 voters 12, 21 voters 14, 108 start, 116 leads 2 | breaks=0
        3: 120 commit 20 2, 159 start, 160 leads 1            | SPLIT
        3: 120 commit 20 2, 159 start, 161 leads 1            | RESTORE_OR_WIPE
        3: 120 commit 20 2, 130 start, 131 leads 1, 140 start, 140 follows 2 | SPLIT 131..140
        3: 120 commit 20 2, 130 start, 131 leads 1, 160 commit 61 2          | SPLIT 131..160
        3: 120 commit 20 2, 200 start, 201 leads 1; 1: 120 commit 20 2, 799 start, 800 leads 1 | breaks=1
        3: 120 commit 20 2, 200 start, 201 leads 1; 1: 120 commit 20 2, 799 start, 801 leads 1 | breaks=2
        """)
    void atTheLimitsOfTime(String lines, String expected) throws Exception {
        besideOneCapture(lines, expected);
    }

    /** The copied log ends with the election at second 110, so it cannot place the line of node 3. */
    @ParameterizedTest
    @CsvSource({"112 follows 2", "112 leads 3"})
    void aNodeThatStartsJustAfterTheCopyShowsTheSameRestore(String line) throws Exception {
        WrittenLineage.assertFacts("breaks=1 NONE", WrittenLineage.of(folder, "D; wait 100; lead 2", "12",
            "1: 20 commit 15 1; 3: 30 commit 18 3, 111 start, " + line));
    }

    @Test
    void forgottenChangesAreNotReportedAgainAfterTheNextRestart() throws Exception {
        WrittenLineage.assertFacts("RESTORE fork=10", WrittenLineage.of(folder, "D; wait 99; lead 2; noop; lead 2; noop", "123",
            "2: 20 voters 14, 21 voters 16, 108 start, 109 leads 2, 110 start, 111 leads 3"));
    }

    @Test
    void aSegmentThatCanNoLongerBeReadCountsAsTheEndOfTheLog() throws Exception {
        LogPlaces places = new LogPlaces(WrittenLineage.of(folder, "D", "1", "").present().history());
        Files.delete(folder.resolve("node1/__cluster_metadata-0/00000000000000000000.log"));
        assertEquals(10, places.offsetAt(WrittenLineage.time(5)));
        assertEquals(-1, places.timeOf(5));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        D; wait 99; lead 2; noop; lead 3; noop       | 123 | 1: 20 commit 15 1, 110 commit 20 2 | breaks=2 fork=10 fork=12
        D; wait 99; lead 2; noop; lead 3; noop       | 123 | 2: 20 commit 15 2, 108 start, 109 leads 2 | RESTORE fork=10
        D; wait 99; lead 2; lead 3; noop             | 123 | 2: 20 commit 15 2, 108 start, 111 commit 12 3 | RESTORE fork=10
        D; wait 99; lead 2; lead 3; noop             | 123 | 3: 20 commit 15 4, 108 start, 110 leads 3     | RESTORE fork=10
        D; wait 99; epoch 9; noop; lead 2; noop      | 123 | 1: 20 commit 15 1                  | RESTORE recovery=true
        D; wait 99; lead 2                           | 2 cp=10:1 | 1: 20 commit 15 1            | breaks=0
        D; noop 50                                   | 123 | 3: 20 list 3 3                     | breaks=0
        S; static 3; lead 3; noop 50                 | 3   | 3: 20 list 7 3                     | breaks=0
        D; noop 50                   | 123 0-10 30-60 cp=30:1 | 3: 5 commit 5 1, 19 start, 20 leads 1 | RESTORE_OR_WIPE settled
        / D / wait 99; lead 1 + kraft 1 + voters 1; noop | 23 a; 1 b | 1: 5 commit 5 1, 98 start, 99 leads 1 | SPLIT
        D; wait 99; lead 2; lead 3; noop             | 123 | 1: 103 commit 15 2                 | RESTORE fork=10
        D; wait 99; lead 2; lead 3; noop             | 123 | 1: 104 commit 15 2                 | RESTORE fork=11
        S; static 3 4 5; lead 3 epoch 5; noop 5      | 345 | 1: 9 list 7 123                    | breaks=0
        S; static 3 4 5; lead 3 epoch 5; noop 5      | 345 | 1: 10 list 7 123                   | SPLIT
        """)
    void besideOtherLogs(String logs, String copies, String lines, String expected) throws Exception {
        WrittenLineage.assertFacts(expected, WrittenLineage.of(folder, logs, copies, lines));
    }

    @Test
    void aBreakWithoutATimeIsInEveryPeriod() throws Exception {
        Generation present = WrittenLineage.of(folder, "D", "123", "2: 5 commit 5 1, 19 start, 20 leads 1 zoneless").present();
        Break undated = Lineage.of(present.history(), present.logs()).breaks().get(0);
        assertEquals(-1, undated.time());
        assertTrue(undated.isIn(Interval.at(WrittenLineage.time(999))));
    }

    /** The copied log has only the epochs 1 and 5. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        3: 50 list 3 3                               | SPLIT ONLY_ONE_NODE 50.. nodes=3
        3: 50 list 3 123                             | breaks=0
        3: 5 list 1 3                                | breaks=0
        3: 500 list 6 3                              | breaks=0
        3: 5 commit 5 1, 50 list 3 3, 111 commit 11 5 | breaks=0
        3: 50 list 3 3, 60 gap, 111 commit 11 5      | SPLIT 50..111
        3: 50 list 3 3, 51 commit 9 4                | SPLIT
        3: 50 list 3 3, 60 list 4 3                  | SPLIT
        3: 50 list 3 3; 1: 20 commit 15 1            | RESTORE
        3: 5 list 3 3; 1: 20 commit 15 1             | breaks=2
        3: 120 list 6 3; 1: 20 commit 15 1           | breaks=2
        3: 9 list 3 3; 1: 20 commit 15 1             | breaks=2
        3: 110 list 6 3; 1: 20 commit 15 1           | breaks=2
        3: 160 list 6 3                              | SPLIT
        """)
    void aStaticLeaderWithItsOwnList(String lines, String expected) throws Exception {
        WrittenLineage.assertFacts(expected, WrittenLineage.of(folder, "S; wait 100; lead 2 epoch 5; noop 50", "123", lines));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''            | 1: 20 commit 25 1                                   | RESTORE EARLIER_COPIES 110..110 reached=25
        12-16 cp=12:2 | 2: 15 commit 15 2, 108 start, 110 leads 2           | RESTORE_OR_WIPE 110..110
        12-16 cp=12:2 | 3: 15 commit 15 3, 108 start, 110 follows 2         | RESTORE_OR_WIPE 20..112
        ''            | 2: 111 commit 11 2, 300 start, 301 leads 1          | breaks=2 110..110 301..301
        """)
    void aTextLogAddsToWhatTheCopiesShow(String held, String lines, String expected) throws Exception {
        WrittenLineage.assertFacts(expected,
            WrittenLineage.of(folder, CopiedBreaksTest.RESTORED, CopiedBreaksTest.TWO_DAYS + " " + held, lines));
    }

    /** The log went back to its state of second 9, and began again at second 110. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1: 9 commit 9 1, 15 commit 15 1, 100 start, 111 follows 2 | 9 15      | 9 100 111
        1: 2 start, 15 commit 15 1, 111 follows 2                 | 2 15      | 2 111
        1: 9 commit 9 1, 100 start, 108 commit 9 1                | 9         | 9 100 108
        1: 9 commit 9 1, 15 gap                                   | 9 15      | 9 15
        1: 100 start, 111 follows 2                               | ''        | 100 111
        4: 9 commit 9 1, 15 commit 15 1                           | 9 15      | ''
        4: 9 commit 9 1, 120 follows 2                            | 9         | 9 120
        """)
    void eachGenerationGetsItsOwnLines(String lines, String before, String after) throws Exception {
        Lineage lineage = WrittenLineage.of(folder, CopiedBreaksTest.RESTORED, CopiedBreaksTest.TWO_DAYS, lines);
        assertEquals(List.of(before, after), lineage.generations().stream().map(one -> one.logs().nodes().stream()
            .flatMap(node -> node.raftLines().stream()).map(line -> WrittenLineage.second(line.time().millis()))
            .collect(Collectors.joining(" "))).toList());
        assertEquals(before.isEmpty() ? List.of() : List.of(1),
            lineage.earlier().get(0).logs().nodes().stream().map(node -> node.processes().size()).toList());
    }

    /** Epoch 2 begins with offset 10 at second 110, and epoch 3 with offset 13. Observer 5 has kept the lost records. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1: 20 resigns 15 1                                             | RESTORE fork=10 reached=15 holders=5 settled
        1: 20 resigns 10 1                                             | breaks=0
        1: 0 leads 1, 120 resigns 15 1                                 | breaks=0
        5: 1 follows 1, 120 leaves 15 1                                | RESTORE
        5: 120 leaves 15 1                                             | breaks=0
        5: 1 follows 1, 110 follows 2, 110 leaves 15 1, 113 leaves 15 2 | RESTORE fork=10
        1: 20 resigns 15 1 zoneless                                    | breaks=0
        """)
    void aNodeLogsItsLastHighWatermarkWhenItLeavesAnEpoch(String lines, String expected) throws Exception {
        WrittenLineage.assertFacts(expected,
            WrittenLineage.of(folder, "D / noop 5 / wait 100; lead 2; noop 2; lead 3; noop 20", "5 a; 123 b", lines));
    }
}
