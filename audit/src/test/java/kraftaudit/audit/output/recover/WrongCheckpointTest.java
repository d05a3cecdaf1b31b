package kraftaudit.audit.output.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.copies.Recovering;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new quorum starts from the newest checkpoint of its source: a copy whose checkpoint lacks users is not the best one. */
class WrongCheckpointTest {
    private static final Path SAMPLE = Samples.folder("wrong-checkpoint");

    /** Two copies of one log: the checkpoints of node 1 lack users, those of node 2 do not. */
    private static CaptureInput copies(Path folder, String wrong, String right) throws Exception {
        Samples.copy(SAMPLE.resolve("node1"), folder.resolve(wrong));
        Samples.copy(SAMPLE.resolve("node1"), folder.resolve(right));
        Files.delete(folder.resolve(right).resolve("meta.properties"));
        Files.copy(SAMPLE.resolve("node2/meta.properties"), folder.resolve(right).resolve("meta.properties"));
        for (String name : List.of("00000000000000000114-0000000005.checkpoint", "00000000000000000139-0000000005.checkpoint")) {
            Path checkpoint = folder.resolve(right).resolve("__cluster_metadata-0").resolve(name);
            Files.delete(checkpoint);
            Files.copy(SAMPLE.resolve("node2/__cluster_metadata-0").resolve(name), checkpoint);
        }
        return CaptureLoader.load(List.of(folder), Pipe.Settings.defaults());
    }

    @Test
    void isNotTheSourceIfAnotherCopyIsAsGood(@TempDir Path folder) throws Exception {
        CaptureInput capture = copies(folder, "wrong", "right");
        CaptureHistory cluster = capture.clusters().get(0);
        assertEquals(Optional.of("node1"), Recovering.recovery(cluster).recommended(), "the log alone makes no difference");
        assertEquals("node2", plan(capture).source().copy());
    }

    @Test
    void isNamedIfThereIsNoBetterOne() throws Exception {
        String plan = loss("node1");
        assertTrue(plan.contains("WRONG STATE: the newest checkpoint of node1 has lost users alice and bob"), plan);
        String right = loss("node2");
        assertFalse(right.contains("WRONG STATE"), right);
    }

    private static String loss(String onlyCopy) throws Exception {
        CaptureInput capture = CaptureLoader.load(List.of(SAMPLE.resolve(onlyCopy)), Pipe.Settings.defaults());
        return String.join(" ", Sentences.loss(plan(capture), UnaryOperator.identity()));
    }

    private static RecoveryPlan plan(CaptureInput capture) throws RecoveryRefused {
        return Planner.plan(capture, capture.clusters().get(0), new Request(WantedVoter.parse("1"), Optional.empty(), false, 0,
            1_800_000_000_000L, () -> new DirectoryId(7, 7), OptionalLong.empty(), List.of()));
    }
}
