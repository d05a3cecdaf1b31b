package kraftaudit.audit.views.partitions;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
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
        assertTrue(script.contains("-stray v1-0 ") && script.contains("-stray v1tiny-0 "), script);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void anEmptyFolderWithTheRightNameIsNotTakenForTheRenamedOne(@TempDir Path folder) throws Exception {
        Captures.unpack(Samples.all().resolve("emergencies/stray-folders.tar.xz"), folder);
        Path data = folder.resolve("node1/data");
        Files.move(data.resolve("comp-0.f25c947c30194166b69e655b092972ac-stray"), folder.resolve("lost"));
        Files.createDirectory(data.resolve("comp-0"));
        ProcessBuilder shell = new ProcessBuilder("sh", fix.resolve("fix.sh").toString(), "4").redirectErrorStream(true);
        shell.environment().putAll(Map.of("DATA", data.toString(), "OLD", folder.resolve("old").toString()));
        Process process = shell.start();
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(process.waitFor() != 0 && said.contains("STOPPED") && said.contains("comp-0"), said);
        assertFalse(Files.exists(data.resolve("v1-0")));
    }

    @Test
    void copiedFoldersAreNotTakenForAListing() {
        assertFalse(ran.err().contains("collect"), ran.err());
        assertTrue(ran.err().contains("In 2 partitions, such as v1-0,"), ran.err());
    }
}
