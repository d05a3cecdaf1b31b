package kraftaudit.audit.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.BrokerRegistrationChangeRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.metadata.PartitionRegistration;

/** What a controller has decided about topics with one partition, replayed with Kafka's own classes. */
final class ControllerLog {
    final Map<String, Uuid> ids = new HashMap<>();
    final Map<Uuid, PartitionRegistration> partitions = new HashMap<>();
    /** The first leader of each topic that had registered after the crash, and was unfenced. */
    final Map<Uuid, Integer> firstLeaders = new HashMap<>();
    /** Where each leader epoch of the metadata log ends. */
    final TreeMap<Integer, Long> epochEnds = new TreeMap<>();
    private final Set<Integer> registeredAgain = new HashSet<>();
    private final Set<Integer> serving = new HashSet<>();

    /** @param crash the end of the log at the crash */
    ControllerLog(Path data, long crash) throws IOException {
        try (Stream<Path> files = Files.list(data.resolve("__cluster_metadata-0"))) {
            for (Path segment : files.filter(file -> file.toString().endsWith(".log")).sorted().toList()) {
                Segments.batches(segment).forEach(batch -> replay(batch, crash));
            }
        }
    }

    long end() {
        return epochEnds.lastEntry().getValue();
    }

    private void replay(MutableRecordBatch batch, long crash) {
        epochEnds.put(batch.partitionLeaderEpoch(), batch.nextOffset());
        if (batch.isControlBatch()) {
            return;
        }
        batch.forEach(record -> {
            ApiMessage message = new MetadataRecordSerde().read(new ByteBufferAccessor(record.value()), record.valueSize())
                .message();
            replay(message, record.offset() >= crash);
            partitions.forEach((topic, partition) -> {
                if (serving.contains(partition.leader)) {
                    firstLeaders.putIfAbsent(topic, partition.leader);
                }
            });
        });
    }

    private void replay(ApiMessage message, boolean afterCrash) {
        if (message instanceof TopicRecord topic) {
            ids.put(topic.name(), topic.topicId());
        } else if (message instanceof PartitionRecord partition) {
            partitions.put(partition.topicId(), new PartitionRegistration(partition));
        } else if (message instanceof PartitionChangeRecord change) {
            partitions.compute(change.topicId(), (topic, partition) -> partition.merge(change));
        } else if (message instanceof RegisterBrokerRecord registration && afterCrash) {
            registeredAgain.add(registration.brokerId());
        } else if (message instanceof BrokerRegistrationChangeRecord change && change.fenced() < 0
            && registeredAgain.contains(change.brokerId())) {
            serving.add(change.brokerId());
        }
    }
}
