package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.Captures;
import kraftaudit.audit.fix.MetadataRepair;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script for a real power loss, after which the metadata logs of the controllers were unequal. */
@DisabledOnOs(OS.WINDOWS)
class FixScriptTest {
    private static final String BLOCK = "4";
    private static final String SAVE = "5";
    private static final String INSTALL = "6";
    private static final String VERIFY = "7";
    private static final String LOG = "data/__cluster_metadata-0";
    private static final String EPOCHS = "/leader-epoch-checkpoint";

    @TempDir
    Path folder;

    @BeforeEach
    void writeTheScript() throws IOException {
        Samples.copy(Captures.folder("power-loss-before"), folder.resolve("nodes"));
        Ran.run("plan", folder.resolve("nodes").toString(), "--output", folder.resolve("fix").toString());
    }

    @Test
    void allControllersEndWithTheSameLogAndALaterAuditKnowsIt() throws Exception {
        blockAll();
        assertTrue(fix(1, INSTALL).contains("STOPPED") && Files.exists(block(1)), "node 1 has messages to save first");
        assertTrue(fix(1, SAVE).contains("saved"));
        assertTrue(fix(1, INSTALL).contains("this controller has the repair"));
        String halfway = Ran.run("plan", folder.resolve("nodes").toString()).flat();
        assertTrue(halfway.contains("a repair was begun there and not finished")
            && halfway.contains("Give the controller the last records"),
            halfway);
        fix(2, INSTALL);
        assertTrue(fix(3, VERIFY).contains("STOPPED: node 3 has not got all of the repair"));
        assertTrue(verdict().contains("do not start yet. The repair was not verified on these nodes: 3"));
        fix(3, INSTALL);
        assertTrue(verdict().contains("The repair is complete; start the nodes."));
        assertTrue(fix(3, INSTALL).contains("done before") && fix(3, BLOCK).contains("done before"));
        assertArrayEquals(log(1), log(2));
        assertArrayEquals(log(1), log(3));
        for (int node = 1; node <= 3; node++) {
            List<String> before = Files.readAllLines(Captures.folder("power-loss-before/node" + node).resolve(LOG + EPOCHS));
            List<String> after = Files.readAllLines(folder.resolve("nodes/node" + node).resolve(LOG + EPOCHS));
            assertEquals(before.subList(2, before.size()), after.subList(2, after.size() - 1), "the epochs that Kafka wrote");
        }
        String later = Ran.run("plan", "--stopped", folder.resolve("nodes").toString()).flat();
        assertTrue(later.contains("The repair is in the metadata log") && later.contains("Start nodes 1, 2 and 3"), later);
        assertFalse(later.contains("complete replicas of") || later.contains("unclean leader election at"), later);
        assertFalse(later.contains("E04"), later);
        Files.move(folder.resolve("nodes/node2/data/orders-3"), folder.resolve("gone"));
        assertTrue(verdict().contains("not verified on these nodes: 2"), "broker 2 had the only complete orders-3");
    }

    /** The clients' acknowledged messages were on no disk from offset 828 of clicks-2. */
    @Test
    void theFolderListsTheOffsetsThatAreSavedOrLost() throws IOException {
        String table = Files.readString(folder.resolve("fix/offsets.csv"));
        assertTrue(table.contains(",clicks-2,LOST,,828,") && table.contains(",clicks-1,SAVED,1,"), table);
    }

    @Test
    void whoeverPractisesOnACopyLeavesTheOriginalAlone() throws Exception {
        Path original = folder.resolve("original");
        Samples.copy(folder.resolve("nodes/node1/data"), original);
        Path script = folder.resolve("fix/fix.sh");
        Files.writeString(script, Files.readString(script).replaceAll("(?m)^(  enter 1 \\S+ \\S+) .*", "$1 " + original));
        fix(1, BLOCK);
        assertTrue(Files.exists(block(1)));
        assertFalse(Files.exists(original.resolve("__cluster_metadata-0").resolve(MetadataRepair.BLOCK)));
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
    void aDryRunChangesNothingAndAnOptionInTheWrongPlaceIsRefused() throws Exception {
        byte[] before = log(1);
        for (String step : List.of(BLOCK, SAVE, INSTALL)) {
            assertTrue(fix(1, "--dry-run " + step).contains("would "));
        }
        assertTrue(fix(1, BLOCK + " --dry-run").startsWith("usage"));
        assertArrayEquals(before, log(1));
        assertFalse(Files.exists(folder.resolve("old")) || Files.exists(block(1)));
    }

    @Test
    void itStopsOnTheWrongNodeOutOfOrderWhileKafkaRunsAndAfterAChange() throws Exception {
        assertTrue(fix(4, BLOCK).contains("STOPPED: no log directory of this step is here"));
        assertTrue(fix(3, INSTALL).contains("STOPPED: first run the step that keeps the controllers from starting"));
        try (FileChannel lock = FileChannel.open(folder.resolve("nodes/node3/data/.lock"), StandardOpenOption.WRITE)) {
            lock.lock();
            assertTrue(fix(3, BLOCK).contains("STOPPED: Kafka is running"));
        }
        Files.write(folder.resolve("nodes/node3").resolve(LOG).resolve("00000000000000000000.log"), new byte[1],
            StandardOpenOption.APPEND);
        assertTrue(fix(3, BLOCK).contains("STOPPED: the metadata log has changed since it was copied"));
        assertFalse(Files.exists(folder.resolve("old")) || Files.exists(block(3)));
    }

    private String verdict() throws Exception {
        Files.writeString(folder.resolve("verified.txt"), fix(1, VERIFY) + fix(2, VERIFY) + fix(3, VERIFY));
        return fix(1, "verify-" + VERIFY + " < verified.txt");
    }

    private void blockAll() throws Exception {
        for (int node = 1; node <= 3; node++) {
            String said = fix(node, BLOCK);
            assertTrue(Files.exists(block(node)), said);
        }
    }

    private Path block(int node) {
        return folder.resolve("nodes/node" + node).resolve(LOG).resolve(MetadataRepair.BLOCK);
    }

    /** All segments of a metadata log, one after the other. */
    private byte[] log(int node) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Stream<Path> files = Files.list(block(node).getParent())) {
            for (Path file : files.filter(path -> path.toString().endsWith(".log")).sorted().toList()) {
                Files.copy(file, bytes);
            }
        }
        return bytes.toByteArray();
    }

    private String fix(int node, String arguments) throws Exception {
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", "sh fix/fix.sh " + arguments).directory(folder.toFile())
            .redirectErrorStream(true);
        shell.environment().put("DATA", folder.resolve("nodes/node" + node + "/data").toString());
        shell.environment().put("OLD", folder.resolve("old").toString());
        Process process = shell.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return said;
    }
}
