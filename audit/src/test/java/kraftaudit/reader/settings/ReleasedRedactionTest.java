package kraftaudit.reader.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Captures;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Release 0.6.0 redacted the sample {@code voter-changes}, the months that were collected from it, and a cluster with SCRAM.
 * Release 0.7.0 redacted {@code broker-password-wrong} without its text logs.
 */
class ReleasedRedactionTest {
    private static final Path RELEASED = Path.of("src/test/resources/released");
    private static final String COPY = RELEASED.resolve("redacted-364a3aaf.tar.xz").toString();

    @Test
    void aCopyHasTheChangesThatOnlyItsTextLogsShow() throws Exception {
        assertEquals(List.of("ABORTED", "LOST", "COMMITTED", "COMMITTED"),
            Ran.run("voters", "--changes", "--format", "csv", COPY).csv().stream().map(row -> row.get("outcome")).toList());
    }

    @Test
    void aCopyIsStillRecognised() throws Exception {
        assertTrue(Ran.run("voters", "--format", "json", COPY).json().get("redactionNotice").isTextual());
        assertEquals(3, Ran.run("recover", "--plan", "--voters", "1,2", COPY).code());
    }

    @Test
    void aCopyWithPlaceholdersHasTheDiagnosesOfItsOriginal() throws Exception {
        List<String> original = summaries("src/test/packed/scram-on-controllers.tar.xz");

        assertFalse(original.isEmpty());
        assertEquals(original, summaries(RELEASED.resolve("redacted-scram-364a3aaf.tar.xz").toString()));
    }

    @Test
    void aCopyRepeatsTheResultsThatOnlyItsOriginalShowed() throws Exception {
        String copy = RELEASED.resolve("redacted-b4ed937b.tar.xz").toString();

        assertTrue(summaries(copy).stream().anyMatch(summary -> summary.contains("Node 3 cannot log in to nodes 2 and 1")));
        assertEquals(1, Ran.run("audit", copy).code());
        assertEquals(1, Ran.run("incidents", "--fail-on", "irregular", copy).code());
        assertEquals(0, Ran.run("voters", "--fail-on", "irregular", copy).code());
    }

    @Test
    void onlyAnOlderCopyHasToBeRedactedAgain(@TempDir Path folder) {
        String current = folder.resolve("copy").toString();
        Ran.run("redact", "src/test/packed/scram-on-controllers.tar.xz", "--output", current);

        for (String command : List.of("audit", "voters", "check", "dump")) {
            for (String copy : List.of(COPY, RELEASED.resolve("redacted-b4ed937b.tar.xz").toString(), current)) {
                Ran ran = Ran.run(command, copy);
                String said = ran.flat() + ran.err().replaceAll("\\s+", " ");
                assertTrue(said.contains("This is a redacted copy"), command + " " + copy);
                assertEquals(!copy.equals(current), said.contains("redact the original again"), command + " " + copy);
            }
        }
    }

    private static List<String> summaries(String copies) throws Exception {
        return Ran.run("audit", "--format", "json", copies).json().findValuesAsText("summary");
    }

    @Test
    void aRedactedMonthPassesUntilAFileIsMissing(@TempDir Path folder) throws Exception {
        Path months = folder.resolve("months");
        Captures.unpack(RELEASED.resolve("redacted-month-364a3aaf.tar.xz"), months);
        Ran checked = Ran.run("check", "--expect-voters", "1,2,4", months.toString());
        assertEquals(0, checked.code(), checked.out() + checked.err());

        Files.delete(months.resolve("host1/2026-12/node1/logs/server.log.2026-12-30T100042Z"));
        assertEquals("INCOMPLETE", Ran.run("check", "--format", "json", months.toString()).json().findValue("verdict").asText());
    }
}
