package kraftaudit.audit.facts.lineage;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.verdict.compliance.SeriesChecks;
import kraftaudit.audit.verdict.compliance.TrialCopies;
import kraftaudit.simulation.SimulatedCapture;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Verdicts on real clusters whose earlier state only an old copy or a text log shows.
 *
 * <p>Restored, Kafka 4.4: controller 1 was properly replaced from 14:48:41 to 14:49:14. All nodes were killed during the addition
 * of controller 4 at 14:50:35, and controller 1 got a new disk at 14:51:42. Both faults were repaired by 14:53:29. After a backup
 * at 14:54:01, controller 4 was removed at 14:54:45. All nodes were restored from that backup at 14:55:09.
 *
 * <p>Upgraded, Kafka 3.9 to 4.4: between the two captures, controller 2 got a new disk, the quorum became dynamic, and controller
 * 4 replaced controller 3. There was no fault.
 */
class EarlierCopiesCasesTest {
    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        restored | 5*                       | --since 14:54:00 --until 14:55:00 | FAIL       | Committed metadata was lost
        restored | 5*/node[124]             | --since 14:54:00 --until 14:54:40 | FAIL       | Committed metadata was lost
        restored | 5*                       | ''                                | FAIL       | --since 2027-01-01T14:55:18Z
        restored | 5*                       | --since 14:55:18                  | PASS       | Outside the period: Committed
        restored | 5*/node[124]             | --since 14:55:18                  | PASS       | Outside the period: Committed
        restored | 5*                       | --until 14:53:50                  | PASS       | Outside the period: Committed
        restored | 1*                       | --expect-voters 1,2,3             | PASS       | no change in progress
        restored | 2*                       | ''                                | INCOMPLETE | INCOMPLETE The copies do not show
        restored | 3*                       | ''                                | PASS       | with which it cannot vote
        upgraded | 1*                       | --since 14:40:10 --until 14:41:00 | PASS       | the whole period
        upgraded | 1*,2*/node4              | --since 14:40:10 --until 14:41:00 | PASS       | the whole period
        upgraded | 1*,2*                    | --until 14:41:11                  | PASS       | the whole period
        upgraded | 1*,2*                    | --until 14:41:12                  | INCOMPLETE | No copy has the metadata log
        upgraded | 1*,2*                    | --since 14:43:46                  | INCOMPLETE | No copy has the metadata log
        upgraded | 1*,2*                    | --since 14:43:47                  | PASS       | the whole period
        upgraded | 1*/node3,2*/node[124]    | ''                                | PASS       | the oldest copied records
        upgraded | 1*/node[23],2*/node[124] | --since 14:46:30                  | PASS       | the whole period
        upgraded | 1*,2*/node[14]       | --since 14:46:30 --expect-voters 1,2,4 | INCOMPLETE | a current copy of the leader
        upgraded | 2*/node2                 | ''                                | INCOMPLETE | copy of controllers 1 and 4.
        """)
    void theVerdictIsAboutItsPeriod(String series, String glob, String options, String verdict, String words) throws IOException {
        SeriesChecks.assertVerdict(verdict, words, SeriesChecks.check(series, glob, options + SeriesChecks.STATEMENT));
    }

    /** In this simulated history, one copy ends with epoch 1 at offset 6, and a later one begins there with epoch 2. */
    @Test
    void aCopyThatBeginsWhereAnotherEndsContinuesIt() {
        List<Ran> checks = new ArrayList<>();
        SimulatedCapture.eachAged(31204, 1, capture -> {
            if (capture.toString().contains("capture 7 ")) {
                checks.add(Ran.run("check", capture.folder().toString(), "--since", "1", "--until", "6", "--accept",
                    "unwitnessed=simulated"));
            }
        });
        SeriesChecks.assertVerdict("PASS", "the whole period", checks.get(0));
    }

    @Test
    void theAuditReportsTheRestoreToo() {
        Ran ran = Ran.run("audit", PackedCaptures.named("restored-series").resolve("5-restored").toString());
        assertTrue(ran.flat().contains("Committed metadata was lost"), ran.out());
        assertFalse(ran.flat().contains("No action is needed"), ran.out());
    }

    /** The restored quorum used epoch 6 again. This is one follower's log as if the lost records had been of epoch 5. */
    @Test
    void aCommitThatALaterLeaderLacksIsEnough(@TempDir Path folder) throws IOException {
        Path restored = PackedCaptures.named("restored-series").resolve("5-restored");
        TrialCopies all = new TrialCopies(restored, folder);
        Path copies = all.without(all.textLogs());
        SeriesChecks.assertVerdict("INCOMPLETE", "A restore may not show", Ran.run("check", copies.toString()));
        Files.writeString(copies.resolve("node1/server.log"), Files
            .readString(restored.resolve("node1/logs/server.log.2027-01-01-14-54")).replace("-0000000006 ", "-0000000005 "));
        SeriesChecks.assertVerdict("FAIL", "went back to offset 704", Ran.run("check", copies.toString()));
    }

    @Test
    void theOnlyCopyOfTheLostRecordsIsNotCalledDamaged() throws IOException {
        Ran ran = SeriesChecks.check("restored", "5*/node[123]/data,4*/node4", "");
        SeriesChecks.assertVerdict("FAIL", "PASS The metadata files are intact", ran);
    }
}
