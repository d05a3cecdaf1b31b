package kraftaudit.audit.output.redact;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kraftaudit.reader.collect.RedactedCopy;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVRecord;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A redacted copy is never taken for the original. */
@Slow
class NeverTheOriginalTest {
    private static final Path ARCHIVE = Path.of("src/test/resources/credentials.tar.xz");

    @TempDir
    private static Path folder;
    private static Path original;
    private static Path copy;

    @BeforeAll
    static void redact() {
        original = Captures.unpacked(ARCHIVE).resolve("credentials/copies");
        Run.redact(ARCHIVE, folder.resolve("copy"));
        copy = folder.resolve("copy/credentials/copies");
    }

    @ParameterizedTest
    @ValueSource(strings = {"audit", "check", "voters", "describe", "logs", "plan", "partitions", "compare", "incidents",
        "changes", "state", "timeline", "disk", "access"})
    void everyReportSaysSo(String command) throws IOException {
        assertTrue(Run.of(command, copy).words().contains(RedactedCopy.NOTICE));
        Run json = Run.of(command, "--quiet", "--format", "json", copy);
        assertTrue(json.err().contains(RedactedCopy.NOTICE));
        json.json().forEach(document -> assertTrue(document.path("redactionNotice").asString().contains("redacted copy")));
        assertFalse(Run.of(command, original).words().contains(RedactedCopy.NOTICE));
    }

    @Test
    void soDoesAnOverviewOfManyCaptures() {
        Path captures = folder.resolve("copy");

        assertTrue(Run.of("check", "--each", captures).words().contains(RedactedCopy.NOTICE));
        assertTrue(Run.of("audit", "--each", captures).words().contains(RedactedCopy.NOTICE));
        assertTrue(Run.of("audit", "--each", "--quiet", "--format", "csv", captures).err().contains(RedactedCopy.NOTICE));
    }

    @Test
    void soDoSarifAndSvg() throws IOException {
        assertEquals(RedactedCopy.NOTICE, Run.of("audit", "--format", "sarif", copy).json().get(0)
            .at("/runs/0/invocations/0/toolExecutionNotifications/0/message/text").asString());
        assertTrue(Run.of("timeline", "--format", "svg", copy).out().contains(">" + RedactedCopy.NOTICE + "</text>"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"audit", "check", "voters", "describe", "logs", "plan", "partitions", "compare", "incidents",
        "changes", "state", "timeline", "disk", "access"})
    void aTableGetsALastColumn(String command) throws IOException {
        List<CSVRecord> rows = table(command, copy);
        List<String> header = new ArrayList<>(table(command, original).get(0).toList());
        header.add("redaction_notice");

        assertEquals(header, rows.get(0).toList());
        rows.stream().skip(1).forEach(row -> assertEquals(List.of("redacted copy"),
            row.toList().subList(header.size() - 1, row.size())));
    }

    private static List<CSVRecord> table(String command, Path capture) throws IOException {
        return CSVFormat.RFC4180.parse(new StringReader(Run.of(command, "--format", "csv", capture).out())).getRecords();
    }

    @Test
    void besideADumpTheNoticeCannotBeSilenced() {
        assertTrue(Run.of("dump", "--quiet", "--format", "csv", copy).err().contains(RedactedCopy.NOTICE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"node1/data/__cluster_metadata-0", "node1/data/__cluster_metadata-0/00000000000000000000.log",
        "node1/logs"})
    void soDoesAReportOnAPart(String part) {
        assertTrue(Run.of("audit", copy.resolve(part)).words().contains(RedactedCopy.NOTICE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"audit", "check"})
    void pageOneSaysSo(String command) throws IOException {
        Run.of(command, copy, "--output", folder.resolve(command));

        String report = Files.readString(folder.resolve(command).resolve("report.html"));
        assertTrue(report.substring(0, report.indexOf("</header>")).contains("redacted copy"));
    }

    @Test
    void everyTableOfACaseFolderSaysSo() throws IOException {
        Path written = folder.resolve("case");
        Run.of("audit", copy, "--with-state", "--with-changes", "--with-access", "--output", written);

        Map<String, String> files = Run.contents(written);
        List<String> tables = files.keySet().stream().filter(name -> name.endsWith(".csv")).toList();
        assertTrue(tables.size() > 15, tables.toString());
        tables.forEach(name -> assertTrue(files.get(name).lines().findFirst().orElseThrow().endsWith(",redaction_notice"), name));
        assertTrue(files.get("report.json").contains("\"redactionNotice\" : "));
        assertTrue(files.get("timeline.svg").contains(RedactedCopy.NOTICE));
        assertEquals(0, Run.of("verify", written, copy).code());
    }

    @ParameterizedTest
    @ValueSource(strings = {"audit", "check", "voters", "describe", "logs", "plan", "partitions", "compare", "incidents",
        "changes", "state", "timeline", "disk", "access", "settings", "collect", "quorum", "voter-changes", "outages"})
    void theSchemaHasTheNotice(String document) throws IOException {
        assertEquals("string", Run.of("schema", document).json().get(0).at("/properties/redactionNotice/type").asString());
    }

    @Test
    void recoverAndTheRepairRefuseIt() {
        Path refused = folder.resolve("refused");
        for (Run run : List.of(Run.of("recover", "--voters", "1", "--accept-loss", "--output", refused, copy),
                Run.of("plan", "--output", refused, copy))) {
            assertEquals(List.of(3, "kraft-audit: " + RedactedCopy.REFUSAL + "\n"), List.of(run.code(), run.err()));
        }
        assertFalse(Files.exists(refused));
    }

    @Test
    void itIsNotReadTogetherWithItsOriginal() {
        Run run = Run.of("audit", copy.resolve("node1"), original.resolve("node2"));

        assertEquals(new Run(3, "", "kraft-audit: node1/data is a redacted copy and node2/data is not, so their records cannot "
            + "be compared; give only the originals or only the redacted copies\n"), run);
    }

    @Test
    void nodesThatWereRedactedSeparatelyAreNotCompared() {
        Run.redact(original.resolve("node3"), folder.resolve("alone"));

        Run run = Run.of("audit", copy.resolve("node1"), folder.resolve("alone"));
        assertEquals(3, run.code());
        assertTrue(run.err().contains("were redacted separately"), run.err());
    }

    @Test
    void itIsNotRedactedAgain() {
        assertEquals(3, Run.of("redact", copy, "--output", folder.resolve("again")).code());
    }
}
