package kraftaudit.audit.drill;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.metadata.BrokerRegistrationChangeRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.RegisterControllerRecord;
import org.apache.kafka.common.metadata.UnregisterControllerRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;

/** What a metadata log says about the brokers and controllers, read with Kafka's own classes. */
final class RegisteredNodes {
    private final QuorumMachines machines;
    private final Map<Integer, Long> registered = new HashMap<>();
    private final Set<Integer> serving = new TreeSet<>();
    private final Set<Integer> fencedWhileRunning = new TreeSet<>();
    private final Set<Integer> controllers = new TreeSet<>();
    private final Map<String, PartitionRegistration> partitions = new HashMap<>();

    RegisteredNodes(QuorumMachines machines, List<RecordBatch> log) {
        this.machines = machines;
        log.stream().filter(batch -> !batch.isControlBatch()).forEach(batch -> batch.forEach(record -> replay(
            MetadataRecordSerde.INSTANCE.read(new ByteBufferAccessor(record.value()), record.valueSize()).message(),
            batch.maxTimestamp())));
    }

    private void replay(ApiMessage message, long time) {
        if (message instanceof RegisterBrokerRecord broker) {
            registered.put(broker.brokerId(), time);
            serving.remove(broker.brokerId());
        } else if (message instanceof BrokerRegistrationChangeRecord change && change.fenced() < 0) {
            serving.add(change.brokerId());
        } else if (message instanceof BrokerRegistrationChangeRecord change && change.fenced() > 0) {
            serving.remove(change.brokerId());
            if (!machines.wasStoppedBetween(change.brokerId(), registered.get(change.brokerId()), time)) {
                fencedWhileRunning.add(change.brokerId());
            }
        } else if (message instanceof RegisterControllerRecord controller) {
            controllers.add(controller.controllerId());
        } else if (message instanceof UnregisterControllerRecord controller) {
            controllers.remove(controller.controllerId());
        } else if (message instanceof PartitionRecord partition) {
            partitions.put(partition.topicId() + "-" + partition.partitionId(), new PartitionRegistration(partition));
        } else if (message instanceof PartitionChangeRecord change) {
            partitions.compute(change.topicId() + "-" + change.partitionId(), (name, partition) -> partition.merge(change));
        }
    }

    /** Whether the present process of a broker is unfenced, and all its replicas are in sync. */
    boolean isInSync(int broker) {
        return serving.contains(broker) && !machines.wasStoppedBetween(broker, registered.get(broker), Long.MAX_VALUE)
            && partitions.values().stream().filter(partition -> Replicas.contains(partition.replicas, broker))
                .allMatch(partition -> Replicas.contains(partition.isr, broker));
    }

    /** The brokers that were fenced although nobody had stopped them since they registered. */
    Set<Integer> fencedWhileRunning() {
        return fencedWhileRunning;
    }

    Set<Integer> controllers() {
        return controllers;
    }
}
