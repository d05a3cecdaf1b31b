package kraftaudit.audit.evidence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Kafka 4.4.0 had a rolling restart, and then all three controllers were stopped and started. All six stops were by SIGTERM. */
@Slow
class PlannedShutdownTest {
    @TempDir
    private Path folder;

    private static List<String> causes(Path copies) throws Exception {
        return Inputs.json(copies, "audit").path("diagnoses").valueStream()
            .map(one -> one.path("urgency").asString() + " " + one.path("causeKind").asString() + " " + one.path("causeNodes"))
            .toList();
    }

    @Test
    void wholeAndShortLogsShowTheStops() throws Exception {
        Path copies = Inputs.unpack("planned-shutdown", folder);
        assertEquals(List.of("OVER STOPPED [1,2,3]"), causes(copies));
        assertEquals(List.of("OVER STOPPED [1,2,3]"), causes(Inputs.collected(copies)));
    }

    @Test
    void theRaftClientAloneShowsThatTheQuorumRunsAgain() throws Exception {
        Path copies = Inputs.unpack("planned-shutdown", folder);
        Inputs.keepLines(copies, line -> line.matches("\\[[^]]*] (WARN|ERROR).*") || line.contains("(org.apache.kafka.raft."));
        assertEquals(List.of("OVER NOT_SHOWN [1,2,3]"), causes(copies));
    }

    /** Another cluster logged at WARN through two rolling restarts. Its logs end with the warnings of the last one. */
    @Test
    void theLastWarningsOfAQuietLogAreNoLastingProblem() throws Exception {
        Path copies = Inputs.unpack("roll-at-warn", folder);
        assertEquals(List.of(), causes(copies).stream().filter(cause -> !cause.startsWith("OVER")).toList());
    }

    /** Controller 3 of another cluster got SIGTERM at 10:47:11. These are the short logs of release 0.8.0. */
    @Test
    void aLoggedSignalMakesARestartPlanned() throws Exception {
        JsonNode incidents = Inputs.json(Inputs.unpack("clean-stop-called-unexplained", folder), "incidents");
        assertEquals(List.of(true), incidents.at("/clusters/0/incidents").valueStream()
            .filter(one -> one.path("kind").asString().contains("RESTART")).map(one -> one.path("planned").asBoolean()).toList());
    }

    @Test
    void noNodeRanThroughSoTheFirstStepIsTheStatement() throws Exception {
        JsonNode step = Inputs.json(Inputs.unpack("planned-shutdown", folder), "check").at("/clusters/0/nextSteps/0");
        assertTrue(step.path("text").asString().startsWith("If you know that nothing was restored"), step::toString);
        assertEquals("[\"--accept\",\"blackout-at-876=REASON\"]", step.path("options").toString());
    }

    /** The machine of leader 1 died, and controller 4 replaced it. */
    @Test
    void soItIsForALeaderWhoseMachineIsGone() throws Exception {
        Path copies = Captures.unpacked(Path.of("src/test/histories/replaced-leader-still-down.tar.xz"));
        List<String> steps = Inputs.json(copies, "check").at("/clusters/0/nextSteps").findValuesAsString("text");
        assertTrue(steps.getFirst().startsWith("If you know that no voter change was in progress"), steps::toString);
    }

    @Test
    void theReportShowsWhatEachResultRestsOn() throws Exception {
        Path copies = Inputs.unpack("planned-shutdown", folder);
        Path report = folder.resolve("report");
        Ran check = Ran.run("check", copies.toString(), "--accept", "blackout-at-876=planned", "--output", report.toString());
        assertEquals(0, check.code(), check.out());

        assertEquals(List.of("one-history"), Inputs.csv(report.resolve("controls.csv")).stream()
            .filter(row -> row.get("rests_on").equals("STATEMENT")).map(row -> row.get("control")).toList());
        var moments = Inputs.csv(report.resolve("witnesses.csv"));
        assertEquals(List.of("blackout-at-876 planned"), moments.stream().filter(row -> row.get("witness").equals("STATEMENT"))
            .map(row -> row.get("id") + " " + row.get("statement")).toList());
        var logged = moments.stream().filter(row -> row.get("witness").equals("TEXT_LOG")).toList();
        assertFalse(logged.isEmpty());
        for (var row : logged) {
            String line = Files.readAllLines(copies.resolve(row.get("file"))).get(Integer.parseInt(row.get("line")) - 1);
            assertTrue(line.contains("[RaftManager id=" + row.get("node") + "] Completed transition to ResignedState"), line);
        }
        String html = Files.readString(report.resolve("report.html"));
        assertTrue(html.contains("has a witness that nothing was restored") && html.contains(logged.getFirst().get("id")));
    }
}
