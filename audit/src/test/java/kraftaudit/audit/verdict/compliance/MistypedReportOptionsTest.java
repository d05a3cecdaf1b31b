package kraftaudit.audit.verdict.compliance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import kraftaudit.audit.cli.ExitCode;
import kraftaudit.audit.cli.Ran;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What people type when they first ask for a verdict, a report or a picture. */
class MistypedReportOptionsTest {
    private static final String SAMPLE = "../samples/reconfiguration";

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"1 2 4 | 1,2,4", "1, 2, 3 | 1,2,3", "2,3 4 | 2,3,4"})
    void idsMayBeSeparatedBySpaces(String typed, String meant) {
        Ran expected = Ran.run("check", "--expect-voters", meant, SAMPLE);

        assertEquals("", expected.err());
        assertEquals(expected, Ran.run(("check --expect-voters " + typed + " " + SAMPLE).split(" ")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"check --format html | `--output DIR` writes report.html",
        "audit --format PDF | `--output DIR` writes report.html", "timeline --output t.svg | --format svg > FILE",
        "voters -o voters.csv | --format csv > FILE", "report | did you mean check --output DIR"})
    void aSlipGetsAHint(String typed, String hint) {
        Ran ran = Ran.run((typed + " " + SAMPLE).split(" "));

        assertEquals(ExitCode.USAGE, ran.code());
        assertTrue(ran.err().contains(hint), ran.err());
    }

    @Test
    void aFolderThatIsNamedLikeADocumentIsExplained(@TempDir Path work) {
        Path output = work.resolve("report.pdf");
        Ran ran = Ran.run("check", "--output", output.toString(), SAMPLE);

        assertTrue(Files.isRegularFile(output.resolve("report.html")));
        assertTrue(ran.err().contains(output + " is a folder"), ran.err());
    }
}
