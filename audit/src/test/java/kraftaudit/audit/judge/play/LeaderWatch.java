package kraftaudit.audit.judge.play;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import kraftaudit.audit.judge.play.Network.Listener;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;

/** Asks every broker for the metadata of the partitions, and keeps the newest. */
final class LeaderWatch implements AutoCloseable {
    private final Plot plot;
    private final Map<Integer, Caller> brokers;
    private final Map<String, MetadataResponsePartition> newest = new ConcurrentHashMap<>();
    /** Whether each broker last said that all replicas are in sync. */
    private final Map<Integer, Boolean> seesAllInSync = new ConcurrentHashMap<>();

    LeaderWatch(Plot plot, Network network, Starvation starvation) {
        this.plot = plot;
        brokers = plot.brokers().stream().collect(Collectors.toMap(node -> node,
            node -> new Caller(network.boundPort(node, Listener.PLAINTEXT), 1, starvation.ofNode(node))));
    }

    void poll(Executor threads) {
        brokers.keySet().forEach(broker -> threads.execute(() -> ask(broker)));
    }

    private void ask(int broker) {
        long inSync = 0;
        if (brokers.get(broker).ask(new MetadataRequestData().setTopics(null), 9, new MetadataResponseData())
            instanceof Caller.Answered<MetadataResponseData>(var response)) {
            response.topics().forEach(topic -> topic.partitions().forEach(partition -> newest.merge(
                topic.name() + "-" + partition.partitionIndex(), partition,
                (known, told) -> told.leaderEpoch() > known.leaderEpoch() ? told : known)));
            inSync = response.topics().stream().flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.leaderId() >= 0 && partition.isrNodes().size() == partition.replicaNodes().size())
                .count();
        }
        seesAllInSync.put(broker, inSync == plot.partitions().size());
    }

    boolean isHealthy() {
        return brokers.keySet().stream().allMatch(broker -> seesAllInSync.getOrDefault(broker, false));
    }

    List<String> leaderless() {
        return newest.keySet().stream().filter(partition -> newest.get(partition).leaderId() < 0).toList();
    }

    @Override
    public void close() {
        brokers.values().forEach(Caller::close);
    }
}
