package kraftaudit.replay.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.replay.account.nodes.Interval;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Breaks that the copies show by themselves. Each row says what was written, what was copied, and what must be concluded. */
class CopiedBreaksTest {

    static final String RESTORED = "D / noop 10 / wait 100; lead 2; noop 5";
    static final String TWO_DAYS = "123 a in=day1; 123 b in=day2";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        123 a in=day1; 123 b in=day2         | RESTORE NONE EARLIER_COPIES 110..110 fork=10 kept=9 reached=20 nodes=123
        123 a in=day1; 123 b in=day2         | holders= recovery=false settled copies=3
        12 a in=day1; 3 in=day1; 123 b in=day2 | RESTORE copies=4
        123 a in=day1; 1235 b in=day2        | RESTORE nodes=123
        1 a in=day1; 123 b in=day2           | breaks=0
        14 a state=-1:2 in=day1; 123 b in=day2 | breaks=0
        1 a state=-1:2 in=day1; 2 a 0-15 state=-1:2 in=day1; 123 b in=day2 | RESTORE reached=15
        1 a state=-1:2; 2 a disk=2:2 state=-1:2; 3 b | breaks=0
        2 a state=-1:2; 13 b                 | RESTORE fork=10 reached=18 holders=2
        2 a 0-13 state=-1:2; 13 b            | RESTORE fork=10 reached=11 holders=2
        2 a 0-12 state=-1:2; 13 b            | breaks=0
        2 a state=-1:2 in=one; 2 a state=-1:2 in=two; 13 b | RESTORE fork=10 reached=18 holders=2
        3 a cp=15:1 disk=3:2 in=old; 123 b   | RESTORE EARLIER_COPIES holders=
        123 a in=day1; 123 b 0-8 12-16 cp=12:2 in=day2 | RESTORE_OR_WIPE
        123 a in=day1; 123 b 12-16 cp=12:2 state=-1:3 in=day2 | RESTORE_OR_WIPE EARLIER_COPIES
        123 a cp=15:1 notes=held:20 in=day1; 123 notes=free:30 in=day2       | RESTORE NOT_STARTED 30..30 fork=10 nodes=123 open
        123 a cp=15:1 notes=held:20 in=day1; 1 notes=free:30 in=day2         | breaks=0
        123 a cp=15:1 notes=held:20 in=day1; 12 cp=10:1 notes=held:9 in=day0 | breaks=0
        123 a cp=15:1 notes=held:20 in=day1; 123 a 0-15 notes=free:30 in=day2 | breaks=0
        1 a cp=15:1 notes=held:20 in=day1; 23 notes=free:20 in=day1; 23 notes=free:30 in=day2 | breaks=0
        12 a 0-14 in=day0; 12 a 13-20 cp=13:1 state=-1:2 in=day1; 123 b in=day2 | RESTORE reached=20
        123 a in=day1; 123 b 13-16 cp=12:2 state=-1:3 in=day2                | RESTORE_OR_WIPE UNORDERED_COPIES open
        5; 123 a in=day1; 123 b in=day2      | RESTORE copies=4
        123 a in=day1; 2 b in=day2           | RESTORE nodes=123
        123 a in=2023-11-15; 123 b in=2023-11-14 | RESTORE UNORDERED_COPIES open
        3 a cp=15:1; 12 b                    | RESTORE CURRENT_COPIES holders=3 settled
        5 a cp=15:1; 123 b                   | RESTORE CURRENT_COPIES holders=5 settled
        3 a cp=15:1 notes=held:30; 12 b      | RESTORE EARLIER_COPIES holders= settled copies=2
        3 a cp=15:1 notes=free:200; 12 b     | RESTORE CURRENT_COPIES holders=3
        123 a in=day1; 3 a in=day2; 12 b in=day2 | RESTORE EARLIER_COPIES holders=3 settled copies=3
        123 a in=day1; 123 b 12-16 cp=12:2 in=day2 | RESTORE_OR_WIPE NONE 20..112
        1 a 15-20 cp=15:1; 2 a; 3 b          | RESTORE fork=10 reached=20
        1 a; 2 a 15-20 cp=15:1; 3 b          | RESTORE fork=10 reached=20
        3 a cp=15:1 notes=free:110; 12 b     | RESTORE CURRENT_COPIES holders=3
        123 a in=day1; 3 a 0-12 cp=15:2 in=day2; 12 b in=day2 | RESTORE holders=3
        1 a cp=15:1 in=day1; 3 in=day2; 12 b 10-16 cp=10:1 in=day2 | RESTORE_OR_WIPE copies=3
        """)
    void aRestore(String copies, String expected) throws Exception {
        WrittenLineage.assertFacts(expected, WrittenLineage.of(folder, RESTORED, copies, ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        / D / wait 100; D                                       | WIPE 100..100 fork=0 reached=10 settled
        D; controller 1 / noop 9 / wait 99; lead 2; controller 1 port 9 | CLONE
        D; controller 1 / noop 9 / wait 99; lead 2; controller 1        | RESTORE
        D; controller 1 / noop 9 / wait 99; epoch 9; noop; lead 2; controller 1 port 9 | RESTORE recovery=true
        D / wait 200; noop; wait -200; lead 3 epoch 3; noop / wait 99; lead 2; noop    | CLONE
        S / noop 10 / wait 100; lead 2; noop                    | RESTORE nodes=123
        D / lead 2; noop 9 / wait 100; lead 3; noop 5           | RESTORE fork=10
        D / noop 10 / wait 100; epoch 9; noop; lead 2; noop     | RESTORE recovery=true
        D / lead 2; noop / wait 100; epoch 9; noop; lead 2; noop | RESTORE recovery=true
        D / noop 10 / wait 3; lead 2; noop 20                   | CLONE UNORDERED_COPIES open
        D / noop 10 / wait 9; lead 2; noop 20                   | CLONE
        D / noop 10 / wait 3; lead 2; noop; wait 99; lead 3; noop | CLONE 13..
        D / noop 10 / noop 10; wait -15; lead 2; noop           | breaks=0
        # Two records of one log can have the same timestamp. Two sides with the same timestamp wrote at once.
        D; lead 2 / wait -1; noop / wait 99; lead 3; noop       | RESTORE fork=11
        D / wait -1; lead 2; noop 5 / wait 99; lead 3; noop     | RESTORE fork=10
        D / wait -2; lead 2; noop 5 / wait 99; lead 3; noop     | CLONE
        D / wait 99; noop; wait -99; lead 3 epoch 3; noop / wait 99; lead 2; noop | CLONE
        """)
    void twoCapturesOfAllVoters(String logs, String expected) throws Exception {
        WrittenLineage.assertFacts(expected, WrittenLineage.of(folder, logs, TWO_DAYS, ""));
    }

    /** The copies share no record, so only their epochs, leaders and times can contradict each other. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        D / lead 2 epoch 5; noop / wait 100; lead 2; noop 20   | 20-31 cp=20:2 | RESTORE_OR_WIPE NONE
        D / lead 2; noop / wait 100; lead 3; noop 20           | 20-31 cp=20:2 | RESTORE_OR_WIPE NONE
        D / lead 2; noop / noop 10; wait 100; lead 2; noop 10  | 20-31 cp=20:1 | RESTORE_OR_WIPE NONE
        D / lead 2; noop / lead 2; noop 20                     | 20-31 cp=20:2 | breaks=0
        D / lead 2; noop / lead 2; noop 9; lead 3; noop 10     | 20-31 cp=20:2 | breaks=0
        D / wait 100; lead 2; noop / lead 2; noop 20           | 20-31 cp=20:2 | RESTORE WRONG_CLOCK open
        """)
    void capturesWithAGapBetweenThem(String logs, String held, String expected) throws Exception {
        WrittenLineage.assertFacts(expected, WrittenLineage.of(folder, logs, TWO_DAYS + " " + held, ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        S / static 3; wait 2; lead 3; noop 3 / noop 30 | 3 a; 12 b cp=30:1 | SPLIT CURRENT_COPIES nodes=3 12.. fork=10 settled
        S / static 3; lead 3; noop 3 / noop 30 | 3 a in=day1; 123 b cp=30:1 in=day2 | SPLIT EARLIER_COPIES 10..39 copies=3
        / D / wait 100; lead 1 + kraft 1 + voters 1; noop      | 23 a; 1 b           | SPLIT nodes=1 100..
        D / voters 1 2 3 4; noop 5 / wait 100; lead 2; noop    | 4 a cp=15:1; 123 b  | RESTORE EARLIER_COPIES holders=4 settled
        D / voters 1 2 3 4; broker 4 epoch 11 / wait 99; lead 2; noop | 4 a cp=12:1; 123 b | RESTORE CURRENT_COPIES
        D / voters 1 2 3 4; voters 1 2 3; noop / wait 99; lead 2; noop | 4 a cp=13:1; 123 b | RESTORE EARLIER_COPIES
        S / static 3; lead 3; noop 3 / wait 99; lead 1 epoch 3 by 1 2; noop | 3 a; 12 b | SPLIT nodes=3
        S / lead 3 by 3; noop 3 / wait 99; lead 1 epoch 3 by 1 2; noop      | 3 a; 12 b | SPLIT
        S; static 1 2 / noop 5 / wait 99; static 1; lead 1; noop | 23 a cp=15:1; 1 b    | SPLIT
        D; voters 1 2 / noop 5 / wait 99; lead 1 by 1; noop      | 2 a cp=15:1; 1 b     | RESTORE
        D / lead 2; noop 9 / lead 3 epoch 3; noop 20             | 1 a; 3 b             | SPLIT CURRENT_COPIES
        S / noop 10 / wait 99; static 3; lead 3; noop            | 12 a 8-20 cp=15:1; 3 b | SPLIT
        D / noop 5 / wait 100; lead 2; lead 3; noop | 12 a state=-1:2 in=day1; 123 b in=day2 | breaks=0
        S / static 3; lead 3; noop 3 / noop 30 | 3 a in=day1; 12 b cp=30:1 in=day2; 3 b 0-30 in=day2 | SPLIT 10..29
        S / static 3; lead 3; noop 3 / noop 30 | 3 a in=day1; 1 b 0-20 in=day2; 23 b cp=30:1 in=day2 | SPLIT 10..39
        S / static 3; lead 3; noop 3 / noop 30 | 3 a in=day1; 123 b cp=30:1 in=day2 notes=held:40 followed=20 | SPLIT 10..20
        S / static 3; lead 3; noop 3 / noop 30 | 3 a in=day1; 123 b cp=30:1 in=day2 notes=held:40 followed=2  | SPLIT 10..39
        S / static 3; lead 3; noop 3 / noop 30 | 3 a in=day1; 1 in=day1; 12 b cp=30:1 in=day2 | SPLIT UNORDERED_COPIES
        D; wait 500; noop; wait -500; lead 2; noop 20 | 1 10-11 cp=11:1; 2 15-32 cp=15:2; 3 cp=30:2 | breaks=0
        D / lead 2; noop / wait 99; lead 3; noop 20   | 12 a state=1:3 in=day1; 12 b 20-31 cp=20:2 in=day2 | RESTORE_OR_WIPE
        D; lead 2; noop 20                            | 12 0-12 state=1:3 in=day1; 12 20-31 cp=20:2 in=day2 | breaks=0
        D; noop 20                                    | 12 0-10; 3 20-30     | breaks=0
        D / noop; voters 1 2; noop 3 / wait 99; lead 2; noop | 12 a state=-1:2 in=day1; 123 b in=day2 | RESTORE reached=15
        D / noop 20 / wait 99; lead 2; noop 29 | 1 a cp=12:1 in=day1; 123 b in=day2; 1 b 20-25 cp=20:2 in=day3 | RESTORE
        D / noop 5 / wait 100; lead 2              | 12 a state=-1:3; 3 b            | breaks=0
        D / noop; voters 1 2 3 4; noop 3 / wait 99; lead 2; noop | 12 a state=-1:2 in=day1; 123 b in=day2 | RESTORE reached=12
        D; controller 1 / noop 9 / wait 99; lead 2; controller 1 port 9 | 3 a cp=15:1; 12 b | CLONE CURRENT_COPIES
        # With a long fetch timeout, a follower waits for a slow sync. The leader then loses the write after it with its power.
        D / noop; wait 50; noop / wait 99; lead 3 by 1 3; noop | 2 a state=-1:2; 13 b | breaks=0
        # Controller 3 led its own log from second 12 on, while the others were frozen.
        S / static 3; wait 2; lead 3; noop 3 / wait 20; lead 1 epoch 3 by 1 2; noop | 3 a; 12 b | SPLIT nodes=3 12..
        # Controller 2 has only the common past, so it has not split off.
        D / noop 5 / lead 3; noop 9 | 1 a cp=15:1; 2; 3 b | SPLIT nodes=1
        # Controller 3 still wrote to its own log at second 13, so it rejoined after that.
        S / static 3; lead 3; noop 3 / noop 30 | 3 a in=day1; 3 b 0-14 in=day2; 123 b cp=30:1 in=day3 | SPLIT 10..39
        S / static 3; lead 3; noop 3 / noop 30 | 3 a in=day1; 123 b cp=30:1 in=day2 notes=held:40 followed=13 | SPLIT 10..39
        # Controller 3 has every record, which outweighs a quorum-state with another leader.
        D; noop 20 | 1 0-10; 2 20-30 cp=20:1 state=2:1; 3 cp=30:1 | breaks=0
        """)
    void differentNodesOnEachSide(String logs, String copies, String expected) throws Exception {
        WrittenLineage.assertFacts(expected, WrittenLineage.of(folder, logs, copies, ""));
    }

    @Test
    void twoRestoresMakeThreeGenerations() throws Exception {
        Lineage lineage = WrittenLineage.of(folder, RESTORED + " / wait 200; lead 3; noop", TWO_DAYS + "; 123 c in=day3", "");
        WrittenLineage.assertFacts("breaks=2 110..110 210..210 copies=3", lineage);
        assertEquals(2, lineage.earlier().size());
        List<Long> times = Stream.of(15, 109, 110, 209, 210).map(WrittenLineage::time).toList();
        assertEquals(List.of(1, 1, 2, 2, 3), times.stream().map(lineage::numberAt).toList());
        assertEquals(List.of(0, 0, 1, 1, 2), times.stream().map(lineage::at).map(lineage.generations()::indexOf).toList());
    }

    /** The second restore goes back further than the first, or the other way round. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        D / noop 10 / noop 4; wait 99; lead 2; noop / wait 199; lead 3; noop         | 0-14 | fork=14 fork=10 copies=3
        D / noop 10 / noop 4; wait 99; lead 2; noop / wait 199; lead 3; noop         | 0-10 | fork=14 fork=10 copies=4
        D / noop 10 / wait 99; lead 2; noop 5 / wait 99; lead 2; noop; wait 99; lead 3; noop | 0-10 | fork=10 fork=12 copies=4
        D / noop 10 / wait 99; lead 2; noop 5 / noop 4; wait 199; lead 3; noop       | 0-10 | 109..213
        """)
    void anOldCopyStaysInThePresentOnlyIfEveryRestoreKeptIt(String logs, String held, String expected) throws Exception {
        WrittenLineage.assertFacts("breaks=2 " + expected,
            WrittenLineage.of(folder, logs, "12 a in=day1; 3 a " + held + " in=day1; 123 b in=day2; 123 c in=day3", ""));
    }

    @Test
    void theTailsOfTwoRestoresAreNotOneLog() throws Exception {
        String kept = "wait 99; lead 2; noop 19";
        WrittenLineage.assertFacts("breaks=2 fork=10 fork=30", WrittenLineage.of(folder,
            "D / noop 5 / " + kept + "; noop 5 / " + kept + "; wait 99; lead 3; noop",
            "123 a in=day1; 123 b 29-35 cp=29:2 in=day2; 123 c in=day3", ""));
    }

    @Test
    void aSideOfASplitIsNeverTheClustersHistory() throws Exception {
        Lineage lineage = WrittenLineage.of(folder, "S / static 3; lead 3; noop 3 / noop 30",
            "3 a in=day1; 123 b cp=30:1 in=day2", "");
        assertEquals(List.of(new Lineage.Part(lineage.present(), Interval.ALWAYS)), lineage.parts());
        assertThrows(IllegalArgumentException.class, () -> new Lineage(lineage.earlier()));
    }

    @Test
    void theProofOfAnUndoneTailNamesTheVotersThatHadIt() throws Exception {
        Lineage lineage = WrittenLineage.of(folder, RESTORED, "12 a state=-1:2 in=day1; 3 a 0-12 in=day1; 123 b in=day2", "");
        assertEquals(List.of(19L, 19L), lineage.earlier().get(0).history().main().orElseThrow().proofsOf(19).get(0).evidence()
            .stream().map(one -> one.offset().orElseThrow()).toList());
    }

    @Test
    void theCommonPastGoesToTheGenerationThatHasMoreOfIt() throws Exception {
        Lineage lineage = WrittenLineage.of(folder, RESTORED, "123 a 8-20 cp=8:1 in=day1; 123 b in=day2", "");
        long kept = WrittenLineage.time(9);
        long restored = WrittenLineage.time(110);
        assertEquals(List.of(new Interval(Long.MIN_VALUE, kept), new Interval(kept + 1, restored - 1), Interval.since(restored)),
            lineage.parts().stream().map(Lineage.Part::time).toList());
        assertSame(lineage.present(), lineage.at(kept));
        assertSame(lineage.earlier().get(0), lineage.at(kept + 1));
    }

    @Test
    void aRestoreIsInItsOwnSecondAndUndoesWhatFollowsTheFork() throws Exception {
        Break restore = WrittenLineage.of(folder, RESTORED, TWO_DAYS, "").breaks().get(0);
        long time = restore.time();
        assertEquals(List.of(false, true, true, false),
            Stream.of(-1, 0, 999, 1000).map(later -> restore.isIn(Interval.at(time + later))).toList());
        assertEquals(List.of(false, true, false),
            List.of(restore.undid(9, time - 1), restore.undid(10, time - 1), restore.undid(10, time)));
    }
}
