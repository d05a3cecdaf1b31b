package kraftaudit.audit.drill;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.written.Samples;

/** The nodes of a cluster on 127.0.0.1. Each has a folder and a process of its own, so that it can be killed and paused. */
final class Machines implements AutoCloseable {

    static final String CLUSTER_ID = "kRaftAuditCrashDrill0A";
    private static final int PATIENCE_SECONDS = 400;

    private final Installation kafka;
    private final Layout layout;
    private final Path work;
    private final int basePort;
    private final Map<Integer, Set<Long>> started = new TreeMap<>();
    private final Map<Integer, List<String>> endings = new TreeMap<>();

    /**
     * @param dynamic whether the log holds the voters
     * @param unclean whether unclean leader election is on by default
     * @param twoDisks whether each broker has a second log directory
     */
    record Layout(List<Integer> controllers, List<Integer> brokers, boolean dynamic, boolean unclean, boolean twoDisks) {

        List<Integer> nodes() {
            return Stream.concat(controllers.stream(), brokers.stream()).distinct().toList();
        }

        boolean isCombined() {
            return controllers.equals(brokers);
        }
    }

    Machines(Installation kafka, Layout layout, Path work, int basePort) {
        this.kafka = kafka;
        this.layout = layout;
        this.work = work;
        this.basePort = basePort;
    }

    Layout layout() {
        return layout;
    }

    Installation kafka() {
        return kafka;
    }

    Path work() {
        return work;
    }

    Path folder(int node) {
        return work.resolve("nodes/node" + node);
    }

    Path data(int node) {
        return folder(node).resolve("data");
    }

    /** The first one has the metadata log. */
    List<Path> disks(int node) {
        boolean two = layout.twoDisks() && layout.brokers().contains(node);
        return two ? List.of(data(node), folder(node).resolve("data2")) : List.of(data(node));
    }

    Path config(int node) {
        return folder(node).resolve("server.properties");
    }

    String controllerAddress(int node) {
        return "127.0.0.1:" + (basePort + 20 + node);
    }

    String brokerAddress(int node) {
        return "127.0.0.1:" + (basePort + node);
    }

    String bootstrap() {
        return layout.brokers().stream().map(this::brokerAddress).collect(Collectors.joining(","));
    }

    /** Writes the settings and formats every node. */
    void install() throws Exception {
        for (int node : layout.nodes()) {
            Files.createDirectories(data(node));
            write(node, firstSettings(node));
        }
        int first = layout.controllers().get(0);
        String voters = layout.controllers().stream().map(node -> node + "@" + controllerAddress(node) + ":" + directoryId(node))
            .collect(Collectors.joining(","));
        run(first, "$KAFKA/bin/kafka-storage.sh format --cluster-id " + CLUSTER_ID + " --config $CONFIG"
            + (layout.dynamic() ? " --initial-controllers " + voters : "")
            + (kafka.version().startsWith("4.0") ? " --feature eligible.leader.replicas.version=1" : ""));
        for (int node : layout.nodes()) {
            if (node != first && layout.controllers().contains(node)) {
                Samples.copy(data(first), data(node));
            }
            writeIdentity(node, directoryId(node));
            for (Path second : disks(node).subList(1, disks(node).size())) {
                Files.writeString(Files.createDirectories(second).resolve("meta.properties"),
                    Files.readString(data(node).resolve("meta.properties")).replace("Directory", "OtherDisk"));
            }
        }
    }

    static String directoryId(int node) {
        return "kRaftAuditDirectory" + (char) ('A' + node) + "0A";
    }

    /** As formatting a broker does. */
    void writeIdentity(int node, String directoryId) throws IOException {
        Files.writeString(Files.createDirectories(data(node)).resolve("meta.properties"), "version=1\ncluster.id=" + CLUSTER_ID
            + "\nnode.id=" + node + (kafka.isBefore39() ? "" : "\ndirectory.id=" + directoryId) + "\n");
    }

    private Properties firstSettings(int node) throws IOException {
        Map<String, String> listeners = new TreeMap<>();
        if (layout.brokers().contains(node)) {
            listeners.put("broker", "PLAINTEXT://" + brokerAddress(node));
        }
        if (layout.controllers().contains(node)) {
            listeners.put("controller", "CONTROLLER://" + controllerAddress(node));
        }
        Properties settings = new Properties();
        // Short timeouts keep a drill short, and few threads let it start quickly.
        settings.load(new StringReader("""
            controller.listener.names=CONTROLLER
            controller.quorum.fetch.timeout.ms=4000
            controller.quorum.election.timeout.ms=2000
            broker.heartbeat.interval.ms=1000
            broker.session.timeout.ms=6000
            replica.lag.time.max.ms=6000
            replica.high.watermark.checkpoint.interval.ms=2000
            initial.broker.registration.timeout.ms=600000
            transaction.abort.timed.out.transaction.cleanup.interval.ms=2000
            auto.create.topics.enable=false
            transaction.state.log.num.partitions=1
            num.network.threads=1
            num.io.threads=2
            log.cleaner.dedupe.buffer.size=2000000
            log.index.size.max.bytes=65536
            """));
        settings.putAll(Map.of("node.id", Integer.toString(node), "log.dirs",
            disks(node).stream().map(Path::toString).collect(Collectors.joining(",")), "process.roles",
            String.join(",", listeners.keySet()), "listeners", String.join(",", listeners.values())));
        settings.put(layout.dynamic() ? "controller.quorum.bootstrap.servers" : "controller.quorum.voters", layout.controllers()
            .stream().map(id -> (layout.dynamic() ? "" : id + "@") + controllerAddress(id)).collect(Collectors.joining(",")));
        settings.put("unclean.leader.election.enable", Boolean.toString(layout.unclean()));
        if (layout.dynamic()) {
            settings.put("advertised.listeners", settings.get("listeners"));
        }
        return settings;
    }

    Properties settings(int node) throws IOException {
        Properties settings = new Properties();
        settings.load(new StringReader(Files.readString(config(node))));
        return settings;
    }

    void write(int node, Properties settings) throws IOException {
        Files.write(config(node), settings.entrySet().stream().map(Object::toString).sorted().toList());
    }

    void start(int node) throws Exception {
        if (!isRunning(node)) {
            run(node, "$KAFKA/bin/kafka-server-start.sh -daemon $CONFIG");
        }
    }

    /** The process that the node's start script last launched, if it still is that one. */
    private Optional<ProcessHandle> process(int node) throws IOException {
        Path file = Path.of(folder(node) + ".pid");
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        long pid = Long.parseLong(Files.readString(file).strip());
        started.computeIfAbsent(node, id -> new HashSet<>()).add(pid);
        // A process has no command line at the moment at which a script hands over to the next program.
        for (int look = 0; look < 5 && ProcessHandle.of(pid).isPresent(); look++) {
            Optional<ProcessHandle> own = ProcessHandle.of(pid)
                .filter(found -> found.info().commandLine().orElse("").contains(config(node).toString()));
            if (own.isPresent()) {
                return own;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
        }
        return Optional.empty();
    }

    boolean isRunning(int node) throws IOException {
        return process(node).isPresent();
    }

    /** Starts a node that has to refuse, and to say why. */
    void startInVain(int node, String reason) throws Exception {
        start(node);
        awaitLogged(node, reason);
        Clients.await("node " + node + " has refused to start", () -> !isRunning(node));
        endings(node).add("FAILED_START");
    }

    /** Waits until the last process of a node has logged some words. */
    void awaitLogged(int node, String words) throws Exception {
        Clients.await("node " + node + " has logged " + words, () -> {
            String[] processes = Files.readString(folder(node).resolve("logs/server.log")).split("Registered signal handlers");
            return processes.length > starts(node) && processes[starts(node)].contains(words);
        });
    }

    /** How many processes a node has had. */
    int starts(int node) throws IOException {
        process(node);
        return started.getOrDefault(node, Set.of()).size();
    }

    void signal(int node, String name) throws Exception {
        run(node, "kill -" + name + " " + process(node).orElseThrow().pid());
    }

    /** How each process of a node was ended, in the words of {@code logs}. */
    List<String> endings(int node) {
        return endings.computeIfAbsent(node, id -> new ArrayList<>());
    }

    /** Without a quorum, a controlled shutdown would take five minutes. */
    void shutDown(int node) throws Exception {
        if (!isRunning(node)) {
            return;
        }
        signal(node, "TERM");
        for (int i = 0; i < 30 && isRunning(node); i++) {
            Thread.sleep(500);
        }
        if (isRunning(node)) {
            kill(List.of(node));
            endings(node).set(endings(node).size() - 1, "SHUTDOWN_UNFINISHED");
        } else {
            endings(node).add("STOPPED");
        }
    }

    /** All at the same moment. */
    void kill(List<Integer> nodes) throws Exception {
        List<ProcessHandle> killed = new ArrayList<>();
        for (int node : nodes) {
            if (isRunning(node)) {
                endings(node).add("VANISHED");
                process(node).filter(ProcessHandle::destroyForcibly).ifPresent(killed::add);
            }
        }
        // A process loses its command line before its threads have ended and its locks are released.
        for (ProcessHandle process : killed) {
            while (hasThreads(process)) {
                Thread.sleep(50);
            }
        }
    }

    private static boolean hasThreads(ProcessHandle process) {
        String[] threads = Path.of("/proc", Long.toString(process.pid()), "task").toFile().list();
        return threads != null && threads.length > 1;
    }

    /** Runs commands as a person would on the machine of a node, and returns what they print. */
    String run(int node, String commands) throws Exception {
        Path printed = work.resolve("printed");
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", commands).directory(work.toFile()).redirectErrorStream(true)
            .redirectOutput(printed.toFile());
        builder.environment().putAll(Map.of("KAFKA", kafka.home().toString(), "CONFIG", config(node).toString(), "OLD",
            old().toString(), "BROKER", bootstrap(), "RECOVERED", work.resolve("recovered").toString()));
        Process process = builder.start();
        if (!process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
            process.destroyForcibly();
            throw new IllegalStateException("on node " + node + ": " + commands + "\n" + Files.readString(printed));
        }
        process(node);
        return Files.readString(printed);
    }

    /** Where the script of a plan keeps what it saves. */
    Path old() {
        return work.resolve("old");
    }

    /** Copies every node's log directory, settings and text logs. */
    Path capture(String name) throws Exception {
        // A running broker can delete a file between its listing and its copy.
        run(layout.nodes().get(0), "mkdir " + name + " && { cp -Rp nodes/node*/ " + name + "/ || :; }");
        return work.resolve(name);
    }

    /** Takes a node back to a capture from before its last start. The text logs of that start would show a restore. */
    void undoLastStart(int node, Path capture) throws Exception {
        Path pid = Path.of(folder(node) + ".pid");
        started.get(node).remove(Long.valueOf(Files.readString(pid).strip()));
        Files.delete(pid);
        Files.move(folder(node), work.resolve("undone-" + node));
        run(node, "cp -Rp " + capture.resolve("node" + node) + " nodes/");
    }

    @Override
    public void close() {
        try {
            kill(layout.nodes());
        } catch (Exception failure) {
            throw new IllegalStateException(failure);
        }
    }
}
