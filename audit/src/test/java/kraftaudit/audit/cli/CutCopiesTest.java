package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real captures that were copied incompletely. The missing records had been committed, so nothing may be called complete. */
class CutCopiesTest {
    private static final String LOG = "__cluster_metadata-0/";
    private static final String SEGMENT = LOG + "00000000000000000000.log";

    @TempDir
    private Path folder;
    @TempDir
    private Path elsewhere;

    private void copy(String sample, String... nodes) throws IOException {
        for (String node : nodes) {
            Samples.copy(Samples.folder(sample).resolve(node), folder.resolve(node));
        }
    }

    private void cut(String node, long length) throws IOException {
        try (FileChannel file = FileChannel.open(folder.resolve(node).resolve(SEGMENT), StandardOpenOption.WRITE)) {
            file.truncate(length);
        }
    }

    private void delete(String node, String... files) throws IOException {
        for (String file : files) {
            Files.delete(folder.resolve(node).resolve(LOG).resolve(file));
        }
    }

    private void deleteAll(String node, String pattern) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder.resolve(node).resolve(LOG), pattern)) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
    }

    private void assertMayLose(String voters) {
        String output = elsewhere.resolve("recovered").toString();
        Ran plan = Ran.run("recover", "--voters", voters, "--output", output, folder.toString());
        assertTrue(plan.flat().contains("MAY BE LOST: "), plan.out());
        assertNotEquals(0, plan.code(), "without --accept-loss");
    }

    /** The log of controller 1 up to offset 37, when it was the only voter. In the end there were three, and the log had 118. */
    @Test
    void aLogThatWentOnIsNotComplete() throws IOException {
        copy("reconfiguration", "node1");
        cut("node1", 2946);
        delete("node1", "00000000000000000076.snapshot", "00000000000000000118.snapshot");
        deleteAll("node1", "*index");
        String audit = Ran.run("audit", folder.toString()).flat();
        assertTrue(audit.startsWith("UNCERTAIN Part of the metadata log of controller 1 may be missing from the files that you "
            + "copied. [F14] Why The log ends at offset 37, but "), audit);
        assertTrue(audit.contains("committed the last 25 metadata records. At least one copy of the metadata log is cut short"),
            audit);
        assertMayLose("1");
        // Now only quorum-state shows it, by a leader who is not among the voters of this log.
        delete("node1", "leader-epoch-checkpoint");
        assertMayLose("1");
    }

    /** A crash leaves half a batch, but not with the same length on two nodes. */
    @Test
    void logsThatWereCutOffAtTheSameByteAreNotComplete() throws IOException {
        copy("unclean-stop", "node1", "node3");
        cut("node1", 4096);
        cut("node3", 4096);
        assertMayLose("1");
    }

    /** The change that adds voter 4 was lost. Kafka never leaves an empty checkpoint, so the name of one proves nothing. */
    @Test
    void anEmptyCheckpointProvesNothing() throws IOException {
        copy("lost-voter-change", "node1", "node4");
        Files.createFile(folder.resolve("node1").resolve(LOG).resolve("00000000000000000058-0000000001.checkpoint"));
        assertTrue(Ran.run("audit", folder.toString()).flat().matches(".*Committed voters 1, 2, 3 \\([^)]*last known.*"));
    }

    @Test
    void indexesOfMissingFirstSegmentsAreNoticed() throws IOException {
        copy("snapshots", "node1");
        delete("node1", "00000000000000000000.log", "00000000000000000167.log");
        Ran audit = Ran.run("audit", folder.toString());
        assertEquals(List.of(1, true), List.of(audit.code(),
            audit.flat().contains("missing from the files that you copied: its metadata log begins at offset 362")), audit.out());
    }

    /** Two of three disks come from an old backup: their nodes can elect each other without what was committed since. */
    @Test
    void aMajorityWithoutCommittedRecordsIsNoGoodNews() throws IOException {
        copy("unclean-stop", "node1", "node2", "node3");
        cut("node1", 292);
        cut("node3", 292);
        Ran audit = Ran.run("audit", "--stopped", folder.toString());
        assertTrue(audit.flat().contains("committed records are missing from node1 and node3, whose disks were lost or restored"),
            audit.out());
        assertTrue(audit.flat().contains("whether the quorum committed the last 118 metadata records"), audit.out());
        assertEquals(1, audit.code());
    }

    /** The logs of epoch 1 come from a backup, but other files still know that controllers 2 and 3 led epochs 3 and 4. */
    @Test
    void aLogOlderThanTheFilesBesideItIsNotComplete() throws IOException {
        copy("night-of-trouble", "node1", "node2");
        cut("node1", 20_680);
        Files.copy(folder.resolve("node1").resolve(SEGMENT), folder.resolve("node2").resolve(SEGMENT),
            StandardCopyOption.REPLACE_EXISTING);
        for (String node : List.of("node1", "node2")) {
            delete(node, "leader-epoch-checkpoint");
            deleteAll(node, "*.snapshot");
            deleteAll(node, "*-0000000003.checkpoint");
        }
        delete("node2", "00000000000000000275-0000000001.checkpoint");
        assertMayLose("1");
    }

    /** Epoch 3 began at offset 52, so what node1 has from there on was replaced. The other logs end just before. */
    @Test
    void anEpochWithoutItsFirstRecordIsNotComplete() throws IOException {
        copy("lost-voter-change", "node1", "node2", "node3");
        for (String node : List.of("node2", "node3")) {
            cut(node, 4446);
            deleteAll(node, "*.snapshot");
        }
        assertMayLose("1");
    }

    @Test
    void aHighWatermarkAboveEveryCopyShowsALoss() throws IOException {
        copy("unclean-stop", "node1", "node3");
        cut("node1", 3187);
        cut("node3", 3187);
        String output = elsewhere.resolve("recovered").toString();
        Ran plan = Ran.run("recover", "--voters", "1", "--high-watermark", "77", "--output", output, folder.toString());
        assertTrue(plan.flat().contains("LOST: 37 committed records. "), plan.out());
        assertNotEquals(0, plan.code(), "without --accept-loss");
    }

    /** Leader 1 had two of five votes, leader 3 had three: what leader 1 wrote does not show that the other's record is lost. */
    @Test
    void aMinorityDoesNotDecideWhatIsLost() {
        Path sample = Samples.folder("split-quorum");
        Ran dump = Ran.run("dump", "--status", sample.resolve("node1").toString(), sample.resolve("node3").toString(),
            sample.resolve("node4").toString(), "688");
        assertTrue(dump.out().contains("688 @49371+60 UNPROVEN LEADER_CHANGE"), dump.out());
    }

    @Test
    void oneOfThreeVotersIsNoCleanBill() {
        String audit = Ran.run("audit", Samples.folder("unclean-stop").resolve("node1").toString()).flat();
        assertTrue(audit.startsWith("UNCERTAIN The audit needs files from a majority of the voters"), audit);
    }
}
