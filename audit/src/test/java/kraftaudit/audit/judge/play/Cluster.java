package kraftaudit.audit.judge.play;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.judge.Truth.Life;
import kraftaudit.audit.judge.play.Network.Listener;
import org.apache.kafka.common.Uuid;

/** The machines of a real cluster with a dynamic quorum and Kafka's default timeouts, on 127.0.0.1. */
final class Cluster implements AutoCloseable {
    static final String HOST = "127.0.0.1";

    private final String id = Uuid.randomUuid().toString();
    private final Map<Integer, Uuid> directoryIds = new ConcurrentHashMap<>();
    private final Path folder;
    private final Network network;
    private final List<Integer> controllers;
    private final List<Integer> brokers;
    private final Map<Integer, NodeProcess> current = new ConcurrentHashMap<>();
    private final List<NodeProcess> all = new CopyOnWriteArrayList<>();
    private final Thread atExit = new Thread(() -> all.forEach(NodeProcess::destroy));

    Cluster(Path folder, Network network, List<Integer> controllers, List<Integer> brokers) {
        this.folder = folder;
        this.network = network;
        this.controllers = controllers;
        this.brokers = brokers;
        controllers.forEach(node -> directoryIds.put(node, Uuid.randomUuid()));
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    String id() {
        return id;
    }

    Uuid directoryId(int controller) {
        return directoryIds.get(controller);
    }

    void format(int node, Release release) throws IOException, InterruptedException {
        Files.createDirectories(folderOf(node));
        Files.write(settingsOf(node), settings(node));
        String voters = joined(controllers, voter -> voter + "@" + advertised(voter, Listener.CONTROLLER) + ":"
            + directoryId(voter));
        Process tool = release.java(List.of(), "kafka.tools.StorageTool", "format", "--cluster-id=" + id,
            "--config=" + settingsOf(node), controllers.contains(node) ? "--initial-controllers=" + voters
                : "--no-initial-controllers").start();
        String said = new String(tool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (tool.waitFor() != 0) {
            throw new IllegalStateException("node " + node + " was not formatted: " + said);
        }
    }

    private List<String> settings(int node) {
        List<Listener> listeners = listenersOf(node);
        return List.of("node.id=" + node, "log.dirs=" + folderOf(node).resolve("data"), "controller.listener.names=CONTROLLER",
            "process.roles=" + joined(listeners, listener -> listener == Listener.PLAINTEXT ? "broker" : "controller"),
            "listeners=" + joined(listeners, listener -> listener + "://" + HOST + ":" + network.boundPort(node, listener)),
            "advertised.listeners=" + joined(listeners, listener -> listener + "://" + advertised(node, listener)),
            "controller.quorum.bootstrap.servers=" + joined(controllers, voter -> advertised(voter, Listener.CONTROLLER)),
            "offsets.topic.replication.factor=2", "num.network.threads=2", "num.io.threads=3", "background.threads=2",
            "log.cleaner.dedupe.buffer.size=2000000", "log.index.size.max.bytes=65536");
    }

    private List<Listener> listenersOf(int node) {
        return Stream.of(Listener.PLAINTEXT, Listener.CONTROLLER)
            .filter(listener -> (listener == Listener.PLAINTEXT ? brokers : controllers).contains(node)).toList();
    }

    String advertised(int node, Listener listener) {
        return HOST + ":" + network.advertisedPort(node, listener);
    }

    /** For Kafka's own clients. */
    String bootstrapServers() {
        return joined(brokers, broker -> advertised(broker, Listener.PLAINTEXT));
    }

    private static <T> String joined(Collection<T> items, Function<T, String> text) {
        return items.stream().map(text).collect(Collectors.joining(","));
    }

    void start(int node, Release release, String... javaOptions) throws IOException {
        List<String> options = Stream.concat(release.logging(folderOf(node)).stream(), Stream.of(javaOptions)).toList();
        NodeProcess process = new NodeProcess(node, release.version(),
            release.java(options, "kafka.Kafka", settingsOf(node).toString()));
        all.add(process);
        current.put(node, process);
        listenersOf(node).forEach(listener -> process.connect(network, listener));
    }

    NodeProcess process(int node) {
        return current.get(node);
    }

    boolean hasStarted() {
        return current.values().stream().allMatch(NodeProcess::hasStarted);
    }

    boolean hasCrashed() {
        return all.stream().anyMatch(NodeProcess::diedByItself);
    }

    List<Life> lives() {
        return all.stream().map(NodeProcess::life).toList();
    }

    Path folderOf(int node) {
        return folder.resolve("node" + node);
    }

    private Path settingsOf(int node) {
        return folderOf(node).resolve("server.properties");
    }

    @Override
    public void close() {
        all.forEach(NodeProcess::destroy);
        Runtime.getRuntime().removeShutdownHook(atExit);
    }
}
