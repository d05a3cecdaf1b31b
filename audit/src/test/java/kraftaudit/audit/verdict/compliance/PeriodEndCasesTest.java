package kraftaudit.audit.verdict.compliance;

import static kraftaudit.audit.verdict.compliance.SeriesChecks.assertVerdict;
import static kraftaudit.audit.verdict.compliance.SeriesChecks.check;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.Simulated;
import kraftaudit.audit.cli.ExitCode;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Verdicts on real clusters that were copied several times while they ran.
 *
 * <p>Dynamic, Kafka 4.4: leader 1 wrote the addition of controller 4 at 11:54:13 and was killed. The addition succeeded at
 * 11:55:17. Controller 1 got a new disk at 11:55:25, and was a voter again at 11:55:51.
 *
 * <p>Static, Kafka 3.9: from 11:52:08 to 11:52:31, the controllers restarted one by one with controller 4 in their lists.
 *
 * <p>Restart, Kafka 3.9: controller 3 was properly replaced from 12:15:31 on. Controller 1 got a new disk at 12:16:04, restarted
 * again at 12:16:29, and was a voter again at 12:16:47.
 *
 * <p>Undone, Kafka 3.9: controller 1 ran with another static list from 12:10:59 to 12:11:17.
 */
class PeriodEndCasesTest {
    private static final String ROTATED = "server.log.2027-01-01-11-";

    @TempDir
    private Path folder;

    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        dynamic | 3*,4*                 | 1,2,3,4 --until 237      | INCOMPLETE | Controller 1 may have been unable
        dynamic | 4*/*/data             | 1,2,3,4 --until 237      | INCOMPLETE | Controller 1 may have been unable
        dynamic | 4*                    | 1,2,3,4 --until 190      | PASS       | no change in progress
        dynamic | 4*                    | 1,2,3,4                  | PASS       | no change in progress
        dynamic | 1*/node1,4*/node[234] | 1,2,3,4                  | PASS       | no change in progress
        dynamic | 3*/node[234],3*/*1/l* | 1,2,3,4                  | INCOMPLETE | Copy controller 1
        dynamic | 5*/node[234],5*/*1/l* | 1,2,3,4                  | PASS       | no change in progress
        dynamic | 5*                    | 1,2,3,4 --until 11:57:05 | PASS       | no change in progress
        dynamic | 5*                    | 1,2,3,4 --until 11:55:17 | INCOMPLETE | by the end of the period
        dynamic | 5*/*/data             | 1,2,3,4 --until 11:57:05 | PASS       | no change in progress
        dynamic | 1*/*/data,3*/*/logs   | 1,2,3                    | INCOMPLETE | changed after the last copied record
        dynamic | 1*/*/data,3*/*/logs   | 1,2,3 --until 11:54:00   | PASS       | no change in progress
        static  | 1*/*/data,3*/*/logs   | 1,2,3                    | INCOMPLETE | changed after the last copied record
        static  | 2*,3*                 | 1,2,3 --until 11:52:28   | INCOMPLETE | already ran with another list
        static  | 3*/*/data             | 1,2,3 --until 11:52:28   | INCOMPLETE | already ran with another list
        static  | 2*,3*                 | 1,2,3 --until 11:52:00   | PASS       | no change in progress
        static  | 2*                    | 1,2,3 --until 11:52:00   | PASS       | Outside the period: A change
        static  | 2*                    | 1,2,3 --until 11:52:15   | INCOMPLETE | is not finished
        restart | 2*/*/data             | 1,2,3 --until 215        | INCOMPLETE | Controller 1 may have been unable
        restart | 2*/node[235]          | 1,2,3 --until 12:16:24   | INCOMPLETE | Controller 1 may have been unable
        restart | 2*                    | 1,2,3 --until 12:16:09   | INCOMPLETE | Controller 1 may have been unable
        restart | 1*                    | 1,2,3 --until 12:15:59   | PASS       | no change in progress
        restart | 2*/*/data             | 1,2,3 --until 12:15:25   | PASS       | no change in progress
        undone  | 1*/node[23],1*/*1/l*  | 1,2,3                    | INCOMPLETE | node 1 has another list
        undone  | */*/data              | 1,2,3 --until 12:11:14   | INCOMPLETE | already ran with another list
        undone  | 1*,2*                 | 1,2,3                    | PASS       | no change in progress
        undone  | */*/data              | 1,2,3 --until 12:10:55   | PASS       | no change in progress
        """)
    void theExpectedVotersAreThoseAtTheEnd(String series, String glob, String options, String verdict, String words)
        throws IOException {
        assertVerdict(verdict, words, check(series, glob, "--expect-voters " + options + SeriesChecks.STATEMENT));
    }

    /**
     * Standalone, Kafka 4.4: controller 1 led a log of its own from 12:31:36, and was replaced by 12:32:19. All nodes were wiped
     * at 12:33:41. Alone, Kafka 3.9: at 12:36:21, controller 1 started with only itself in its list, beside a working quorum.
     */
    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        standalone | 2*                       | --since 12:31:34 --until 12:31:50 | FAIL       | led a second metadata log
        standalone | 1*                       | --since 12:32:22                  | PASS       | Outside the period
        standalone | 3*/node[23]              | ''                                | FAIL       | was wiped
        standalone | 2*/*/data,3*/node[23]/l* | ''                                | INCOMPLETE | restored or wiped
        standalone | 4*                       | --since 12:35:15                  | PASS       | the whole period
        alone      | 2*/node[23],2*/*1/l*     | ''                                | INCOMPLETE | may have split
        alone      | 2*/node[23],2*/*1/l*     | --until 12:36:10                  | PASS       | Outside the period
        alone      | 2*/node1,1*/node[23]     | ''                                | INCOMPLETE | may have gone on
        """)
    void aSecondLogCountsWithoutACopyOfIt(String series, String glob, String options, String verdict, String words)
        throws IOException {
        assertVerdict(verdict, words, check(series, glob, options));
    }

    /** Kafka 4.0: controller 3 ran with only itself in its static list from 15:55:56 to 15:56:13, and led an epoch of its own. */
    @Test
    void aMistakenListIsNoChangeToFinish() throws IOException {
        assertVerdict("PASS", "Outside the period", check("reverted", "2*", "--until 15:55:50"));
        assertVerdict("FAIL", "kraft-audit audit", check("reverted", "2*", "--since 15:56:05"));
        assertVerdict("FAIL", "is not finished", check("reverted", "1*", ""));
        assertFalse(check("reverted", "1*", "").flat().contains("Finish the change"));
    }

    @Test
    void aCopyThatIsMomentsBehindNeedNotBeTakenAgain() throws IOException {
        assertVerdict("INCOMPLETE", "copy of controllers 2 and 3.", check("reverted", "2*/node[15]", ""));
    }

    @Test
    void anUnloggedElectionCountsWhereverItsLostChangeWould() throws IOException {
        assertVerdict("FAIL", "was lost", check("dynamic", "2*", "--since 82 --until 90"));
        assertVerdict("INCOMPLETE", "no text log of the old leader", check("dynamic", "2*/*/data", "--since 82 --until 90"));
    }

    /** The last name says nothing about the rotation, so only the lines show that some are missing. */
    @ParameterizedTest
    @ValueSource(strings = {ROTATED + "53", "server.log.2", "server.log.1"})
    void aMissingRotatedLogLeavesItsElectionUncovered(String oldest) throws IOException {
        Samples.copy(PackedCaptures.named("dynamic-series").resolve("2-change-lost"), folder);
        for (int node = 1; node <= 4; node++) {
            Path logs = folder.resolve("node" + node + "/logs");
            Files.delete(logs.resolve(ROTATED + "54"));
            Files.move(logs.resolve(ROTATED + "53"), logs.resolve(oldest));
        }
        assertVerdict("INCOMPLETE", "Add server.log.2027-01-01-11 of controller 1", Ran.run("check", folder.toString()));
    }

    @Slow
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void noSubsetOfTheTextLogsHidesALostChangeOrANewDisk(int seed) throws IOException {
        Random random = new Random(Simulated.FIRST_SEED * 1_000_003 + seed * 7919L);
        for (List<String> fault : List.of(List.of("dynamic-series", "2-change-lost", "--format=text"),
            List.of("restart-series", "2-voter-replaced", "--expect-voters=1,2,3 --until=12:16:24"))) {
            TrialCopies copies = new TrialCopies(PackedCaptures.named(fault.get(0)).resolve(fault.get(1)), folder);
            List<Path> leftOut = copies.textLogs().stream().filter(any -> random.nextBoolean()).toList();
            Ran ran = Ran.run(Stream.concat(Stream.of("check", copies.without(leftOut).toString()),
                Stream.of(fault.get(2).split(" "))).toArray(String[]::new));
            assertEquals(ExitCode.FINDINGS, ran.code(), leftOut + ran.out() + ran.err());
        }
    }

    @Test
    void completeRotatedLogsCoverTheElection() throws IOException {
        assertVerdict("PASS", "was repeated", check("dynamic", "4*", "--accept blackout-at-81=seen"));
    }
}
