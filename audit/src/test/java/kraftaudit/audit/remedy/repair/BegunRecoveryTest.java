package kraftaudit.audit.remedy.repair;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kraftaudit.audit.cli.InProcess;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.replay.plan.crash.Step;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Copies that were taken while {@code recover}'s new log was on only some of the nodes. */
class BegunRecoveryTest {
    private static final String LOG = "__cluster_metadata-0";

    @TempDir
    private Path folder;

    @Slow
    @ParameterizedTest
    @ValueSource(strings = {"--margin=10", "--dynamic"})
    void noNodeIsStartedAndNoRepairIsWritten(String option) throws Exception {
        Path copies = Planned.unpack("old-plan-says-complete", folder).resolve("crash");
        Path recovered = recover(copies, option, "recovered");
        for (List<Integer> placed : List.of(List.of(2), List.of(2, 3), List.of(1, 2, 3))) {
            String node = "node" + List.of(2, 3, 1).get(placed.size() - 1);
            Files.move(copies.resolve(node + "/data/" + LOG), folder.resolve("old-" + node));
            Files.move(recovered.resolve(node + "/" + LOG), copies.resolve(node + "/data/" + LOG));
            if (placed.size() == 3) {
                Files.createFile(copies.resolve(node + "/data/" + LOG + "/0-REPAIR-IN-PROGRESS.log"));
            }
            for (Planned planned : List.of(Planned.of(copies), Planned.stopped(copies))) {
                assertEquals(placed, planned.first().nodes());
                assertEquals(Type.HOLD, planned.types().get(0));
                assertEquals(List.of(), planned.effects(Step.class));
            }
        }
        assertTrue(Files.readString(recover(copies, option, "again").resolve("fix.sh")).contains("place_log"),
            "a new recovery takes the place of one whose folder is lost");
    }

    @Test
    void aStaticRecoveryThatAddsNoRecordIsKnownByItsEpoch() throws Exception {
        Path copies = folder.resolve("copies");
        Samples.copy(Path.of("../samples/static-3.9"), copies);
        Path recovered = recover(copies, "--stopped", "recovered");
        Path log = copies.resolve("node2/" + LOG);
        Files.copy(recovered.resolve("node2/" + LOG + "/quorum-state"), log.resolve("quorum-state"), REPLACE_EXISTING);
        assertFalse(Planned.stopped(copies).types().contains(Type.HOLD), "Kafka's own folder after many elections");
        Files.move(log, folder.resolve("old"));
        Files.move(recovered.resolve("node2/" + LOG), log);
        for (int blocks = 0; blocks < 2; blocks++) {
            Planned planned = Planned.stopped(copies);
            assertEquals(List.of(2), planned.first().nodes());
            assertEquals(Type.HOLD, planned.types().get(0));
            assertEquals(List.of(), planned.effects(Step.class));
            Files.writeString(log.resolve("0-REPAIR-IN-PROGRESS.log"), "");
        }
    }

    /** The step was killed after it had moved the old log away, so only the block says what happened. */
    @Slow
    @Test
    void aSwapThatWasInterruptedIsKnownByItsBlock() throws Exception {
        Path copies = Planned.unpack("old-plan-says-complete", folder).resolve("crash");
        Path log = copies.resolve("node1/data/" + LOG);
        Files.move(log, folder.resolve("old"));
        Files.writeString(Files.createDirectory(log).resolve("0-REPAIR-IN-PROGRESS.log"),
            "kraft-audit is replacing this metadata log, and moves the old one to\n");
        Planned planned = Planned.stopped(copies);
        assertEquals(List.of(Type.HOLD, Type.CHECK), planned.types());
        assertEquals(List.of(1), planned.first().nodes());
    }

    @Slow
    @Test
    void votersWithoutALogGetNoSecondRecovery() throws Exception {
        Path copies = folder.resolve("copies");
        Captures.unpack(Path.of("../samples/emergencies/lost-quorum.tar.xz"), copies);
        Path recovered = recover(copies, "--stopped", "recovered");
        Files.move(copies.resolve("node1/data/" + LOG), folder.resolve("old"));
        Files.move(recovered.resolve("node1/" + LOG), copies.resolve("node1/data/" + LOG));
        assertEquals(List.of(Type.HOLD, Type.CHECK), Planned.stopped(copies).types());
    }

    /** The topic clicks allows unclean election, and the recovery turns that off. */
    @Slow
    @Test
    void theSettingThatAFinishedRecoveryHasChangedIsPutBack() throws Exception {
        Path copies = folder.resolve("copies");
        Captures.unpack(Path.of("../samples/emergencies/power-loss.tar.xz"), copies);
        Path recovered = recover(copies, "--stopped", "recovered");
        for (String node : List.of("node1", "node2", "node3")) {
            Files.move(copies.resolve(node + "/data/" + LOG), folder.resolve("old-" + node));
            Files.move(recovered.resolve(node + "/" + LOG), copies.resolve(node + "/data/" + LOG));
        }
        assertTrue(Planned.stopped(copies).triage().script().orElseThrow().contains("change_when_in_sync clicks "));
    }

    private Path recover(Path copies, String option, String name) {
        StringWriter said = new StringWriter();
        Path output = folder.resolve(name);
        assertEquals(0, InProcess.run(new String[] {"recover", copies.toString(), "--voters=1,2,3", "--accept-loss", option,
            "--output", output.toString()}, new PrintWriter(said), new PrintWriter(said)), said::toString);
        return output;
    }
}
