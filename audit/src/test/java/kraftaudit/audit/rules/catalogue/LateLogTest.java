package kraftaudit.audit.rules.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import kraftaudit.audit.Auditing;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.written.Batches;
import kraftaudit.written.Checkpoints;
import kraftaudit.written.DataValues;
import kraftaudit.written.NodeDirectory;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checkpoints and registrations of logs that begin late, so that no record sets most values. */
class LateLogTest {
    private static final Uuid ID = new Uuid(7, 7);
    private static final byte[] LEVEL = DataValues.metadataVersion(27);
    private static final byte[] TOPIC = DataValues.topic("orders", ID);
    private static final byte[] PARTITION = DataValues.of(new PartitionRecord().setTopicId(ID).setPartitionId(0)
        .setReplicas(List.of(1)).setIsr(List.of(1)).setLeader(1), 0);
    private static final byte[] RETENTION = config("retention.ms");
    private static final byte[] OF_PLUG_IN = config("vendor.setting");
    private static final byte[][] SOUND = {LEVEL, TOPIC, PARTITION, RETENTION, OF_PLUG_IN};
    private static final byte[][] NO_PARTITION = {LEVEL, TOPIC, RETENTION, OF_PLUG_IN};

    @TempDir
    private Path folder;

    private static byte[] config(String name) {
        return DataValues.of(new ConfigRecord().setResourceType((byte) 2).setResourceName("orders").setName(name)
            .setValue("1"), 0);
    }

    private static byte[] noOps(long from, long to) {
        return Batches.join(LongStream.range(from, to).mapToObj(offset -> batch(offset, DataValues.noOp()))
            .toArray(byte[][]::new));
    }

    private static byte[] batch(long offset, byte[] value) {
        return Batches.data(offset, 1, Auditing.TIME + offset, value);
    }

    private static byte[] checkpoint(long end, byte[]... values) {
        return Checkpoints.fixed(1, Auditing.TIME + end - 1, Auditing.TIME + end, values);
    }

    private static NodeDirectory node(int id) {
        return new NodeDirectory().identity("AAAAAAAAAAAAAAAAAAAABw", id, new Uuid(9, id));
    }

    /** A node whose checkpoints end at 110, 120 and so on, each a little later for a higher id. */
    private void write(int id, byte[][]... states) {
        NodeDirectory node = node(id).segment(100, noOps(100, 150));
        for (int i = 0; i < states.length; i++) {
            node.checkpoint(110 + 10L * i + id, 1, checkpoint(110 + 10L * i + id, states[i]));
        }
        node.write(folder.resolve("node" + id));
    }

    private Finding c11(String copy, Severity severity, String words) throws Exception {
        Finding finding = Auditing.finding(Auditing.audit(folder, Auditing.DEFAULT), "C11");
        assertEquals(List.of(copy, severity), List.of(finding.where().copy(), finding.severity()), finding.found());
        assertTrue(finding.found().contains(words), finding.found());
        return finding;
    }

    @Test
    void aCopyThatLosesAValueIsToBlameWhoeverHasTheOldestCheckpoint() throws Exception {
        write(1, SOUND, SOUND);
        write(2, SOUND, NO_PARTITION);
        c11("node2", Severity.VIOLATION, "has lost partition orders-0: stop it");
        assertEquals("node1", Answers.of(Auditing.audit(folder, Auditing.DEFAULT)).clusters().get(0).recoverFrom().answer());
    }

    @Test
    void ifTheOldestCheckpointIsWrongNobodyIsToldToStop() throws Exception {
        write(1, NO_PARTITION, SOUND);
        write(2, SOUND, SOUND);
        assertFalse(c11("node1", Severity.VIOLATION, "one of its checkpoints is wrong").found().contains("stop it"));
    }

    /** Later checkpoints agree with the log again, which says nothing about the two before. */
    @Test
    void aRecordThatEndsADifferenceDoesNotDecideIt() throws Exception {
        node(1).segment(100, noOps(100, 125), batch(125, RETENTION), noOps(126, 150))
            .checkpoint(110, 1, checkpoint(110, LEVEL, TOPIC, PARTITION, OF_PLUG_IN)).checkpoint(120, 1, checkpoint(120, SOUND))
            .checkpoint(130, 1, checkpoint(130, SOUND)).write(folder);
        c11("node1", Severity.VIOLATION, "one of its checkpoints is wrong");
    }

    @Test
    void aRecoveryIsWarnedOfACheckpointThatNothingDecides() throws Exception {
        write(1, SOUND);
        write(2, NO_PARTITION);
        c11("", Severity.VIOLATION, "one side is wrong");
        AuditReport report = Auditing.audit(folder, Auditing.DEFAULT);
        assertEquals(Optional.of("lacks partition orders-0, unlike node1; no record shows which is right"),
            CheckpointWords.ofNewestResult(report.clusters().get(0).analysis().checkpoints(), "node2"));
    }

    @Test
    void aFaultThatIsOverIsToldAsOver() throws Exception {
        write(1, SOUND, NO_PARTITION, SOUND);
        write(2, SOUND);
        assertFalse(c11("node1", Severity.VIOLATION, "its later ones do not have that fault").found().contains("stop it"));
    }

    @Test
    void aHarmlessDifferenceHidesNoOther() throws Exception {
        write(1, SOUND, NO_PARTITION, new byte[][] {LEVEL, TOPIC, PARTITION, RETENTION});
        c11("node1", Severity.VIOLATION, "has lost partition orders-0");
    }

    @Test
    void onlySettingsThatKafkaDoesNotKnowMayGo() throws Exception {
        write(1, SOUND, new byte[][] {LEVEL, TOPIC, PARTITION, RETENTION});
        c11("node1", Severity.NOTE, "has lost vendor.setting of topic orders");
        write(1, SOUND, new byte[][] {LEVEL, TOPIC, PARTITION, OF_PLUG_IN});
        c11("node1", Severity.VIOLATION, "has lost retention.ms of topic orders");
    }

    /** Kafka's TopicsDelta begins the topic anew. */
    @Test
    void aTopicThatComesTwiceLosesItsPartitions() throws Exception {
        write(1, SOUND, new byte[][] {LEVEL, TOPIC, PARTITION, TOPIC, RETENTION, OF_PLUG_IN});
        c11("node1", Severity.VIOLATION, "has lost partition orders-0");
    }

    /** The node registers with a newer release in the gap, before the level rises. */
    @Test
    void aRegistrationMayHaveEndedInAGap() throws Exception {
        byte[] upgraded = DataValues.registerController(1, new Uuid(5, 2), 33);
        node(1).segment(100, noOps(100, 120), batch(120, DataValues.registerController(1, new Uuid(5, 1), 27)), noOps(121, 130))
            .segment(131, noOps(131, 135), batch(135, DataValues.metadataVersion(33)), noOps(136, 150))
            .checkpoint(100, 1, checkpoint(100, LEVEL))
            .checkpoint(140, 1, checkpoint(140, DataValues.metadataVersion(33), upgraded)).write(folder);
        AuditReport report = Auditing.audit(folder, Auditing.DEFAULT);
        assertEquals("held", Auditing.word(report, "V20"));
    }
}
