package kraftaudit.audit.drill;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** Topics from which Kafka removes old messages while a broker is away, each in another way, and one that keeps them all. */
final class TrimmedTopics {
    static final Map<String, String> BROKER_SETTINGS = Map.of("log.retention.check.interval.ms", "500",
        "log.initial.task.delay.ms", "500", "log.cleaner.backoff.ms", "500", "auto.leader.rebalance.enable", "false");
    static final List<TopicPartition> PARTITIONS = Stream.of(Topic.values())
        .flatMap(topic -> Stream.of(0, 1).map(number -> new TopicPartition(topic.name(), number))).toList();
    private static final int SEGMENT_MS = 1000;
    private static final int MESSAGES_IN_SEGMENT = 8;

    private final Machines machines;
    private final Clients clients;
    private final Map<String, String> wanted = new HashMap<>();
    /** Kafka rolls segments by the timestamps of their messages, so a clock in the past saves the waiting. */
    private final long begun = Instant.now().minus(Duration.ofHours(1)).toEpochMilli();
    private int rounds;
    private boolean trimmed;

    private enum Topic { KEPT, COMPACTED, EXPIRED, EXPIRED_THEN_COMPACT, DELETED, DELETED_THEN_COMPACT }

    TrimmedTopics(Machines machines, Clients clients) {
        this.machines = machines;
        this.clients = clients;
    }

    /** The partition of each acknowledged message that nobody has asked Kafka to remove. */
    Map<String, String> wanted() {
        return wanted;
    }

    void create() throws Exception {
        // With this ratio, the cleaner makes only one pass. A second one would join the segments, and hide their gaps.
        Map<String, String> settings = Map.of("min.insync.replicas", "2", "segment.ms", Integer.toString(SEGMENT_MS - 1),
            "min.cleanable.dirty.ratio", "0.99");
        for (Topic topic : Topic.values()) {
            clients.create(new NewTopic(topic.name(), Map.of(0, List.of(1, 2, 3), 1, List.of(3, 2, 1))).configs(settings));
        }
        clients.awaitInSync();
    }

    /** Writes some batches to each partition. Until the topics are trimmed, all messages have the same key. */
    void write(int count) throws Exception {
        try (KafkaProducer<String, String> producer = clients.producer()) {
            for (int i = 0; i < count; i++) {
                writeRound(producer);
            }
        }
    }

    /** A consumer only gets past a gap at the end of a log once another message follows. */
    void writeEndMarks() throws Exception {
        try (KafkaProducer<String, String> producer = clients.producer("enable.idempotence", "false")) {
            for (TopicPartition partition : PARTITIONS) {
                ProducerRecord<String, String> mark = new ProducerRecord<>(partition.topic(), partition.partition(), "end", "");
                Clients.await(partition + " takes a new message", () -> producer.send(mark).get().hasOffset());
            }
        }
    }

    private void writeRound(KafkaProducer<String, String> producer) throws Exception {
        long time = begun + (long) rounds * SEGMENT_MS / MESSAGES_IN_SEGMENT;
        List<Future<RecordMetadata>> answers = new ArrayList<>();
        for (TopicPartition partition : PARTITIONS) {
            String message = partition + "/" + rounds;
            String key = trimmed ? message : "old";
            answers.add(producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), time, key, message)));
            if (trimmed || partition.topic().equals(Topic.KEPT.name())) {
                wanted.put(message, partition.toString());
            }
        }
        for (Future<RecordMetadata> answer : answers) {
            answer.get();
        }
        rounds++;
    }

    /** Returns once the running brokers have removed the first messages. */
    void trim(List<Integer> running) throws Exception {
        write(MESSAGES_IN_SEGMENT);
        // The cleaner joins segments as long as their indexes fit into one, and gaps only show between segments.
        set("segment.index.bytes", "24", Topic.COMPACTED);
        set("cleanup.policy", "compact", Topic.COMPACTED);
        set("retention.ms", "1000", Topic.EXPIRED, Topic.EXPIRED_THEN_COMPACT);
        Map<TopicPartition, RecordsToDelete> deletions = PARTITIONS.stream().filter(one -> one.topic().startsWith("DELETED"))
            .collect(Collectors.toMap(one -> one, one -> RecordsToDelete.beforeOffset(rounds - MESSAGES_IN_SEGMENT - 2)));
        Clients.await("the records are deleted", () -> clients.admin().deleteRecords(deletions).all().get() == null);
        for (TopicPartition partition : PARTITIONS.stream().filter(one -> !one.topic().equals(Topic.KEPT.name())).toList()) {
            for (int node : running) {
                Clients.await(partition + " is trimmed on node " + node, () -> isTrimmed(node, partition));
            }
        }
        set("retention.ms", "-1", Topic.EXPIRED, Topic.EXPIRED_THEN_COMPACT);
        set("cleanup.policy", "compact", Topic.EXPIRED_THEN_COMPACT, Topic.DELETED_THEN_COMPACT);
        // The brokers apply a setting a moment after the controller has confirmed it.
        Thread.sleep(2000);
        trimmed = true;
    }

    private boolean isTrimmed(int node, TopicPartition partition) {
        try {
            return !Segments.messages(machines.data(node).resolve(partition.toString())).contains(partition + "/0");
        } catch (IOException | UncheckedIOException renamedMeanwhile) {
            return false;
        }
    }

    private void set(String key, String value, Topic... topics) throws Exception {
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
        for (Topic topic : topics) {
            changes.put(new ConfigResource(ConfigResource.Type.TOPIC, topic.name()),
                List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)));
        }
        Clients.await(key + " is set", () -> clients.admin().incrementalAlterConfigs(changes).all().get() == null);
    }
}
