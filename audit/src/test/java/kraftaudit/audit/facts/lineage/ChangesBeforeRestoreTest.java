package kraftaudit.audit.facts.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two voter changes were committed, and a restore undid them. The expected values are from the capture's truth.md. */
class ChangesBeforeRestoreTest {
    private static final Path CAPTURES = Captures.unpacked(Path.of("src/test/voters/changes-before-restore.tar.xz"))
        .resolve("changes-before-restore");

    @Test
    void theUndoneChangesComeFirst() throws Exception {
        assertEquals(List.of("1;2;3;4", "1;2;4", "1;2"),
            Ran.run("voters", "--changes", "--format=csv", CAPTURES.resolve("later").toString()).csv().stream()
                .map(row -> row.get("voters_after")).toList());
    }

    @ParameterizedTest
    @CsvSource({"05:45:30, []", "05:46:00, [4]"})
    void aNodeIsNoObserverBeforeItWasFormatted(String time, String observers) {
        String text = Ran.run("describe", "--at", time, CAPTURES.resolve("earlier").toString()).flat();
        assertTrue(text.contains("CurrentObservers: " + observers), text);
    }

    /** The voters were 1, 2 and 4 then, and nothing but the text logs shows the restore. */
    @Test
    void aTimeInWhichTheLogIsSilentHasAWarning(@TempDir Path folder) throws Exception {
        for (String node : List.of("node1", "node2", "node3")) {
            Samples.copy(CAPTURES.resolve("later").resolve(node).resolve("data"), folder.resolve(node));
        }
        String text = Ran.run("voters", "--at=05:46:15", folder.toString()).flat();
        assertTrue(text.contains("a restore in this outage would not show"), text);
    }
}
