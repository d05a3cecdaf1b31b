package kraftaudit.replay.state;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Replayed;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.written.Batches;
import kraftaudit.written.NodeDirectory;
import org.apache.kafka.common.metadata.AbortTransactionRecord;
import org.apache.kafka.common.metadata.BeginTransactionRecord;
import org.apache.kafka.common.metadata.EndTransactionRecord;
import org.apache.kafka.common.metadata.NoOpRecord;
import org.apache.kafka.common.metadata.ZkMigrationStateRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.image.writer.ImageWriterOptions;
import org.apache.kafka.image.writer.RecordListWriter;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/** Kafka's image, fed one batch at a time: its deltas over several batches lose users and bring back settings. */
final class KafkaImage {
    /** Attributes from control records, which an image does not hold. */
    private static final Set<String> NOT_IN_IMAGES =
        Set.of("cluster quorumLeader", "cluster voters", "cluster clusterId", "kraft.version level");

    private MetadataImage image = MetadataImage.EMPTY;
    private final List<List<ApiMessage>> held = new ArrayList<>();
    private boolean inTransaction;

    /** Whether the image may have changed. */
    boolean apply(RecordBatch batch) {
        if (batch.isControlBatch()) {
            return false;
        }
        List<ApiMessage> messages = new ArrayList<>();
        boolean changed = false;
        for (Record record : batch) {
            ApiMessage message = MetadataRecordSerde.INSTANCE.read(new ByteBufferAccessor(record.value()), record.valueSize())
                .message();
            if (message instanceof BeginTransactionRecord) {
                changed |= replay(messages);
                messages = new ArrayList<>();
                inTransaction = true;
            } else if (message instanceof EndTransactionRecord) {
                held.add(messages);
                for (List<ApiMessage> batchOfTransaction : held) {
                    changed |= replay(batchOfTransaction);
                }
                held.clear();
                messages = new ArrayList<>();
                inTransaction = false;
            } else if (message instanceof AbortTransactionRecord) {
                held.clear();
                messages = new ArrayList<>();
                inTransaction = false;
            } else if (!(message instanceof NoOpRecord || message instanceof ZkMigrationStateRecord)) {
                messages.add(message);
            }
        }
        if (inTransaction) {
            held.add(messages);
            return false;
        }
        return changed | replay(messages);
    }

    private boolean replay(List<ApiMessage> messages) {
        if (messages.isEmpty()) {
            return false;
        }
        MetadataDelta delta = new MetadataDelta.Builder().setImage(image).build();
        messages.forEach(delta::replay);
        image = delta.apply(new MetadataProvenance(1, 1, 1, true));
        return true;
    }

    /** The differences between a state and this image, which is written as records and read like a log. */
    List<String> differences(ClusterState state) throws IOException {
        RecordListWriter writer = new RecordListWriter();
        image.write(writer, new ImageWriterOptions.Builder(image).build());
        CaptureHistory written = Replayed.nodes(ReplayOptions.NONE, new NodeDirectory()
            .segment(0, Batches.data(0, 1, 0, writer.records().toArray(new ApiMessageAndVersion[0]))));
        List<String> differences = new ArrayList<>();
        try (StateFold fold = new StateFold(written, written.main().orElseThrow(), Schemas.builtIn(), Replayed.profile(), true,
                new KeyNumbers())) {
            fold.advance(Long.MAX_VALUE, Change.Listener.NONE);
            fold.state().differences(state, new Origin(0, 0, 0, true), change -> change.differences().forEach(difference -> {
                if (!NOT_IN_IMAGES.contains(change.entity().name() + " " + difference.attribute())) {
                    differences.add(change.entity() + " " + difference.attribute() + ": " + difference.before() + ", folded "
                        + difference.after());
                }
            }));
        }
        return differences;
    }
}
