package kraftaudit.audit.screen;

import static kraftaudit.audit.verdict.diagnosis.Audits.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.WrittenCapture;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Captures;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.WrittenLog;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the first screen shows if no diagnosis asks for action. */
class CalmScreenTest {

    @TempDir
    Path folder;

    @Test
    void theLatestVoterChangesComeFirstAndALookKeepsTheExitCode() {
        Ran ran = Ran.run("audit", PackedCaptures.ofScreens("removed-voter-returns").toString());

        assertHas(ran.flat(), "Voter changes added controller 5 by 01:21:55Z; removed controller 4 by 01:21:02Z; removed "
            + "controller 5 by 01:20:53Z");
        assertHas(Ran.run("voters", PackedCaptures.ofScreens("removed-voter-returns").toString()).flat(),
            "01:21:02Z 51 to 159 1, 2, 3 removed controller 4");
        assertEquals(0, ran.code());
    }

    @Test
    void aNoteThatHealthyClustersHaveIsInWordsAndKeepsTheAllClear() {
        String said = Ran.run("audit", Captures.folder("migration-5-finalised").toString()).flat();

        assertHas(said, "No problem found", "Notes no transaction can work, because __transaction_state needs 3 brokers");
        assertFalse(said.contains("N15"), said);
    }

    /** Without the complaint of its follower, only the times of its files show that broker 12 is stuck. */
    @Test
    void aLogThatIsOlderThanTheOtherFilesOfItsBrokerIsWorthALook() throws IOException {
        Captures.unpack(Path.of("src/test/screens/broker-stuck-on-bootstrap.tar.xz"), folder);
        Files.delete(folder.resolve("node11/logs/server.log"));

        assertHas(Ran.run("audit", folder.toString()).flat(), "worth a look. The metadata log of broker 12 ends",
            "Behind when copied broker 12 by 264 records (2 min 10 s)");
    }

    /** If controller 2 is down, the restart of the leader ends the quorum. */
    @Test
    void aLookAsksForNoRestartWhileAVoterMayBeDown() throws IOException {
        Captures.unpack(Path.of("src/test/screens/added-as-localhost-2.tar.xz"), folder);
        Path segment = folder.resolve("node2/data/__cluster_metadata-0/00000000000000000000.log");
        try (FileRecords records = FileRecords.open(segment.toFile())) {
            int kept = 0;
            for (RecordBatch batch : records.batches()) {
                kept += batch.maxTimestamp() < Instant.parse("2027-01-02T19:20:12Z").toEpochMilli() ? batch.sizeInBytes() : 0;
            }
            records.truncateTo(kept);
        }
        String said = Ran.run("audit", folder.toString()).flat();

        assertHas(said, "ontroller 2 may be down", "localhost:23093");
        assertFalse(said.contains("Restart"), said);
    }

    @Test
    void aHundredBrokersFitOnOneScreen() throws IOException {
        StringBuilder statements = new StringBuilder("static 1; lead 1; mv 21");
        for (int id = 101; id <= 200; id++) {
            statements.append("; broker %1$d epoch %2$d; unfence %1$d epoch %2$d".formatted(id, 2 * (id - 100)));
        }
        WrittenLog log = WrittenLog.of(statements + "; noop 30");
        write(1, log, "process.roles=controller\nlisteners=CONTROLLER://c1.example:9093");
        for (int id = 101; id <= 200; id++) {
            write(id, log.upTo(232 - id % 20), """
                process.roles=broker
                listeners=PLAINTEXT://b%d.example:9092
                num.io.threads=%d
                num.network.threads=%d
                log.retention.hours=%d
                num.partitions=%d""".formatted(id, id == 150 ? 4 : 8, 3 + id % 2, id, 1 + id % 3));
        }
        Ran ran = Ran.run("audit", folder.toString());

        assertHas(ran.flat(), "No problem found", "Behind when copied broker 119 by 19 records (19 s);", "64 more by at most 18",
            "Settings differ num.io.threads is 4 on broker 150, but 8 on 99 brokers",
            "num.partitions has 3 different values; 1 more with --details");
        assertTrue(ran.lines().size() <= 40, ran.out());
        assertHas(Ran.run("audit", "--details", folder.toString()).flat(), "log.retention.hours has 100 different values");
    }

    /** With this value on real Kafka 4.4.0, writes to that broker failed. */
    @Test
    void aDynamicSettingOfOneBrokerIsWorthALook() {
        String overrides = Stream.of("message.max.bytes", "leader.replication.throttled.rate")
            .map(key -> new ConfigRecord().setResourceType((byte) 4).setResourceName("102").setName(key).setValue("1000"))
            .map(config -> WrittenCapture.record(DataValues.of(config, 0))).collect(Collectors.joining("; "));
        WrittenLog log = WrittenLog.of("static 1; lead 1; mv 21; broker 101 epoch 2; unfence 101 epoch 2; broker 102 epoch 4; "
            + "unfence 102 epoch 4; " + overrides + "; noop 5");
        directory(1, log, 0).write(folder.resolve("data"));
        String said = Ran.run("audit", folder.toString()).flat();

        assertHas(said, "1 thing is worth a look", "Settings differ message.max.bytes is set dynamically to 1000 on broker 102");
        assertFalse(said.contains("throttled"), said);
    }

    private void write(int id, WrittenLog log, String settings) throws IOException {
        Path node = folder.resolve("node" + id);
        directory(id, log, 0).write(node.resolve("data"));
        Files.writeString(node.resolve("server.properties"), settings + "\nnode.id=" + id
            + "\ncontroller.listener.names=CONTROLLER\ncontroller.quorum.voters=1@c1.example:9093\n");
    }

    private static NodeDirectory directory(int id, WrittenLog log, long start) {
        return new NodeDirectory().identity(WrittenCapture.ID, id, new Uuid(id, id)).segment(start, log.bytes())
            .staticQuorumState(1, log.lastEpoch(), List.of(1));
    }

    /** Retention has deleted the segment with the stop before that start. */
    @Test
    void partitionsThatWaitForTheStartWithWhichTheLogBeginsAreNoIncident() {
        Uuid topic = new Uuid(7, 7);
        String led = WrittenCapture.record(DataValues.of(new PartitionChangeRecord().setTopicId(topic).setLeader(1), 0));
        WrittenLog log = WrittenLog.of("static 1; at 100 epoch 3; lead 1; noop; broker 1 epoch 102; noop; unfence 1 epoch 102 + "
            + led + "; noop 9");
        byte[] state = Checkpoints.fixed(4, WrittenLog.START + 109_000, WrittenLog.START + 110_000,
            DataValues.metadataVersion(21), DataValues.registerBroker(1, 102, new Uuid(1001, 103), false),
            DataValues.topic("orders", topic),
            DataValues.of(new PartitionRecord().setTopicId(topic).setReplicas(List.of(1)).setIsr(List.of(1)).setLeader(1)
                .setLeaderEpoch(2).setPartitionEpoch(2), 0));
        directory(1, log, 100).checkpoint(110, 4, state).write(folder.resolve("data"));
        String said = Ran.run("audit", folder.toString()).flat();

        assertHas(said, "No problem found", "The restart left 1 unreplicated topic offline for up to 4 s");
        assertFalse(said.contains("records that no copy holds"), said);
    }
}
