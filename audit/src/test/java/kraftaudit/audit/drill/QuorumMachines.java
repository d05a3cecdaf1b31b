package kraftaudit.audit.drill;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.drill.ClusterShape.Feature;
import kraftaudit.audit.output.recover.KafkaProcess;

/** The machines of a drill of the quorum's members, on 127.0.0.1. Their numbers are their node ids, except for a twin. */
final class QuorumMachines implements AutoCloseable {
    static final String CLUSTER_ID = "kRaftAuditQuorumDrillA";
    static final String VOTERS = "controller.quorum.voters";
    static final String SERVERS = "controller.quorum.bootstrap.servers";
    static final int BROKER = 11;
    static final int TWIN = 19;
    /** What is added to the number of a machine for the ports of its further listeners. */
    static final int SECOND_PORTS = 30;
    static final int CLIENT_PORTS = 40;

    private final Installation kafka;
    private final Path work;
    private final int basePort;
    private final ClusterShape shape;
    /** When each node was stopped or killed. */
    private final Map<Integer, List<Long>> stops = new HashMap<>();
    private final SortedSet<Integer> present = new TreeSet<>();
    /** The node of which only the twin is left. */
    private int takenOver = -1;

    QuorumMachines(Installation kafka, Path work, int basePort, ClusterShape shape) throws Exception {
        this.shape = shape;
        this.kafka = kafka;
        this.work = work;
        this.basePort = basePort;
        Files.createDirectories(old());
        Files.writeString(client(), "security.protocol=" + shape.protocol() + "\n"
            + String.join("\n", credentials(Certificates.ADMIN)) + "\n");
    }

    private List<String> credentials(String name) throws Exception {
        return shape.credentials(work.resolveSibling("certificates"), name);
    }

    /** The settings with which the operator reaches the controllers. */
    Path client() {
        return work.resolve("client.properties");
    }

    ClusterShape shape() {
        return shape;
    }

    /** Makes Kafka's tools run in one process. A process for each would take most of the time of a drill. */
    static void shareTools(Installation kafka, KafkaProcess tools) throws IOException {
        for (String tool : List.of("kafka-storage", "kafka-metadata-quorum", "kafka-features", "kafka-cluster")) {
            Files.setPosixFilePermissions(Files.writeString(kafka.home().resolve("bin/" + tool + ".sh"),
                "#!/bin/bash\n" + tools.call(tool + " \"$@\"") + "\n"), PosixFilePermissions.fromString("rwx------"));
        }
    }

    Installation kafka() {
        return kafka;
    }

    Path work() {
        return work;
    }

    Path old() {
        return work.resolve("old");
    }

    Path folder(int node) {
        return work.resolve("nodes/node" + (node == takenOver ? TWIN : node));
    }

    Path data(int node) {
        return folder(node).resolve("data");
    }

    /** The directory of its metadata log. */
    Path metadata(int node) {
        return shape.has(Feature.METADATA_DIRECTORY) ? folder(node).resolve("metadata") : data(node);
    }

    Path config(int node) {
        return folder(node).resolve("server.properties");
    }

    List<Integer> present() {
        return List.copyOf(present);
    }

    List<Integer> running() {
        return present.stream().filter(this::isRunning).toList();
    }

    String addressWithPort(int number) {
        return "127.0.0.1:" + (basePort + number);
    }

    /** Where it listens by its settings. */
    String address(int node) {
        return address(node, node == BROKER ? "PLAINTEXT" : "CONTROLLER").orElse(addressWithPort(node));
    }

    Optional<String> address(int node, String listener) {
        return Stream.of(settings(node).getProperty("listeners", "").split(",")).filter(entry -> entry.startsWith(listener + ":"))
            .map(entry -> entry.replaceFirst(".*://", "")).findFirst();
    }

    /** The entries that a new controller gets in its listeners. */
    String controllerListeners(int node) {
        return "CONTROLLER://" + addressWithPort(node)
            + (shape.has(Feature.SECOND_LISTENER) ? ",SECOND://" + addressWithPort(SECOND_PORTS + node) : "");
    }

    /** The machines with a role, by their settings. */
    List<Integer> withRole(String role) {
        return present.stream().filter(node -> settings(node).getProperty("process.roles", "").contains(role)).toList();
    }

    String brokerAddresses() {
        return withRole("broker").stream().flatMap(node -> address(node, "PLAINTEXT").stream()).collect(Collectors.joining(","));
    }

    boolean wasStoppedBetween(int node, long from, long until) {
        return stops.getOrDefault(node, List.of()).stream().anyMatch(time -> from <= time && time <= until);
    }

    String list(Collection<Integer> nodes, boolean withIds) {
        return nodes.stream().sorted().map(id -> (withIds ? id + "@" : "") + address(id)).collect(Collectors.joining(","));
    }

    /** A machine with an empty disk, and with the settings that do not name a node. */
    void provide(int node) throws Exception {
        equip(node);
        set(node, "controller.listener.names=CONTROLLER", "controller.quorum.fetch.timeout.ms=4000",
            "controller.quorum.election.timeout.ms=1500", "controller.quorum.retry.backoff.ms=200", "num.network.threads=1",
            "num.io.threads=2", "log.cleaner.dedupe.buffer.size=2000000", "log.index.size.max.bytes=65536",
            "initial.broker.registration.timeout.ms=600000", "offsets.topic.replication.factor=1",
            "transaction.state.log.replication.factor=1", "transaction.state.log.min.isr=1", "super.users=User:ANONYMOUS",
            "share.coordinator.state.topic.replication.factor=1", "share.coordinator.state.topic.min.isr=1",
            "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer");
    }

    /** A machine with an empty disk, and with a copy of another one's settings. */
    void provideLike(int node, int template) throws Exception {
        Files.createDirectories(folder(node));
        Files.copy(config(template), config(node));
        equip(node);
    }

    /** Real machines have the same paths, each with its own disks and its own key behind them. */
    private void equip(int node) throws Exception {
        present.add(node);
        set(node, "log.dirs=" + Files.createDirectories(data(node)));
        set(node, credentials("node" + node).toArray(String[]::new));
        if (shape.has(Feature.METADATA_DIRECTORY)) {
            set(node, "metadata.log.dir=" + Files.createDirectories(metadata(node)));
        }
    }

    void listen(int node, String address) throws IOException {
        String listener = (node == BROKER ? "PLAINTEXT://" : "CONTROLLER://") + address;
        set(node, "listeners=" + listener);
        if (!kafka.isBefore39()) {
            set(node, "advertised.listeners=" + listener);
        }
    }

    Properties settings(int node) {
        Properties settings = new Properties();
        try {
            settings.load(new StringReader(Files.exists(config(node)) ? Files.readString(config(node)) : ""));
            return settings;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** A line without a value removes its key. */
    void set(int node, String... lines) throws IOException {
        Properties settings = settings(node);
        settings.load(new StringReader(String.join("\n", lines)));
        settings.values().removeIf(""::equals);
        Files.write(config(node), settings.entrySet().stream().map(Object::toString).sorted().toList());
    }

    void format(int node, String options) throws Exception {
        run(node, "kafka-storage.sh format --cluster-id " + CLUSTER_ID + " --config $CONFIG " + options);
    }

    void start(int node) throws Exception {
        if (!isRunning(node)) {
            run(node, "kafka-server-start.sh -daemon $CONFIG; sleep 0.3");
        }
    }

    private Optional<ProcessHandle> process(int node) {
        try {
            return ProcessHandle.of(Long.parseLong(Files.readString(Path.of(folder(node) + ".pid")).strip()))
                .filter(found -> found.info().commandLine().orElse("").contains(config(node).toString()));
        } catch (IOException neverStarted) {
            return Optional.empty();
        }
    }

    boolean isRunning(int node) {
        return process(node).isPresent();
    }

    /** As a service manager does, this kills a process that takes too long. */
    void stop(int node) {
        noteStop(node);
        process(node).ifPresent(ProcessHandle::destroy);
        QuorumView.within(40, () -> !isRunning(node));
        kill(node);
    }

    private void noteStop(int node) {
        stops.computeIfAbsent(node, any -> new ArrayList<>()).add(System.currentTimeMillis());
    }

    void kill(int node) {
        noteStop(node);
        process(node).ifPresent(ProcessHandle::destroyForcibly);
        QuorumView.within(20, () -> !isRunning(node));
    }

    void emptyDisk(int node) throws Exception {
        kill(node);
        run(node, "rm -r \"$DATA\" && mkdir \"$DATA\"");
    }

    /** Takes a machine out of service. With its disk, it counts as saved. */
    void retire(int node, boolean keepsDisk) throws Exception {
        kill(node);
        Files.move(folder(node), Files.createTempDirectory(keepsDisk ? old() : work, "retired").resolve("node" + node));
        boolean hasTwin = present.contains(TWIN) && Integer.toString(node).equals(settings(TWIN).getProperty("node.id"));
        present.remove(hasTwin ? TWIN : node);
        takenOver = hasTwin ? node : takenOver;
    }

    Path capture(String name) throws Exception {
        Path copies = Files.createDirectories(work.resolve(name));
        // A running node can rename a file while it is copied.
        run(present.first(), "cp -a nodes/node*/ " + name + " || cp -a nodes/node*/ " + name);
        return copies;
    }

    /** Runs a command on a machine, with the variables that plans name. */
    String run(int node, String command) throws Exception {
        Path said = work.resolve("said.txt");
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", command).directory(work.toFile()).redirectErrorStream(true)
            .redirectOutput(said.toFile());
        // Nodes start twice as fast with an archive of their classes. The first one that shuts down writes it.
        Path archive = kafka.home().resolve("classes.jsa");
        shell.environment().putAll(Map.of("PATH", kafka.home().resolve("bin") + ":" + System.getenv("PATH"),
            "KAFKA", kafka.home().toString(), "CONFIG", config(node).toString(), "DATA", metadata(node).toString(),
            "OLD", Files.createDirectories(old().resolve("node" + node)).toString(), "BROKER", address(BROKER),
            // Without a quorum, a broker takes five minutes to shut down. A service manager would not wait that long.
            "STOP", process(node).map(own -> "kill " + own.pid() + "; sleep 5; kill -9 " + own.pid() + "; :").orElse(":"),
            "RECOVERED", work.resolve("recovered").toString(), "CLIENT", client().toString(),
            "KAFKA_OPTS", (Files.exists(archive) ? "-XX:SharedArchiveFile=" : "-XX:ArchiveClassesAtExit=") + archive));
        Process process = shell.start();
        process.getOutputStream().close();
        if (!process.waitFor(400, TimeUnit.SECONDS) || process.exitValue() != 0) {
            process.destroyForcibly();
            throw new IllegalStateException("failed on node " + node + ": " + command + ": " + Files.readString(said).strip());
        }
        return Files.readString(said);
    }

    @Override
    public void close() {
        present.forEach(this::kill);
    }
}
