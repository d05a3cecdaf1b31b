package kraftaudit.audit.screen;

import static kraftaudit.audit.verdict.diagnosis.Audits.assertHas;
import static kraftaudit.audit.verdict.diagnosis.Audits.audit;
import static kraftaudit.audit.verdict.diagnosis.Audits.typedDiagnoses;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Where a screen has several nodes, logs or events, it says which one each sentence is about. */
class EachSentenceNamesItsSubjectTest {
    /** The disk of node 1 was filled. After its restart, all three nodes were killed. */
    @Slow
    @Test
    void twoCausesAreTwoDiagnoses() throws Exception {
        JsonNode audit = audit("src/test/causes/full-disk-then-all-killed.tar.xz");
        assertEquals(List.of("OVER KILLED [1,2,3]", "UNCERTAIN NOT_SHOWN [2]", "OVER DISK_FULL [1]"),
            typedDiagnoses(audit).subList(0, 3));
        assertHas(audit.get("plan").toString(), "On node 1: Separately, check the free disk space");
    }

    @Test
    void aStepForAnotherIncidentSaysSo() throws Exception {
        assertHas(audit("src/test/causes/two-of-three-killed.tar.xz").get("plan").toString(),
            "On node 1: Separately, find out why Kafka froze");
    }

    @Slow
    @Test
    void anEmergencyPutsOffTheSearchForEarlierKills() throws Exception {
        String plan = audit("src/test/crashes/restarted-before-the-copy.tar.xz").get("plan").toString();
        assertHas(plan, "On node 2: Save the messages");
        assertEquals(1, plan.split("FOLLOW_UP").length - 1, plan);
        assertHas(plan, "find-hanging");
    }

    @Test
    void theLogsBeforeAndAfterANewFormatAreToldApart() {
        String[] blocks = Ran.run("audit", "../samples/emergencies/formatted-again.tar.xz").flat().split("Cluster \\d of 2");
        assertEquals(3, blocks.length);
        assertHas(blocks[1], "09:21:35Z to", "This is the NEW log");
        assertHas(blocks[2], "09:17:08Z to", "This is the OLD log");
    }

    @Test
    void nobodyIsAskedForTheFoldersOfAnEmptyDisk() {
        assertHas(Ran.run("audit", "src/test/crashes/replica-into-metadata-dir.tar.xz").flat(),
            "partition folders of broker 13 (there are none on the disk)",
            "To learn more add the server.log of brokers 11, 12 and 13");
    }

    @Test
    void aKilledNodeThatCameBackDoesNotSeemToBeDown() {
        assertHas(Ran.run("logs", "../samples/voter-changes.tar.xz").flat(),
            "09:44:05Z. It was then restarted. Do", "09:44:10Z. It was then restarted.");
    }

    @ParameterizedTest
    @CsvSource({"1, node 3", "3, its own listener"})
    void aBrokerCanFailToLogInToItself(int broker, String peer, @TempDir Path folder) throws Exception {
        String started = "[2026-12-28 17:15:40,000] INFO [KafkaRaftServer nodeId=" + broker + "] Kafka Server started "
            + "(kafka.server.KafkaRaftServer)\n";
        String failed = "[2026-12-28 17:15:49,907] ERROR [AddPartitionsToTxnManager broker=" + broker + "]Connection to node 3 "
            + "(localhost/127.0.0.1:28063) failed authentication due to: Authentication failed during authentication due to "
            + "invalid credentials with SASL mechanism SCRAM-SHA-256 (org.apache.kafka.clients.NetworkClient)\n";
        Path log = Files.writeString(folder.resolve("server.log"), started + failed.repeat(5));
        assertHas(Ran.run("logs", log.toString()).flat(),
            "Node " + broker + " cannot log in to " + peer + ": invalid credentials");
    }

    @ParameterizedTest
    @CsvSource({"wrong password, nodes 2 and 3", "unknown mechanism, node 2"})
    void failedLoginsToTwoNodesAreNotCountedForOne(String secondReason, String peers, @TempDir Path folder) throws Exception {
        String started = "[2026-12-28 17:15:40,000] INFO [KafkaRaftServer nodeId=1] Kafka Server started "
            + "(kafka.server.KafkaRaftServer)\n";
        String failed = "[2026-12-28 17:15:49,907] ERROR [AddPartitionsToTxnManager broker=1]Connection to node %s "
            + "(localhost/127.0.0.1:28063) failed authentication due to: %s (org.apache.kafka.clients.NetworkClient)\n";
        Path log = Files.writeString(folder.resolve("server.log"),
            started + failed.formatted(2, "wrong password").repeat(5) + failed.formatted(3, secondReason).repeat(6));
        assertHas(Ran.run("logs", log.toString()).flat(),
            "Node 1 cannot log in to " + peers + ": wrong password. Node 1 logged messages like this 11 times");
    }
}
