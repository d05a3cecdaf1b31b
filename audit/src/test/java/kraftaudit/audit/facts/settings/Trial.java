package kraftaudit.audit.facts.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A small real cluster on loopback, with a process for each node, because a node that refuses to start ends its process. */
final class Trial implements AutoCloseable {
    static final String CLUSTER = "kRaftAuditSampleClust0";
    private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("patience", 60));

    private final Path jars;
    private final Path folder;
    private final int basePort;
    private final Map<Integer, Map<String, String>> settings = new TreeMap<>();
    private final Map<Integer, Process> processes = new TreeMap<>();
    private int topics;

    /** @param roles of the nodes 1, 2 and so on */
    Trial(Path jars, Path folder, int basePort, String... roles) {
        this.jars = jars;
        this.folder = folder;
        this.basePort = basePort;
        List<String> voters = new ArrayList<>();
        for (int node = 1; node <= roles.length; node++) {
            if (roles[node - 1].contains("controller")) {
                voters.add(node + "@" + address(node, 0));
            }
        }
        for (int node = 1; node <= roles.length; node++) {
            settings.put(node, sound(node, roles[node - 1], String.join(",", voters)));
        }
    }

    private Map<String, String> sound(int node, String roles, String voters) {
        List<String> listeners = new ArrayList<>();
        if (roles.contains("broker")) {
            listeners.addAll(List.of("CLIENTS://" + address(node, 1), "BROKERS://" + address(node, 2)));
        }
        if (roles.contains("controller")) {
            listeners.add("CONTROLLER://" + address(node, 0));
        }
        Map<String, String> sound = new TreeMap<>(Map.of("node.id", String.valueOf(node), "process.roles", roles,
            "controller.quorum.voters", voters, "listeners", String.join(",", listeners), "log.dirs", data(node).toString(),
            "controller.listener.names", "CONTROLLER", "inter.broker.listener.name", "BROKERS",
            "listener.security.protocol.map", "CLIENTS:PLAINTEXT,BROKERS:PLAINTEXT,CONTROLLER:PLAINTEXT"));
        sound.putAll(Map.of("offsets.topic.replication.factor", "1", "offsets.topic.num.partitions", "1",
            "group.initial.rebalance.delay.ms", "0", "log.cleaner.dedupe.buffer.size", "2000000", "num.network.threads", "1",
            "num.io.threads", "2", "controller.quorum.fetch.timeout.ms", "8000", "replica.lag.time.max.ms", "5000"));
        return sound;
    }

    String address(int node, int listener) {
        return "127.0.0.1:" + (basePort + node * 3 + listener);
    }

    Path folder() {
        return folder;
    }

    Path data(int node) {
        return folder.resolve("node" + node + "/data");
    }

    private Path file(int node) {
        return data(node).resolveSibling("server.properties");
    }

    /** @param lines {@code key=value}, or a key alone to remove it */
    Trial set(int node, String... lines) throws IOException {
        for (String line : lines) {
            String[] parts = line.split("=", 2);
            settings.get(node).compute(parts[0], (key, old) -> parts.length == 1 ? null : parts[1]);
        }
        Files.createDirectories(data(node));
        Files.writeString(file(node), settings.get(node).entrySet().stream().map(entry -> entry + "\n")
            .collect(Collectors.joining()));
        return this;
    }

    Trial setAll(String... lines) throws IOException {
        for (int node : settings.keySet()) {
            set(node, lines);
        }
        return this;
    }

    private Process java(int node, String log, String... command) throws IOException {
        List<String> all = new ArrayList<>(List.of("java", "-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp",
            jars + "/*"));
        all.addAll(List.of(command));
        return new ProcessBuilder(all).redirectErrorStream(true).redirectOutput(output(node, log).toFile()).start();
    }

    /** Outside of the capture, so that the prediction rests on the settings and the directories alone. */
    private Path output(int node, String name) {
        return folder.resolveSibling(folder.getFileName() + "-" + node + "-" + name + ".out");
    }

    Trial format(int node, String clusterId, String... options) throws IOException, InterruptedException {
        set(node);
        List<String> command = new ArrayList<>(List.of("kafka.tools.StorageTool", "format", "--cluster-id=" + clusterId,
            "--config", file(node).toString()));
        command.addAll(List.of(options));
        if (java(node, "format", command.toArray(String[]::new)).waitFor() != 0) {
            throw new IllegalStateException(Files.readString(output(node, "format")));
        }
        return this;
    }

    Trial formatAll(String... options) throws IOException, InterruptedException {
        for (int node : settings.keySet()) {
            format(node, CLUSTER, options);
        }
        return this;
    }

    /** Starts all nodes, and returns those that exit or are not ready in time. */
    List<Integer> start() throws IOException, InterruptedException {
        for (int node : settings.keySet()) {
            processes.put(node, java(node, "server", "kafka.Kafka", file(node).toString()));
        }
        Instant end = Instant.now().plus(PATIENCE);
        List<Integer> waiting = new ArrayList<>(settings.keySet());
        while (waiting.stream().anyMatch(node -> processes.get(node).isAlive()) && Instant.now().isBefore(end)) {
            Thread.sleep(300);
            for (int node : List.copyOf(waiting)) {
                if (Files.readString(output(node, "server")).contains("Kafka Server started")) {
                    waiting.remove(Integer.valueOf(node));
                }
            }
        }
        return waiting;
    }

    private List<Integer> brokers() {
        return settings.keySet().stream().filter(node -> settings.get(node).get("process.roles").contains("broker")).toList();
    }

    private String bootstrap() {
        return address(brokers().get(0), 1);
    }

    /** Whether each broker can lead a partition that all others follow, and a group can read from them. */
    boolean works() {
        int replicas = brokers().size();
        NewTopic topic = new NewTopic("trial" + topics++, Optional.of(replicas),
            Optional.of((short) replicas).filter(factor -> factor > 1))
            .configs(Map.of("min.insync.replicas", String.valueOf(replicas)));
        return create(topic) && produce(topic.name(), 1) && consume(topic.name(), replicas);
    }

    boolean create(NewTopic topic) {
        Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap()));
        try {
            admin.createTopics(List.of(topic)).all().get(PATIENCE.toSeconds() / 2, TimeUnit.SECONDS);
            return true;
        } catch (Exception failed) {
            return false;
        } finally {
            admin.close(Duration.ZERO);
        }
    }

    /** Writes so many messages to each partition. */
    boolean produce(String topic, int count) {
        KafkaProducer<String, String> producer = new KafkaProducer<>(Map.of("bootstrap.servers", bootstrap(), "acks", "all",
            "enable.idempotence", "false", "max.block.ms", "20000"), new StringSerializer(), new StringSerializer());
        try {
            int partitions = producer.partitionsFor(topic).size();
            for (int i = 0; i < count * partitions; i++) {
                producer.send(new ProducerRecord<>(topic, i % partitions, null, "message"))
                    .get(PATIENCE.toSeconds() / 2, TimeUnit.SECONDS);
            }
            return true;
        } catch (Exception failed) {
            return false;
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    /** Whether a new group reads at least so many messages. */
    boolean consume(String topic, int count) {
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", bootstrap(), "group.id",
            "trial", "auto.offset.reset", "earliest", "enable.auto.commit", "false"), new StringDeserializer(),
            new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            Instant end = Instant.now().plus(PATIENCE.dividedBy(2));
            int read = 0;
            while (read < count && Instant.now().isBefore(end)) {
                read += consumer.poll(Duration.ofMillis(500)).count();
            }
            return read >= count;
        }
    }

    /** The last node first, so that brokers stop while their controller runs. */
    void stop() throws InterruptedException {
        for (Process process : new TreeMap<>(processes).descendingMap().values()) {
            process.destroy();
            process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        }
        close();
    }

    @Override
    public void close() {
        processes.values().forEach(process -> process.destroyForcibly().onExit().join());
        processes.clear();
    }
}
