package kraftaudit.audit.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.drill.Machines.Layout;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import tools.jackson.databind.ObjectMapper;

/** A running cluster with producers, built so that certain faults can be injected into it. */
final class Testbed implements AutoCloseable {
    static final String NOTES = "kraft-audit-collect.txt";
    /** Shorter than by default, to save time. */
    static final int SESSION_MS = 5_000;
    static final String USER = "replication";
    static final String LOGIN = "listener.name.internal.scram-sha-256.sasl.jaas.config";
    private static final String PASSWORD = "benchmark";
    private static final Pattern LOST_SESSION = Pattern.compile("Fencing broker (\\d+) .*because its session has timed out");
    /** Takes a text log, a position in it and a process. It lets that run for a hundredth of the time, as a CPU limit would. */
    private static final String BRAKE = """
        mkfifo "$1.$3" && { timeout 150 tail -c +$2 -f --pid=$3 "$1" >"$1.$3" & }
        grep -q 'Loading logs from log dirs' "$1.$3" && kill -STOP $3 || exit
        kill $!; rm "$1.$3"; echo loading
        while sleep 1 && kill -CONT $3 && sleep 0.01 && kill -STOP $3; do :; done
        """;

    final Machines machines;
    final Clients clients;
    final Relay relay = new Relay();
    private final Set<Need> needs;
    private final Random random;
    private final int basePort;
    private final List<Integer> stopped = new CopyOnWriteArrayList<>();
    private final List<Integer> hung = new CopyOnWriteArrayList<>();
    private final List<Process> brakes = new CopyOnWriteArrayList<>();

    /** What a fault requires of the cluster. */
    enum Need {
        SEPARATE, THREE_VOTERS, STATIC_QUORUM, RELAY, REPLICATION_RELAY, VOLUMES, TWO_DISKS, SNAPSHOTS, SCRAM, TLS,
        AUTHORIZER
    }

    Testbed(Installation kafka, Set<Need> needs, Random random, Path work, int basePort) {
        this.needs = Set.copyOf(needs);
        this.random = random;
        this.basePort = basePort;
        boolean separate = random.nextInt(4) == 0 || needs.contains(Need.SEPARATE);
        boolean dynamic = random.nextBoolean() && !needs.contains(Need.STATIC_QUORUM);
        List<Integer> controllers = separate && !needs.contains(Need.THREE_VOTERS) ? List.of(1) : List.of(1, 2, 3);
        machines = new Machines(kafka, new Layout(controllers, separate ? List.of(11, 12, 13) : controllers, dynamic, false,
            false), work, basePort);
        clients = new Clients(machines.bootstrap(), brokers());
    }

    List<Integer> brokers() {
        return machines.layout().brokers();
    }

    List<Integer> nodes() {
        return machines.layout().nodes();
    }

    <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    Random random() {
        return random;
    }

    int anyBroker() {
        return any(brokers());
    }

    int leader() throws Exception {
        List<Integer> found = new ArrayList<>();
        Clients.await("the quorum has a leader",
            () -> found.add(clients.admin().describeMetadataQuorum().quorumInfo().get().leaderId()));
        return found.get(0);
    }

    int anyFollower() throws Exception {
        int leader = leader();
        return any(machines.layout().controllers().stream().filter(node -> node != leader).toList());
    }

    /** A port of the benchmark on which nothing listens. */
    int deadPort() {
        return basePort + 99;
    }

    int clientPort(int broker) {
        return basePort + broker;
    }

    Path secondDisk(int node) {
        return machines.folder(node).resolve("data2");
    }

    Path snapshot(int node) {
        return machines.work().resolve("snapshot" + node);
    }

    void begin() throws Exception {
        if (needs.contains(Need.VOLUMES)) {
            for (int node : brokers()) {
                machines.run(node, "mount -t tmpfs -o size=256m volume " + Files.createDirectories(machines.data(node)));
            }
        }
        machines.install();
        for (int node : nodes()) {
            configure(node);
        }
        start(nodes());
        if (needs.contains(Need.SCRAM)) {
            createUser();
        }
        for (String topic : List.of(Clients.ORDERS, Clients.CLICKS, Clients.SCRATCH)) {
            clients.create(topic);
        }
        clients.beginWriting();
        clients.awaitWrites(Clients.partitions().get(0));
        for (int node : needs.contains(Need.SNAPSHOTS) ? brokers() : List.<Integer>of()) {
            machines.signal(node, "STOP");
            machines.run(node, "cp -Rp " + machines.data(node) + " " + snapshot(node));
            machines.signal(node, "CONT");
        }
    }

    /** The quorum has Kafka's default timeouts. */
    private void configure(int node) throws Exception {
        Properties settings = machines.settings(node);
        settings.keySet().removeAll(List.of("controller.quorum.fetch.timeout.ms", "controller.quorum.election.timeout.ms",
            "initial.broker.registration.timeout.ms"));
        settings.put("broker.session.timeout.ms", Integer.toString(SESSION_MS));
        if (brokers().contains(node) && needs.contains(Need.TWO_DISKS)) {
            settings.put("log.dirs", machines.data(node) + "," + secondDisk(node));
            Files.writeString(Files.createDirectories(secondDisk(node)).resolve("meta.properties"),
                Files.readString(machines.data(node).resolve("meta.properties")).replace("Directory", "OtherDisk"));
        }
        if (brokers().contains(node) && (needs.contains(Need.SCRAM) || needs.contains(Need.TLS))) {
            secure(node, settings);
        }
        if (brokers().contains(node) && needs.contains(Need.REPLICATION_RELAY)) {
            settings.putIfAbsent("advertised.listeners", settings.getProperty("listeners").replaceFirst(",CONTROLLER.*", ""));
            secure(node, settings);
            listenBehindRelay(node, basePort + 60 + node, settings);
        }
        if (needs.contains(Need.AUTHORIZER)) {
            settings.putAll(Map.of("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found", "true"));
        }
        if (machines.layout().controllers().contains(node) && needs.contains(Need.RELAY)) {
            listenBehindRelay(node, basePort + 20 + node, settings);
        }
        machines.write(node, settings);
    }

    private void listenBehindRelay(int node, int port, Properties settings) throws IOException {
        settings.put("listeners", settings.getProperty("listeners").replace(":" + port, ":" + (port + 20)));
        relay.serve(node, port, port + 20);
    }

    /** The brokers replicate over a listener of their own. */
    private void secure(int node, Properties settings) throws Exception {
        String listener = "INTERNAL://127.0.0.1:" + (basePort + 60 + node) + ",";
        for (String key : List.of("listeners", "advertised.listeners")) {
            settings.computeIfPresent(key, (any, others) -> listener + others);
        }
        String protocol = (needs.contains(Need.SCRAM) ? "SASL_" : "") + (needs.contains(Need.TLS) ? "SSL" : "PLAINTEXT");
        settings.putAll(Map.of("inter.broker.listener.name", "INTERNAL", "listener.security.protocol.map",
            "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,INTERNAL:" + protocol));
        if (needs.contains(Need.SCRAM)) {
            settings.putAll(Map.of("sasl.enabled.mechanisms", "SCRAM-SHA-256", "sasl.mechanism.inter.broker.protocol",
                "SCRAM-SHA-256", LOGIN, login(PASSWORD)));
        }
        if (needs.contains(Need.TLS)) {
            settings.putAll(Map.of("ssl.keystore.location", keystore("trusted"), "ssl.keystore.password", PASSWORD,
                "ssl.truststore.location", keystore("trusted"), "ssl.truststore.password", PASSWORD));
        }
    }

    static String login(String password) {
        return "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + USER + "\" password=\""
            + password + "\";";
    }

    /** A file with a self-signed certificate. */
    String keystore(String name) throws Exception {
        Path file = machines.work().resolve(name + ".p12");
        if (!Files.exists(file)) {
            machines.run(1, "keytool -genkeypair -keyalg EC -dname CN=" + name + " -ext san=ip:127.0.0.1 -storepass " + PASSWORD
                + " -keystore " + file);
        }
        return file.toString();
    }

    void createUser() throws Exception {
        clients.admin().alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(USER,
            new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), PASSWORD))).all().get();
    }

    /** Starts nodes, and waits until the cluster is whole. */
    void start(List<Integer> nodes) throws Exception {
        launch(nodes);
        clients.awaitInSync();
    }

    /** Starts nodes, and waits until they serve. */
    void launch(List<Integer> nodes) throws Exception {
        Map<Integer, Long> before = new TreeMap<>();
        for (int node : nodes) {
            before.put(node, finishedStarts(node));
            machines.start(node);
        }
        for (int node : nodes) {
            Clients.await("node " + node + " has started", () -> {
                if (!machines.isRunning(node) && awaitExit(node, 0)) {
                    throw new IllegalStateException("node " + node + " did not start");
                }
                return finishedStarts(node) > before.get(node);
            });
        }
    }

    /** Starts a broker, and returns when it begins to load its logs. From then on, it crawls until the brake is ended. */
    Process startSlowly(int node) throws Exception {
        Path log = machines.folder(node).resolve("logs/server.log");
        long length = Files.size(log);
        machines.start(node);
        Process brake = new ProcessBuilder("sh", "-c", BRAKE, "brake", log.toString(), Long.toString(length + 1),
            Files.readString(Path.of(machines.folder(node) + ".pid")).strip()).start();
        brakes.add(brake);
        if (brake.inputReader().readLine() == null) {
            throw new IllegalStateException("node " + node + " did not begin to load its logs");
        }
        return brake;
    }

    long finishedStarts(int node) throws IOException {
        return logged(node, "Kafka Server started");
    }

    /** How many lines of all text logs have some words. */
    long logged(String words) throws IOException {
        long lines = 0;
        for (int node : nodes()) {
            lines += logged(node, words);
        }
        return lines;
    }

    private long logged(int node, String words) throws IOException {
        Path log = machines.folder(node).resolve("logs/server.log");
        return Files.exists(log) ? Files.readString(log).lines().filter(line -> line.contains(words)).count() : 0;
    }

    /** Kills the node if it hangs. */
    void stop(int node) throws Exception {
        if (machines.isRunning(node)) {
            stopped.add(node);
            machines.signal(node, "TERM");
            if (!awaitExit(node, 10)) {
                hung.add(node);
                machines.kill(List.of(node));
            }
        }
    }

    boolean awaitExit(int node, int seconds) throws Exception {
        for (int i = 0; i < 10 * seconds && machines.isRunning(node); i++) {
            Thread.sleep(100);
        }
        // A process loses its command line before its locks are released.
        Thread.sleep(200);
        return !machines.isRunning(node);
    }

    /**
     * Whether no broker has lagged, lost its session or hung so far. A busy machine causes that without any fault. Kafka 4 also
     * lets the session of a broker time out that has shut down.
     */
    boolean hasBeenCalm() throws IOException {
        for (int node : nodes()) {
            String log = Files.readString(machines.folder(node).resolve("logs/server.log"));
            boolean lostSession = LOST_SESSION.matcher(log).results()
                .anyMatch(fenced -> !stopped.contains(Integer.valueOf(fenced.group(1))));
            if (lostSession || log.contains("Shrinking ISR from")) {
                return false;
            }
        }
        return hung.isEmpty();
    }

    void electPreferredLeaders() throws Exception {
        clients.admin().electLeaders(ElectionType.PREFERRED, Set.copyOf(Clients.partitions())).partitions().get();
    }

    void store(ConfigResource resource, String key, String value) throws Exception {
        clients.admin().incrementalAlterConfigs(Map.of(resource,
            List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)))).all().get();
    }

    /** Asks to move a partition away from a broker. */
    void reassign(int number, int from) throws Exception {
        TopicPartition partition = new TopicPartition(Clients.CLICKS, number);
        List<Integer> others = brokers().stream().filter(id -> id != from).toList();
        clients.admin().alterPartitionReassignments(Map.of(partition, Optional.of(new NewPartitionReassignment(others)))).all()
            .get();
    }

    /** Copies all nodes, and adds to each log directory what {@code collect} notes about its process. */
    void capture(Path folder, String release, List<Truth.Injected> faults) throws Exception {
        Instant begun = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        Path copies = Files.move(machines.capture("copies"), Files.createDirectories(folder).resolve("copies"));
        for (int node : nodes()) {
            for (Path directory : Stream.of(machines.data(node), secondDisk(node)).filter(Files::exists).toList()) {
                Files.writeString(copies.resolve("node" + node).resolve(directory.getFileName()).resolve(NOTES),
                    notes(directory, begun));
            }
        }
        Layout layout = machines.layout();
        String shape = (layout.isCombined() ? "combined" : "separate") + (layout.dynamic() ? ", dynamic" : ", static");
        new ObjectMapper().writeValue(folder.resolve(Truth.FILE).toFile(),
            new Truth(release, shape, faults, List.copyOf(stopped), List.copyOf(hung)));
    }

    /** Running {@code collect} itself would take longer than the fault. Like it, this asks the kernel who holds the lock. */
    private static String notes(Path directory, Instant begun) throws IOException {
        Path file = directory.resolve(".lock");
        String id = Files.exists(file) ? lockId(file) : "none";
        String lock = Files.readAllLines(Path.of("/proc/locks")).stream().filter(line -> line.contains(id)).findFirst()
            .map(line -> "held by process " + line.split(" +")[4]).orElse("free");
        return "kraft-audit collect 1\nhost benchmark\ndirectory %s\n at %s\n lock %s\n at %s\n lock %s\n"
            .formatted(directory, begun, lock, Instant.now().truncatedTo(ChronoUnit.SECONDS), lock);
    }

    /** Device and inode, as in /proc/locks. Files on two volumes can have the same inode. */
    private static String lockId(Path file) throws IOException {
        long device = (Long) Files.getAttribute(file, "unix:dev");
        return " %02x:%02x:%s ".formatted(device >> 8 & 0xfff, device & 0xff | device >> 12 & 0xfff00,
            Files.getAttribute(file, "unix:ino"));
    }

    @Override
    public void close() {
        brakes.forEach(Process::destroyForcibly);
        clients.close();
        machines.close();
        relay.close();
    }
}
