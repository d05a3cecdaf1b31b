// Also compiled for Java 17, as part of a plan's fix.jar. Use no newer feature or API here.
package kraftaudit.reader.batch;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The fixed part of a record batch of magic 2 (Kafka's {@code DefaultRecordBatch}), read in place. Positions are indexes in
 * the buffer. Nothing here checks that the bytes exist.
 *
 * <pre>
 *  0 baseOffset int64          21 attributes int16         43 producerId int64
 *  8 batchLength int32         23 lastOffsetDelta int32    51 producerEpoch int16
 * 12 partitionLeaderEpoch int32 27 baseTimestamp int64     53 baseSequence int32
 * 16 magic int8                35 maxTimestamp int64       57 recordCount int32
 * 17 crc int32                                             61 records
 * </pre>
 *
 * The checksum covers everything from byte 21 on. Damage to offset, length, epoch and magic therefore goes unnoticed.
 */
public final class BatchHeader {
    /** Bytes before the first record. */
    public static final int LENGTH = 61;
    /** Bytes up to and including the length field, which counts the bytes after it. */
    public static final int PREFIX = 12;
    /** Smallest value of the length field. */
    static final int LEAST_BATCH_LENGTH = LENGTH - PREFIX;
    /** First byte that the checksum covers. */
    static final int CHECKED_FROM = 21;
    static final int LENGTH_AT = 8;
    static final int EPOCH_AT = 12;
    static final int MAGIC_AT = 16;
    static final int CRC_AT = 17;
    static final int ATTRIBUTES_AT = 21;
    static final int LAST_OFFSET_DELTA_AT = 23;
    static final int BASE_TIMESTAMP_AT = 27;
    static final int MAX_TIMESTAMP_AT = 35;
    static final int PRODUCER_ID_AT = 43;
    static final int PRODUCER_EPOCH_AT = 51;
    static final int BASE_SEQUENCE_AT = 53;
    static final int COUNT_AT = 57;
    static final byte MAGIC = 2;
    public static final int CONTROL = 0x20;
    static final int COMPRESSION = 0x07;
    /** KRaft leaders write no longer batches (KafkaRaftClient.MAX_BATCH_SIZE_BYTES). Longer sound batches are read anyway. */
    static final int LONGEST_WRITTEN = 8 * 1024 * 1024;

    private BatchHeader() {
    }

    public static long baseOffset(ByteBuffer bytes, int at) {
        return bytes.getLong(at);
    }

    public static int batchLength(ByteBuffer bytes, int at) {
        return bytes.getInt(at + LENGTH_AT);
    }

    public static int epoch(ByteBuffer bytes, int at) {
        return bytes.getInt(at + EPOCH_AT);
    }

    static byte magic(ByteBuffer bytes, int at) {
        return bytes.get(at + MAGIC_AT);
    }

    static int crc(ByteBuffer bytes, int at) {
        return bytes.getInt(at + CRC_AT);
    }

    public static int attributes(ByteBuffer bytes, int at) {
        return bytes.getShort(at + ATTRIBUTES_AT) & 0xffff;
    }

    public static int lastOffsetDelta(ByteBuffer bytes, int at) {
        return bytes.getInt(at + LAST_OFFSET_DELTA_AT);
    }

    public static long baseTimestamp(ByteBuffer bytes, int at) {
        return bytes.getLong(at + BASE_TIMESTAMP_AT);
    }

    static long producerId(ByteBuffer bytes, int at) {
        return bytes.getLong(at + PRODUCER_ID_AT);
    }

    static short producerEpoch(ByteBuffer bytes, int at) {
        return bytes.getShort(at + PRODUCER_EPOCH_AT);
    }

    static int baseSequence(ByteBuffer bytes, int at) {
        return bytes.getInt(at + BASE_SEQUENCE_AT);
    }

    public static int recordCount(ByteBuffer bytes, int at) {
        return bytes.getInt(at + COUNT_AT);
    }

    /** Whether a batch with a possible header begins at a position and ends before or at {@code end}. */
    static boolean fits(ByteBuffer bytes, int at, int end) {
        return end - at >= LENGTH && magic(bytes, at) == MAGIC && batchLength(bytes, at) >= LEAST_BATCH_LENGTH
            && batchLength(bytes, at) <= end - at - PREFIX;
    }

    /** Whether the checksum of the batch in {@code [from, to)} matches. The range must have at least {@link #LENGTH} bytes. */
    static boolean checksumPasses(ByteBuffer bytes, int from, int to, CRC32C crc) {
        crc.reset();
        crc.update(bytes.slice(from + CHECKED_FROM, to - from - CHECKED_FROM));
        return (int) crc.getValue() == crc(bytes, from);
    }
}
