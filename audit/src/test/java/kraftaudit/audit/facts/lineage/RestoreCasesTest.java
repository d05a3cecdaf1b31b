package kraftaudit.audit.facts.lineage;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.verdict.compliance.SeriesChecks;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Real clusters of Kafka 4.0 whose controllers were all restored from a backup.
 *
 * <p>Gap, static: controller 2 led epoch 2 until the restore at 15:37:39, and controller 3 won that epoch again at 15:37:45. No
 * capture has the records of that time.
 *
 * <p>Backup, static: the same four nodes before and after a restore that took them back to a lower epoch.
 *
 * <p>Observer, dynamic: the restore at 15:32:56 undid the addition of controller 4, which nodes 4 and 5 still have.
 */
class RestoreCasesTest {
    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        gap      | 1*,3*                | ''                                | FAIL       | restored from a backup or wiped
        gap      | 1*,3*                | --since 15:37:41 --until 15:37:43 | FAIL       | restored from a backup or wiped
        gap      | 1*,3*                | --since 15:40:00                  | PASS       | Outside the period
        gap      | 1*,3*/node[124]      | --until 15:37:50                  | INCOMPLETE | may have been restored
        gap      | 1*,2*                | --since 15:37:25 --until 15:38:00 | FAIL       | Committed metadata was lost
        gap      | 1*,2*                | --since 15:39:00                  | PASS       | Outside the period
        backup   | 1*,2*                | --since 15:28:55                  | PASS       | Outside the period
        backup   | 2*                   | --since 15:28:55                  | PASS       | the whole period
        observer | 1*                   | ''                                | FAIL       | Committed metadata was lost
        observer | 1*/node[123]         | --since 15:33:03                  | PASS       | the whole period
        observer | 1*/node[123]         | --since 15:32:30                  | INCOMPLETE | No copy has the metadata log
        """)
    void aRestoreCountsInItsPeriod(String series, String glob, String options, String verdict, String words) throws IOException {
        SeriesChecks.assertVerdict(verdict, words, SeriesChecks.check(series, glob, options));
    }

    @Test
    void anEarlierCaptureIsNoReasonToStopTheQuorum() {
        Ran ran = Ran.run("audit", PackedCaptures.named("backup-series").toString());
        assertTrue(ran.flat().startsWith("LOST Committed metadata was lost"), ran.out());
        assertFalse(ran.flat().contains("Stop Kafka now"), ran.out());
    }

    @Test
    void aRecoveryAnnouncesTheLossOfWhatOnlyOtherNodesHave() {
        Ran ran = Ran.run("recover", PackedCaptures.named("observer-series").toString(), "--from=node3", "--voters=1,2,3",
            "--plan");
        assertTrue(ran.flat().contains("LOST: the copies have two histories"), ran.out() + ran.err());
    }
}
