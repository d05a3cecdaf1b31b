package kraftaudit.audit.facts.replicas;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.node.NodeCopy;
import kraftaudit.reader.node.PartitionFolder;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.ConfigResource;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Value;

/** What a starting broker learns from the metadata about its folders. */
final class Metadata {
    private final Optional<ClusterState> state;
    private final Map<DirectoryId, Map<Integer, Entity>> partitions = new HashMap<>();
    private final Set<DirectoryId> former;

    /** @param changes what people changed, as far as the log reaches back */
    Metadata(Optional<ClusterState> state, List<Change> changes) {
        this.state = state;
        state.ifPresent(end -> end.entities(Kind.PARTITION).forEach(partition -> partitions
            .computeIfAbsent(partition.id().orElseThrow(), id -> new HashMap<>()).put(partition.partition(), partition)));
        former = changes.stream().map(Change::entity).filter(entity -> entity.kind() == Kind.TOPIC)
            .flatMap(topic -> topic.id().stream()).collect(Collectors.toSet());
    }

    Optional<ClusterState> state() {
        return state;
    }

    /** Kafka goes by the topic id, never by the name. */
    Optional<Entity> partition(PartitionFolder folder) {
        return folder.topicId().map(partitions::get).map(numbers -> numbers.get(folder.name().number()));
    }

    /** The partition that people would take a folder for. */
    Optional<Entity> meant(PartitionFolder folder) {
        return folder.topicId().or(() -> state.flatMap(end -> end.topic(folder.name().topic())).flatMap(Entity::id))
            .map(partitions::get).map(numbers -> numbers.get(folder.name().number()));
    }

    boolean hasHeardOf(DirectoryId topic) {
        return partitions.containsKey(topic) || former.contains(topic);
    }

    Why whyUnwanted(PartitionFolder folder) {
        DirectoryId topic = folder.topicId().orElseThrow();
        if (state.orElseThrow().isPartial()) {
            return Why.NO_METADATA;
        } else if (partitions.containsKey(topic)) {
            return partition(folder).isPresent() ? Why.NOT_ASSIGNED : Why.UNKNOWN_PARTITION;
        }
        return former.contains(topic) ? Why.TOPIC_DELETED : Why.UNKNOWN_TOPIC;
    }

    boolean isInZooKeeperMode(int broker) {
        return Migration.inZooKeeperMode(state.orElseThrow()).contains(broker);
    }

    /** Whether old segments are deleted by their time. */
    boolean expires(Entity partition, NodeCopy node) {
        Optional<String> retention = setting(partition, "retention.ms", "log.retention.ms", node).or(() -> node.settings()
            .flatMap(file -> file.value("log.retention.minutes").or(() -> file.value("log.retention.hours"))));
        return setting(partition, "cleanup.policy", "log.cleanup.policy", node).orElse("delete").contains("delete")
            && retention.orElse("0").matches("[0-9]{1,12}");
    }

    /** Whether neither retention nor a request to delete records can move the start of its logs. */
    boolean isOnlyCompacted(Entity partition, NodeCopy node) {
        return !setting(partition, "cleanup.policy", "log.cleanup.policy", node).orElse("delete").contains("delete");
    }

    boolean isTiered(Entity partition) {
        return state.orElseThrow().isTiered(partition.topic().name());
    }

    boolean isCompacted(Entity partition, NodeCopy node) {
        return setting(partition, "cleanup.policy", "log.cleanup.policy", node).orElse("delete").contains("compact");
    }

    private Optional<String> setting(Entity partition, String ofTopic, String ofBroker, NodeCopy node) {
        ClusterState end = state.orElseThrow();
        return Stream.of(end.setting(ConfigResource.topic(partition.topic().name()), ofTopic),
                end.setting(ConfigResource.broker(node.id()), ofBroker), end.setting(ConfigResource.ALL_BROKERS, ofBroker))
            .filter(Value::isGiven).map(value -> value.toString().trim()).findFirst()
            .or(() -> node.settings().flatMap(file -> file.value(ofBroker)));
    }
}
