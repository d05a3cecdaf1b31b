package kraftaudit.audit.verdict.compliance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The report for an auditor. In the sample, adding controller 4 was lost at offset 54, and never repeated. */
class CheckOutputTest {
    private static final String COPIES = "../samples/lost-voter-change";
    private static final String REASON = "=<b>ticket 812</b>";

    @TempDir
    private Path folder;

    private Path report() {
        return folder.resolve("q4");
    }

    private Ran write(String command, String... options) {
        return Ran.run(Stream.concat(Stream.of(command, COPIES, "--output", report().toString()), Stream.of(options))
            .toArray(String[]::new));
    }

    private String read(String name) throws IOException {
        return Files.readString(report().resolve(name));
    }

    @Slow
    @Test
    void itExitsByTheVerdictAndCanBeVerifiedWhileATableIsOpen() throws Exception {
        Ran ran = write("check");
        assertEquals(1, ran.code());
        assertTrue(ran.flat().startsWith("FAIL") && ran.flat().contains("--accept add-4-at-54=REASON"), ran.out());
        assertEquals(Set.of("report.html", "controls.csv", "quorum-history.csv", "evidence.csv", "evidence.sha256",
            "witnesses.csv", "manifest.json", "manifest.sha256"), Set.of(report().toFile().list()));
        assertTrue(read("quorum-history.csv").contains(",\"1;2;3\","));
        Files.createFile(report().resolve(".~lock.controls.csv#"));
        assertEquals(0, Ran.run("verify", report().toString(), COPIES).code());
        Files.writeString(report().resolve("controls.csv"), read("controls.csv").replace("FAIL", "PASS"));
        assertEquals(1, Ran.run("verify", report().toString(), COPIES).code());
    }

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"check", "audit"})
    void everyFileShowsAnAcceptedChangeWithItsReason(String command) throws Exception {
        Ran ran = write(command, "--accept", "add-4-at-54=" + REASON, "--accept", "unwitnessed=a planned restart");
        // The exit code of audit follows its headline, which is the lost change.
        assertEquals(command.equals("audit") ? 1 : 0, ran.code());
        assertTrue(ran.flat().contains("PASS") && ran.flat().contains("2 statements by the operator"), ran.out());
        assertTrue(read("controls.csv").contains(REASON) && read("quorum-history.csv").contains(REASON));
        assertTrue(read("report.html").split("</header>")[0].contains("=&lt;b&gt;ticket 812&lt;/b&gt;"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"add-3-at-46=committed", "add-4-at-54", "add-4-at-54= ", "one-history=no"})
    void nothingElseCanBeAcceptedAndNothingIsWrittenThen(String accepted) {
        Ran ran = write("check", "--accept", accepted);
        assertEquals(List.of(2, "", 1L), List.of(ran.code(), ran.out(), ran.err().lines().count()), ran.err());
        assertEquals(List.of(), List.of(folder.toFile().list()));
    }

    @Test
    void anAuditPrintsTheVerdictAndKeepsItsExitCode() {
        Ran ran = write("audit", "--fail-on", "irregular");
        assertEquals(0, ran.code());
        assertTrue(ran.flat().contains("Compliance verdict: FAIL."), ran.out());
    }

    @Test
    void eachCaptureGetsItsOwnReport() throws Exception {
        Samples.copy(Path.of(COPIES), folder.resolve("clusters/a"));
        Samples.copy(Samples.folder("static-3.9"), folder.resolve("clusters/b"));
        assertEquals(1, Ran.run("check", "--each", folder + "/clusters", "--output", report().toString()).code());
        assertTrue(read("captures/a/report.html").contains("Verdict: ■ FAIL"));
        assertTrue(read("captures/b/report.html").contains("Verdict: ✓ PASS"));
        assertEquals(0, Ran.run("verify", report() + "/captures/b", folder + "/clusters/b").code());
    }

    @Test
    void aControlCanBeExplained() {
        assertTrue(Ran.run("explain", "changes-completed").flat().contains("--accept ID=REASON"));
    }

    private String reportOn(String copies, String... options) throws IOException {
        Ran.run(Stream.concat(Stream.of("check", copies, "--output", report().toString()), Stream.of(options))
            .toArray(String[]::new));
        return read("report.html");
    }

    @Slow
    @Test
    void pageOneOfAPassSaysWhatWasNotJudged() throws Exception {
        String html = reportOn("../samples/cluster-id-at-upgrade");
        String pageOne = html.substring(html.indexOf("<header"), html.indexOf("</header>"));
        for (String words : List.of("No period was given", "Availability is not judged", "<th scope=\"col\">result",
            "changes-completed")) {
            assertTrue(pageOne.contains(words), words);
        }
        assertFalse(html.contains("whole period") || html.contains("Remedy"), html);
        assertTrue(html.contains("content: \"Report on " + clusterId("../samples/cluster-id-at-upgrade")), html);
        assertTrue(html.contains("<td title=\"host\">127.0.0.1"), html);
    }

    private static String clusterId(String copies) throws Exception {
        return Ran.run("check", copies, "--format=csv").csv().get(0).get("cluster_id");
    }

    @Slow
    @Test
    void pageOneOfARestoreNamesWhatWasLost() throws Exception {
        String html = reportOn(PackedCaptures.history("restore-starts-stale-voter") + "/evidence");
        assertTrue(html.substring(0, html.indexOf("</header>")).contains("ACL added to topic t15122075"), html);
    }

    @Test
    void aPassForAnUncoveredQuarterStatesItsLimit() throws Exception {
        List<CSVRecord> controls = Ran.run("check", "../samples/short-retention", "--since=2026-10-01", "--until=2026-12-31",
            "--format=csv").csv();
        for (CSVRecord control : controls) {
            String details = control.get("details");
            assertEquals(control.get("result").equals("PASS"), details.contains("only about the copies"), details);
        }
        assertTrue(controls.get(0).get("details").contains("from 2026-12-25 11:28:29Z to 2026-12-31"));
    }

    @Test
    void nothingPassesInAQuarterBeforeTheCopies() throws Exception {
        assertEquals(List.of("INCOMPLETE", "NOT_APPLICABLE"), Ran.run("check", "../samples/short-retention",
            "--since=2026-07-01", "--until=2026-09-30", "--format=csv").csv().stream().map(control -> control.get("result"))
            .distinct().toList());
    }
}
