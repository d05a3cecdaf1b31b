package kraftaudit.audit.drill;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Producers with acks=all, one of them transactional, that note what was acknowledged; and whatever else talks to Kafka. */
final class Clients implements AutoCloseable {

    static final String ORDERS = "orders";
    /** It has two replicas and needs only one, so that it can be moved and can have an unclean election. */
    static final String CLICKS = "clicks";
    /** The topic that is deleted and created again. */
    static final String SCRATCH = "scratch";
    private static final Duration PATIENCE = Duration.ofSeconds(150);

    private final String bootstrap;
    private final List<Integer> brokers;
    private final Admin admin;
    private final AtomicInteger numbers = new AtomicInteger();
    /** The partition of each message that was acknowledged. */
    private final Map<String, TopicPartition> acknowledged = new ConcurrentHashMap<>();
    private final List<Thread> writers = new ArrayList<>();
    private volatile boolean writing = true;
    private volatile int firstOfScratch;

    interface Attempt {
        boolean succeeds() throws Exception;
    }

    Clients(String bootstrap, List<Integer> brokers) {
        this.bootstrap = bootstrap;
        this.brokers = brokers;
        admin = Admin.create(settings("default.api.timeout.ms", "6000", "request.timeout.ms", "3000"));
    }

    private Map<String, Object> settings(String... keysAndValues) {
        Map<String, Object> settings = new HashMap<>(Map.of("bootstrap.servers", bootstrap, "metadata.max.age.ms", "2000"));
        for (int i = 0; i < keysAndValues.length; i += 2) {
            settings.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        return settings;
    }

    static void await(String what, Attempt attempt) throws Exception {
        Instant end = Instant.now().plus(PATIENCE);
        Exception last = null;
        while (Instant.now().isBefore(end)) {
            try {
                if (attempt.succeeds()) {
                    return;
                }
            } catch (ExecutionException | KafkaException failure) {
                last = failure;
            }
            Thread.sleep(500);
        }
        throw new IllegalStateException("waited in vain until " + what, last);
    }

    Admin admin() {
        return admin;
    }

    static List<TopicPartition> partitions() {
        return Stream.of(ORDERS, CLICKS, SCRATCH).flatMap(topic -> IntStream.range(0, topic.equals(SCRATCH) ? 1 : 3)
            .mapToObj(number -> new TopicPartition(topic, number))).toList();
    }

    void create(String topic) throws Exception {
        int replicas = topic.equals(CLICKS) ? 2 : 3;
        Map<Integer, List<Integer>> assignment = partitions().stream().filter(partition -> partition.topic().equals(topic))
            .collect(Collectors.toMap(TopicPartition::partition, partition -> IntStream.range(0, replicas)
                .mapToObj(i -> brokers.get((partition.partition() + i) % brokers.size())).toList()));
        create(new NewTopic(topic, assignment).configs(Map.of("min.insync.replicas", Integer.toString(replicas - 1),
            "segment.ms", topic.equals(ORDERS) ? "4000" : "3600000")));
    }

    void create(NewTopic wanted) throws Exception {
        await(wanted.name() + " exists", () -> {
            // Only the controller knows. A broker can still list a topic that was just deleted.
            try {
                admin.createTopics(List.of(wanted)).all().get();
                return true;
            } catch (ExecutionException refused) {
                if (refused.getCause() instanceof TopicExistsException) {
                    return true;
                }
                throw refused;
            }
        });
    }

    /**
     * Nobody expects the messages of a deleted topic back.
     *
     * @param meanwhile is done once the topic exists again
     */
    void createScratchAgain(Attempt meanwhile) throws Exception {
        firstOfScratch = Integer.MAX_VALUE;
        await("scratch is gone", () -> {
            if (admin.listTopics().names().get().contains(SCRATCH)) {
                admin.deleteTopics(List.of(SCRATCH)).all().get();
                return false;
            }
            return true;
        });
        create(SCRATCH);
        meanwhile.succeeds();
        awaitInSync();
        firstOfScratch = numbers.get() + 1;
    }

    TopicPartitionInfo describe(TopicPartition partition) throws Exception {
        return admin.describeTopics(List.of(partition.topic())).allTopicNames().get().get(partition.topic()).partitions()
            .get(partition.partition());
    }

    private boolean everyPartition(Predicate<TopicPartitionInfo> test) throws Exception {
        return admin.describeCluster().nodes().get().size() == brokers.size()
            && admin.describeTopics(admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get()).allTopicNames()
                .get().values().stream().flatMap(topic -> topic.partitions().stream()).allMatch(test);
    }

    void awaitInSync() throws Exception {
        await("all brokers run and all replicas are in sync",
            () -> everyPartition(partition -> partition.leader() != null && partition.isr().size() == partition.replicas()
                .size()));
    }

    KafkaProducer<String, String> producer(String... more) {
        Map<String, Object> settings = settings(more);
        settings.putAll(Map.of("acks", "all", "request.timeout.ms", "3000", "max.block.ms", "5000"));
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    /** The long key makes the logs fill several pages, so that a power loss can take one from the middle. */
    private ProducerRecord<String, String> next(TopicPartition partition) {
        return new ProducerRecord<>(partition.topic(), partition.partition(), "k".repeat(700), "m" + numbers.incrementAndGet());
    }

    void beginWriting() {
        writing = true;
        writers.clear();
        writers.add(new Thread(() -> keepWriting(false)));
        writers.add(new Thread(() -> keepWriting(true)));
        writers.forEach(Thread::start);
    }

    /** A producer that fails is replaced, as an application would do. */
    private void keepWriting(boolean transactional) {
        while (writing) {
            KafkaProducer<String, String> producer = transactional
                ? producer("transactional.id", "drill", "transaction.timeout.ms", "10000") : producer();
            try {
                if (transactional) {
                    producer.initTransactions();
                }
                while (writing) {
                    writeRound(producer, transactional);
                    Thread.sleep(transactional ? 400 : 100);
                }
            } catch (KafkaException | IllegalStateException | InterruptedException failure) {
                Thread.interrupted();
            } finally {
                Thread.interrupted();
                producer.close(Duration.ZERO);
            }
        }
    }

    private void writeRound(KafkaProducer<String, String> producer, boolean transactional) {
        if (transactional) {
            Map<String, TopicPartition> sent = new HashMap<>();
            producer.beginTransaction();
            partitions().stream().filter(partition -> partition.topic().equals(ORDERS)).forEach(partition -> {
                ProducerRecord<String, String> record = next(partition);
                producer.send(record);
                sent.put(record.value(), partition);
            });
            producer.commitTransaction();
            acknowledged.putAll(sent);
            return;
        }
        for (TopicPartition partition : partitions()) {
            ProducerRecord<String, String> record = next(partition);
            producer.send(record, (written, failure) -> {
                if (failure == null) {
                    acknowledged.put(record.value(), partition);
                }
            });
        }
    }

    void stopWriting() throws InterruptedException {
        writing = false;
        writers.forEach(Thread::interrupt);
        for (Thread writer : writers) {
            writer.join();
        }
    }

    /** Waits until a partition has taken further messages. */
    void awaitWrites(TopicPartition partition) throws Exception {
        int from = numbers.get();
        await(partition + " takes messages", () -> acknowledged().entrySet().stream()
            .filter(message -> message.getValue().equals(partition) && number(message.getKey()) > from).count() >= 15);
    }

    private static int number(String message) {
        return Integer.parseInt(message.substring(1));
    }

    Map<String, TopicPartition> acknowledged() {
        return acknowledged.entrySet().stream()
            .filter(message -> !message.getValue().topic().equals(SCRATCH) || number(message.getKey()) >= firstOfScratch)
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** New producers write to every partition, as after a restart of the applications. Returns what was acknowledged. */
    Set<String> writeAnew() throws Exception {
        Set<String> written = new HashSet<>();
        for (int i = 0; i < 3; i++) {
            try (KafkaProducer<String, String> producer = producer("delivery.timeout.ms", "15000")) {
                for (TopicPartition partition : partitions()) {
                    await(partition + " takes a new message", () -> {
                        ProducerRecord<String, String> record = next(partition);
                        producer.send(record).get();
                        acknowledged.put(record.value(), partition);
                        return written.add(record.value());
                    });
                }
            }
        }
        return written;
    }

    /** Every message that a consumer gets, whatever became of its transaction's marker. */
    Set<String> readable() throws Exception {
        return readable(partitions());
    }

    Set<String> readable(List<TopicPartition> partitions) throws Exception {
        Set<String> read = new HashSet<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(settings("auto.offset.reset", "earliest"),
            new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            await("everything is read", () -> {
                for (int i = 0; i < 20; i++) {
                    consumer.poll(Duration.ofMillis(20)).forEach(record -> read.add(record.value()));
                }
                return ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
            });
        }
        return read;
    }

    /** Whether a consumer that waits for open transactions gets some messages in time. */
    boolean areCommitted(Set<String> messages, Duration patience) {
        Set<String> missing = new HashSet<>(messages);
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(settings("auto.offset.reset", "earliest",
            "isolation.level", "read_committed"), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(partitions());
            Instant end = Instant.now().plus(patience);
            while (!missing.isEmpty() && Instant.now().isBefore(end)) {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> missing.remove(record.value()));
            }
        }
        return missing.isEmpty();
    }

    @Override
    public void close() {
        writing = false;
        writers.forEach(Thread::interrupt);
        admin.close(Duration.ZERO);
    }
}
