package kraftaudit.audit.drill;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Decides with Kafka's own clients whether a cluster works. */
final class LiveProbe {

    private static final int TIMEOUT_MS = 10_000;
    private static final int MESSAGE_BYTES = 1000;

    private final Machines machines;
    private int topics;

    LiveProbe(Machines machines) {
        this.machines = machines;
    }

    /** Describes the quorum through each node, and writes and reads a new topic on each broker. Returns what failed. */
    List<String> failures() throws InterruptedException {
        Map<String, Callable<Object>> checks = new TreeMap<>();
        for (int node : machines.layout().controllers()) {
            checks.put("describe through controller " + node,
                () -> describe("bootstrap.controllers", machines.controllerAddress(node)));
        }
        for (int node : machines.layout().brokers()) {
            String topic = "probe" + topics++;
            checks.put("describe through broker " + node, () -> describe("bootstrap.servers", machines.brokerAddress(node)));
            checks.put("use broker " + node, () -> use(topic, node));
        }
        ExecutorService threads = Executors.newCachedThreadPool();
        Map<String, Future<Object>> running = new TreeMap<>();
        checks.forEach((name, check) -> running.put(name, threads.submit(check)));
        threads.shutdown();
        List<String> failures = new ArrayList<>();
        for (Map.Entry<String, Future<Object>> check : running.entrySet()) {
            try {
                check.getValue().get();
            } catch (ExecutionException failure) {
                failures.add(check.getKey() + ": " + failure.getCause());
            }
        }
        return failures;
    }

    private static Object describe(String key, String address) throws Exception {
        Admin admin = Admin.create(client(key, address, Map.of()));
        try {
            return admin.describeMetadataQuorum().quorumInfo().get();
        } finally {
            admin.close(Duration.ZERO);
        }
    }

    private Object use(String topic, int leader) throws Exception {
        List<Integer> replicas = new ArrayList<>(machines.layout().brokers());
        Collections.rotate(replicas, -replicas.indexOf(leader));
        Admin admin = Admin.create(client(Map.of()));
        try {
            admin.createTopics(List.of(new NewTopic(topic, Map.of(0, replicas)))).all().get();
        } finally {
            admin.close(Duration.ZERO);
        }
        write(topic, leader);
        return read(new TopicPartition(topic, 0));
    }

    private void write(String topic, int leader) throws Exception {
        KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(client(Map.of("max.block.ms", TIMEOUT_MS,
            "delivery.timeout.ms", TIMEOUT_MS + 5000, "request.timeout.ms", TIMEOUT_MS, "enable.idempotence", false)),
            new ByteArraySerializer(), new ByteArraySerializer());
        try {
            producer.send(new ProducerRecord<>(topic, 0, null, new byte[MESSAGE_BYTES])).get();
            Node actual = producer.partitionsFor(topic).get(0).leader();
            if (actual == null || actual.id() != leader) {
                throw new IllegalStateException("the leader is " + actual);
            }
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    private Object read(TopicPartition partition) {
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(client(Map.of()), new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            Instant end = Instant.now().plusMillis(TIMEOUT_MS);
            while (consumer.poll(Duration.ofMillis(500)).isEmpty()) {
                if (Instant.now().isAfter(end)) {
                    throw new IllegalStateException("the message cannot be read");
                }
            }
            return partition;
        }
    }

    private Map<String, Object> client(Map<String, Object> further) {
        return client("bootstrap.servers", machines.bootstrap(), further);
    }

    private static Map<String, Object> client(String key, String addresses, Map<String, Object> further) {
        Map<String, Object> settings = new HashMap<>(Map.of(key, addresses, "request.timeout.ms", TIMEOUT_MS / 3,
            "default.api.timeout.ms", TIMEOUT_MS, "retry.backoff.ms", 300, "reconnect.backoff.ms", 300,
            "enable.metrics.push", false, "metric.reporters", ""));
        settings.putAll(further);
        return settings;
    }
}
