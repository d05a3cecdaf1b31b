package kraftaudit.audit.remedy.repair;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.zip.CRC32C;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.identity.DirectoryId;

/**
 * Encodes the batches that are appended to a repaired or recovered log: metadata records, then a control batch that sets the
 * voters. They are
 * uncompressed and have magic 2, as KRaft writes them.
 */
public final class BatchEncoder {
    private static final int HEADER = 61;
    private static final int CHECKSUM_FROM = 21;
    private static final short CONTROL = 0x20;
    private static final short KRAFT_VERSION = 5;
    private static final short KRAFT_VOTERS = 6;
    private static final int PARTITION_CHANGE = 5;
    private static final int PRODUCER_IDS = 15;
    private static final int ABORT_TRANSACTION = 25;
    private static final int CONFIG = 4;
    private static final int TOPIC_RESOURCE = 2;
    private static final int ISR_TAG = 0;
    private static final int LEADER_TAG = 1;
    private static final int ELIGIBLE_TAG = 6;
    private static final int LAST_KNOWN_TAG = 7;
    private static final int MOST_IN_BATCH = 2000;
    /** Frame version 1, record type 20, version 0, no tagged fields. */
    private static final byte[] NO_OP = {1, 20, 0, 0};

    private BatchEncoder() {
    }

    /** A batch of NoOp records, which change nothing. */
    public static byte[] noOps(long baseOffset, int count, int epoch, long timestamp) {
        Bytes records = count == MOST_IN_BATCH ? FullBatch.OF_NO_OPS : records(Collections.nCopies(count, NO_OP));
        return batch(baseOffset, count, epoch, timestamp, (short) 0, records);
    }

    /** A recovery can add thousands of such batches, which differ only in their headers. */
    private static final class FullBatch {
        static final Bytes OF_NO_OPS = records(Collections.nCopies(MOST_IN_BATCH, NO_OP));
    }

    /** A batch of metadata records. */
    private static byte[] data(long baseOffset, List<byte[]> values, int epoch, long timestamp) {
        return batch(baseOffset, values.size(), epoch, timestamp, (short) 0, records(values));
    }

    private static Bytes records(List<byte[]> values) {
        Bytes records = new Bytes();
        for (int i = 0; i < values.size(); i++) {
            records.record(i, null, values.get(i));
        }
        return records;
    }

    public static byte[] abortTransaction() {
        return frame(ABORT_TRANSACTION).noTags().toByteArray();
    }

    /**
     * A ProducerIdsRecord that gives no block to any broker, as in a checkpoint.
     *
     * @param brokerEpoch has no meaning to Kafka
     */
    public static byte[] producerIds(long brokerEpoch, long next) {
        return frame(PRODUCER_IDS).int32(-1).int64(brokerEpoch).int64(next).noTags().toByteArray();
    }

    /** A ConfigRecord of a topic. */
    static byte[] topicSetting(String topic, String name, String value) {
        return frame(CONFIG).unsigned(TOPIC_RESOURCE).string(topic).string(name).string(value).noTags().toByteArray();
    }

    /** A PartitionChangeRecord that changes only the ISR. */
    static byte[] isrChange(DirectoryId topic, int partition, List<Integer> isr) {
        return frame(PARTITION_CHANGE).int32(partition).uuid(topic).unsigned(1).tagged(ISR_TAG, isr).toByteArray();
    }

    /**
     * A PartitionChangeRecord with an ISR, whose first member becomes the leader.
     *
     * @param clearsEligible whether it also empties the eligible leader replicas and the last known ones, which needs version 2
     */
    static byte[] election(DirectoryId topic, int partition, List<Integer> isr, boolean clearsEligible) {
        Bytes record = new Bytes().unsigned(1).unsigned(PARTITION_CHANGE).unsigned(clearsEligible ? 2 : 0).int32(partition)
            .uuid(topic).unsigned(clearsEligible ? 4 : 2).tagged(ISR_TAG, isr).unsigned(LEADER_TAG).unsigned(Integer.BYTES)
            .int32(isr.get(0));
        return (clearsEligible ? record.tagged(ELIGIBLE_TAG, List.of()).tagged(LAST_KNOWN_TAG, List.of()) : record).toByteArray();
    }

    /** Metadata records in as many batches as they need. A batch of the metadata log must stay below 8 MiB. */
    public static List<byte[]> batches(long baseOffset, List<byte[]> records, int epoch, long timestamp) {
        List<byte[]> batches = new ArrayList<>();
        for (int i = 0; i < records.size(); i += MOST_IN_BATCH) {
            batches.add(data(baseOffset + i, records.subList(i, Math.min(records.size(), i + MOST_IN_BATCH)), epoch, timestamp));
        }
        return batches;
    }

    /** A PartitionChangeRecord with one tagged field, the leader. */
    public static byte[] leaderChange(DirectoryId topic, int partition, int leader) {
        return frame(PARTITION_CHANGE).int32(partition).uuid(topic).unsigned(1).unsigned(LEADER_TAG).unsigned(Integer.BYTES)
            .int32(leader).toByteArray();
    }

    /** Frame version 1, the record's type, and its version 0. */
    private static Bytes frame(int type) {
        return new Bytes().unsigned(1).unsigned(type).unsigned(0);
    }

    /**
     * The control batch that sets the voters.
     *
     * @param withVersion whether a KRaftVersion record comes first, which the log of a static quorum needs
     */
    public static byte[] voters(long baseOffset, int epoch, long timestamp, boolean withVersion, List<Voter> voters) {
        Bytes records = new Bytes();
        int count = 0;
        if (withVersion) {
            records.record(count++, controlKey(KRAFT_VERSION), new Bytes().int16(0).int16(1).noTags().toByteArray());
        }
        records.record(count++, controlKey(KRAFT_VOTERS), votersRecord(voters));
        return batch(baseOffset, count, epoch, timestamp, CONTROL, records);
    }

    private static byte[] controlKey(short type) {
        return new Bytes().int16(0).int16(type).toByteArray();
    }

    private static byte[] votersRecord(List<Voter> voters) {
        Bytes value = new Bytes().int16(0).arrayLength(voters.size());
        for (Voter voter : voters) {
            value.int32(voter.id()).uuid(voter.directoryId()).arrayLength(voter.endpoints().size());
            for (Endpoint endpoint : voter.endpoints()) {
                value.string(endpoint.name()).string(endpoint.host()).int16(endpoint.port()).noTags();
            }
            value.int16(voter.kraftVersion().min()).int16(voter.kraftVersion().max()).noTags().noTags();
        }
        return value.noTags().toByteArray();
    }

    private static byte[] batch(long baseOffset, int count, int epoch, long timestamp, short attributes, Bytes records) {
        ByteBuffer batch = ByteBuffer.allocate(HEADER + records.size());
        batch.putLong(baseOffset).putInt(0).putInt(epoch).put((byte) 2).putInt(0)
            .putShort(attributes).putInt(count - 1).putLong(timestamp).putLong(timestamp)
            .putLong(-1).putShort((short) -1).putInt(-1).putInt(count).put(records.toByteArray());
        return withLengthAndChecksum(batch.array());
    }

    /** The header of a batch without a time, whose records are missing. */
    public static byte[] withoutRecords(long baseOffset, int count, int epoch) {
        return batch(baseOffset, count, epoch, -1, (short) 0, new Bytes());
    }

    /** Sets both fields in the header of a batch, and returns the same array. */
    public static byte[] withLengthAndChecksum(byte[] batch) {
        CRC32C checksum = new CRC32C();
        checksum.update(batch, CHECKSUM_FROM, batch.length - CHECKSUM_FROM);
        return ByteBuffer.wrap(batch).putInt(Long.BYTES, batch.length - 12).putInt(CHECKSUM_FROM - 4, (int) checksum.getValue())
            .array();
    }

    /** Bytes in the encodings of Kafka's records. */
    public static final class Bytes extends ByteArrayOutputStream {
        public Bytes() {
        }

        Bytes int16(int value) {
            write(value >> 8);
            write(value);
            return this;
        }

        Bytes int32(int value) {
            return int16(value >> 16).int16(value);
        }

        Bytes int64(long value) {
            return int32((int) (value >> 32)).int32((int) value);
        }

        Bytes uuid(DirectoryId id) {
            return int64(id.mostSignificant()).int64(id.leastSignificant());
        }

        public Bytes unsigned(int value) {
            int rest = value;
            while ((rest & ~0x7F) != 0) {
                write(rest & 0x7F | 0x80);
                rest >>>= 7;
            }
            write(rest);
            return this;
        }

        /** A length within a record frame: signed, in zigzag form. */
        public Bytes length(int value) {
            return unsigned(value << 1 ^ value >> 31);
        }

        Bytes arrayLength(int value) {
            return unsigned(value + 1);
        }

        Bytes string(String text) {
            byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
            unsigned(utf8.length + 1).writeBytes(utf8);
            return this;
        }

        /** A tagged field with a list of node ids. */
        Bytes tagged(int tag, List<Integer> ids) {
            Bytes list = new Bytes().arrayLength(ids.size());
            ids.forEach(list::int32);
            unsigned(tag).unsigned(list.size()).writeBytes(list.toByteArray());
            return this;
        }

        Bytes noTags() {
            return unsigned(0);
        }

        /** One record without headers, at the time of its batch. @param key null for none */
        void record(int offsetDelta, byte[] key, byte[] value) {
            Bytes body = new Bytes();
            // attributes, then the difference to the time of the batch
            body.write(0);
            body.write(0);
            body.length(offsetDelta).length(key == null ? -1 : key.length);
            if (key != null) {
                body.writeBytes(key);
            }
            body.length(value.length).writeBytes(value);
            body.length(0);
            length(body.size()).writeBytes(body.toByteArray());
        }
    }
}
