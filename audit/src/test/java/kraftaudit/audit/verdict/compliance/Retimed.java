package kraftaudit.audit.verdict.compliance;

import java.nio.ByteBuffer;
import java.util.function.LongUnaryOperator;
import kraftaudit.audit.Auditing;
import kraftaudit.written.NodeDirectory;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;

/** Gives the batches of a written log other times. */
public final class Retimed {

    /** Its position in the header of a batch. */
    private static final int BASE_TIMESTAMP = 27;

    private Retimed() {
    }

    /** @param shift says by how many milliseconds to move the batch with a base offset */
    public static NodeDirectory of(NodeDirectory node, LongUnaryOperator shift) {
        byte[] segment = node.bytes(Auditing.SEGMENT).clone();
        int position = 0;
        for (MutableRecordBatch batch : MemoryRecords.readableRecords(ByteBuffer.wrap(segment)).batches()) {
            long time = batch.maxTimestamp() + shift.applyAsLong(batch.baseOffset());
            ByteBuffer.wrap(segment).putLong(position + BASE_TIMESTAMP, time);
            batch.setMaxTimestamp(TimestampType.CREATE_TIME, time);
            position += batch.sizeInBytes();
        }
        return node.file(Auditing.SEGMENT, segment);
    }
}
