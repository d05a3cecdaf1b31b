package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import kraftaudit.audit.Captures;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script for a real power loss, in which only node 2 kept all of orders-3. */
@DisabledOnOs(OS.WINDOWS)
class FixScriptTest {
    private static final String EXPORT = "4";
    private static final String REPLACE = "5";
    private static final String SEGMENT = "data/orders-3/00000000000000000000.log";

    @TempDir
    Path folder;

    @BeforeEach
    void writeTheScript() throws IOException {
        Samples.copy(Captures.folder("power-loss-before"), folder.resolve("nodes"));
        Ran.run("partitions", folder.resolve("nodes").toString(), "--output", folder.resolve("fix").toString());
    }

    @Test
    void theShortReplicaIsReplacedOnceAndKept() throws Exception {
        long before = Files.size(segment(3));
        exportAll();
        assertTrue(fix(3, REPLACE).contains("done. What was saved"));
        assertEquals(-1, Files.mismatch(segment(2), segment(3)));
        assertTrue(fix(3, REPLACE).contains("done before"));
        try (var kept = Files.find(folder.resolve("old"), 3, (path, any) -> path.endsWith(SEGMENT.replace("data/", "")))) {
            assertEquals(before, Files.size(kept.findFirst().orElseThrow()));
        }
    }

    @Test
    void thePlanOfAnUpgradeWritesAScriptWithItsOwnSteps() throws Exception {
        String capture = Captures.folder("ghost-broker").toString();
        String plan = Ran.run("audit", "--upgrade-to=4.4", capture).flat();
        assertTrue(plan.contains(" audit " + capture + " --upgrade-to 4.4 --output fix") && plan.contains("fix.sh 2"), plan);
        Ran.run("audit", capture, "--upgrade-to", "4.4", "--output", folder.resolve("upgrade").toString());
        assertTrue(Files.readString(folder.resolve("upgrade/fix.sh")).matches("(?s).*step_2_part_1\\(\\) \\{[^}]*unregister.*"));
    }

    @Test
    void aDryRunChangesNothing() throws Exception {
        long before = Files.size(segment(3));
        assertTrue(fix(2, "--dry-run " + EXPORT).contains("would run"));
        String beforeExport = fix(3, "--dry-run " + REPLACE);
        assertTrue(beforeExport.contains("would run") && beforeExport.contains("WOULD STOP"), beforeExport);
        assertEquals(before, Files.size(segment(3)));
        assertFalse(Files.exists(folder.resolve("old")) || Files.exists(folder.resolve("fix/replicas")));
    }

    @Test
    void itStopsOnTheWrongNodeWithoutTheExportsAndAfterAChange() throws Exception {
        assertTrue(fix(4, REPLACE).contains("STOPPED: no log directory of this step is here"));
        assertTrue(fix(3, REPLACE).contains("is missing or incomplete"));
        exportAll();
        Files.write(segment(3), new byte[1], StandardOpenOption.APPEND);
        assertTrue(fix(3, REPLACE).contains("STOPPED: orders-3 has changed since it was copied"));
        assertFalse(Files.exists(folder.resolve("old")));
    }

    private void exportAll() throws Exception {
        for (int node = 1; node <= 3; node++) {
            String said = fix(node, EXPORT);
            assertFalse(said.contains("STOPPED"), said);
        }
    }

    private Path segment(int node) {
        return folder.resolve("nodes/node" + node).resolve(SEGMENT);
    }

    private String fix(int node, String arguments) throws Exception {
        ProcessBuilder shell = new ProcessBuilder(("sh fix/fix.sh " + arguments).split(" ")).directory(folder.toFile())
            .redirectErrorStream(true);
        shell.environment().put("DATA", folder.resolve("nodes/node" + node + "/data").toString());
        shell.environment().put("OLD", folder.resolve("old").toString());
        Process process = shell.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return said;
    }
}
