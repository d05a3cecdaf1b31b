package kraftaudit.replay.quorum.timing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.KraftAudit;
import kraftaudit.audit.answers.CommittedSpan;
import kraftaudit.audit.answers.QuorumAt;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.views.logs.WrittenServerLog;
import kraftaudit.replay.WrittenCopies;
import kraftaudit.replay.quorum.watermark.ChangeVerdicts;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/**
 * Kafka 4.1.1 with voters 1, 2 and 3. While controller 1 was down, 3 was removed at offset 46. The live high watermark stayed at
 * 46 until controller 1 came back. The expected values are from the capture's truth.md and truth.csv.
 */
class StalledChangeTest {
    private static final Path CAPTURES = Captures.unpacked(Path.of("src/test/voters/removal-stalls.tar.xz"))
        .resolve("removal-stalls");
    private static final List<Integer> OLD_VOTERS = List.of(1, 2, 3);

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"stopped, --stopped, true", "waiting, --stopped=1, false"})
    void theOldVotersAreCommittedWhileTheChangeWaits(String capture, String option, boolean durable) throws Exception {
        JsonNode answer = described(run(capture, "describe", "--format=json", option));
        assertEquals(OLD_VOTERS, ids(answer.get("committedVoters")));
        assertEquals(List.of(1, 2), ids(answer.get("currentVoters")));
        assertTrue(answer.get("highWatermark").asLong() <= 46, answer::toString);
        assertEquals("{\"offset\":46,\"epoch\":1,\"highWatermarkAtMost\":46,\"waitsFor\":[1],\"durable\":" + durable
            + ",\"line\":null}", answer.get("stalledChange").toString());
    }

    @Test
    void theStalledRecordIsFinalButItsVotersAreNotProven() throws Exception {
        assertEquals(77, described(run("stopped", "describe", "--format=json", "--stopped")).get("durableEnd").asLong());
        CSVRecord row = run("stopped", "voters", "--table", "--format=csv", "--at=47", "--stopped").csv().get(0);
        assertEquals(List.of("UNPROVEN", "UNPROVEN", "stalled"), cells(row, "status", "reached", "outcome"));
    }

    @ParameterizedTest
    @CsvSource({"stopped, --stopped, STALLED, INCOMPLETE", "afterwards, --running, COMMITTED, PASS"})
    void theChangeIsOnlyCompleteOnceItIsCommitted(String capture, String option, String outcome, String result) throws Exception {
        CSVRecord change = run(capture, "voters", "--changes", "--format=csv", option).csv().get(0);
        assertEquals(List.of("46", outcome, "true"), cells(change, "offset", "outcome", "stalled"));
        assertEquals(List.of(result), run(capture, "check", "--format=csv", option).csv().stream()
            .filter(row -> row.get("control").equals("changes-completed")).map(row -> row.get("result")).toList());
    }

    @Test
    void theNewVotersDoNotPassAsExpectedDuringTheStall() throws Exception {
        assertEquals(List.of("INCOMPLETE"), run("afterwards", "check", "--format=csv", "--until=21:16:00", "--expect-voters=1,2")
            .csv().stream().filter(row -> row.get("control").equals("expected-voters")).map(row -> row.get("result")).toList());
    }

    @Test
    void aPeriodWithAnEdgeInTheStallSaysSo() throws Exception {
        String ending = run("afterwards", "check", "--until=21:16:00").flat();
        assertTrue(ending.contains("The voters were 1, 2, 3."), ending);
        assertTrue(ending.startsWith("PASS Every control that applies passed, and the copies cover the whole period. "
            + "At the end of the period, the removal of controller 3 had stalled."), ending);
        assertTrue(ending.contains("1 voter change: 1 in progress at the end of the period."), ending);
        assertEquals(List.of("1;2;3 COMMITTED", "1;2;3 COMMITTED", " UNDECIDED"), history("--until=21:16:00"));
        assertEquals(List.of("1;2;3 COMMITTED", " CHANGING", "1;2 COMMITTED"), history("--since=21:17:00"));
    }

    private static List<String> history(String bound) throws Exception {
        return run("afterwards", "check", "--history", "--format=csv", bound).csv().stream()
            .map(row -> row.get("committed_voters") + " " + row.get("outcome")).toList();
    }

    @Test
    void theHistoryDatesTheNewVotersByWhenTheyTookEffect() throws Exception {
        String text = run("afterwards", "check", "--history").flat();
        assertTrue(text.contains("21:17:14Z 47 to 131 1, 2 removed controller 3 committed (after stalling since"), text);
        CSVRecord row = run("afterwards", "check", "--history", "--format=csv").csv().get(3);
        assertEquals(List.of("2027-01-02T21:15:50", "2027-01-02T21:17:14", "2027-01-02T21:17:14"),
            cells(row, "written", "from", "effective_until").stream().map(time -> time.substring(0, 19)).toList());
    }

    /** The quorum had no leader from 21:16:05 until it was stopped. */
    @ParameterizedTest
    @CsvSource({"21:16:30, true", "21:18:00, false"})
    void theTimeWithoutALeaderAfterTheLastRecordHasTheOldVoters(String time, boolean isShown) throws Exception {
        try (KraftAudit audit = KraftAudit.read(CAPTURES.resolve("stopped"))) {
            QuorumAt then = audit.quorumAt(audit.clusters().get(0), Instant.parse("2027-01-02T" + time + "Z")).get(0);
            assertEquals(Optional.of(OLD_VOTERS).filter(any -> isShown), then.committedIds());
        }
    }

    @Test
    void theEndOfTheLogHasTheLiveAnswer() throws Exception {
        JsonNode answer = described(run("stopped", "describe", "--format=json", "--stopped", "--at=end"));
        assertEquals(46, answer.get("highWatermark").asLong());
        assertEquals(OLD_VOTERS, ids(answer.get("committedVoters")));
    }

    @Test
    void aHighWatermarkAboveTheStallWasNotReached() {
        String text = run("stopped", "describe", "--stopped", "--at=77").flat();
        assertTrue(text.contains("the committed voters would be 1, 2 (not reached"), text);
    }

    @Test
    void aSecondInWhichTheVotersChangedHasBothAnswers() {
        Ran ran = run("afterwards", "voters", "--at=21:17:14");
        assertTrue(ran.err().contains("At its beginning, the committed voters were 1, 2, 3."), ran.err());
    }

    @Test
    void describeHasTheLiveHighWatermarkBesideTheLiveVoters() throws Exception {
        JsonNode answer = described(run("afterwards", "describe", "--format=json", "--at=21:16:00"));
        assertEquals(46, answer.get("highWatermark").asLong());
        assertEquals(OLD_VOTERS, ids(answer.get("committedVoters")));
        assertEquals(List.of(1, 2), ids(answer.get("currentVoters")));
    }

    @Test
    void theReportSaysWhenTheChangeTookEffect() throws Exception {
        run("afterwards", "audit", "--output", folder.resolve("case").toString());
        String page = Files.readString(folder.resolve("case/report.html")).replaceAll("<[^>]+>", "");
        assertTrue(page.contains("That change took effect between 21:17:14."), page);
    }

    /** A running node can have fetched the record since it was copied. Only the leader's text log shows that none had. */
    @Test
    void copiesOfRunningNodesShowTheStallOnlyWithTextLogs() throws Exception {
        for (String node : List.of("node1", "node2", "node3")) {
            Samples.copy(CAPTURES.resolve("waiting").resolve(node).resolve("data"), folder.resolve(node));
        }
        for (Path capture : List.of(folder, CAPTURES.resolve("waiting"))) {
            try (KraftAudit audit = KraftAudit.read(capture)) {
                assertEquals(capture != folder, ChangeVerdicts.ongoingStall(audit.clusters().get(0)).isPresent());
                assertEquals(List.of(OLD_VOTERS), audit.committedVoters(audit.clusters().get(0)).stream()
                    .map(CommittedSpan::voters).toList());
            }
        }
    }

    @Test
    void everyPollDuringTheStallHasTheLiveVoters() throws Exception {
        List<String[]> polls = Files.readAllLines(CAPTURES.resolve("truth.csv")).stream().map(line -> line.split(","))
            .filter(poll -> poll.length == 7 && poll[5].equals("1 2") && poll[6].equals("1 2 3")).toList();
        assertTrue(polls.size() > 10, polls.size() + " polls");
        try (KraftAudit audit = KraftAudit.read(CAPTURES.resolve("afterwards"))) {
            for (String[] poll : polls) {
                QuorumAt then = audit.quorumAt(audit.clusters().get(0), Instant.parse(poll[1])).get(0);
                assertEquals(Optional.of(OLD_VOTERS), then.committedIds(), poll[1]);
                assertEquals(Optional.of(List.of(1, 2)), then.currentIds(), poll[1]);
                assertEquals(List.of("COMMITTED", "STALLED", "TEXT_LOGS"),
                    List.of(then.certainty(), then.change().orElseThrow(), then.timeBasis().orElseThrow()), poll[1]);
                assertEquals(OptionalLong.of(Long.parseLong(poll[4])), then.highWatermarkAtMost(), poll[1]);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"21:15:49, 3, false", "21:16:00, 3, true", "21:17:13, 3, true", "21:17:16, 2, false"})
    void theStallLastsFromTheRecordToTheNextElection(String time, int voters, boolean stalled) throws Exception {
        CSVRecord row = run("afterwards", "voters", "--table", "--format=csv", "--at", time).csv().get(0);
        assertEquals(voters == 3 ? "1;2;3" : "1;2", row.get("committed_voters"));
        JsonNode answer = described(run("afterwards", "describe", "--format=json", "--at", time));
        assertEquals(stalled, answer.hasNonNull("stalledChange"));
    }

    /** The metadata log alone does not show when controller 1 got the record. */
    @Test
    void withoutTextLogsBothSetsAreCandidates() throws Exception {
        for (String node : List.of("node1", "node2", "node3")) {
            Samples.copy(CAPTURES.resolve("afterwards").resolve(node).resolve("data"), folder.resolve(node));
        }
        try (KraftAudit audit = KraftAudit.read(folder)) {
            QuorumAt then = audit.quorumAt(audit.clusters().get(0), Instant.parse("2027-01-02T21:16:00Z")).get(0);
            assertEquals(List.of(OLD_VOTERS, List.of(1, 2)), then.candidates());
            assertEquals("CHANGING", then.certainty());
            assertTrue(then.summary().matches(".*took effect between 21:15:50\\.\\d+Z and 21:17:1.*"), then.summary());
        }
    }

    @ParameterizedTest
    @CsvSource({"stopped, --stopped", "stopped, --color=never", "afterwards, --color=never"})
    void theRemovalIsPartOfTheCause(String capture, String option) {
        String cause = "The removal of controller 3 at 2027-01-02 21:15:50Z is part of the cause";
        String summary = run(capture, "audit", option).flat();
        String headline = "OVER The quorum committed nothing for at least 1 min 25 s, starting at 2027-01-02 21:15:50Z: the "
            + "removal of controller 3 had stalled.";
        assertTrue(capture.equals("afterwards") ? summary.startsWith(headline) : summary.contains(cause), summary);
        String incidents = run(capture, "incidents", option).flat();
        String expected = capture.equals("afterwards") ? cause
            : "the leader wrote the voter change to remove controller 3, and";
        assertTrue(incidents.contains(expected), incidents);
    }

    /** The removal is at offset 10. */
    @Test
    void aStallDoesNotReplaceTheOtherCauses() throws Exception {
        WrittenCopies.write(folder, "lead 2 + kraft 1 + voters 1 2 3; mv 21; noop 6; voters 1 2; wait 90; lead 2; noop 9", "123");
        new WrittenServerLog(2).leads("22:13:20", 1).readsVoters("22:13:30", 10, 1, 2)
            .raft("22:13:45", "Did not receive fetch request from the majority of the voters within 15000ms. Current fetched "
                + "voters are [], and voters are [1, 2]")
            .raft("22:13:45", "Completed transition to ResignedState(localId=2, epoch=1, voters=[1, 2], electionTimeoutMs=4801, "
                + "unackedVoters=[1], preferredSuccessors=[]) from Leader(localId=2, epoch=1, epochStartOffset=0, "
                + "highWatermark=Optional[LogOffsetMetadata(offset=10, metadata=Optional.empty)], voterStates={"
                + "1=ReplicaState(nodeId=1), 2=ReplicaState(nodeId=2)})")
            .leads("22:15:01", 2).routine("22:15:01").write(folder.resolve("node2"));
        String text = Ran.run("incidents", folder.toString()).flat();

        assertTrue(text.contains("resigned because it got no fetch from controller 1"), text);
        assertTrue(text.contains("The removal of controller 3 at 2023-11-14 22:13:30Z is part of the cause"), text);
    }

    private static Ran run(String capture, String... arguments) {
        return Ran.run(Stream.concat(Stream.of(arguments), Stream.of(CAPTURES.resolve(capture).toString()))
            .toArray(String[]::new));
    }

    private static JsonNode described(Ran describe) throws Exception {
        return describe.json().at("/clusters/0/answers/0");
    }

    private static List<Integer> ids(JsonNode voters) {
        List<Integer> ids = new ArrayList<>();
        voters.forEach(voter -> ids.add(voter.get("id").asInt()));
        return ids;
    }

    private static List<String> cells(CSVRecord row, String... columns) {
        return Stream.of(columns).map(row::get).toList();
    }
}
