package kraftaudit.audit.drill;

import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A producer that writes numbered messages with acks=all, ten a second, and remembers those that Kafka acknowledges. */
final class Traffic implements AutoCloseable {
    static final String TOPIC = "orders";
    static final int PARTITIONS = 3;

    private final String brokers;
    private final String topic;
    private final KafkaProducer<String, String> producer;
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private int sent;

    Traffic(String brokers, String topic) {
        this.brokers = brokers;
        this.topic = topic;
        producer = new KafkaProducer<>(Map.of("bootstrap.servers", brokers, "acks", "all", "max.block.ms", 2_000),
            new StringSerializer(), new StringSerializer());
        clock.scheduleWithFixedDelay(this::send, 0, 100, TimeUnit.MILLISECONDS);
    }

    private void send() {
        String message = Integer.toString(++sent);
        producer.send(new ProducerRecord<>(topic, sent % PARTITIONS, null, message), (written, failure) -> {
            if (failure == null) {
                acknowledged.add(message);
            }
        });
    }

    int acknowledged() {
        return acknowledged.size();
    }

    /** How many acknowledged messages a consumer does not get. */
    int missing() {
        Set<String> missing = new HashSet<>(acknowledged);
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", brokers,
            "auto.offset.reset", "earliest"), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(IntStream.range(0, PARTITIONS).mapToObj(number -> new TopicPartition(topic, number)).toList());
            QuorumView.within(QuorumView.PATIENCE_SECONDS, () -> {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> missing.remove(record.value()));
                return missing.isEmpty();
            });
        }
        return missing.size();
    }

    @Override
    public void close() {
        clock.shutdownNow();
        producer.close(Duration.ZERO);
    }
}
