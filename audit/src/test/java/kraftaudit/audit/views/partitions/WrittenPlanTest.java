package kraftaudit.audit.views.partitions;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kraftaudit.audit.cli.Ran;
import kraftaudit.replay.WrittenCopies;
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
    void nobodyIsToldToWriteTheFolderAgain() throws IOException {
        for (String text : List.of(Files.readString(fix.resolve("PLAN.md")).replace('\n', ' '), ran.flat())) {
            assertTrue(text.contains("The repair script has been written. Copy its folder `fix` to"), text);
            assertFalse(text.contains("--output") || text.contains("Generate"), text);
        }
    }

    @Test
    void itsCommandsKeepTheOptionsOfTheAudit(@TempDir Path folder) throws IOException {
        Path copies = folder.resolve("copies");
        WrittenCopies.write(copies, "lead 1 + kraft 1 + voters 1; mv 21; topic old; lead 1 epoch 9; noop 9", "5");
        WrittenCopies.write(copies, "wait 1000; lead 1 + kraft 1 + voters 1'; mv 21; noop 3", "1 disk=1:2");
        Ran.run("partitions", copies.toString(), "--stopped", "--output", folder.resolve("fix").toString());
        String plan = Files.readString(folder.resolve("fix/PLAN.md"));
        assertTrue(plan.contains("kraft-audit recover COPIES --stopped --from=node5"), plan);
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
