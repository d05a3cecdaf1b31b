package kraftaudit.replay.quorum.watermark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.replay.WrittenCopies;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Captures of real Kafka with unusual settings, layouts or copies. The expected values are from each truth.md or about.md. */
class HighWatermarkCasesTest {
    private static final String STALL = "../samples/emergencies/stalled-removal.tar.xz";

    /** The leader logged a wait, and committed the removal 40 ms later. It wrote nothing in the next 20 s. */
    @Test
    void aLoggedWaitDoesNotLastInAnIdleQuorum() throws Exception {
        JsonNode present = quorum(capture("no-noops-false-stall/input"));

        assertEquals("[[1,2,3],[1,2]]", present.get("candidates").toString());
        assertEquals("UNDECIDED", present.get("change").asString());
    }

    /** With a fetch timeout of 60 s, the high watermark stayed at 29 until 12:48:12.773. */
    @ParameterizedTest
    @ValueSource(strings = {"with-text-logs", "without-text-logs"})
    void aLeaderWithALongTimeoutWritesOnWithoutCommitting(String folder) throws Exception {
        String copies = capture("long-timeout-early-commit/" + folder);
        JsonNode then = quorum(copies, "--at=12:47:50");

        assertEquals("[1,2,3]", then.at("/candidates/0").toString());
        assertTrue(then.get("highWatermarkAtLeast").asLong() <= 29 && then.get("highWatermarkAtMost").asLong() >= 29);
        assertEquals("INCOMPLETE", Ran.run("check", "--format=json", "--until=2027-01-04T12:47:50Z", "--expect-voters=1,2",
            copies).json().findValue("verdict").asString());
    }

    /** With a fetch timeout of 20 s, the leader called the missing voter only every 10 s. */
    @Test
    void rareCallsToAMissingVoterShowAStall() throws Exception {
        String copies = capture("long-timeout-stall-unseen/input");

        assertEquals("STALLED", quorum(copies).get("change").asString());
        assertEquals(List.of("STALLED_VOTER_CHANGE"), Ran.run("incidents", "--kind=STALLED_VOTER_CHANGE", "--format=csv", copies)
            .csv().stream().map(row -> row.get("kind")).toList());
        assertTrue(Ran.run("audit", copies).flat().contains("Controller 3 still leads"));
    }

    @ParameterizedTest
    @CsvSource({"44, 2027-01-04T12:50:22.198Z", "73, 2027-01-04T12:50:43.770Z"})
    void anIntervalAllowsForTheMissingDigits(String offset, Instant committed) throws Exception {
        CSVRecord change = Ran.run("voters", "--changes", "--format=csv", capture("whole-seconds/input")).csv().stream()
            .filter(row -> row.get("offset").equals(offset)).findFirst().orElseThrow();

        assertFalse(Instant.parse(change.get("effective_from")).isAfter(committed), change::toString);
        assertFalse(Instant.parse(change.get("effective_until")).isBefore(committed), change::toString);
    }

    /** The high watermark was 108 then, and the removal of controller 1 at that offset was not committed. */
    @Test
    void describeKeepsTheOldVotersWhileAChangeIsOpen() throws Exception {
        String copies = capture("removed-leader-goes-on/copies");

        assertEquals(List.of("true", "true", "true"), Ran.run("describe", "--at=15:49:18", "--format=csv", copies).csv().stream()
            .map(row -> row.get("committed_voter")).toList());
        assertTrue(Ran.run("describe", "--at=15:49:18", copies).flat().contains("CommittedVoters: [1, 2, 3] (last known;"));
    }

    /** Controller 3 led then, at high watermark 85, but none of its records of that time survived. */
    @Test
    void describeHasTheRangeOfATimeWithoutRecords() throws Exception {
        String text = Ran.run("describe", "--at=15:48:56", capture("removed-leader-goes-on/copies")).flat();

        assertTrue(text.matches(".*LeaderId: none shown .*HighWatermark: [0-9]+ to 85[ ,].*"), text);
    }

    /** The leader, which was not copied, was removing a voter. */
    @Test
    void anOldCopyDoesNotCountForThePresent() throws Exception {
        String copies = Captures.unpacked(Path.of("src/test/verdicts/stale-copy-makes-majority.tar.xz")).toString();

        assertTrue(quorum(copies).hasNonNull("asOf"));
    }

    /** Controller 4 was added at 17:34:15. It died, controller 1 was off, and the leader resigned at 17:34:27. */
    @Test
    void theHistoryOfCheckSaysWhenAStallLastedAndForWhom() throws Exception {
        CSVRecord row = Ran.run("check", "--history", "--format=csv", capture("stalled-addition-called-committed/copies")).csv()
            .stream().filter(one -> !one.get("stalled_from").isEmpty()).findFirst().orElseThrow();

        assertTrue(row.get("stalled_from").startsWith("2027-01-03T17:34:15"), row::toString);
        assertTrue(row.get("stalled_until").compareTo("2027-01-03T17:34:27") > 0, row::toString);
        assertEquals(List.of("1;4", "true"), List.of(row.get("stall_waited_for"), row.get("stall_ongoing")));
    }

    /** The observer's log ends at 10:00:16. When it was copied, the only voter was controller 2. */
    @Test
    void oneCopySaysAsOfWhenItsAnswerHolds() throws Exception {
        String copy = capture("stale-copy-alone/copies");

        assertTrue(quorum(copy).get("asOf").asString().startsWith("2026-12-01T10:00:16"));
        for (String command : List.of("voters", "describe", "timeline")) {
            assertTrue(Ran.run(command, copy).lines().get(0).contains("as of 2026-12-01 10:00:16Z, because no majority"));
        }
        assertTrue(quorum(Samples.folder("unclean-stop").toString()).get("asOf").isNull());
    }

    /** The last live answer was 77. Both followers hung with 78 records, five seconds before the leader's last one. */
    @Test
    void followersThatEndEarlyMayHaveBeenSlow() throws Exception {
        JsonNode answer = Ran.run("describe", "--format=json", "--stopped", Samples.folder("unclean-stop").toString()).json()
            .at("/clusters/0/answers/0");
        long atLeast = answer.at("/quorum/highWatermarkAtLeast").asLong();

        // A last fetch of three fetch timeouts can have brought all their records after the last proof.
        assertEquals(13, atLeast);
        assertEquals(78, answer.at("/quorum/highWatermarkAtMost").asLong());
        assertEquals("PROOF", answer.at("/quorum/highWatermarkBasis").asString());
        assertEquals(List.of(atLeast, 13L), List.of(answer.get("highWatermark").asLong(), answer.get("exposedEnd").asLong()));
    }

    /**
     * The last live high watermark was 81, and the dead voter has 81 records. Nothing shows that it had kept up, so its last
     * fetch can have brought the twelve records of three fetch timeouts.
     */
    @Test
    void anOpenChangeDoesNotTakeBackWhatTheOldVotersAcknowledged() throws Exception {
        long atLeast = quorum(capture("stall-without-text-logs/copies")).get("highWatermarkAtLeast").asLong();
        assertTrue(81 - 12 <= atLeast && atLeast <= 81, () -> "at least " + atLeast);
    }

    /** The live high watermark stayed at 46, and all stopped voters together make 77 records final. */
    @Test
    void theTimelineDoesNotCallTheRecordsBehindAStallCommitted() throws Exception {
        List<String> extents = Ran.run("timeline", "--format=csv", "--stopped", STALL).csv().stream()
            .filter(row -> row.get("kind").endsWith("PROVEN"))
            .map(row -> row.get("kind") + " " + row.get("offset_from") + " " + row.get("offset_to")).toList();

        assertEquals(List.of("PROVEN 0 46", "UNPROVEN 46 77"), extents);
        assertTrue(Ran.run("timeline", "--stopped", STALL).flat().contains("the removal of controller 3 has stalled"));
    }

    /** Kafka's quorum still had controller 3 as a committed voter. */
    @Test
    void theTimelineKeepsTheVoterWhoseRemovalHasStalled() {
        String text = Ran.run("timeline", "--stopped", STALL).flat();

        assertTrue(text.contains("The voters stay 1, 2, 3"), text);
        assertFalse(text.contains("is not a voter"), text);
        assertTrue(Ran.run("timeline", "--format=csv", "--stopped", STALL).out().contains("Removing controller 3: stalled"));
    }

    /** Controllers 1 and 4 were down, and controller 2 only resigned six seconds after the copies were taken. */
    @Test
    void aLeaderThatHasLostItsMajorityStillLeads() throws Exception {
        String copies = capture("stalling-addition-passes-2/copies");

        assertTrue(Ran.run("audit", copies).flat().startsWith("DOWN The quorum cannot commit anything"));
        assertTrue(Ran.run("check", copies).flat().contains("after they were written at 2027-01-03 17:53:48Z"));
    }

    @Test
    void theFirstScreensNameTheAssumptionOfACommit(@TempDir Path folder) throws Exception {
        String sample = WrittenCopies.write(folder,
            "static 1 2 3; lead 1 + kraft 1 + voters 1 2 3; mv 21; voters 1 2; noop 50", "123").toString();

        assertEquals("COMMITTED", quorum(sample).get("certainty").asString());
        for (String command : List.of("audit", "voters", "check")) {
            assertTrue(Ran.run(command, sample).flat().contains("in one last fetch"), command);
        }
    }

    private static JsonNode quorum(String... arguments) throws Exception {
        return Ran.run(Stream.concat(Stream.of("describe", "--format=json"), Stream.of(arguments)).toArray(String[]::new)).json()
            .at("/clusters/0/answers/0/quorum");
    }

    private static String capture(String folder) throws Exception {
        String name = folder.substring(0, folder.indexOf('/'));
        return Captures.unpacked(Path.of("src/test/voters", name + ".tar.xz")).resolve(folder).toString();
    }
}
