package kraftaudit.audit.remedy.repair;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.util.List;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.written.DataValues;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.junit.jupiter.api.Test;

/** The records of a repair have the bytes that Kafka's own classes write. */
class RepairRecordsTest {
    private static final DirectoryId TOPIC = new DirectoryId(3, 4);

    private static PartitionChangeRecord change() {
        return new PartitionChangeRecord().setTopicId(new Uuid(3, 4)).setPartitionId(5).setIsr(List.of(12, 300));
    }

    @Test
    void anElection() {
        assertArrayEquals(DataValues.of(change(), 0), BatchEncoder.isrChange(TOPIC, 5, List.of(12, 300)));
        assertArrayEquals(DataValues.of(change().setLeader(12), 0), BatchEncoder.election(TOPIC, 5, List.of(12, 300), false));
        assertArrayEquals(DataValues.of(change().setLeader(12).setEligibleLeaderReplicas(List.of()).setLastKnownElr(List.of()),
            2),
            BatchEncoder.election(TOPIC, 5, List.of(12, 300), true));
    }

    @Test
    void aSettingOfATopic() {
        assertArrayEquals(DataValues.of(new ConfigRecord().setResourceType((byte) 2).setResourceName("orders").setName("a.b")
            .setValue("false"), 0), BatchEncoder.topicSetting("orders", "a.b", "false"));
    }
}
