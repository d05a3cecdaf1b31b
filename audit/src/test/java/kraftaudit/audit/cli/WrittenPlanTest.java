package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The folder that {@code partitions --output} writes, for a real broker that has renamed all its partition folders. */
class WrittenPlanTest {
    private static Path fix;
    private static Ran ran;

    @BeforeAll
    static void write(@TempDir Path folder) {
        fix = folder.resolve("fix");
        ran = Ran.run("partitions", Samples.all().resolve("emergencies/stray-folders.tar.xz").toString(), "--stopped",
            "--output", fix.toString());
    }

    @Test
    void itsCommandsKeepTheOptionsOfTheAudit() throws IOException {
        assertTrue(Files.readString(fix.resolve("PLAN.md")).contains("kraft-audit plan COPIES --stopped --output fix"));
    }

    /** Kafka's producer snapshots in these folders are at offsets 6 and 1. */
    @Test
    void foldersWithOnlyMessagesOfAnOldFormatGetTheirNamesBack() throws IOException {
        String script = Files.readString(fix.resolve("fix.sh"));
        assertTrue(script.contains("-stray v1-0 ") && script.contains("-stray v1tiny-0\n"), script);
    }

    @Test
    void copiedFoldersAreNotTakenForAListing() {
        assertFalse(ran.err().contains("collect"), ran.err());
        assertTrue(ran.err().contains("In 2 partitions, such as v1-0,"), ran.err());
    }
}
