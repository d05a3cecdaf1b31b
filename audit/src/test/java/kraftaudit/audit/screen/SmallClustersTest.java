package kraftaudit.audit.screen;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import kraftaudit.audit.WrittenCapture;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.facts.lineage.Views;
import kraftaudit.written.Batches;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.NodeFiles;
import kraftaudit.written.Samples;
import kraftaudit.written.WrittenLog;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterControllerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clusters as people run them on a laptop. No screen asks for what it was given, or starts a node that must not start. */
class SmallClustersTest {
    private static final Uuid TOPIC = new Uuid(7, 7);
    private static final String STARTED = "static 1; lead 1; mv 21; broker 1 epoch 2; unfence 1 epoch 2; ";
    private static final String ORDERS = WrittenCapture.record(DataValues.topic("orders", TOPIC)) + "; "
        + WrittenCapture.record(DataValues.of(new PartitionRecord().setTopicId(TOPIC).setPartitionId(0).setReplicas(List.of(1))
            .setIsr(List.of(1)).setLeader(1), 0)) + "; ";
    private static final String STOPPED = "noop 5; shutdown 1 epoch 2; fence 1 epoch 2";
    private static final String SERVICE = """
          kafka-%1$d:
            image: bitnami/kafka:latest
            environment:
              - KAFKA_CFG_NODE_ID=%1$d
              - KAFKA_CFG_PROCESS_ROLES=controller,broker
              - KAFKA_CFG_CONTROLLER_QUORUM_VOTERS=%2$s
              - KAFKA_CFG_LISTENERS=PLAINTEXT://:9092,CONTROLLER://:9093
              - KAFKA_CFG_CONTROLLER_LISTENER_NAMES=CONTROLLER
        """;

    @TempDir
    Path folder;

    private static NodeDirectory broker(String log, int id, String voters) {
        WrittenLog written = WrittenLog.of(log);
        return new NodeDirectory().identity(WrittenCapture.ID, id, new Uuid(id, id)).segment(0, written.bytes())
            .staticQuorumState(1, written.lastEpoch(), voters.chars().mapToObj(Character::getNumericValue).toList())
            .file("replication-offset-checkpoint", NodeFiles.utf8("0\n0\n"));
    }

    /** The partition has two messages. */
    private static NodeDirectory withOrders(String log, int highWatermark) {
        return broker(log, 1, "1").file("orders-0/partition.metadata", NodeFiles.utf8("version: 0\ntopic_id: " + TOPIC))
            .file("orders-0/" + NodeFiles.segmentName(0), Batches.data(0, 0, WrittenLog.START, new byte[1], new byte[1]))
            .file("orders-0/leader-epoch-checkpoint", NodeFiles.utf8("0\n1\n0 0\n"))
            .file("replication-offset-checkpoint", NodeFiles.utf8("0\n1\norders 0 " + highWatermark + "\n"));
    }

    private static NodeDirectory closed(NodeDirectory node) {
        return node.file(".kafka_cleanshutdown", NodeFiles.cleanShutdown(2));
    }

    private String audit() {
        return Ran.run("audit", folder.toString()).flat();
    }

    /** A written registration has no metadata.version, like one from before Kafka 3.3. */
    @Test
    void theEmptyCleanShutdownFileOfAnOldReleaseIsNotCalledMissing() {
        withOrders(STARTED + ORDERS + "noop 5; fence 1 epoch 2; noop", 2).file(".kafka_cleanshutdown", new byte[0])
            .write(folder.resolve("data"));
        String said = audit();
        assertTrue(said.contains("Start node 1.") && !said.contains(".kafka_cleanshutdown"), said);
    }

    @Test
    void aBrokerWithoutPartitionsIsNotAskedForItsFolders() {
        closed(broker(STARTED + STOPPED, 1, "1")).write(folder.resolve("data"));
        String said = audit();
        assertFalse(said.contains("needs the partition folders") || said.contains("complete log directories"), said);
    }

    @Test
    void aNodeThatLeadsAgainAfterItsShutdownIsNotStarted() throws Exception {
        withOrders(STARTED + ORDERS + STOPPED + "; wait 600; lead 1; noop 5", 2).write(folder.resolve("data"));
        assertEquals(Set.of(), new Views(List.of(folder)).started("plan"));
    }

    @Test
    void aHighWatermarkBeyondTheSegmentFirstSuggestsARunningNode() {
        withOrders(STARTED + ORDERS + "noop 5", 7).write(folder.resolve("data"));
        String said = audit();
        assertTrue(said.startsWith("UNCERTAIN Kafka may have been running") && said.contains("1. If Kafka was running"), said);
    }

    @Test
    void anEarlierClusterBesideTheSameComposeFileIsNotStarted() throws Exception {
        closed(withOrders(STARTED + ORDERS + STOPPED, 2)).identity("earlierSampleCluster0A", 1, new Uuid(5, 5))
            .write(folder.resolve("old"));
        closed(withOrders("wait 6000; " + STARTED + ORDERS + STOPPED, 2)).write(folder.resolve("new"));
        Files.writeString(folder.resolve("compose.yaml"), "services:\n" + SERVICE.formatted(1, "1@kafka-1:9093"));
        String said = audit();
        assertTrue(said.contains(WrittenCapture.ID + ": Start node 1"), said);
        assertFalse(said.contains("earlierSampleCluster0A: Start"), said);
    }

    /** The quorum went from three voters back to one, whose controller has registered with the id of its container. */
    @Test
    void aPlanUsesTheNameOfTheComposeService() throws Exception {
        RegisterControllerRecord registration = new RegisterControllerRecord().setControllerId(1);
        registration.endPoints().add(new RegisterControllerRecord.ControllerEndpoint().setName("CONTROLLER")
            .setHost("0123456789ab").setPort(9093));
        String log = "static 1 2 3; lead 1; mv 21; noop 5; static 1; lead 1; "
            + WrittenCapture.record(DataValues.of(registration, 0)) + "; noop 5";
        StringBuilder compose = new StringBuilder("services:\n");
        for (int id = 1; id <= 3; id++) {
            broker(log, id, id == 1 ? "1" : "123").write(folder.resolve("node" + id));
            compose.append(SERVICE.formatted(id, "1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093"));
        }
        Files.writeString(folder.resolve("compose.yaml"), compose);
        String said = audit();
        assertTrue(said.contains("controller.quorum.voters=1@kafka-1:9093"), said);
        assertFalse(said.contains("0123456789ab") || said.contains("other settings files"), said);
    }

    /** Both followers were paused before the topic was created. */
    @Test
    void aChangeThatNoMajorityHasIsNamed() {
        String said = Ran.run("audit", Samples.folder("unclean-stop").toString()).flat();
        assertTrue(said.contains("Controllers 1 and 3 following; 53 records behind"), said);
        assertTrue(said.contains("(topic late created) had not reached controllers 1 and 3"), said);
    }
}
