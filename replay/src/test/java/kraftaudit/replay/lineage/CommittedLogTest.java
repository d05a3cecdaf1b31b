package kraftaudit.replay.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.proof.Proof;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What node 1 has committed, and how that compares with node 2. See {@link WrittenLineage} for the notation. */
class CommittedLogTest {

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        D; lead 2; noop | 1               | 12
        D; lead 2       | 1 cp=10:1       | 1
        D; lead 2       | 1 10-11 cp=10:1 | ''
        D; noop         | 1 10-11 cp=10:1 | 1
        """)
    void anEpochCountsOnceOneOfItsRecordsIsCommitted(String logs, String copies, String epochs) throws Exception {
        CommittedLog log = WrittenLineage.committed(folder, logs, copies).get(0);
        assertEquals(epochs, WrittenLineage.digits(log.spans().stream().map(EpochSpan::epoch).toList()));
    }

    @Test
    void anUncommittedChangeLeavesTheVotersAsTheyWere() throws Exception {
        assertEquals(Set.of(1, 2, 3), WrittenLineage.committed(folder, "D; voters 1 2; noop", "1 cp=10:1").get(0).voters());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        D / noop 5 / lead 3; noop                                | 12 a; 3 b          | 15
        # After a voter change, the majority is that of the new voters.
        D / voters 1 2 3 4; noop 3 / lead 3; noop                | 12 a; 3 b          | 11
        D / noop; voters 1 2 3 4; noop 3 / lead 3; noop          | 12 a; 3 b          | 12
        D / noop; voters 1 2 3 4; noop 3 / lead 3; noop          | 1 a; 2 a 0-11; 3 b | 11
        # Records that another leader wrote with the same epoch number do not count.
        D / lead 1; noop 4 / wait 99; lead 3; noop 4             | 1 a; 23 b          |
        D / lead 1; noop 4 / lead 3 epoch 3; noop / noop; lead 2 | 1 a; 2 c; 3 b      |
        # The first leader reached no other voter.
        static 1 2 3 / lead 1 / lead 2 epoch 2; noop             | 1 a; 23 b          |
        """)
    void aReplacedTailIsProvenAsFarAsAMajorityHadIt(String logs, String copies, Long end) throws Exception {
        CommittedLog log = WrittenLineage.committed(folder, logs, copies).get(0);
        assertEquals(Optional.ofNullable(end), log.undone().map(Proof::endOffset));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        D / noop 5 / lead 2; noop 5 | 1 a cp=12:1; 2 b 12-16 cp=12:2 | RECORDS
        D / noop 5 / lead 2; noop 5 | 1 a cp=11:1; 2 b 12-16 cp=12:2 | NONE
        D; lead 2; noop 5           | 1 cp=16:2; 2 9-16 cp=9:1       | NONE
        """)
    void aCheckpointStandsForItsLastRecord(String logs, String copies, CommittedLog.Contradiction expected) throws Exception {
        assertContradiction(expected, WrittenLineage.committed(folder, logs, copies));
    }

    /** Node 1 has the offsets 0 to 11, and its epochs begin at seconds 0 and 10. The clock is set back at offset 20. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        20         | 20-40 | NONE
        21         | 20-40 | TIMES
        10         | 20-21 | NONE
        11         | 20-21 | TIMES
        # A timestamp of 0 is no time.
        1700000020 | 20-21 | NONE
        """)
    void timeMustNotGoBackAcrossAGap(long setBack, String held, CommittedLog.Contradiction expected) throws Exception {
        String log = "D; lead 2; noop 9; wait -" + setBack + "; noop 20";
        assertContradiction(expected, WrittenLineage.committed(folder, log, "1 0-12; 2 " + held + " cp=20:2"));
    }

    /** The clock was set back between the records of nodes 1 and 2. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1 a 0-10; 2 a 20-30 cp=20:2 cp=30:2; 3 a 0-25            | NONE
        1 a 5-10 cp=5:1; 2 a 20-30 cp=20:2 cp=30:2; 3 a 0-4 5-25 | NONE
        1 a 0-4 5-10; 2 a 20-30 cp=20:2 cp=30:2; 3 a 5-25        | NONE
        1 a 0-12; 2 a 20-30 cp=20:2 cp=30:2                      | TIMES
        1 a 0-10; 2 a 20-30 cp=20:2 cp=30:2; 3 a 0-19            | TIMES
        1 a 0-10 cp=10:1; 2 a 20-30 cp=20:2 cp=30:2              | TIMES
        1 b cp=12:1; 2 a 20-30 cp=20:2 cp=30:2; 3 a 0-25         | TIMES
        """)
    void recordsThatConnectTwoCopiesOutweighTheClock(String copies, CommittedLog.Contradiction expected) throws Exception {
        assertContradiction(expected, WrittenLineage.committed(folder, "D / wait -99; lead 2; noop 19 / noop 2", copies));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1 a cp=11:1; 2 b               | 10
        1 a cp=10:1; 2 b               |
        1 a cp=15:1; 2 b 12-16 cp=12:2 |
        """)
    void aForkNeedsACommittedRecordAndACommonOneBeforeIt(String copies, Long fork) throws Exception {
        List<CommittedLog> logs = WrittenLineage.committed(folder, "D / noop 5 / lead 2; noop 5", copies);
        assertEquals(Optional.ofNullable(fork), logs.get(0).forkFrom(logs.get(1).held()).stream().boxed().findFirst());
    }

    /** The logs part at offset 10, and node 3 has the records that node 1 has deleted. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1 b 20-30 cp=20:2; 2 a cp=11:1; 3 b            | true
        1 b 20-30 cp=20:2; 2 a cp=10:1; 3 b            | false
        1 b 20-30 cp=20:2; 2 a cp=11:1; 3 b 0-19       | false
        1 b 20-30 cp=20:2; 2 a cp=11:1; 3 b 0-5 10-30  | true
        1 b 20-25 cp=20:2; 2 a cp=11:1; 3 b 0-25 28-30 | true
        1 b 10-30 cp=10:1; 2 a cp=11:1; 3 b            | false
        """)
    void deletedRecordsCountIfTheyLeadUpToACopyWithoutAGap(String copies, boolean expected) throws Exception {
        List<CommittedLog> logs = WrittenLineage.committed(folder, "D / noop 5 / lead 2; noop 19", copies);
        assertEquals(expected, logs.get(0).descendsFromRivalOf(logs.get(1)));
    }

    private static void assertContradiction(CommittedLog.Contradiction expected, List<CommittedLog> logs) {
        assertEquals(expected, logs.get(0).against(logs.get(1)));
        assertEquals(expected, logs.get(1).against(logs.get(0)));
    }
}
