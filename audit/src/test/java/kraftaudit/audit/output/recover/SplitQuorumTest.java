package kraftaudit.audit.output.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.copies.Recovering;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.verdict.answers.RecoverFrom;
import kraftaudit.audit.verdict.diagnosis.Audits;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Two of five voters elected leader 1, and the other three went on under leader 3. If the copies do not show leader 3, the log of
 * leader 1 looks like the best one.
 */
class SplitQuorumTest {
    private static final Path SAMPLE = Samples.folder("split-quorum");
    private static final String MINORITY = "leader 1 of epoch 4 was elected by 2 of the 5 voters";

    @Test
    void theLogOfAMinorityIsNotTakenForComplete(@TempDir Path folder) throws Exception {
        for (String node : List.of("node1", "node2", "node3")) {
            Samples.copy(SAMPLE.resolve(node), folder.resolve(node));
        }
        // The only batch of epoch 5 is torn: nothing tells what became of leader 3.
        Path log = folder.resolve("node3/__cluster_metadata-0/00000000000000000000.log");
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
            file.setLength(file.length() - 1);
        }
        CaptureInput capture = CaptureLoader.load(List.of(folder), Pipe.Settings.defaults());
        CaptureHistory cluster = capture.clusters().get(0);
        Loss loss = plan(capture, cluster).loss();
        assertFalse(loss.none());
        assertEquals(Optional.of(MINORITY), loss.minority());
        String reason = RecoverFrom.of(cluster, Recovering.recovery(cluster), Optional.empty(),
            ids -> Names.nodes("voter", ids)).reason();
        assertTrue(reason.startsWith("NOT YET: the last leader in this log had the votes of only 2 of the 5 voters"), reason);
    }

    @Test
    void theLogOfTheMajorityNeedsNoWarning() throws Exception {
        CaptureInput capture = CaptureLoader.load(List.of(SAMPLE), Pipe.Settings.defaults());
        CaptureHistory cluster = capture.clusters().get(0);
        assertEquals("node3", plan(capture, cluster).source().copy());
        assertEquals(Optional.empty(), plan(capture, cluster).loss().minority());
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"node1, node1, node1", "node3, node3, node11", "node1, node3,"})
    void ofEqualSidesTheOneWithAllBrokersIsKept(String of11, String of12, String kept, @TempDir Path folder) throws Exception {
        Samples.copy(SAMPLE, folder);
        for (Map.Entry<Integer, String> broker : Map.of(11, of11, 12, of12).entrySet()) {
            Path copy = folder.resolve("node" + broker.getKey());
            Samples.copy(SAMPLE.resolve(broker.getValue()), copy);
            Files.writeString(copy.resolve("meta.properties"), "version=1\ncluster.id=kRaftAuditSampleClust0\nnode.id="
                + broker.getKey() + "\ndirectory.id=" + new DirectoryId(7, broker.getKey()) + "\n");
        }
        String audit = Ran.run("audit", folder.toString()).flat();

        Audits.assertInOrder(audit, kept == null ? "use the first unless > --from=node12 > --from=node1"
            : "the history that brokers 11 and 12 followed > --from=" + kept + " --voters", "no side is the default");
        CaptureInput capture = CaptureLoader.load(List.of(folder), Pipe.Settings.defaults());
        assertEquals(kept == null ? of12 : of11, Map.of("node11", of11, "node12", of12)
            .getOrDefault(source(capture), source(capture)));
    }

    private static String source(CaptureInput capture) throws RecoveryRefused {
        return plan(capture, capture.clusters().getFirst()).source().copy();
    }

    private static RecoveryPlan plan(CaptureInput capture, CaptureHistory cluster) throws RecoveryRefused {
        return Planner.plan(capture, cluster, new Request(WantedVoter.parse("1"), Optional.empty(), false, 0, 1_800_000_000_000L,
            () -> new DirectoryId(7, 7), OptionalLong.empty(), List.of()));
    }
}
