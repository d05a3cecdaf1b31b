package kraftaudit.audit.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.replay.quorum.Committed;
import kraftaudit.replay.quorum.QuorumHistory;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.timing.Stalls;
import kraftaudit.replay.quorum.watermark.Certainty;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Quorums of real Kafka that commit late or not at all. The expected values are those that their leaders reported live. */
@Slow
class LateCommitsTest {
    private static Path folder(String name) {
        return Captures.unpacked(Path.of("src/test/watermarks", name.split("/")[0] + ".tar.xz")).resolveSibling(name);
    }

    private static String run(String command, String name, String... options) {
        return Ran.run(Stream.concat(Stream.of(command, folder(name).toString()), Stream.of(options)).toArray(String[]::new))
            .flat();
    }

    @ParameterizedTest
    @ValueSource(strings = {"slow-default-timeouts/input", "large-answers-lost/after", "large-answers-lost/during",
        "follower-cannot-append/input", "firewall/input", "late-return/input"})
    void everyLiveHighWatermarkLiesInTheRange(String name) throws Exception {
        for (boolean withLogs : List.of(true, false)) {
            LiveWatermarks.Result result = LiveWatermarks.compare(folder(name).resolveSibling("live.csv"),
                LiveWatermarks.load(folder(name), withLogs));
            assertEquals(List.of(), result.wrong());
            assertTrue(result.distances().size() > 200);
        }
    }

    /** The leader's high watermark stayed at 47 from the first of the 40 ACLs until after it was copied. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLeaderThatKeepsWritingShowsNoCommit(boolean withLogs) throws Exception {
        String leader = "large-answers-lost/during/node2" + (withLogs ? "" : "/data");
        CSVRecord range = Ran.run("describe", folder(leader).toString(), "--format=csv").csv().getFirst();
        assertTrue(number(range, "at_least") <= 47 && 47 <= number(range, "at_most"), range::toString);
        List<CSVRecord> acls = Ran.run("state", folder(leader).toString(), "--kind=acl", "--format=csv").csv();
        assertEquals(40, acls.stream().map(acl -> acl.get("offset")).distinct().count());
        assertEquals(List.of("false"), acls.stream().map(acl -> acl.get("committed")).distinct().toList());
    }

    /** The high watermark was 470 then, although every fetch was answered and the burst was three minutes old. */
    @Test
    void anEstimateThatIsTooHighStaysOutOfTheBound() throws Exception {
        String name = "late-return/input";
        String at = "--at=2027-01-08T11:31:28Z";
        for (String command : List.of("voters", "describe")) {
            CSVRecord range = Ran.run(command, folder(name).toString(), at, "--format=csv").csv().getFirst();
            assertTrue(number(range, "at_least") <= 470 && 470 <= number(range, "at_most"), range::toString);
            long estimate = number(range, "estimate");
            assertTrue(estimate > 470, range::toString);
            assertTrue(run(command, name, at).contains("probably at least " + estimate));
            String json = run(command, name, at, "--format=json").replace(" ", "");
            assertTrue(json.contains("\"highWatermarkEstimate\":" + estimate));
        }
    }

    private static long number(CSVRecord row, String ofHighWatermark) {
        return Long.parseLong(row.get("high_watermark_" + ofHighWatermark));
    }

    /** The broker's heartbeats timed out nine times, although it ran and was connected throughout. */
    @Test
    void heartbeatsThatWaitForTheQuorumAreNoOutageOfTheBroker() {
        String name = "slow-default-timeouts/input";
        String text = run("incidents", name) + run("changes", name, "--outages");
        assertTrue(text.contains("committed late") && !text.contains("lost contact"), text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"slow-default-timeouts/input", "large-answers-lost/after"})
    void theTableRanksAsTheTextDoes(String name) throws Exception {
        String text = run("incidents", name);
        CSVRecord late = Ran.run("incidents", folder(name).toString(), "--format", "csv").csv().stream()
            .filter(row -> row.get("kind").equals("LATE_COMMITS")).findFirst().orElseThrow();
        assertEquals("1", late.get("number"));
        assertTrue(text.contains(" 1 The quorum committed late") && text.contains(late.get("summary")), text);
    }

    /** The removal was committed at 03:08:02.6 or a little later. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aChangeBehindABacklogIsNotCommittedEarly(boolean withLogs) throws Exception {
        QuorumEvidence quorum = LiveWatermarks.load(folder("slow-default-timeouts/input"), withLogs);
        Committed voters = QuorumHistory.of(quorum).atTime(Instant.parse("2027-01-05T03:08:00Z").toEpochMilli()).get(0)
            .committed();
        assertEquals(withLogs ? List.of(List.of(1, 2, 3)) : List.of(List.of(1, 2, 3), List.of(2, 3)), voters.candidates());
        assertNotEquals(Certainty.PROVEN, voters.certainty());
        assertEquals(List.of(), Stalls.of(quorum).all());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        slow-default-timeouts/input  | OVER The quorum committed late from 2027-01-05 03:07:07Z to 03:08:02Z | committed nothing
        large-answers-lost/after     | a write waited for up to 1 min 55 s                                   | GC pauses
        large-answers-lost/during    | DOWN The quorum cannot commit                                         | without a leader
        large-answers-lost/during    | Start controller 3                                                    | without a leader
        follower-cannot-append/input | Controller 1 could not append what it fetched                         | without a leader
        follower-cannot-append/input | Start controller 3                                                    | No problem
        """)
    void theFirstScreenTellsTheWait(String name, String said, String notSaid) {
        String screen = run("audit", name);
        assertTrue(screen.contains(said) && !screen.contains(notSaid), screen);
    }

    @Test
    void theWaitIsAnIncidentInEveryFormat() {
        String name = "large-answers-lost/after";
        assertTrue(run("incidents", name).contains("each commit needed 1 of controllers 1 and 3"));
        assertTrue(run("incidents", name, "--kind=LATE_COMMITS", "--format=csv")
                .contains(",LATE_COMMITS,false,2027-01-05T03:14:02"));
        assertTrue(run("incidents", name, "--format=json").replace(" ", "").contains("\"longestWaitMs\":115"));
    }

    /** The high watermark was between 162 and 168 in that second, and the log ended at 406 or later. */
    @Test
    void everyCommandHasTheSameRange() {
        String name = "slow-default-timeouts/input";
        String at = "--at=2027-01-05T03:07:21.500Z";
        Matcher range = Pattern.compile("HighWatermark: (\\d+) to (\\d+)").matcher(run("describe", name, at));
        assertTrue(range.find() && Long.parseLong(range.group(1)) <= 162 && Long.parseLong(range.group(2)) >= 168);
        String cells = ",2027-01-05T03:07:21.500Z," + range.group(1) + "," + range.group(2);
        assertTrue(run("describe", name, at, "--format=csv").contains(cells));
        assertTrue(run("voters", name, at, "--format=csv").contains(cells));
        String state = run("state", name, at, "--topic=orders");
        assertTrue(state.contains("at high watermark " + range.group(1) + " to ")
                && state.contains("(perhaps not committed yet)"));
    }

    /** The 40 ACLs were written at 03:14:02, and committed at 03:15:58. */
    @ParameterizedTest
    @CsvSource({"03:15:00, true", "03:16:01, false"})
    void accessMarksWhatWasNotCommittedYet(String time, boolean isMarked) {
        String access = run("access", "large-answers-lost/after", "--at=2027-01-05T" + time + "Z");
        assertTrue(access.contains("ALLOWED"), access);
        assertEquals(isMarked, access.contains("(perhaps not committed yet)"), access);
    }

    /** The leader had written the removal of controller 2, which was truncated later. */
    @Test
    void describeHasTheCurrentVotersOfTheLeader() {
        String described = run("describe", "firewall/input", "--at=2027-01-05T03:03:55Z");
        assertTrue(described.contains("CurrentVoters: [1, 3]"), described);
    }
}
