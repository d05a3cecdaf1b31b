package kraftaudit.audit.judge.play;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import kraftaudit.audit.drill.Wire;
import kraftaudit.audit.judge.Truth.Partition;
import kraftaudit.audit.judge.Truth.VoterChange;
import kraftaudit.audit.judge.When;
import kraftaudit.audit.judge.play.Network.Listener;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AddRaftVoterResponseData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.LongDeserializer;

/** What an operator does with Kafka's tools. */
record Administrator(Plot plot, Cluster cluster, Network network) {
    private static final int TIMEOUT_MS = 15_000;
    private static final String METADATA_VERSION = "metadata.version";

    /** A relay takes a number in a client id for the id of a node. */
    private Map<String, Object> settings() {
        return Map.of("bootstrap.servers", cluster.bootstrapServers(), "client.id", "operator");
    }

    void createTopics() throws ExecutionException, InterruptedException {
        Map<String, List<Partition>> topics = plot.partitions().stream()
            .collect(Collectors.groupingBy(partition -> Writers.idOf(partition).topic()));
        try (Admin admin = Admin.create(settings())) {
            admin.createTopics(topics.entrySet().stream().map(topic -> new NewTopic(topic.getKey(), topic.getValue().stream()
                    .collect(Collectors.toMap(partition -> Writers.idOf(partition).partition(), Partition::replicas)))
                .configs(Map.of("min.insync.replicas", Integer.toString(topic.getValue().getFirst().minInsync())))).toList())
                .all().get();
        }
    }

    void raiseMetadataVersion() throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(settings())) {
            short level = admin.describeFeatures().featureMetadata().get().supportedFeatures().get(METADATA_VERSION).maxVersion();
            admin.updateFeatures(Map.of(METADATA_VERSION, new FeatureUpdate(level, FeatureUpdate.UpgradeType.UPGRADE)),
                new UpdateFeaturesOptions()).all().get();
        }
    }

    /** Asks the leader once, so that the truth has every attempt. */
    VoterChange changeVoter(int leader, int voter, boolean adds) {
        long asked = System.currentTimeMillis();
        String answer;
        try (Wire wire = new Wire(network.boundPort(leader, Listener.CONTROLLER), TIMEOUT_MS)) {
            answer = Errors.forCode(adds ? wire.ask(addition(voter), 0, new AddRaftVoterResponseData()).errorCode()
                : wire.ask(new RemoveRaftVoterRequestData().setClusterId(cluster.id()).setVoterId(voter)
                    .setVoterDirectoryId(cluster.directoryId(voter)), 0, new RemoveRaftVoterResponseData()).errorCode()).name();
        } catch (IOException _) {
            answer = Errors.NETWORK_EXCEPTION.name();
        }
        return new VoterChange(voter, adds, When.between(asked, System.currentTimeMillis()), answer);
    }

    private AddRaftVoterRequestData addition(int voter) {
        AddRaftVoterRequestData request = new AddRaftVoterRequestData().setClusterId(cluster.id()).setTimeoutMs(TIMEOUT_MS / 2)
            .setVoterId(voter).setVoterDirectoryId(cluster.directoryId(voter));
        request.listeners().add(new AddRaftVoterRequestData.Listener().setName(Listener.CONTROLLER.name()).setHost(Cluster.HOST)
            .setPort(network.advertisedPort(voter, Listener.CONTROLLER)));
        return request;
    }

    /** The numbers of the messages in each partition. */
    Map<String, Set<Long>> readBack() {
        List<TopicPartition> partitions = plot.partitions().stream().map(Writers::idOf).toList();
        Map<String, Set<Long>> kept = new HashMap<>();
        partitions.forEach(partition -> kept.put(partition.toString(), new HashSet<>()));
        try (KafkaConsumer<Long, Long> consumer = new KafkaConsumer<>(settings(), new LongDeserializer(),
            new LongDeserializer())) {
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            long deadline = System.currentTimeMillis() + 4 * TIMEOUT_MS;
            while (partitions.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
                if (System.currentTimeMillis() > deadline) {
                    throw new Spoiled("the messages could not be read back");
                }
                consumer.poll(Duration.ofMillis(200))
                    .forEach(message -> kept.get(message.topic() + "-" + message.partition()).add(message.value()));
            }
        }
        return kept;
    }
}
