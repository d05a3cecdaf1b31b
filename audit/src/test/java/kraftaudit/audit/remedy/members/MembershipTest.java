package kraftaudit.audit.remedy.members;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three combined nodes of a dynamic quorum that were stopped in order, and whose settings or files were changed since. */
class MembershipTest {
    private Path capture;

    @BeforeEach
    void copy(@TempDir Path folder) throws IOException {
        capture = folder.resolve("capture");
        Samples.copy(Captures.folder("orderly-end"), capture);
    }

    private void set(int node, String... lines) throws IOException {
        Files.writeString(capture.resolve("node" + node + "/server.properties"), "\n" + String.join("\n", lines) + "\n",
            StandardOpenOption.APPEND);
    }

    private void listen(int node, String listeners) throws IOException {
        set(node, "listeners=" + listeners, "advertised.listeners=" + listeners);
    }

    private void onlyBroker(int node) throws IOException {
        set(node, "process.roles=broker");
        listen(node, "PLAINTEXT://127.0.0.1:2245" + node);
    }

    private void move(int node) throws IOException {
        listen(node, "CONTROLLER://127.0.0.1:2299" + node + ",PLAINTEXT://127.0.0.1:2245" + node);
    }

    private String said(String command) {
        return Ran.run(command, capture.toString()).flat();
    }

    @Test
    void aMajorityWithoutTheControllerRoleElectsNobody() throws IOException {
        onlyBroker(3);
        assertTrue(said("audit").startsWith("AT RISK Node 3 is a voter, but process.roles lacks controller"), said("audit"));
        onlyBroker(2);
        assertTrue(said("audit").startsWith("DOWN Nodes 2 and 3 are voters"), said("audit"));
    }

    /** Real Kafka elected nobody once two of three had moved. */
    @Slow
    @Test
    void aMajorityOnNewPortsIsReported() throws IOException {
        move(1);
        assertTrue(said("audit").startsWith("AT RISK The voters record has an old address for node 1."), said("audit"));
        move(2);
        assertTrue(said("audit").startsWith("DOWN No leader can be elected, because the voters record"), said("audit"));
        move(3);
        assertTrue(said("audit").contains("has an old address for nodes 1, 2 and 3"), said("audit"));
    }

    @Test
    void aNodeWithoutTheBrokerRoleServesNoReplica() throws IOException {
        set(1, "process.roles=controller");
        listen(1, "CONTROLLER://127.0.0.1:22401");
        assertTrue(said("partitions").contains("process.roles lacks broker"), said("partitions"));
        assertFalse(said("partitions").contains("broker 1 starts."), said("partitions"));
    }

    @Test
    void twoBrokersCannotShareTheirAddress() throws IOException {
        set(2, "advertised.listeners=CONTROLLER://127.0.0.1:22402,PLAINTEXT://127.0.0.1:22451");
        assertTrue(said("audit").contains("to other brokers, and so does broker"), said("audit"));
    }

    @Slow
    @Test
    void aMinorityWithoutSuperUsersIsOnlyARisk() throws IOException {
        set(2, "super.users=User:admin");
        assertTrue(said("audit").startsWith("AT RISK") && !said("partitions").contains("REFUSES"), said("partitions"));
        set(3, "super.users=User:admin");
        assertTrue(said("audit").startsWith("DOWN The controllers cannot elect a leader"), said("audit"));
    }

    /** For Kafka, ANONYMOUS is a super user here. We drop it together with what could be a password. */
    @Test
    void superUsersThatWereCutAreUnknown() throws IOException {
        for (int node = 1; node <= 3; node++) {
            set(node, "super.users=User:a password=secret;User:ANONYMOUS");
        }
        assertFalse(said("audit").contains("cannot elect a leader"), said("audit"));
        assertTrue(said("access").contains("does not show super.users"), said("access"));
    }

    @Test
    void aRefusalComesBeforeTheMissingLeaderThatFollowsFromIt() throws IOException {
        set(2, "num.io.threads=0");
        set(3, "num.io.threads=0");
        String said = Ran.run("audit", capture.toString(), "--stopped=2,3").flat();
        assertTrue(said.startsWith("DOWN Node 2 refuses to start"), said);
    }

    @Slow
    @Test
    void diskCountsForeignFilesAtAnyDepth() throws IOException {
        Path backup = Files.createDirectories(capture.resolve("node1/data/backup/monday"));
        try (RandomAccessFile dump = new RandomAccessFile(backup.resolve("java.hprof").toFile(), "rw")) {
            dump.setLength(200_000_000);
        }
        assertTrue(said("disk").contains("200 MB belong to no partition"), said("disk"));
    }
}
