package kraftaudit.replay.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.WrittenCopies;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.WrittenVoter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which directories and times belong to each generation. See {@link WrittenLineage} for the notation. */
class SortedCopiesTest {

    @TempDir
    Path folder;

    @Test
    void logsWithoutAClusterIdAreNotGenerationsOfOneCluster() throws Exception {
        WrittenLineage.write(folder, "/ D / wait 100; D", "1 a; 2 b");
        Files.delete(folder.resolve("node1/meta.properties"));
        Files.delete(folder.resolve("node2/meta.properties"));
        SortedCopies sorted = WrittenLineage.sort(folder);
        assertEquals(List.of(List.of(), List.of()),
            sorted.present().stream().map(cluster -> sorted.lineageOf(cluster, TextLogs.NONE).breaks()).toList());
    }

    @Test
    void aDirectoryWithoutAMetadataLogStaysInThePresent() throws Exception {
        new NodeDirectory().identity(WrittenCopies.CLUSTER, 5, WrittenVoter.directory(5, 1)).write(folder.resolve("day2/data"));
        Lineage lineage = WrittenLineage.of(folder, CopiedBreaksTest.RESTORED, CopiedBreaksTest.TWO_DAYS, "");
        assertEquals(List.of(0, 1), lineage.generations().stream().map(one -> one.history().others().size()).toList());
    }

    @Test
    void aWipeAlsoEndsACopyThatHadCommittedNothing() throws Exception {
        WrittenLineage.write(folder, "static 1 2 3 / lead 1 epoch 2; noop 9 / wait 100; lead 1 epoch 2; noop / lead 3",
            "12 a in=day1; 3 c in=day1; 123 b in=day2");
        assertEquals(List.of(3), WrittenLineage.sort(folder).present().stream().map(one -> one.copies().size()).toList());
    }

    @Test
    void aFailedFirstSetupDoesNotReplaceTheLogThatARestoreUndid() throws Exception {
        WrittenLineage.write(folder, "wait -50; lead 1 + kraft 1 + voters 1' 2' 3'; lead 1", "1 disk=1:2 in=day0");
        Lineage lineage = WrittenLineage.of(folder, CopiedBreaksTest.RESTORED, CopiedBreaksTest.TWO_DAYS, "");
        assertEquals(20, lineage.earlier().get(0).history().main().orElseThrow().provenEnd());
    }

    @Test
    void aLaterSplitTakesNothingFromThePastThatARestoreKept() throws Exception {
        WrittenLineage.assertFacts("breaks=2 RESTORE SPLIT copies=4", WrittenLineage.of(folder,
            "/ S; noop 10 / S; wait 99; lead 2; noop 50 / wait 120; static 3; lead 3; noop 3",
            "12 a in=day1; 3 a 0-10 in=day1; 3 c in=day2; 123 b in=day3", ""));
    }

    /** Controller 3 leaves the others at second 10, and controller 2 at second 15. */
    @Test
    void aSplitBeginsWithTheFirstContradiction() throws Exception {
        WrittenLineage.assertFacts("breaks=2 10.. 15..", WrittenLineage.of(folder,
            "S / static 3; lead 3; noop 9 / static 2; wait 5; lead 2 epoch 3; noop 9 / noop 30", "3 a; 2 b; 1 c cp=40:1", ""));
    }

    /** The cluster was wiped and then restored. Controller 3 has a disk with the backup, and one with the log in between. */
    @Test
    void aBackupAloneDoesNotShowThatItsNodeLeftTheUndoneLog() throws Exception {
        WrittenLineage.assertFacts("RESTORE CURRENT_COPIES holders=3", WrittenLineage.of(folder,
            "/ S; wait 99; lead 2; noop / wait 30; static 1 2 3; lead 2; noop 19",
            "12 a; 3 a 0-10; 3 b 15-20 cp=15:1 disk=3:2 in=other", ""));
    }

    /** Only a checkpoint contradicts the first day, and the record after it is missing. */
    @Test
    void aConflictBetweenDamagedCapturesNamesACopyOfEach() throws Exception {
        Lineage lineage = WrittenLineage.of(folder, CopiedBreaksTest.RESTORED,
            "123 a in=day1; 123 b 13-16 cp=12:2 state=-1:3 in=day2; 4 0-0 in=day2", "");
        WrittenLineage.assertFacts("RESTORE_OR_WIPE UNORDERED_COPIES", lineage);
        assertEquals(List.of("node1@day1", "node1@day2"), lineage.breaks().get(0).sources());
    }

    @Test
    void aConflictWithinOneDamagedCaptureIsNotTakenForARestore() throws Exception {
        Lineage lineage = WrittenLineage.of(folder, "D / noop 10 / lead 2; noop 5", "3 a cp=20:1; 2 b 13-16 cp=12:2", "");
        assertTrue(lineage.present().history().conflict());
        assertFalse(lineage.breaks().stream().anyMatch(event -> event.kind().isSuccession()));
    }

    /** The first restore keeps 14 records, and writes the next one at second 113. Generations count from 0. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        noop 4                  | 0-20        | 0-20        | 5   | 0
        noop 4                  | 8-20 cp=8:1 | 9-20 cp=9:1 | 12  | 2
        noop 1                  | 8-20 cp=8:1 | 9-20 cp=9:1 | 12  | 0
        noop 4; wait 99; lead 2 | 0-20        | 9-20 cp=9:1 | 113 | 2
        """)
    void aTimeGoesToTheFullestLogThatKeptIt(String kept, String first, String second, long time, int expected) throws Exception {
        Lineage lineage = WrittenLineage.of(folder,
            "D / noop 10 / noop 4; wait 99; lead 2; noop 5 / " + kept + "; wait 199; lead 3 epoch 3; noop 5",
            "123 a in=day1 " + first + "; 123 b in=day2 " + second + "; 123 c in=day3", "");
        assertEquals(expected, lineage.generations().indexOf(lineage.at(WrittenLineage.time(time))));
    }

    /** The earlier log ends at second 19, and the election has offset 10. */
    @ParameterizedTest
    @CsvSource({"90, false", "9, true"})
    void aFailedElectionAfterARestoreIsNoPartOfTheEarlierLog(int wait, boolean isEarlier) throws Exception {
        String logs = "D / noop 10 / wait 100; lead 2 epoch 3; noop 5 / wait " + wait + "; lead 1";
        CaptureHistory earlier = WrittenLineage.of(folder, logs, "12 a cp=15:1 in=day1; 3 in=day1; 1 c in=day2; 123 b in=day3",
            "").earlier().get(0).history();
        assertEquals(isEarlier, earlier.copy("node1@day2").isPresent());
        assertEquals(isEarlier ? 4 : 3, earlier.copies().size());
    }
}
