package kraftaudit.replay.lineage;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.cluster.TextLogs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Restored disks on which Kafka has not started yet. The log is written until second 19 and committed below offset 15, and the
 * backup ends at offset 10. See {@link WrittenLineage} for the notation.
 */
class RestoredDisksTest {

    @TempDir
    Path folder;

    private void assertFacts(String expected, String copies) throws Exception {
        WrittenLineage.assertFacts(expected, WrittenLineage.of(folder, "D / noop 10", copies, ""));
    }

    @Test
    void aMajorityGoesBackToTheLongestOfItsLogs() throws Exception {
        assertFacts("RESTORE NOT_STARTED nodes=12 fork=12 kept=11",
            "123 a cp=15:1 notes=held:20 in=day1; 1 notes=free:30 in=day2; 2 a 0-12 notes=free:30 in=day2");
    }

    /** The second copy of node 2 is of another disk, or has the index of a segment that was not copied. */
    @ParameterizedTest
    @CsvSource({"disk=2:2", "index=10"})
    void aCopyThatIsShortForAnotherReasonDoesNotCount(String reason) throws Exception {
        assertFacts("breaks=0",
            "123 a cp=15:1 notes=held:20 in=day1; 1 notes=free:30 in=day2; 2 notes=free:30 in=day2 " + reason);
    }

    @Test
    void twoCopiesWithTheSameTimeDoNotShowThatTheShorterOneIsLater() throws Exception {
        assertFacts("breaks=0", "123 notes=held:30 in=day1; 123 a cp=15:1 notes=held:30 in=day2");
    }

    @ParameterizedTest
    @CsvSource({"18, breaks=0", "19, breaks=0", "20, RESTORE NOT_STARTED"})
    void theDisksMustHaveBeenSeenAfterTheLastRecordWasWritten(int second, String expected) throws Exception {
        assertFacts(expected, "123 a 0-16 cp=15:1 notes=held:16 in=day1; 3 a notes=held:20 in=day2; 12 in=day2 notes=free:"
            + second);
    }

    /** A collector has followed controllers 1 and 2 up to offset 20. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        true  | 12 in=disks; 3 a in=disks                | RESTORE NOT_STARTED 19..19 fork=10 nodes=12
        true  | 12 in=disks; 3 a 0-19 in=disks           | breaks=0
        false | 12 in=disks; 3 a in=disks                | breaks=0
        true  | 12 notes=free:10 in=disks; 3 a in=disks  | breaks=0
        true  | 12 in=day1; 123 a in=day2                | breaks=0
        """)
    void aCollectedFolderDoesNotHideWhatStoppedDisksLack(boolean stopped, String disks, String expected) throws Exception {
        Path copies = WrittenLineage.write(folder, "D / noop 10", "12 a cp=15:1 notes=held:20 followed=1 in=evidence; " + disks);
        SortedCopies sorted = WrittenLineage.sort(copies, new ReplayOptions(stopped, Optional.empty(), List.of()));
        WrittenLineage.assertFacts(expected, sorted.lineageOf(sorted.present().get(0), TextLogs.NONE));
    }

    /** Nothing but the copies shows a commit after offset 3. The log ends at second 59, and node 5 is an observer. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        123 notes=held:60 in=day1; 123 0-49 notes=free:70 in=day2 | RESTORE NOT_STARTED fork=49 kept=48 reached=60
        123 notes=held:60 in=day1; 123 0-50 notes=free:70 in=day2 | breaks=0
        5; 123 0-24 notes=free:70                                 | RESTORE NOT_STARTED fork=24 nodes=123
        5; 123 0-25 notes=free:70                                 | breaks=0
        5; 12 0-24 notes=free:70                                  | breaks=0
        5; 123 0-24 notes=free:30                                 | breaks=0
        """)
    void aRestoreWithinAQuietEpochTakesMoreThanAPowerLossCan(String copies, String expected) throws Exception {
        WrittenLineage.assertFacts(expected, WrittenLineage.of(folder, "D; noop 50", copies, ""));
    }
}
