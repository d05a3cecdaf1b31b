package kraftaudit.audit.output.recover;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Real Kafka nodes on 127.0.0.1, run through scripts with the names of Kafka's own, so that commands of a plan can be pasted.
 * Each node has the variables of the plan: KAFKA, CONFIG, DATA, OLD and RECOVERED.
 */
final class RealCluster implements AutoCloseable {
    /** The machine may be busy with other things. */
    private static final long PATIENCE_SECONDS = 150;
    private static final List<String> TOOLS = List.of("kafka-storage", "kafka-metadata-quorum", "kafka-topics",
        "kafka-reassign-partitions", "kafka-leader-election", "kafka-configs", "kafka-cluster", "kafka-features",
        "kafka-broker-api-versions");
    private static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required "
        + "username=\"admin\" password=\"campaign\" user_admin=\"campaign\";";

    private final Path work;
    private final Path recovered;
    private final int basePort;
    private final boolean dynamic;
    private final String clusterId;
    private final SortedMap<Integer, String> roles = new TreeMap<>();
    private final Map<Integer, Integer> ports = new LinkedHashMap<>();
    private boolean severalDirectories;
    private boolean checkpointsOften;
    private Map<String, String> further = Map.of();
    private boolean idempotent = true;
    private Map<String, String> security = Map.of();

    /** @param tools the process that runs the nodes and the tools */
    RealCluster(KafkaProcess tools, Path work, int basePort, boolean dynamic) throws IOException {
        this.work = work;
        this.recovered = work.resolve("recovered");
        this.basePort = basePort;
        this.dynamic = dynamic;
        this.clusterId = "-RaftAuditCampaign000A";
        // Each node is a machine of its own, where the others' processes cannot be seen.
        script(Files.createDirectories(work.resolve("machine")), "ps",
            "[ ! -e \"$CONFIG.running\" ] || echo \"this-node java kafka.Kafka $CONFIG\"");
        Path bin = Files.createDirectories(work.resolve("kafka/bin"));
        script(bin, "kafka-server-start.sh", tools.call("kafka-server-start \"$2\""));
        // Stands in for kill. It knows only the id that our ps prints, which is no number, and so never signals a process.
        script(work.resolve("machine"), "stop-node", "[ \"$1\" = this-node ] || exit 1\n"
            + tools.call("kafka-server-stop \"$CONFIG\""));
        for (String tool : TOOLS) {
            script(bin, tool + ".sh", tools.call(tool + " \"$@\""));
        }
    }

    private static void script(Path bin, String name, String body) throws IOException {
        Path script = Files.writeString(bin.resolve(name), "#!/usr/bin/env bash\n" + body + "\n");
        script.toFile().setExecutable(true);
    }

    /** Nodes get two log directories, and write checkpoints all the time. To be called before they are configured. */
    void withSeveralDirectoriesAndCheckpoints() {
        severalDirectories = true;
        checkpointsOften = true;
    }

    /** Nodes get two log directories and further settings. To be called before they are configured. */
    void withSeveralDirectories(Map<String, String> settings) {
        severalDirectories = true;
        further = settings;
    }

    /** Every listener asks for a password. To be called before the nodes are configured. */
    void withSasl() throws IOException {
        security = Map.of("security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", "PLAIN", "sasl.jaas.config", LOGIN);
        Files.write(work.resolve("client.properties"), security.entrySet().stream().map(Object::toString).toList());
    }

    // ---- nodes ----

    Path data(int node) {
        return work.resolve("node" + node + "/data");
    }

    Path recovered() {
        return recovered;
    }

    Path config(int node) {
        return work.resolve("node" + node + "/server.properties");
    }

    int port(int node) {
        return ports.computeIfAbsent(node, id -> basePort + id);
    }

    /** The port for clients of a node that is both. */
    private int clientPort(int node) {
        return roles.get(node).equals("broker") ? port(node) : basePort + node + 50;
    }

    void move(int node, int port) {
        ports.put(node, port);
    }

    /** Brokers first, so that they can stop in order. */
    List<Integer> nodes() {
        return Stream.concat(brokers().stream(), controllers().stream()).distinct().toList();
    }

    List<Integer> controllers() {
        return roles.entrySet().stream().filter(e -> e.getValue().contains("controller")).map(Map.Entry::getKey).toList();
    }

    List<Integer> brokers() {
        return roles.entrySet().stream().filter(e -> e.getValue().contains("broker")).map(Map.Entry::getKey).toList();
    }

    /** Makes the settings of a node; the controllers have to be known before. */
    void configure(int node) throws IOException {
        String role = roles.get(node);
        Properties settings = new Properties();
        settings.put("node.id", Integer.toString(node));
        settings.put("process.roles", role);
        settings.put("listeners", (role.contains("controller") ? "CONTROLLER://127.0.0.1:" + port(node) : "")
            + (role.contains(",") ? "," : "") + (role.contains("broker") ? "PLAINTEXT://127.0.0.1:" + clientPort(node) : ""));
        settings.put("controller.listener.names", "CONTROLLER");
        settings.put(dynamic ? "controller.quorum.bootstrap.servers" : "controller.quorum.voters", controllers().stream()
            .map(id -> (dynamic ? "" : id + "@") + "127.0.0.1:" + port(id)).collect(Collectors.joining(",")));
        // Longer than usual: a busy machine is no reason for another election.
        settings.put("controller.quorum.election.timeout.ms", "3000");
        settings.put("controller.quorum.fetch.timeout.ms", "12000");
        settings.put("controller.quorum.request.timeout.ms", "30000");
        settings.put("broker.session.timeout.ms", "12000");
        settings.put("initial.broker.registration.timeout.ms", "600000");
        // Threads and buffers for thousands of clients take longer to start than all the rest.
        settings.put("num.network.threads", "1");
        settings.put("num.io.threads", "2");
        settings.put("log.cleaner.dedupe.buffer.size", "2000000");
        settings.put("log.dirs", data(node) + (severalDirectories ? "," + data(node).resolveSibling("more") : ""));
        if (checkpointsOften) {
            settings.put("metadata.log.max.record.bytes.between.snapshots", "2000");
        }
        settings.put("offsets.topic.replication.factor", "1");
        settings.put("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
        settings.put("super.users", "User:ANONYMOUS;User:admin");
        // A folder that was renamed back with its old indexes loses its messages at the first retention check.
        settings.put("log.initial.task.delay.ms", "100");
        settings.put("log.retention.check.interval.ms", "1000");
        if (dynamic) {
            settings.put("advertised.listeners", settings.get("listeners"));
        }
        if (!security.isEmpty()) {
            settings.putAll(Map.of("listener.security.protocol.map", "CONTROLLER:SASL_PLAINTEXT,PLAINTEXT:SASL_PLAINTEXT",
                "inter.broker.listener.name", "PLAINTEXT", "sasl.enabled.mechanisms", "PLAIN",
                "sasl.mechanism.controller.protocol", "PLAIN", "sasl.mechanism.inter.broker.protocol", "PLAIN",
                "listener.name.controller.plain.sasl.jaas.config", LOGIN,
                "listener.name.plaintext.plain.sasl.jaas.config", LOGIN));
        }
        settings.putAll(further);
        write(node, settings);
    }

    Properties settings(int node) throws IOException {
        Properties settings = new Properties();
        try (var in = Files.newBufferedReader(config(node))) {
            settings.load(in);
        }
        return settings;
    }

    void write(int node, Properties settings) throws IOException {
        Files.createDirectories(config(node).getParent());
        Files.writeString(config(node), settings.entrySet().stream().map(e -> e.getKey() + "=" + e.getValue()).sorted()
            .collect(Collectors.joining("\n", "", "\n")));
    }

    /** Formats and starts a new cluster. */
    void begin(Map<Integer, String> nodes) throws Exception {
        roles.putAll(nodes);
        for (int node : roles.keySet()) {
            configure(node);
        }
        Path formatted = formatted();
        for (int node : roles.keySet()) {
            for (String directory : settings(node).getProperty("log.dirs").split(",")) {
                Path folder = Files.createDirectories(Path.of(directory));
                if (folder.equals(data(node)) && controllers().contains(node)) {
                    run(node, "cp -r " + formatted + "/. $DATA");
                }
                Files.writeString(folder.resolve("meta.properties"), "version=1\ncluster.id=" + clusterId + "\nnode.id=" + node
                    + "\ndirectory.id=" + (folder.equals(data(node)) ? directoryId(node) : Uuid.randomUuid()) + "\n");
            }
            start(node);
        }
    }

    /** A stopped controller whose log directory is known; its cluster is of another time. */
    void adopt(int node, Path logDirectory) throws Exception {
        roles.put(node, "controller");
        configure(node);
        run(node, "cp -r " + logDirectory.toAbsolutePath() + " $DATA");
    }

    /**
     * What Kafka writes for the first controller of these; all have the same but for meta.properties. Later clusters use it too,
     * since formatting takes a process for each node.
     */
    private Path formatted() throws Exception {
        Path formatted = work.resolveSibling("formatted" + (dynamic ? "-dynamic-" : "-static-") + work.getFileName().toString()
            .replaceFirst("-.*", "") + "-" + controllers().size());
        if (!Files.exists(formatted)) {
            int first = controllers().get(0);
            String initial = controllers().stream().map(id -> id + "@127.0.0.1:" + port(id) + ":" + directoryId(id))
                .collect(Collectors.joining(","));
            run(first, "$KAFKA/bin/kafka-storage.sh format --cluster-id=" + clusterId + " --config $CONFIG"
                + (dynamic ? " --initial-controllers " + initial : ""));
            run(first, "mv $DATA " + formatted + "; rm -rf $DATA/../more");
        }
        return formatted;
    }

    private static String directoryId(int node) {
        return "kRaftAuditDirectory" + (char) ('A' + node % 26) + "0A";
    }

    void start(int node) throws Exception {
        run(node, "$KAFKA/bin/kafka-server-start.sh -daemon $CONFIG");
    }

    void stop(int node) throws Exception {
        run(node, "kill this-node; while [ -e $CONFIG.running ]; do sleep 0.3; done");
    }

    /** The node is gone, and its disk with it. */
    void destroy(int node) throws Exception {
        stop(node);
        run(node, "cd $DATA/..; mkdir lost; mv data lost/; [ ! -e more ] || mv more lost/");
    }

    /** The lost disks turn up again, and every node has its first address. */
    void findLostDisks() throws Exception {
        ports.clear();
        for (int node : roles.keySet()) {
            run(node, "cd ${DATA%/*}; [ ! -e lost ] || { rm -rf data more; mv lost/* .; }");
        }
    }

    /** Formats the only controller again, with the same cluster id. */
    void formatAgain(int node) throws Exception {
        run(node, "$KAFKA/bin/kafka-storage.sh format --standalone --cluster-id=" + clusterId + " --config $CONFIG");
    }

    /** Runs commands as a person would on the machine of a node, and returns what they print. */
    String run(int node, String commands) throws Exception {
        Result result = tryToRun(node, commands);
        if (result.code() != 0) {
            throw new IllegalStateException("on node " + node + ": " + commands + "\n" + result.output());
        }
        return result.output();
    }

    record Result(int code, String output) {
    }

    Result tryToRun(int node, String commands) throws Exception {
        Path printed = work.resolve("node" + node + "/commands.out");
        Files.createDirectories(printed.getParent());
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", "kill() { stop-node \"$@\" || :; }\n" + commands)
            .redirectErrorStream(true).redirectOutput(printed.toFile());
        builder.environment().putAll(Map.of("KAFKA", work.resolve("kafka").toString(), "CONFIG", config(node).toString(), "DATA",
            data(node).toString(), "BROKER", bootstrap(),
            "CLIENT", security.isEmpty() ? "" : work.resolve("client.properties").toString(),
            "OLD", work.resolve("node" + node + "/old").toString(), "RECOVERED", recovered.toString()));
        builder.environment().put("STOP", "[ ! -e \"$CONFIG.running\" ] || stop-node this-node || :");
        builder.environment().merge("PATH", work.resolve("machine").toString(), (path, machine) -> machine + ":" + path);
        Process process = builder.start();
        if (!process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            return new Result(-1, "took more than " + PATIENCE_SECONDS + " s: " + Files.readString(printed));
        }
        return new Result(process.exitValue(), Files.readString(printed));
    }

    // ---- clients ----

    private String bootstrap() {
        return brokers().stream().map(id -> "127.0.0.1:" + clientPort(id)).collect(Collectors.joining(","));
    }

    private Map<String, Object> client(String... keysAndValues) {
        Map<String, Object> settings = new TreeMap<>(security);
        for (int i = 0; i < keysAndValues.length; i += 2) {
            settings.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        return settings;
    }

    Admin admin() {
        return Admin.create(client(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrap(),
            AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, "60000",
            AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, "20000"));
    }

    /** What the quorum says of itself, asked at the address of a controller; waits until there is a leader. */
    QuorumInfo quorum(String address) throws Exception {
        return patiently("finding the leader", () -> {
            try (Admin admin = Admin.create(client(AdminClientConfig.BOOTSTRAP_CONTROLLERS_CONFIG, address,
                AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, "60000",
                AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, "20000"))) {
                return admin.describeMetadataQuorum().quorumInfo().get();
            }
        });
    }

    interface Act<T> {
        T run() throws Exception;
    }

    /** Tries until it succeeds. */
    static <T> T patiently(String what, Act<T> act) throws Exception {
        long end = System.nanoTime() + Duration.ofSeconds(PATIENCE_SECONDS).toNanos();
        while (true) {
            try {
                return act.run();
            } catch (Exception | AssertionError failure) {
                if (System.nanoTime() > end) {
                    throw new IllegalStateException(what + " did not succeed within " + PATIENCE_SECONDS + " s", failure);
                }
                Thread.sleep(2000);
            }
        }
    }

    void createTopic(String name) throws Exception {
        createTopic(name, new NewTopic(name, 2, (short) 1));
    }

    /** A topic with one partition, which these brokers hold. */
    void createTopicOn(String name, Integer... brokers) throws Exception {
        createTopic(name, new NewTopic(name, Map.of(0, List.of(brokers))));
    }

    private void createTopic(String name, NewTopic topic) throws Exception {
        patiently("creating topic " + name, () -> {
            try (Admin admin = admin()) {
                if (!admin.listTopics().names().get().contains(name)) {
                    admin.createTopics(List.of(topic.configs(Map.of("retention.ms", "12345678")))).all().get();
                }
                return admin.describeTopics(List.of(name)).allTopicNames().get();
            }
        });
    }

    void createRights() throws Exception {
        patiently("ACL and quota", () -> {
            try (Admin admin = admin()) {
                admin.createAcls(List.of(new AclBinding(new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
                    new AccessControlEntry("User:alice", "*", AclOperation.READ, AclPermissionType.ALLOW)))).all().get();
                admin.alterClientQuotas(List.of(new ClientQuotaAlteration(new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER,
                    "alice")),
                    List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1_000_000.0))))).all().get();
                return null;
            }
        });
    }

    /** Everything that people look for after a recovery, as lines. */
    Set<String> facts() throws Exception {
        return patiently("reading the metadata", () -> {
            Set<String> facts = new TreeSet<>();
            try (Admin admin = admin()) {
                Set<String> topics = admin.listTopics().names().get();
                admin.describeTopics(topics).allTopicNames().get().forEach((name, topic) -> facts.add("topic " + name + " "
                    + topic.topicId() + " " + topic.partitions().size()));
                List<ConfigResource> resources = topics.stream().map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name))
                    .toList();
                admin.describeConfigs(resources).all().get().forEach((resource, config) -> facts.add("config " + resource.name()
                    + " " + config.get("retention.ms").value()));
                admin.describeAcls(AclBindingFilter.ANY).values().get().forEach(acl -> facts.add("acl " + acl));
                admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get().forEach((entity,
                    quota) -> facts.add("quota " + entity + " " + quota));
            }
            return facts;
        });
    }

    /** Without this, a message that is written after going back is acknowledged and dropped. */
    void withoutIdempotence() {
        idempotent = false;
    }

    /** Writes a record to a topic. */
    void produce(String topic, String value) throws Exception {
        patiently("writing to " + topic, () -> {
            try (KafkaProducer<String, String> producer = new KafkaProducer<>(client("bootstrap.servers", bootstrap(),
                "max.block.ms", "30000", "enable.idempotence", Boolean.toString(idempotent),
                "delivery.timeout.ms", "60000", "request.timeout.ms", "20000"), new StringSerializer(), new StringSerializer())) {
                return producer.send(new ProducerRecord<>(topic, 0, null, value)).get();
            }
        });
    }

    /** Every value in the first partition of a topic. */
    List<String> consume(String topic) throws Exception {
        return patiently("reading from " + topic, () -> {
            try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(client("bootstrap.servers", bootstrap(),
                "default.api.timeout.ms", "60000"),
                new StringDeserializer(), new StringDeserializer())) {
                TopicPartition partition = new TopicPartition(topic, 0);
                consumer.assign(List.of(partition));
                consumer.seekToBeginning(List.of(partition));
                long end = consumer.endOffsets(List.of(partition)).get(partition);
                List<String> values = new ArrayList<>();
                for (int i = 0; i < 20 && values.size() < end; i++) {
                    consumer.poll(Duration.ofMillis(500)).forEach(record -> values.add(record.value()));
                }
                return values;
            }
        });
    }

    /** What a cluster that failed leaves running ends with its process. */
    @Override
    public void close() {
        try {
            for (int node : nodes()) {
                stop(node);
            }
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }
}
