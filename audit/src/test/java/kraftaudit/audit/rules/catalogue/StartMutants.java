package kraftaudit.audit.rules.catalogue;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import kraftaudit.audit.WrittenCapture;
import kraftaudit.written.Batches;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.NodeFiles;
import kraftaudit.written.WrittenLog;
import kraftaudit.written.WrittenVoter;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.ZkMigrationStateRecord;
import org.apache.kafka.common.protocol.ApiMessage;

/** Mutants for the N rules: a stopped node that is controller and broker, and has the only replica of orders-0. */
final class StartMutants {
    private static final Uuid TOPIC = new Uuid(7, 7);
    private static final String SEGMENT = "orders-0/" + NodeFiles.segmentName(0);
    private static final String ID = "orders-0/partition.metadata";
    private static final String SETTINGS = "node.id=1\nprocess.roles=broker,controller\nlog.dirs=/data\n"
        + "controller.quorum.bootstrap.servers=quorum:9093\nlisteners=PLAINTEXT://:9092,CONTROLLER://:9093\n"
        + "controller.listener.names=CONTROLLER\noffsets.topic.replication.factor=1\ntransaction.state.log.replication.factor=1\n"
        + "share.coordinator.state.topic.replication.factor=1\n";
    private static final String LOG = "static 1 2 3; lead 1 + kraft 1 + voters 1 2 3; begin + mv 21 + end; "
        + "broker 1 epoch 6; unfence 1 epoch 6; " + WrittenCapture.record(DataValues.topic("orders", TOPIC)) + "; "
        + partition(0, 1, List.of(1));

    private static final String OWNERS = " top owner drwxr-xr-x 1001 0 .\n top owner -rw-r--r-- ";

    static final List<Mutant> ALL = List.of(
        mutant("N01", "another node id in the settings", settings("node.id=2")),
        mutant("N02", "a controller that is not among its voters", settings("controller.quorum.voters=2@quorum:9093")),
        mutant("N03", "a change of an unknown topic", node(record(new PartitionChangeRecord().setTopicId(new Uuid(8, 8))))),
        mutant("N04", "a backup in the log directory", node("").file("backup/notes", new byte[1])),
        new Mutant("N04", "a read-only checkpoint on Windows", readOnly(""), readOnly("log.dirs=C:/data")),
        mutant("N05", "no partition.metadata", node("").without(ID)),
        new Mutant("N06", "the next leader is empty", twoReplicas(messages()), twoReplicas(new byte[0])),
        mutant("N07", "a topic that the log never had", node("").file("old-0/partition.metadata", topicId(new Uuid(8, 8)))
            .file("old-0/" + NodeFiles.segmentName(0), messages())),
        mutant("N08", "bytes after the last batch", node("").file(SEGMENT, Batches.join(messages(), new byte[9]))),
        new Mutant("N09", "two brokers at one address", brokers("b", "c"), brokers("b", "b")),
        new Mutant("N09", "a broker at localhost", brokers("b", "c"), brokers("localhost", "c")),
        mutant("N09", "0.0.0.0 is advertised", settings("listeners=PLAINTEXT://0.0.0.0:9092,CONTROLLER://:9093")),
        new Mutant("N10", "not finalised", migration(3), migration(1)),
        mutant("N11", "small segments", settings("log.segment.bytes=1000")),
        mutant("N12", "the only replica lost its messages", node("").file(SEGMENT, new byte[0])),
        mutant("N13", "a role that does not exist", settings("process.roles=broker,controler")),
        new Mutant("N14", "a cloned disk", registeredDirectory(new Uuid(9, 9)),
            registeredDirectory(WrittenVoter.directory(1, 1))),
        mutant("N15", "groups that need three brokers", settings("offsets.topic.replication.factor=3")),
        mutant("N16", "an authorizer without super users",
            settings("authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer")),
        new Mutant("D01", "no free block", collected(" space 9000 5000 4000 /data"), collected(" space 9000 9000 0 /data")),
        new Mutant("D01", "no free inode", collected(" space 9000 5000 4000 /data\n inodes 500 1"),
            collected(" space 9000 5000 4000 /data\n inodes 500 0")),
        new Mutant("D02", "a message that is ten years ahead", dated(0), dated(3650)),
        new Mutant("D03", "a lock file of root", collected(OWNERS + "1001 0 .lock"), collected(OWNERS + "0 0 .lock")));

    private StartMutants() {
    }

    private static Mutant mutant(String rule, String name, NodeDirectory disturbed) {
        return new Mutant(rule, name, WrittenCapture.of(node("")), WrittenCapture.of(disturbed));
    }

    private static String record(ApiMessage message) {
        return WrittenCapture.record(DataValues.of(message, 0)) + "; ";
    }

    private static String partition(int number, int leader, List<Integer> replicas) {
        return record(new PartitionRecord().setTopicId(TOPIC).setPartitionId(number).setReplicas(replicas).setIsr(List.of(leader))
            .setLeader(leader));
    }

    private static byte[] topicId(Uuid id) {
        return NodeFiles.utf8("version: 0\ntopic_id: " + id);
    }

    private static byte[] messages() {
        return Batches.data(0, 0, WrittenLog.START, new byte[1], new byte[1]);
    }

    private static NodeDirectory node(String more) {
        return WrittenCapture.node(WrittenLog.of(LOG + more + "noop 3"), 1, 1).file("server.properties", NodeFiles.utf8(SETTINGS))
            .file(".kafka_cleanshutdown", NodeFiles.cleanShutdown(6)).file(ID, topicId(TOPIC)).file(SEGMENT, messages())
            .file("orders-0/leader-epoch-checkpoint", NodeFiles.utf8("0\n1\n0 0\n"))
            .file("replication-offset-checkpoint", NodeFiles.utf8("0\n1\norders 0 2\n"));
    }

    private static NodeDirectory settings(String line) {
        return node("").file("server.properties", NodeFiles.utf8(SETTINGS + line));
    }

    private static WrittenCapture collected(String notes) {
        String state = " at " + Instant.ofEpochMilli(WrittenLog.START).plusSeconds(600) + "\n lock free\n";
        return WrittenCapture.of(node("").file("kraft-audit-collect.txt",
            NodeFiles.utf8("kraft-audit collect 1\nhost kafka\ndirectory /data\n" + state + state + notes + "\n")));
    }

    private static WrittenCapture dated(int daysAhead) {
        long timestamp = WrittenLog.START + Duration.ofDays(daysAhead).toMillis();
        return WrittenCapture.of(node("").file(SEGMENT.replace(".log", ".timeindex"),
            ByteBuffer.allocate(12).putLong(timestamp).putInt(1).array()));
    }

    private static WrittenCapture readOnly(String setting) {
        String name = "00000000000000000000-0000000000.checkpoint";
        return WrittenCapture.of(Map.of("node1", settings(setting).inLog(name + ".deleted", WrittenCapture.zero(1, 2, 3))))
            .whileRead(folder -> folder.resolve("node1/__cluster_metadata-0/" + name + ".deleted").toFile().setReadOnly());
    }

    private static WrittenCapture registeredDirectory(Uuid directory) {
        RegisterBrokerRecord other = new RegisterBrokerRecord().setBrokerId(2).setBrokerEpoch(10).setFenced(false)
            .setLogDirs(List.of(directory));
        other.features().add(new RegisterBrokerRecord.BrokerFeature().setName("metadata.version")
            .setMinSupportedVersion((short) 7).setMaxSupportedVersion((short) 33));
        return WrittenCapture.of(node(WrittenCapture.record(DataValues.of(other, 3)) + "; "));
    }

    private static WrittenCapture migration(int state) {
        return WrittenCapture.of(node(record(new ZkMigrationStateRecord().setZkMigrationState((byte) state))));
    }

    private static WrittenCapture brokers(String... hosts) {
        StringBuilder log = new StringBuilder();
        for (int i = 0; i < hosts.length; i++) {
            RegisterBrokerRecord broker = new RegisterBrokerRecord().setBrokerId(2 + i).setBrokerEpoch(10 + i).setFenced(false);
            broker.endPoints().add(new RegisterBrokerRecord.BrokerEndpoint().setName("PLAINTEXT").setHost(hosts[i])
                .setPort(9092));
            broker.features().add(new RegisterBrokerRecord.BrokerFeature().setName("metadata.version")
                .setMinSupportedVersion((short) 7).setMaxSupportedVersion((short) 33));
            log.append(record(broker));
        }
        return WrittenCapture.of(node(log + partition(1, 2, List.of(2, 3))));
    }

    /** Node 1 leads orders-1 and is alone in its ISR. Node 4 has the messages. */
    private static WrittenCapture twoReplicas(byte[] onLeader) {
        String log = "broker 4 epoch 10; " + partition(1, 1, List.of(1, 4));
        return WrittenCapture.of(withReplica(node(log), onLeader, "0\n2\norders 0 2\norders 1 2\n"),
            withReplica(WrittenCapture.node(WrittenLog.of(LOG + log + "noop 3"), 4, 1), messages(), "0\n1\norders 1 2\n"));
    }

    private static NodeDirectory withReplica(NodeDirectory node, byte[] segment, String highWatermarks) {
        return node.file("orders-1/partition.metadata", topicId(TOPIC)).file("orders-1/" + NodeFiles.segmentName(0), segment)
            .file("orders-1/leader-epoch-checkpoint", NodeFiles.utf8("0\n1\n0 0\n"))
            .file("replication-offset-checkpoint", NodeFiles.utf8(highWatermarks));
    }
}
