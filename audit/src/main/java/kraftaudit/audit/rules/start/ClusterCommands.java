package kraftaudit.audit.rules.start;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.remedy.Task;
import kraftaudit.replay.state.Entity;

/** Tasks for Kafka's own tools. Each checks first that the cluster is as the capture shows it. */
final class ClusterCommands {
    private ClusterCommands() {
    }

    private static String onPartition(String function, Entity partition, String brokers) {
        return Task.call(function, partition.topic().name(), partition.id().orElseThrow(), partition.partition(), brokers);
    }

    private static String joined(Stream<Integer> brokers, String separator) {
        return brokers.map(String::valueOf).collect(Collectors.joining(separator));
    }

    /** An unclean election takes the first running replica, and the tool refuses a list with a broker that is down. */
    static Task elect(Map<Entity, List<Integer>> orders) {
        return new Task(orders.entrySet().stream()
            .map(order -> onPartition("elect", order.getKey(), joined(order.getValue().stream(), ","))).toList());
    }

    /** Gives partitions the replicas that they have in the capture. */
    static Task assignAgain(Collection<Entity> partitions) {
        return new Task(partitions.stream().map(partition ->
            onPartition("assign", partition, joined(partition.partitionState().replicas().stream().boxed(), ","))).toList());
    }

    static Task set(List<Entity> topics, String setting) {
        return new Task(topics.stream().flatMap(topic -> Stream.of(Task.call("describe", topic.name(), topic.id().orElseThrow()),
            "run " + Task.call("kafka", "configs", "--command-config", "--alter", "--topic=" + topic.name(), "--add-config",
                setting))).toList());
    }

    static Task unregister(String clusterId, int broker) {
        return new Task(List.of(Task.call("unregister_broker", clusterId, broker)));
    }
}
