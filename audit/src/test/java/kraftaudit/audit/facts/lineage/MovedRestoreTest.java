package kraftaudit.audit.facts.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.written.Captures;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A combined node was restored from a backup, and came up on another port. */
class MovedRestoreTest {
    private static List<String> breaks(Views views) throws Exception {
        return views.breaks().stream().map(event -> event.path("kind").asString()).toList();
    }

    @Test
    void itIsARestoreBecauseOneCollectorSawBothLogs() throws Exception {
        Views views = new Views(List.of(Path.of(PackedCaptures.history("restore-on-new-address/input"))));
        assertEquals(List.of("RESTORE"), breaks(views));
        assertEquals("FAIL", views.verdict());
        assertEquals("PASS", views.json("check --since 2027-01-02T18:56:18Z").path("verdict").asString());
    }

    @Test
    void theSameLogsFromTwoCollectorsCanBeAClone(@TempDir Path folder) throws Exception {
        Captures.unpack(Path.of("src/test/histories/restore-on-new-address.tar.xz"), folder);
        String lost = "2027-01/node1/2027-01-02T185611Z-truncated";
        Files.createDirectories(folder.resolve("other/2027-01/node1"));
        Files.move(folder.resolve("input").resolve(lost), folder.resolve("other").resolve(lost));
        assertEquals(List.of("CLONE"), breaks(new Views(List.of(folder))));
    }
}
