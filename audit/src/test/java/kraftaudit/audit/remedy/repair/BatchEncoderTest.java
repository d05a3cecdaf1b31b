package kraftaudit.audit.remedy.repair;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.List;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.event.VersionRange;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.identity.DirectoryId;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.KRaftVersionRecord;
import org.apache.kafka.common.message.VotersRecord;
import org.apache.kafka.common.metadata.NoOpRecord;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.raft.Batch;
import org.apache.kafka.raft.internals.RecordsIterator;
import org.junit.jupiter.api.Test;

/** Kafka's own writer and reader say what the bytes have to be. */
final class BatchEncoderTest {
    private static final long TIME = 1_700_000_000_000L;

    @Test
    void votersAreWrittenAsKafkaWritesThem() {
        Voter one = new Voter(1, new DirectoryId(1, 2), List.of(new Endpoint("CONTROLLER", "h1", 9093),
            new Endpoint("SECURE", "größer.example", 65535)),
            new VersionRange(0, 1));
        Voter other = new Voter(70_000, new DirectoryId(-3, 4), List.of(new Endpoint("CONTROLLER", "::1", 1)),
            new VersionRange(0, 1));
        VotersRecord record = new VotersRecord().setVersion((short) 0).setVoters(List.of(voter(one), voter(other)));
        ByteBuffer buffer = ByteBuffer.allocate(4096);
        MemoryRecords.withVotersRecord(123_456_789_012L, TIME, 77, buffer, record);
        assertArrayEquals(written(buffer), BatchEncoder.voters(123_456_789_012L, 77, TIME, false, List.of(one, other)));
    }

    private static VotersRecord.Voter voter(Voter voter) {
        VotersRecord.EndpointCollection endpoints = new VotersRecord.EndpointCollection();
        voter.endpoints().forEach(e -> endpoints.add(new VotersRecord.Endpoint().setName(e.name()).setHost(e.host())
            .setPort(e.port())));
        return new VotersRecord.Voter().setVoterId(voter.id()).setEndpoints(endpoints)
            .setVoterDirectoryId(new Uuid(voter.directoryId().mostSignificant(), voter.directoryId().leastSignificant()))
            .setKRaftVersionFeature(new VotersRecord.KRaftVersionFeature().setMinSupportedVersion((short) 0)
            .setMaxSupportedVersion((short) 1));
    }

    private static byte[] written(ByteBuffer buffer) {
        buffer.flip();
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }

    @Test
    void kafkaReadsTheVersionBeforeTheVoters() {
        byte[] batch = BatchEncoder.voters(5, 3, TIME, true, List.of(new Voter(1, new DirectoryId(1, 2),
            List.of(new Endpoint("C", "h", 1)), new VersionRange(0, 1))));
        Batch<?> read = read(batch);
        assertEquals(List.of(5L, 6L, 3), List.of(read.baseOffset(), read.lastOffset(), read.epoch()));
        assertEquals(new KRaftVersionRecord().setVersion((short) 0).setKRaftVersion((short) 1), read.controlRecords().get(0)
            .message());
        assertEquals(1, ((VotersRecord) read.controlRecords().get(1).message()).voters().get(0).voterId());
    }

    @Test
    void kafkaReadsNoOps() {
        byte[] bytes = BatchEncoder.noOps(118, 2000, 1002, TIME);
        RecordBatch batch = MemoryRecords.readableRecords(ByteBuffer.wrap(bytes)).batches().iterator().next();
        batch.ensureValid();
        assertEquals(List.of(118L, 2117L, 1002), List.of(batch.baseOffset(), batch.lastOffset(), batch.partitionLeaderEpoch()));
        Batch<?> read = read(bytes);
        assertEquals(2000, read.records().size());
        read.records().forEach(record -> assertEquals(new NoOpRecord(),
            ((org.apache.kafka.server.common.ApiMessageAndVersion) record).message()));
    }

    private static Batch<?> read(byte[] bytes) {
        try (RecordsIterator<?> iterator = new RecordsIterator<>(MemoryRecords.readableRecords(ByteBuffer.wrap(bytes)),
            MetadataRecordSerde.INSTANCE,
            BufferSupplier.NO_CACHING, 1 << 20, true, new LogContext())) {
            return iterator.next();
        }
    }
}
