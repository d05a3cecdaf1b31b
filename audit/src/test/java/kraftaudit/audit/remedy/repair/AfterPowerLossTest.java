package kraftaudit.audit.remedy.repair;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.reader.folder.SegmentHeaders;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The power-loss sample with further damage, or with less. */
class AfterPowerLossTest {
    private static final String FIRST_SEGMENT = "00000000000000000000.log";
    private static final List<String> NODES = List.of("node1", "node2", "node3");

    @TempDir
    private Path capture;

    @BeforeEach
    void unpack() throws IOException {
        Captures.unpack(Path.of("../samples/emergencies/power-loss.tar.xz"), capture);
    }

    private String plan() {
        return Ran.run("plan", "--stopped", capture.toString()).flat();
    }

    /** Broker 2 has the longest orders-3. Kafka would not look at the torn segment, and would let it lead. */
    @Slow
    @Test
    void aTornSegmentBelowTheRecoveryPointIsAGap() throws IOException {
        Path first = capture.resolve("node2/data/orders-3/" + FIRST_SEGMENT);
        byte[] bytes = Files.readAllBytes(first);
        int second = 0;
        while (second < bytes.length / 2) {
            second += 12 + ByteBuffer.wrap(bytes).getInt(second + 8);
        }
        long base = ByteBuffer.wrap(bytes).getLong(second);
        Files.write(first.resolveSibling(SegmentHeaders.name(base, ".log")), Arrays.copyOfRange(bytes, second, bytes.length));
        Files.writeString(capture.resolve("node2/data/recovery-point-offset-checkpoint"), "0\n1\norders 3 " + base + "\n");
        Files.write(first, Arrays.copyOf(bytes, second));
        assertFalse(plan().contains("orders-3 offsets"), plan());
        Files.write(first, Arrays.copyOf(bytes, 1000));
        String said = plan();
        assertTrue(said.matches(".*this plan only saves orders-3 offsets \\d+ to " + (base - 1) + "\\..*"), said);
        assertTrue(said.matches(".*an in-sync replica has a gap: orders-3 offsets \\d+ to " + (base - 1) + "\\..*"), said);
        String otherWay = Ran.run("plan", "--stopped", "--accept-loss", capture.toString()).flat();
        assertTrue(otherWay.contains("orders-3 offsets 596 to 741"), otherWay);
    }

    /** Broker 2's checkpoint has the high watermark 602 for it. */
    @Slow
    @Test
    void aPartitionWithoutAnyFolderIsLost(@TempDir Path elsewhere) throws IOException {
        for (String node : List.of("node2", "node3")) {
            Files.move(capture.resolve(node + "/data/profiles-0"), elsewhere.resolve(node));
        }
        assertTrue(plan().contains("profiles-0 offsets 0 to 601"), plan());
    }

    @Test
    void equalReplicasGetAPlainStart() throws IOException {
        for (Path folder : partitionFolders()) {
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file : files.filter(one -> one.toString().endsWith(".log")).toList()) {
                    Files.write(file, new byte[0]);
                }
            }
        }
        for (String node : NODES) {
            Files.writeString(capture.resolve(node + "/data/replication-offset-checkpoint"), "0\n0\n");
        }
        String said = plan();
        assertTrue(said.contains("Start nodes 1, 2 and 3, in any order. A normal start keeps every message"), said);
        assertFalse(said.contains("fix.sh"), said);
    }

    private List<Path> partitionFolders() throws IOException {
        try (Stream<Path> all = Files.walk(capture, 3)) {
            return all.filter(Files::isDirectory).filter(folder -> folder.getParent().endsWith("data"))
                .filter(folder -> !folder.endsWith("__cluster_metadata-0")).toList();
        }
    }

    @Slow
    @Test
    void damageOnMostVotersLeadsToTheRecovery() throws IOException {
        for (String node : List.of("node2", "node3")) {
            Path log = capture.resolve(node + "/data/__cluster_metadata-0/" + FIRST_SEGMENT);
            byte[] bytes = Files.readAllBytes(log);
            Arrays.fill(bytes, 8192, 12288, (byte) 0);
            Files.write(log, bytes);
        }
        String said = plan();
        assertTrue(said.contains("recover the quorum") && said.contains("The new voters are controllers 1, 2 and 3"), said);
    }
}
