package kraftaudit.replay.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.metadata.NoOpRecord;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.internals.BatchAccumulator;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.junit.jupiter.api.Test;

/** Asks Kafka's own accumulator how many batches one write of a leader can have. */
class MajorityTailTest {
    private static final int EPOCH = 1;
    private static final List<ApiMessageAndVersion> NO_OP = List.of(new ApiMessageAndVersion(new NoOpRecord(), (short) 0));

    private final BatchAccumulator<ApiMessageAndVersion> leader = new BatchAccumulator<>(EPOCH, 0, 0,
        KafkaRaftClient.MAX_BATCH_SIZE_BYTES, 10, MemoryPool.NONE, Time.SYSTEM, Compression.NONE, MetadataRecordSerde.INSTANCE);

    @Test
    void whatIsAppendedDuringASlowSyncIsOneBatch() {
        appendWhileNothingIsDrained();
        assertEquals(1, leader.drain().size());
    }

    @Test
    void aBatchThatWasHeldBackJoinsTheNextWrite() {
        leader.append(EPOCH, NO_OP, true);
        assertEquals(List.of(), leader.drain());
        leader.allowDrain();
        appendWhileNothingIsDrained();
        assertEquals(MajorityTail.BATCHES_OF_WRITE, leader.drain().size());
    }

    /** The controller holds each record back until it has applied it. */
    private void appendWhileNothingIsDrained() {
        for (int i = 0; i < 1000; i++) {
            leader.append(EPOCH, NO_OP, true);
            leader.allowDrain();
        }
    }
}
