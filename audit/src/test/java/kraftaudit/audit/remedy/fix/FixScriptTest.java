package kraftaudit.audit.remedy.fix;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.repair.Planned;
import kraftaudit.replay.plan.crash.Step;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the script for a real power loss, after which the metadata logs of the controllers were unequal. */
@DisabledOnOs(OS.WINDOWS)
@Slow
class FixScriptTest {
    private static final String REPAIR = "4";
    private static final String VERDICT = "verify-5 < verified.txt";
    private static final String RELEASE = "6 < verified.txt";
    private static final String RESTORES_CLICKS = "change_when_in_sync clicks ";
    private static final String LOG = "data/__cluster_metadata-0";
    private static final String EPOCHS = "/leader-epoch-checkpoint";

    @TempDir
    Path folder;

    @BeforeEach
    void writeTheScript() throws IOException {
        Samples.copy(Captures.folder("power-loss-before"), folder.resolve("nodes"));
        Ran.run("plan", folder.resolve("nodes").toString(), "--output", folder.resolve("fix").toString());
    }

    private Planned replanned() throws Exception {
        return Planned.stopped(folder.resolve("nodes"));
    }

    @Test
    void theReceiptsOfAPracticeRunDoNotCount() throws Exception {
        Path nodes = folder.resolve("nodes");
        Files.move(nodes, folder.resolve("real"));
        Samples.copy(folder.resolve("real"), nodes);
        repair(1, 2, 3);
        Files.move(nodes, folder.resolve("practice"));
        Files.move(folder.resolve("real"), nodes);
        fix(1, REPAIR + " > own.txt");
        assertTrue(fix(1, RELEASE).contains("only from a copy of it") && Files.exists(block(1)));
        repair(1, 2);
        assertTrue(fix(1, VERDICT).contains("receipts from two copies of one log directory"));
        assertTrue(fix(1, RELEASE).contains("STOPPED") && Files.exists(block(1)));
    }

    @Test
    void noControllerIsReleasedBeforeAllHaveTheSameLog() throws Exception {
        repair(3, 1);
        assertTrue(fix(1, VERDICT).contains("do not start yet. The repair was not verified on these nodes: 2"));
        assertTrue(fix(1, RELEASE).contains("STOPPED") && Files.exists(block(1)));
        repair(2, 2);
        assertTrue(fix(1, VERDICT).contains("The repair is complete"));
        for (int node = 1; node <= 3; node++) {
            assertTrue(Files.exists(block(node)));
            assertFalse(fix(node, RELEASE).contains("STOPPED") || Files.exists(block(node)));
            assertArrayEquals(log(1), log(node));
            List<String> before = Files.readAllLines(Captures.folder("power-loss-before/node" + node).resolve(LOG + EPOCHS));
            List<String> after = Files.readAllLines(folder.resolve("nodes/node" + node).resolve(LOG + EPOCHS));
            assertEquals(before.subList(2, before.size()), after.subList(2, after.size() - 1), "the epochs that Kafka wrote");
        }
        assertTrue(fix(3, RELEASE).contains("done before"));
        Planned later = replanned();
        assertEquals(Urgency.DOWN, later.triage().diagnoses().stream().filter(one -> one.urgency() != Urgency.LOST).findFirst()
            .orElseThrow().urgency());
        assertEquals(List.of(new Step.Start(1), new Step.Start(2), new Step.Start(3)), later.effects(Step.class));
        assertTrue(later.triage().script().orElseThrow().contains(RESTORES_CLICKS));
    }

    @Test
    void aNewPlanFinishesAHalfDoneRepairFromAFolderOfItsOwn() throws Exception {
        repair(2);
        Planned halfway = replanned();
        assertEquals(List.of(1, 2, 3), halfway.nodes(Action.Type.RELEASE_CONTROLLERS));
        assertEquals(1, halfway.effects(Step.Save.class).size(), "node 1 has not saved its messages yet");
        assertTrue(halfway.triage().script().orElseThrow().contains(RESTORES_CLICKS));
        assertTrue(halfway.triage().plan().stream().flatMap(step -> step.commands().stream())
            .noneMatch(command -> command.contains(" fix/")));
    }

    /** That release blocked all controllers in step 4, and repaired and released one in step 6. */
    @Test
    void whatTheReleasedRepairLeftIsFinished() throws Exception {
        Files.move(folder.resolve("fix"), folder.resolve("unused"));
        Captures.unpack(Path.of("src/test/resources/released/plan-659087fd.tar.xz"), folder);
        for (int node = 1; node <= 3; node++) {
            fix(node, "4");
        }
        assertTrue(fix(2, "6").contains("this controller has the repair"));
        finishWithANewPlan();
    }

    @Test
    void everyNodeThatAStepEditsIsKeptStopped() throws Exception {
        Files.move(folder.resolve("fix"), folder.resolve("unused"));
        Captures.unpack(Path.of("src/test/resources/released/plan-659087fd.tar.xz"), folder);
        for (String step : List.of("4", "5", "6")) {
            for (int node = 1; node <= 3; node++) {
                fix(node, step);
            }
        }
        String said = Ran.run("plan", "--stopped", folder.resolve("nodes").toString()).flat();
        assertTrue(said.matches(".*Keep nodes 1, 2 and 3 stopped.*On nodes 1, 2 and 3: Give.*"), said);
    }

    @Test
    void theReceiptsAndBlocksOfAReleasedRepairAreUnderstood() throws Exception {
        Files.move(folder.resolve("fix"), folder.resolve("unused"));
        Captures.unpack(Path.of("src/test/resources/released/plan-e2f7e2ac.tar.xz"), folder);
        fix(2, "4 >> verified.txt");
        assertTrue(Files.exists(block(2)));
        finishWithANewPlan();
    }

    @ParameterizedTest
    @ValueSource(strings = {"b4ed937b", "f752dd2b5"})
    void aReleasedPlanFolderRunsToItsEnd(String release) throws Exception {
        Files.move(folder.resolve("fix"), folder.resolve("unused"));
        Captures.unpack(Path.of("src/test/resources/released/plan-" + release + ".tar.xz"), folder);
        repairAndRelease();
    }

    private void finishWithANewPlan() throws Exception {
        Files.move(folder.resolve("fix"), folder.resolve("released"));
        Ran.run("plan", "--stopped", folder.resolve("nodes").toString(), "--output", folder.resolve("fix").toString());
        repairAndRelease();
    }

    private void repairAndRelease() throws Exception {
        repair(1, 2, 3);
        for (int node = 1; node <= 3; node++) {
            assertFalse(fix(node, RELEASE).contains("STOPPED"));
            assertArrayEquals(log(1), log(node));
        }
        assertEquals(List.of(new Step.Start(1), new Step.Start(2), new Step.Start(3)),
            replanned().effects(Step.class).stream().filter(step -> !(step instanceof Step.Save)).toList());
    }

    @Test
    void aReplicaThatChangesAfterItsReceiptKeepsItsControllerBlocked() throws Exception {
        repair(1, 2, 3);
        Files.move(folder.resolve("nodes/node2/data/orders-3"), folder.resolve("gone"));
        assertTrue(fix(2, RELEASE).contains("STOPPED") && Files.exists(block(2)), "broker 2 had the only complete orders-3");
        repair(2);
        assertTrue(fix(1, VERDICT).contains("not verified on these nodes: 2"));
    }

    @Test
    void aDamagedFolderOfThePlanStops() throws Exception {
        byte[] jar = Files.readAllBytes(folder.resolve("fix/fix.jar"));
        jar[jar.length / 2] ^= 1;
        Files.write(folder.resolve("fix/fix.jar"), jar);
        assertTrue(fix(1, REPAIR).contains("STOPPED"));
        String script = Files.readString(folder.resolve("fix/fix.sh"));
        Files.writeString(folder.resolve("fix/fix.sh"), script.substring(0, script.indexOf("# ---- What they are made of")));
        assertTrue(fix(1, REPAIR + " || echo failed").endsWith("failed\n"));
        assertFalse(Files.exists(block(1)));
    }

    /** The major version of a class file for Java 17 is 61 (The Java Virtual Machine Specification, table 4.1-A). */
    @Test
    void theProgramRunsOnTheOldestJavaOfKafka4() throws IOException {
        try (ZipFile jar = new ZipFile(folder.resolve("fix/fix.jar").toFile())) {
            assertTrue(jar.size() > 0);
            for (ZipEntry entry : jar.stream().toList()) {
                assertEquals(61, ByteBuffer.wrap(jar.getInputStream(entry).readAllBytes()).getShort(6), entry.getName());
            }
        }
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
        repair(1);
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

    /** No release of Kafka has a record of type 99. The logs of nodes 2 and 3 end at offset 604, in epoch 8. */
    @Test
    void theRepairOfAnUnknownKafkaIsOnlyWrittenOnRequest() throws Exception {
        for (int node = 2; node <= 3; node++) {
            try (FileChannel log = FileChannel.open(block(node).resolveSibling("00000000000000000000.log"),
                StandardOpenOption.APPEND)) {
                SimpleRecord unknown = new SimpleRecord(new byte[] {1, 99, 0, 0});
                log.write(MemoryRecords.withRecords(604, Compression.NONE, 8, unknown).buffer());
            }
        }
        Path output = folder.resolve("unknown");
        Ran refused = Ran.run("plan", "--stopped", folder + "/nodes", "--output", output.toString());
        assertTrue(refused.code() == 2 && refused.err().contains("--untried-release") && !Files.exists(output), refused.err());
        Ran.run("plan", "--stopped", folder + "/nodes", "--output", output.toString(), "--untried-release");
        assertTrue(Files.readString(output.resolve("fix.sh")).contains(" install "));
    }

    @Test
    void aDryRunChangesNothingAndAnOptionInTheWrongPlaceIsRefused() throws Exception {
        byte[] before = log(1);
        String preview = fix(1, "--dry-run " + REPAIR);
        assertTrue(preview.contains("would block") && preview.contains("would save") && !preview.contains("verified"), preview);
        assertTrue(fix(1, REPAIR + " --dry-run").startsWith("usage"));
        assertArrayEquals(before, log(1));
        assertFalse(Files.exists(folder.resolve("old")) || Files.exists(block(1)));
    }

    @Test
    void itStopsOnTheWrongNodeWhileKafkaRunsAndAfterAChange() throws Exception {
        assertTrue(fix(4, REPAIR).contains("STOPPED: no log directory of this step is here"));
        Files.createSymbolicLink(folder.resolve("old"), folder.resolve("nodes/node2/data/orders-0"));
        assertTrue(fix(1, REPAIR).contains("STOPPED: OLD is inside a log directory"));
        Files.delete(folder.resolve("old"));
        try (FileChannel lock = FileChannel.open(folder.resolve("nodes/node3/data/.lock"), StandardOpenOption.WRITE)) {
            lock.lock();
            assertTrue(fix(3, REPAIR).contains("STOPPED: Kafka is running"));
        }
        Files.write(folder.resolve("nodes/node3").resolve(LOG).resolve("00000000000000000000.log"), new byte[1],
            StandardOpenOption.APPEND);
        assertTrue(fix(3, REPAIR).contains("STOPPED: the metadata log has changed since it was copied"));
        assertFalse(Files.exists(folder.resolve("old")) || Files.exists(block(3)));
    }

    private void repair(int... nodes) throws Exception {
        for (int node : nodes) {
            fix(node, REPAIR + " >> verified.txt");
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
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return said;
    }
}
