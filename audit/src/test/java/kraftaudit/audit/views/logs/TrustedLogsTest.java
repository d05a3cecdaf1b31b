package kraftaudit.audit.views.logs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In these captures, only the text logs show that a removal was lost. Controller 2 wrote it, and was killed. */
@Slow
class TrustedLogsTest {
    private static final LoggedCapture OWN = LoggedCapture.of("logs/production/elastic-kafka-module", "kafkas-own");
    private static final LoggedCapture OF_PODS = LoggedCapture.of("logs/production/confluent-operator-layout", "kafkas-own");
    private static final LoggedCapture HEALED =
        new LoggedCapture(Captures.unpacked(Samples.all().resolve("voter-changes.tar.xz")));

    @ParameterizedTest
    @CsvSource({"elastic-kafka-module, input", "elastic-kafka-module, bare-documents", "json-on-one-line, datadog",
        "json-on-one-line, log4j"})
    void anExportGivesTheAnswersOfKafkasOwnLog(String fixture, String form) {
        LoggedCapture export = LoggedCapture.of("logs/production/" + fixture, form);
        assertEquals(withoutPlaces(OWN.run("check")), withoutPlaces(export.run("check")));
        // Two of the exports have no stack traces, so their errors differ.
        assertEquals(OWN.run("logs").split(" node 1 ")[0], export.run("logs").split(" node 1 ")[0]);
    }

    private static String withoutPlaces(String answer) {
        return answer.replaceAll("\\S+\\.(log|json|ndjson):[0-9]+", "");
    }

    /** For a campaign, set the property {@code forms} to the number of seeds. */
    @Test
    void noDamageToTheFormOfALogTurnsAFailIntoAPass(@TempDir Path folder) throws IOException {
        List<String> passed = new ArrayList<>();
        IntStream rare = IntStream.of(71, 82, 99, 101, 132, 157, 238, 243, 244, 252, 447, 453, 497);
        for (int seed : IntStream.concat(IntStream.range(0, Integer.getInteger("forms", 30)), rare).distinct().toArray()) {
            LoggedCapture failing = seed % 2 == 0 ? OWN : OF_PODS;
            DamagedForm form = new DamagedForm(seed);
            String verdict = failing.with(folder.resolve("seed" + seed), form).run("check");
            if (!verdict.startsWith("FAIL") && !verdict.startsWith("INCOMPLETE")) {
                passed.add("seed " + seed + ": " + form);
            }
        }
        assertTrue(OWN.run("check").startsWith("FAIL") && OF_PODS.run("check").startsWith("FAIL"));
        assertEquals("", String.join("\n", passed));
    }

    /** Every word of such a message looks like a part of the layout, and matching them all took minutes. */
    @Test
    @Timeout(60)
    void aLogWhoseLinesBeginWithTheMessageIsUnread(@TempDir Path folder) throws IOException {
        String verdict = OWN.with(folder.resolve("copies"), new DamagedForm(318)).run("check");
        assertTrue(verdict.startsWith("INCOMPLETE") && verdict.contains("was not understood"), verdict);
    }

    @Test
    void aLogWithoutItsLinesAboutAnElectionIsUnreadAndShowsNoKill(@TempDir Path folder) throws IOException {
        LoggedCapture renamed = OWN.with(folder.resolve("copies"), text -> text.replace("Completed transition", "Moved on"));
        String verdict = renamed.run("check");
        assertTrue(verdict.startsWith("INCOMPLETE A lost change may not show, because node1/logs/server.log lacks the "
            + "lines around the election at 2027-01-04 12:4"), verdict);
        assertTrue(OWN.run("logs").contains("killed"));
        assertFalse(renamed.run("logs").contains("killed"), renamed.run("logs"));
    }

    @Test
    void aLogWithoutTheVotersThatItsNodeWroteIsUnread(@TempDir Path folder) throws IOException {
        LoggedCapture filtered = OWN.with(folder.resolve("copies"), text -> text.replaceAll(".*Latest set of voters.*\n", ""));
        assertTrue(filtered.run("check").startsWith("INCOMPLETE"), filtered.run("check"));
    }

    /** Controller 2 wrote the change at 12:44:07, and started again at 12:44:17. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        (?m)^.{12}12:44:(0[7-9]|1.|2[0-6]),.*\\n; ''; node2/logs/server.log lacks the lines from the end of
        (?m)^.{12}12:44:(07,895|26,663).*\\n; ''; node2/logs/server.log lacks the lines of a voter change
        (?m)^(.{120}).+; $1; node1/logs/server.log lacks the ends of its long lines
        (?m)^(.{12}12:4(3|4:0[0-2]).*|.{601,})\\n; ''; node2/logs/server.log lacks the lines about the voters
        (?m)^(.{12}12:4(3|4:0[0-2]).*|(?!.*transition).*)\\n; ''; node2/logs/server.log lacks the lines about the voters
        """)
    void aLogThatHasLostTheLinesOfAChangeIsNamed(String lost, String kept, String reason, @TempDir Path folder)
        throws IOException {
        String verdict = OWN.with(folder.resolve("copies"), text -> text.replaceAll(lost, kept)).run("check");
        assertTrue(verdict.startsWith("INCOMPLETE") && verdict.contains(reason), verdict);
    }

    @Test
    void aStartWithoutItsVotersIsNoticedWhereAllChangesAreAtTheEdgesOfTheLog(@TempDir Path folder) throws IOException {
        String verdict = HEALED
            .with(folder.resolve("copies"), text -> text.replaceAll(".*Latest set of voters.*\n", "")).run("check");
        assertTrue(verdict.startsWith("INCOMPLETE") && verdict.contains("server.log lacks the lines about the voters"), verdict);
    }

    /** Controller 1 joined epoch 6 between these lines. */
    @ParameterizedTest
    @CsvSource({"NOTES.txt, PASS", "server.log, INCOMPLETE"})
    void notesThatQuoteAFewLinesNeedNotShowAnElection(String name, String verdict, @TempDir Path folder) throws IOException {
        Samples.copy(Samples.folder("static-3.9"), folder);
        String line = "[2026-11-29 20:%s] INFO [RaftManager id=1] High watermark set to Optional[LogOffsetMetadata(offset=%d, "
            + "metadata=Optional.empty)] for the first time for epoch %d (org.apache.kafka.raft.FollowerState)";
        Files.write(folder.resolve(name), List.of(line.formatted("08:43,629", 2, 5), line.formatted("09:04,349", 49, 6)));
        String said = new LoggedCapture(folder).run("check");
        assertTrue(said.startsWith(verdict), said);
    }

    @Test
    void aLogMayBeginInsideTheDumpOfTheSettings(@TempDir Path folder) throws IOException {
        String rest = "\toffsets.commit.timeout.ms = 5000\n\tssl.provider = \n".repeat(200) + " (kafka.server.KafkaConfig)\n";
        String verdict = HEALED
            .with(folder.resolve("copies"), text -> rest + text).run("check");
        assertTrue(verdict.startsWith("PASS"), verdict);
    }
}
