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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Release 0.6.0 redacted the sample {@code voter-changes}, the months that were collected from it, and a cluster with SCRAM.
 * Release 0.7.0 redacted {@code broker-password-wrong} without its text logs. Release 0.8.0 wrote version 2 of the format, for
 * {@code voter-changes} and the cluster with SCRAM.
 */
class ReleasedRedactionTest {
    private static final Path RELEASED = Path.of("src/test/resources/released");

    private static String stored(String name) {
        return RELEASED.resolve("redacted-" + name + ".tar.xz").toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"364a3aaf", "f752dd2b5"})
    void aCopyHasTheChangesThatOnlyItsTextLogsShow(String release) throws Exception {
        assertEquals(List.of("ABORTED", "LOST", "COMMITTED", "COMMITTED"),
            Ran.run("voters", "--changes", "--format", "csv", stored(release)).csv().stream().map(row -> row.get("outcome"))
                .toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"364a3aaf", "f752dd2b5"})
    void aCopyIsStillRecognised(String release) throws Exception {
        assertTrue(Ran.run("voters", "--format", "json", stored(release)).json().get("redactionNotice").isString());
        assertEquals(3, Ran.run("recover", "--plan", "--voters", "1,2", stored(release)).code());
    }

    @ParameterizedTest
    @ValueSource(strings = {"364a3aaf", "f752dd2b5"})
    void aCopyWithPlaceholdersHasTheDiagnosesOfItsOriginal(String release) throws Exception {
        List<String> original = summaries("src/test/packed/scram-on-controllers.tar.xz");

        assertFalse(original.isEmpty());
        assertEquals(original, summaries(stored("scram-" + release)));
    }

    @Test
    void aCopyRepeatsTheResultsThatOnlyItsOriginalShowed() throws Exception {
        String copy = stored("b4ed937b");

        assertTrue(summaries(copy).stream().anyMatch(summary -> summary.contains("Node 3 cannot log in to nodes 2 and 1")));
        assertEquals(1, Ran.run("audit", copy).code());
        assertEquals(1, Ran.run("incidents", "--fail-on", "irregular", copy).code());
        assertEquals(0, Ran.run("voters", "--fail-on", "irregular", copy).code());
    }

    @Test
    void onlyAnOlderCopyHasToBeRedactedAgain(@TempDir Path folder) {
        String current = folder.resolve("copy").toString();
        Ran.run("redact", "src/test/packed/scram-on-controllers.tar.xz", "--output", current);
        List<String> older = List.of(stored("364a3aaf"), stored("b4ed937b"));

        for (String command : List.of("audit", "voters", "check", "dump")) {
            for (String copy : List.of(older.getFirst(), older.getLast(), stored("f752dd2b5"), current)) {
                Ran ran = Ran.run(command, copy);
                String said = ran.flat() + ran.err().replaceAll("\\s+", " ");
                assertTrue(said.contains("This is a redacted copy"), command + " " + copy);
                assertEquals(older.contains(copy), said.contains("redact the original again"), command + " " + copy);
            }
        }
    }

    private static List<String> summaries(String copies) throws Exception {
        return Ran.run("audit", "--format", "json", copies).json().findValuesAsString("summary");
    }

    @Test
    void aRedactedMonthPassesUntilAFileIsMissing(@TempDir Path folder) throws Exception {
        Path months = folder.resolve("months");
        Captures.unpack(RELEASED.resolve("redacted-month-364a3aaf.tar.xz"), months);
        Ran checked = Ran.run("check", "--expect-voters", "1,2,4", months.toString());
        assertEquals(0, checked.code(), checked.out() + checked.err());

        Files.delete(months.resolve("host1/2026-12/node1/logs/server.log.2026-12-30T100042Z"));
        assertEquals("INCOMPLETE", Ran.run("check", "--format", "json", months.toString()).json().findValue("verdict")
            .asString());
    }
}
