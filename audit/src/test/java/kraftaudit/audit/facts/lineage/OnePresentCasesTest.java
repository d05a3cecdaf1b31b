package kraftaudit.audit.facts.lineage;

import static kraftaudit.audit.PackedCaptures.history;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.verdict.diagnosis.Audits;
import kraftaudit.replay.WrittenCopies;
import kraftaudit.written.Captures;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import kraftaudit.written.WrittenLog;
import kraftaudit.written.WrittenVoter;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Real clusters after a replacement, a restore, a wipe or a clone. The note in each capture says what was done to it. */
class OnePresentCasesTest {
    private static Ran run(String command, String capture, String options) {
        return Ran.run(Stream.concat(Stream.of(command, history(capture)), Stream.of(options.split(" ")))
            .filter(argument -> !argument.isEmpty()).toArray(String[]::new));
    }

    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        restore-read-backwards            | --expect-voters 2,3,4 --since 19:53:40 | INCOMPLETE
        collected-restore-passes          | ''                                     | FAIL
        restore-before-3.8/restored       | ''                                     | FAIL
        restore-within-one-epoch          | ''                                     | FAIL
        restore-before-3.8/wiped          | ''                                     | FAIL
        restore-before-3.8/healthy        | ''                                     | PASS
        restore-old-side-current          | --expect-voters 1,2,3 --since 19:46:40 | PASS
        restore-fails-later-periods       | ''                                     | FAIL
        restore-fails-later-periods       | --since 19:30:43                       | PASS
        restore-fails-later-periods       | --until 19:29:43                       | PASS
        standalone-fails-every-period     | ''                                     | FAIL
        standalone-fails-every-period     | --since 19:28:00 --until 19:30:00      | PASS
        standalone-fails-every-period     | --since 19:33:58                       | PASS
        restore-checked-separately        | ''                                     | FAIL
        restore-checked-separately        | --since 19:30:50                       | PASS
        reformat-missed-by-audit/evidence | --since 19:38:08                       | PASS
        reformat-missed-by-audit/evidence | --since 19:28:08 --until 19:30:00      | PASS
        replaced-leader-still-down        | ''                                     | INCOMPLETE
        replaced-leader-still-down        | --accept election-at-238=died          | PASS
        static-change-unlisted-2          | --expect-voters 1,2,4 --since -1m      | PASS
        repaired-voter-still-fails        | ''                                     | FAIL
        repaired-voter-still-fails        | --since 19:50:20                       | PASS
        """)
    void onlyThePeriodOfAFaultDoesNotPass(String capture, String options, String verdict) {
        String said = run("check", capture, options).flat();
        assertTrue(said.startsWith(verdict + " "), said);
        assertFalse(said.contains("separately"), said);
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"collected-restore-passes, RESTORED, 19:30:42", "restore-old-side-current, RESTORED, 19:46:32",
        "restore-only-in-check, RESTORED, 19:37:00", "reformat-missed-by-audit/evidence, WIPED, 19:38:05"})
    void aBreakIsOneRowOneDiagnosisAndOneIncident(String capture, String label, String time) throws Exception {
        List<String> rows = run("voters", capture, "").lines().stream().filter(line -> line.contains(label)).toList();
        assertEquals(List.of(time), rows.stream().map(row -> row.substring(0, time.length())).toList());
        Ran audit = run("audit", capture, "");
        assertEquals(1, audit.code());
        assertTrue(audit.flat().startsWith("LOST Committed metadata was lost") && audit.flat().contains(time), audit.out());
        assertFalse(audit.flat().contains("Stop Kafka"), audit.out());
        assertEquals(1, run("incidents", capture, "--format json").json().findValues("breaks").stream()
            .mapToInt(JsonNode::size).sum());
    }

    @Test
    void aWipeNamesTheChangesThatItUndid() {
        assertTrue(run("audit", "reformat-missed-by-audit", "").flat().contains("ACL added to topic t31619001"));
    }

    @Test
    void aRestoreThatOnlyTheTextLogsShowIsOneIncidentAndNamesTheVoterChange() {
        String audit = run("audit", "restore-within-one-epoch", "").flat();
        assertTrue(audit.contains("committed changes: added controller 3") && !audit.contains("OVER"), audit);
        assertTrue(run("incidents", "restore-within-one-epoch", "").flat().contains(" 1 incident."));
        assertFalse(run("voters", "restore-within-one-epoch", "").flat().contains("took over"));
    }

    @Test
    void theNewestOfTwoBreaksComesFirst(@TempDir Path folder) {
        String born = "lead 1 + kraft 1 + voters 1; mv 21; noop";
        WrittenCopies.write(folder, "/" + born + "/ wait 60;" + born + "/ wait 120;" + born,
            "1 a in=day1; 1 b in=day2; 1 c in=day3");
        assertTrue(Ran.run("audit", folder.toString()).flat().matches("LOST [^\\[]*22:15:20Z.*Also LOST.*22:14:20Z.*"));
    }

    @Test
    void logsThatShareNoRecordAreComparedByTheirStates(@TempDir Path folder) {
        WrittenCopies.write(folder, "lead 1 + kraft 1 + voters 1; mv 21 / lead 1 epoch 5; topic bills / wait 99; lead 1; noop 9",
            "1 a in=day1; 1 b 10-14 cp=10:2 in=day2");
        Audits.assertHas(Ran.run("audit", folder.toString()).flat(), "restored from a backup or wiped",
            "ends with topic bills, which the later one does not have");
    }

    @Test
    void aHighWatermarkThatOccurredTwiceSaysSo() {
        Ran ran = run("voters", "restore-old-side-current", "--at 400");
        assertTrue(ran.err().contains("High watermark 400 occurred twice"), ran.err());
        assertTrue(ran.flat().contains("before the restore") && ran.flat().contains("since the restore"), ran.out());
    }

    @ParameterizedTest
    @ValueSource(strings = {"clone-stops-production", "restore-read-backwards"})
    void anUncertainPresentAsksForCopiesAndChangesNothing(String capture) throws Exception {
        assertEquals(Set.of("CHECK"), run("plan", capture, "--format csv").csv().stream()
            .filter(step -> !step.get("action").equals("FOLLOW_UP") || !step.get("commands").isEmpty())
            .map(step -> step.get("action")).collect(Collectors.toSet()));
    }

    @Test
    void aReplacedLeaderIsOneIncidentThatHasEnded() {
        Ran audit = run("audit", "replaced-leader-still-down", "");
        assertEquals(0, audit.code(), audit.out());
        assertFalse(audit.out().contains("DOWN") || audit.out().contains("Start "), audit.out());
        assertTrue(run("incidents", "replaced-leader-still-down", "").flat().contains(" 1 incident."));
    }

    @Test
    void aDirectoryThatWasFormattedAndNeverUsedIsNoNewDisk(@TempDir Path folder) throws Exception {
        Samples.copy(PackedCaptures.ofScreens("broker-address-copied"), folder);
        for (String unwanted : List.of("node3", "node2/server.properties", "node2/logs")) {
            Utils.delete(folder.resolve(unwanted).toFile());
        }
        Files.writeString(folder.resolve("node2/data/replication-offset-checkpoint"), "0\n0\n");
        new NodeDirectory().identity("q1Sh-9_ISia_zwGINzRvyQ", 2, WrittenVoter.directory(2, 2))
            .file("bootstrap.checkpoint", Checkpoints.of(0, WrittenLog.START, List.of(), List.of(DataValues.metadataVersion(21))))
            .write(folder.resolve("node2/unused"));
        Audits.assertHas(Ran.run("audit", folder.toString()).flat(), "Brokers 2 and 3 online");
    }

    @Test
    void theLaneOfAReplacedLeaderIsDownUntilItsRemoval() throws Exception {
        List<String> states = run("timeline", "replaced-leader-still-down", "--format csv").csv().stream()
            .map(row -> row.get("label")).filter(label -> label.startsWith("Controller 1: ")).toList();
        assertEquals(List.of("Controller 1: down (voter)", "Controller 1: may be down (observer)"),
            states.subList(states.size() - 2, states.size()));
    }

    @Test
    void aLeaderThatLacksCommittedRecordsIsNotThePresentOne(@TempDir Path folder) {
        WrittenCopies.write(folder, "lead 1 + kraft 1 + voters 1 2 3; mv 21 / lead 2; noop 9 / noop; lead 3 epoch 4",
            "123 a; 5 b");
        Audits.assertHas(Ran.run("describe", folder.toString()).flat(), "LeaderId: 2");
    }

    @Test
    void aRestoreIsNeitherAFreezeNorASymptomOfALaterFormat() {
        String report = run("audit", "restore-then-standalone", "--details").flat();
        assertTrue(report.contains("LOST Committed metadata was lost: at 2027-01-04 18:47:06Z"), report);
        assertFalse(report.contains("Controller 2 froze"), report);
    }

    @Test
    void aVerdictMentionsAQuorumThatIsDown() {
        assertTrue(run("check", "dead-majority-passes", "--accept unwitnessed=seen").flat()
            .contains("the quorum has no leader at the end"));
        assertTrue(run("incidents", "dead-majority-passes", "--since 19:48:20").out().contains("The quorum has no leader"));
    }

    /** In each capture, a node went on with another log in the middle of its own. */
    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        packed/reformatted-2-epoch-overtaken | the log began again at offset 0 WIPED | Stop the new controllers now
        packed/scale-1-to-3                  | controllers 2 and 3 led a second log  | Choose the side to keep
        members/standalone-again             | 07:31:12Z controller 1 led a second   | Stop controller 1 now
        verdicts/partial-wipe                | controllers 0 and 1 led a second log  | Choose the side to keep
        """)
    void theTableAndTheAdviceNameTheSameNewLog(String name, String row, String advice) {
        String capture = Captures.unpacked(Path.of("src/test", name + ".tar.xz")).toString();
        String voters = Ran.run("voters", capture).flat();
        String audit = Ran.run("audit", capture).flat();
        assertTrue(voters.contains(row), voters);
        assertTrue(audit.startsWith("ACT NOW " + advice), audit);
    }
}
