package kraftaudit.replay.quorum.timing;

import static kraftaudit.audit.verdict.diagnosis.Audits.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.Auditing;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.StallOutages;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.quorum.watermark.Stall;
import kraftaudit.written.Captures;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Voter changes that stalled on real Kafka. The expected values are from each capture's truth.md and truth.csv. */
class StallCasesTest {
    private static final String ADDITION = "stalled-addition-called-committed/copies";
    private static final String STALLING = "stalling-addition-passes/copies";

    /** The new voter got its addition, and died before its next fetch. The leader stepped down at high watermark 56. */
    @Test
    void anAdditionThatAMajorityHoldsCanStillBeUncommitted() throws Exception {
        JsonNode answer = described(ADDITION, "--stopped");
        assertEquals("[[1,2,3]]", answer.at("/quorum/candidates").toString());
        assertEquals(56, answer.get("highWatermark").asLong());
        assertTrue(answer.at("/stalledChange/durable").asBoolean());

        CSVRecord change = run(ADDITION, "voters", "--changes", "--format=csv", "--stopped").csv().get(0);
        assertEquals(List.of("STALLED", "true", ""), cells(change, "outcome", "stalled", "effective_from"));
        assertTrue(run(ADDITION, "check", "--expect-voters=1,2,3,4", "--stopped").out().startsWith("INCOMPLETE"));
    }

    /** The same addition, copied while its leader still led. Nothing shows whether the new voter fetched again. */
    @Test
    void anAdditionIsOpenUntilAMajorityIsSeenToFetchAgain() throws Exception {
        assertEquals("[[1,2,3],[1,2,3,4]]", described(STALLING).at("/quorum/candidates").toString());
        assertEquals("[[1,2,3],[1,2,3,4]]", described(STALLING, "--at=17:34:19").at("/quorum/candidates").toString());
        assertTrue(run(STALLING, "check", "--expect-voters=1,2,3,4").out().startsWith("INCOMPLETE"));
        assertTrue(run(STALLING, "voters").flat().contains("is undecided, but can no longer be lost"));
    }

    /** Nothing was committed from 17:21:06 to 17:22:09.7, and the removed leader wrote on. */
    @Test
    void aLeaderThatWritesOnShowsNothingIfThereIsOneVoter() throws Exception {
        assertEquals("[[1,2],[2]]", described("last-voter-stalls/without-text-logs", "--at=17:21:40").at("/quorum/candidates")
            .toString());
    }

    /** The request had succeeded by 17:29:14.9. */
    @Test
    void theOnlyVoterCommitsWithItsOwnFlush() throws Exception {
        CSVRecord change = run("last-voter-stalls/leader-stays", "voters", "--changes", "--format=csv").csv().get(0);
        assertEquals(List.of("COMMITTED", "2027-01-03T17:29:14.758Z"), cells(change, "outcome", "effective_until"));
    }

    /** Kafka aborts the addition of a node for as long as it leads. */
    @Test
    void aRemovedLeaderThatCannotCommitIsRestartedBeforeItIsAdded() throws Exception {
        JsonNode audit = run("last-voter-stalls/during", "audit", "--running", "--format=json").json();
        assertTrue(audit.at("/diagnoses/0/summary").asString().startsWith("The quorum cannot commit anything"));
        List<String> steps = audit.get("plan").valueStream().map(step -> step.get("text").asString()).toList();
        int restart = steps.indexOf("Restart controller 2.");
        assertTrue(restart > 0 && steps.subList(restart, steps.size()).toString().contains("Add it to the voters"),
            steps::toString);
    }

    /** While controller 1 led, Kafka's describe failed, and broker 11 halted at its start. */
    @ParameterizedTest
    @ValueSource(strings = {"stalled", "committed"})
    void aRemovedLeaderIsRestartedBeforeABrokerStartsOrTheQuorumIsDescribed(String copies) throws Exception {
        String plan = run("removed-leader-leads-on/" + copies, "plan").flat();
        String steps = plan.substring(plan.indexOf("What to do"));
        int restart = steps.indexOf("Restart controller 1.");
        int broker = steps.indexOf(copies.equals("stalled") ? "On broker 11: Separately, set" : "Start broker 11");

        assertTrue(0 < restart && restart < broker && restart < steps.indexOf("describe --replication"), steps);
    }

    @Test
    void aLeaderWaitsOnIfItsOnlyVoterIsStopped() {
        assertHas(run("removed-leader-leads-on/stalled", "plan", "--stopped=2").flat(), "Controller 1 still leads.");
    }

    /** Nothing was committed from 17:21:06 to 17:22:09.7. */
    @Test
    void theStateAtATimeNamesAChangeThatMayNotHaveTakenEffect() {
        assertHas(run("last-voter-stalls/without-text-logs", "state", "--at=17:21:40").flat(),
            "may not have been committed by then, and what depends on them is marked");
    }

    /** The removal was written at 21:15:50, the log ends at 21:16:04, and the last controller stopped at 21:16:44. */
    @Test
    void anOngoingStallLastsBeyondTheLastRecord() {
        String text = run("removal-stalls/stopped", "incidents").flat();
        assertTrue(text.matches(".*quorum committed nothing for at least (4[5-9]|5[0-4]) s,.*"), text);
    }

    @Test
    void aWaitingLeaderLogsItsHighWatermark() throws Exception {
        assertEquals(46, described("removal-stalls/waiting").get("highWatermark").asLong());
        assertTrue(run("removal-stalls/waiting", "audit").flat().contains("Controller 2 leading, but cannot commit"));
    }

    @Test
    void stateAndDumpEndWhereAStallHoldsTheHighWatermark() throws Exception {
        List<CSVRecord> dumped = run("removal-stalls/stopped", "dump", "--committed", "--format=csv", "--stopped").csv();
        assertEquals(45, highestOffset(dumped));
        assertTrue(highestOffset(run("removal-stalls/stopped", "state", "--format=csv", "--stopped").csv()) < 46);
        assertTrue(highestOffset(run("removal-stalls/afterwards", "state", "--format=csv", "--at=21:16:00").csv()) < 46);
    }

    /** Controller 1 has the offsets below 32, and the others those below 77. The high watermark stayed at 46. */
    @Test
    void aRecoveryDoesNotCallTheRecordsBehindAStallCommitted() {
        String compared = run("removal-stalls/stopped", "compare", "--stopped").flat();
        String recovered = run("removal-stalls/stopped", "recover", "--voters=1", "--from=node1", "--plan", "--stopped").flat();

        assertHas(compared, "node1 lacks 45 final records", "and those from offset 46 on, which wait behind a voter change.",
            "45 final records from offset 32 on");
        assertHas(recovered, "does not have 45 records that the quorum would have kept. The records from offset 46 on were");
    }

    @ParameterizedTest
    @ValueSource(strings = {"voters", "voters --changes", "check"})
    void everyViewSaysForWhomAStallWaits(String command) {
        String text = run("changes-omit-logged-stall/copies", command.split(" ")).flat();
        assertTrue(text.contains("stalled") && text.contains("waits for controller 1"), text);
    }

    @ParameterizedTest
    @CsvSource({"stall-is-no-incident/copies, 45, 1, remove controller",
        "last-voter-stalls/afterwards, 64, 2, controller 2 was killed",
        "stall-taken-for-shutdown/copies, 39, 1, removal of controller"})
    void aStallIsAnIncidentWithItsLength(String capture, long seconds, int awaited, String cause) throws Exception {
        JsonNode stall = run(capture, "incidents", "--format=json").json().at("/clusters/0/stalls/0");
        Duration length = Duration.between(Instant.parse(stall.get("from").asString()), Instant.parse(stall.get("until")
            .asString()));
        assertTrue(length.toSeconds() <= seconds && length.toSeconds() >= seconds - 2, length::toString);
        assertEquals("[" + awaited + "]", stall.get("waitsFor").toString());
        assertTrue(run(capture, "audit", "--format=json").json().get("diagnoses").toString().contains(cause));
    }

    /** The controller logs that one event took 45 s, which was the wait for its commit. */
    @Test
    void aStallIsNoSlowController() throws Exception {
        JsonNode first = run("stall-is-no-incident/copies", "audit", "--format=json").json().at("/diagnoses/0");
        assertEquals("OVER", first.get("urgency").asString());
    }

    /** The broker ran throughout, and logged a failed heartbeat every four seconds. */
    @Test
    void aBrokerThatAStallHasFencedIsPartOfItsDiagnosis() {
        assertHas(run("stall-fences-broker/copies", "audit").flat(), "OVER The quorum committed nothing for at least 1 min 17 s",
            "And At 2027-01-04 10:06:07Z, broker 11 was fenced, but the process kept running.");
    }

    /** The same incident, but with a broker that came back as a new process. */
    @Test
    void aBrokerThatCrashedDuringAStallIsNoPartOfIt() throws Exception {
        Path copies = Captures.unpacked(Path.of("src/test/voters/stall-fences-broker.tar.xz"));
        Analysis analysis = Auditing.audit(copies.resolve("stall-fences-broker/copies"), Auditing.DEFAULT).clusters().get(0)
            .analysis();
        Stall stall = StallOutages.of(analysis).get(0);
        Incident fenced = analysis.unplanned().stream().filter(one -> StallOutages.fenced(stall, one)).findFirst().orElseThrow();
        List<Episode> restarts = fenced.episodes().stream()
            .map(one -> new Episode(one.type(), one.node(), one.partition(), 0, one.trigger(), one.began(), one.ended()))
            .toList();
        assertFalse(StallOutages.fenced(stall, new Incident(fenced.type(), restarts, fenced.until(), fenced.lasts(),
            fenced.status(), fenced.offline(), fenced.belowMinIsr(), fenced.unclean(), fenced.alreadyDown(), fenced.before(),
            List.of(), List.of())));
    }

    @Test
    void theOutageAfterAStallIsNoFullShutdown() throws Exception {
        List<String> kinds = run("stall-taken-for-shutdown/copies", "incidents", "--format=csv").csv().stream()
            .map(row -> row.get("kind")).toList();
        assertEquals("NO_QUORUM_LEADER", kinds.get(0));
        assertFalse(kinds.contains("FULL_SHUTDOWN"), kinds::toString);
    }

    /** The copies were taken after 21:16:44, but only their text logs say so. */
    @Test
    void theTimeAfterTheLastRecordNamesWhatItAssumes(@TempDir Path folder) throws Exception {
        Captures.unpack(Path.of("src/test/voters/removal-stalls.tar.xz"), folder);
        Path copies = folder.resolve("removal-stalls/stopped");
        Ran shown = Ran.run("voters", "--at=21:16:20", "--stopped", copies.toString());
        assertTrue(shown.flat().matches("Committed voters at that time: 1, 2, 3 .* has had no leader since.*"), shown::flat);
        assertEquals("", shown.err());

        Files.delete(copies.resolve("node2/logs/server.log"));
        String assumed = Ran.run("voters", "--at=21:16:20", "--stopped", copies.toString()).flat();
        assertTrue(assumed.contains("this assumes that the stopped controllers were not started again"), assumed);
    }

    @Test
    void pageOneNamesAStallAndCountsWhatARestoreUndid(@TempDir Path folder) throws Exception {
        run("period-ends-in-stall/copies", "check", "--until=17:28:33", "--output=" + folder.resolve("stall"));
        String stall = Files.readString(folder.resolve("stall/report.html"));
        assertTrue(stall.contains("At the end of the period, the removal of controller 2 had stalled."));

        run("changes-before-restore/", "check", "--output=" + folder.resolve("restore"));
        String restore = Files.readString(folder.resolve("restore/report.html"));
        int summary = restore.indexOf("with 2 committed voter changes");
        assertTrue(0 < summary && summary < restore.indexOf("added controller 4; removed controller 3"));
    }

    private static long highestOffset(List<CSVRecord> rows) {
        return rows.stream().map(row -> row.get("offset")).filter(cell -> !cell.isEmpty()).mapToLong(Long::parseLong).max()
            .orElseThrow();
    }

    private static JsonNode described(String capture, String... options) throws Exception {
        String[] arguments = Stream.concat(Stream.of("describe", "--format=json"), Stream.of(options)).toArray(String[]::new);
        return run(capture, arguments).json().at("/clusters/0/answers/0");
    }

    private static List<String> cells(CSVRecord row, String... columns) {
        return Stream.of(columns).map(row::get).toList();
    }

    private static Ran run(String capture, String... arguments) {
        String name = capture.substring(0, capture.indexOf('/'));
        Path folder = Captures.unpacked(Path.of("src/test/voters", name + ".tar.xz")).resolve(capture);
        return Ran.onLoaded(Stream.concat(Stream.of(arguments), Stream.of(folder.toString())).toArray(String[]::new));
    }
}
