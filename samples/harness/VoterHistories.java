import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AddRaftVoterResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AddRaftVoterRequest;
import org.apache.kafka.common.requests.AlterClientQuotasRequest;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.apache.kafka.common.requests.RemoveRaftVoterRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.MDC;

/**
 * Commits, loses and aborts voter changes on five real controllers, and writes what the live quorum said about each into
 * {@code seen.txt}. Arguments: {@code FOLDER VERSION PORT SEED...}. The script {@code voter-campaign} describes the method.
 */
class VoterHistories {
    private static final String HOST = "127.0.0.1";
    private static final long PATIENCE_MS = 120_000;
    /** Kafka looks for segments to delete once a minute. */
    private static final long CLEANING_MS = 65_000;
    /** More records than the elections and registrations between a lost change and its retry take up. */
    private static final int PADDING = 40;
    final Path folder;
    private final String version;
    private final int basePort;
    final long seed;
    final Random random;
    private final String clusterId = Uuid.randomUuid().toString();
    final Map<Integer, Node> nodes = new TreeMap<>();
    private final List<String> seen = new ArrayList<>();
    private final List<String> processes = Collections.synchronizedList(new ArrayList<>());
    private final List<String> missed = new ArrayList<>();
    private final Set<String> fetches = new ConcurrentSkipListSet<>();
    final Network network = new Network();
    private final boolean isolates = Boolean.getBoolean("isolates");
    private int quotas;
    enum Step { ADD, REMOVE, NEW_DISK, NEW_ADDRESS, ABORT, LOSE_ADDITION, LOSE_REMOVAL, LOSE_AND_REPEAT, INTERRUPT }

    /** What a leader answers to DescribeQuorum. Its voters are the appended ones. */
    record Quorum(int leader, int epoch, List<Integer> voters, long highWatermark, Map<Integer, Long> logEnds,
        List<Integer> ports) {
        long end() {
            return Collections.max(logEnds.values());
        }
    }

    VoterHistories(Path folder, String version, int basePort, long seed) {
        this.folder = folder;
        this.version = version;
        this.basePort = basePort;
        this.seed = seed;
        random = new Random(seed * 0x9E3779B97F4A7C15L);
    }

    public static void main(String[] args) throws Exception {
        MDC.put("node", "@0");
        int failed = 0;
        for (String seed : List.of(args).subList(3, args.length)) {
            Path folder = Files.createDirectory(Path.of(args[0], args[1] + "-" + seed));
            try {
                int port = Integer.parseInt(args[2]);
                VoterHistories history = Boolean.getBoolean("polls")
                    ? new PolledHistories(folder, args[1], port, Long.parseLong(seed))
                    : new VoterHistories(folder, args[1], port, Long.parseLong(seed));
                history.capture();
                System.out.println(folder.getFileName() + " captured");
            } catch (IOException | RuntimeException broken) {
                System.out.println(folder.getFileName() + " broke off");
                broken.printStackTrace();
                failed = 1;
            }
        }
        Runtime.getRuntime().halt(failed);
    }

    boolean hasProcesses() {
        return seed % 3 == 0;
    }

    int fetchTimeoutMs() {
        return 4000;
    }

    /** The words before {@code java} in the command of a node that has a process of its own; empty for any other node. */
    Optional<List<String>> launcher(int id) {
        return hasProcesses() ? Optional.of(List.of()) : Optional.empty();
    }

    /** Only a process of its own can be frozen. */
    private boolean cutsNetwork() {
        return isolates && !hasProcesses();
    }

    private boolean deletesSegments() {
        return !isolates && seed % 5 == 3 || returnsBySnapshot();
    }

    private boolean returnsBySnapshot() {
        return !isolates && seed % 5 == 4;
    }

    private boolean retriesAtSameOffset() {
        return !isolates && seed % 5 == 1;
    }

    private void capture() throws Exception {
        for (int id = 1; id <= (seed == 0 ? 4 : 5); id++) {
            nodes.put(id, new Node(id));
        }
        String initial = nodes.values().stream().limit(3).map(node -> node.id + "@" + HOST + ":" + node.port + ":" + node.disk)
            .collect(Collectors.joining(","));
        for (Node node : nodes.values()) {
            node.format(node.id <= 3 ? "--initial-controllers=" + initial : "--no-initial-controllers");
        }
        try (network) {
            heal();
            play();
            Thread.sleep(deletesSegments() && !returnsBySnapshot() ? CLEANING_MS : 1000);
        } finally {
            stop(nodes.keySet());
            splitLog();
        }
        // Kafka would remove these a minute after it renamed them.
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(any -> any.toString().endsWith(".deleted")).toList()) {
                Files.delete(file);
            }
        }
        Files.write(folder.resolve("processes.txt"), processes);
        Files.write(folder.resolve("seen.txt"), seen);
    }

    /** What happens between the first election and the last stop. */
    void play() throws Exception {
        if (isolates) {
            isolateVoters();
            return;
        }
        for (Step step : steps()) {
            take(step, heal());
        }
        heal();
    }

    /** One voter drops out for a while, and two changes are lost. The nodes that had the second one stay down. */
    private void isolateVoters() throws Exception {
        ScheduledExecutorService watchers = Executors.newScheduledThreadPool(nodes.size());
        nodes.keySet().forEach(id -> watchers.scheduleWithFixedDelay(() -> describe(id), 0, 500, TimeUnit.MILLISECONDS));
        try {
            for (int more = random.nextInt(3); more > 0; more--) {
                take(Step.ADD, heal());
            }
            List<Integer> single = List.of(any(heal().voters()));
            isolate(single, true);
            Thread.sleep(3000 + random.nextInt(9000));
            isolate(single, false);
            loseInIsolation();
            loseInIsolation();
            Thread.sleep(3000);
        } finally {
            watchers.shutdownNow();
        }
        Files.write(folder.resolve("fetches.txt"), fetches);
        Files.write(folder.resolve("missed.txt"), missed);
    }

    /** A majority of the voters misses a change, and elects the next leader while the other nodes are down. */
    private void loseInIsolation() throws Exception {
        heal();
        // A voter that has just come back can still force an election.
        Thread.sleep(5000);
        Quorum before = heal();
        List<Integer> observers = nodes.keySet().stream().filter(id -> !before.voters().contains(id)).toList();
        String kind = observers.isEmpty() || random.nextInt(3) == 0 ? "REMOVE" : "ADD";
        Node node = nodes.get(any(kind.equals("ADD") ? observers : before.voters()));
        List<Integer> followers = new ArrayList<>(followers(before));
        Collections.shuffle(followers, random);
        List<Integer> isolated = followers.subList(0, before.voters().size() / 2 + 1);
        isolate(isolated, true);
        // A frozen voter still gets the answer to its last fetch, which must not hold the change.
        Thread.sleep(1000 + random.nextInt(1000));
        long from = System.currentTimeMillis();
        try (Socket pending = send(before.leader(), request(kind, node))) {
            Quorum appended = await(() -> Optional.of(describe(before.leader()).orElseThrow())
                .filter(now -> !now.voters().equals(before.voters())));
            Thread.sleep(500 + random.nextInt(6000));
            stop(nodes.keySet().stream().filter(id -> !isolated.contains(id)).toList());
            isolate(isolated, false);
            boolean committed = settle().voters().equals(appended.voters());
            note(from, kind, node, before.voters(), appended.voters(), committed ? "COMMITTED" : "LOST");
            missed.add(from + appended.voters().stream().filter(isolated::contains).map(id -> " " + id)
                .collect(Collectors.joining()));
        }
    }

    private void isolate(List<Integer> ids, boolean isIsolated) throws Exception {
        network.cutOff(isIsolated ? ids : List.of());
        String how = hasProcesses() ? "FROZEN" : "CUT_OFF";
        for (Node node : ids.stream().map(nodes::get).toList()) {
            if (hasProcesses()) {
                new ProcessBuilder("sh", "-c", "kill " + (isIsolated ? "-STOP " : "-CONT ") + node.process.pid()).start()
                    .waitFor();
            }
            node.noteProcess(isIsolated ? how : "RELEASED");
        }
    }

    private List<Step> steps() {
        if (seed == 0) {
            return List.of(Step.ABORT, Step.LOSE_AND_REPEAT, Step.REMOVE);
        }
        Step loss = retriesAtSameOffset() ? Step.LOSE_AND_REPEAT
            : any(List.of(Step.LOSE_ADDITION, Step.LOSE_REMOVAL, Step.LOSE_AND_REPEAT));
        List<Step> steps = new ArrayList<>(List.of(Step.ABORT, any(List.of(Step.ADD, Step.NEW_DISK)), loss,
            any(List.of(Step.values())), any(List.of(Step.REMOVE, Step.NEW_ADDRESS, Step.INTERRUPT))));
        Collections.shuffle(steps, random);
        return steps;
    }

    /** Three voters are the fewest that can go on without their leader, and an addition needs an observer. */
    void take(Step step, Quorum quorum) throws Exception {
        Node voter = nodes.get(any(quorum.voters()));
        List<Node> observers = nodes.values().stream().filter(node -> !quorum.voters().contains(node.id)).toList();
        if (observers.isEmpty() && step != Step.REMOVE) {
            change("REMOVE", voter);
            take(step, heal());
            return;
        }
        switch (step) {
            case ADD -> change("ADD", any(observers));
            case REMOVE -> {
                if (quorum.voters().size() == 3) {
                    change("ADD", any(observers));
                }
                change("REMOVE", voter);
            }
            case NEW_DISK -> {
                change("REMOVE", voter);
                stop(List.of(voter.id));
                voter.format("--no-initial-controllers");
                change("NEW_DISK", voter);
            }
            case NEW_ADDRESS -> move(nodes.get(any(followers(quorum))), quorum);
            case ABORT -> abort(any(observers), quorum);
            case LOSE_ADDITION -> withoutMajority("ADD", any(observers), quorum, false);
            case LOSE_REMOVAL -> withoutMajority("REMOVE", voter, quorum, false);
            case LOSE_AND_REPEAT -> {
                long lostAt = withoutMajority("ADD", observers.get(0), quorum, false);
                Quorum healed = heal();
                if (retriesAtSameOffset()) {
                    fillUpTo(lostAt);
                }
                change("ADD", observers.get(0), healed);
            }
            default -> withoutMajority("ADD", any(observers), quorum, true);
        }
    }

    private void change(String kind, Node node) throws Exception {
        change(kind, node, heal());
    }

    private void change(String kind, Node node, Quorum before) throws Exception {
        long from = System.currentTimeMillis();
        ApiMessage answer = ask(before.leader(), request(kind, node));
        if (answer instanceof AddRaftVoterResponseData added && String.valueOf(added.errorMessage()).startsWith("Aborted")) {
            // The leader can still have a connection to a process that was killed.
            note(from, kind, node, before.voters(), with(before, node), "ABORTED");
            Thread.sleep(4000);
            from = System.currentTimeMillis();
            answer = ask(before.leader(), request(kind, node));
        }
        List<Integer> after = heal().voters();
        if (after.equals(before.voters())) {
            throw new IllegalStateException(kind + " of " + node.id + " had no effect: " + answer);
        }
        note(from, kind, node, before.voters(), after, "COMMITTED");
    }

    private void abort(Node node, Quorum quorum) throws Exception {
        stop(List.of(node.id));
        Thread.sleep(1500);
        long from = System.currentTimeMillis();
        AddRaftVoterResponseData answer = (AddRaftVoterResponseData) ask(quorum.leader(), request("ADD", node));
        if (!String.valueOf(answer.errorMessage()).startsWith("Aborted")) {
            throw new IllegalStateException("not aborted: " + answer);
        }
        note(from, "ADD", node, quorum.voters(), with(quorum, node), "ABORTED");
        // The leader waits a little before it connects to this node id again.
        Thread.sleep(1500);
    }

    private List<Integer> with(Quorum quorum, Node added) {
        return nodes.keySet().stream().filter(id -> id == added.id || quorum.voters().contains(id)).toList();
    }

    /** Kafka 3.9 does not record a follower's new port, so there this is only a restart. */
    private void move(Node node, Quorum quorum) throws Exception {
        long from = System.currentTimeMillis();
        stop(List.of(node.id));
        if (!version.startsWith("3.")) {
            node.port += 10;
            await(() -> Optional.of(heal()).filter(now -> now.ports().contains(node.port)));
            note(from, "NEW_ADDRESS", node, quorum.voters(), heal().voters(), "COMMITTED");
        }
    }

    /**
     * The leader writes a change while its followers are down. Whoever comes back first decides what becomes of it.
     *
     * @return the last offset that the leader was seen to write; without idle records, that is the offset of the change
     */
    private long withoutMajority(String kind, Node node, Quorum before, boolean leaderFirst) throws Exception {
        stop(followers(before));
        if (retriesAtSameOffset()) {
            try (Socket pending = send(before.leader(), filler(PADDING))) {
                await(() -> describe(before.leader()).filter(now -> now.end() >= before.end() + PADDING));
            }
        }
        long from = System.currentTimeMillis();
        Quorum appended;
        try (Socket pending = send(before.leader(), request(kind, node))) {
            appended = await(() -> Optional.of(describe(before.leader()).orElseThrow())
                .filter(now -> !now.voters().equals(before.voters())));
            Thread.sleep(random.nextInt(700));
        }
        stop(nodes.keySet());
        boolean firstLoss = !leaderFirst && !Files.exists(folder.resolve("stale"));
        if (firstLoss) {
            keepStaleCopy(nodes.get(before.leader()));
        }
        start(leaderFirst ? List.of(before.leader(), node.id, followers(before).get(0)) : followers(before));
        settle();
        if (firstLoss && returnsBySnapshot()) {
            Thread.sleep(CLEANING_MS);
        }
        boolean committed = heal().voters().equals(appended.voters());
        note(from, kind, node, before.voters(), appended.voters(), committed ? "COMMITTED" : "LOST");
        return appended.end() - 1;
    }

    private void keepStaleCopy(Node node) throws IOException {
        Path copy = Files.createDirectories(folder.resolve("stale/node" + node.id));
        try (Stream<Path> files = Files.walk(node.home.resolve("data"))) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(node.home.relativize(file)));
            }
        }
    }

    /** Writes records until the next one gets this offset. The restarted controllers have to register first. */
    private void fillUpTo(long offset) throws Exception {
        Thread.sleep(5000);
        Quorum now = await(this::leader);
        ask(now.leader(), filler(offset - now.end()));
    }

    /** A request that writes this many records, none of which concerns the quorum. */
    private AbstractRequest filler(long records) {
        List<ClientQuotaAlteration> changes = new ArrayList<>();
        while (changes.size() < records) {
            changes.add(new ClientQuotaAlteration(new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "client" + quotas++)),
                List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1000.0))));
        }
        return new AlterClientQuotasRequest.Builder(changes, false).build((short) 0);
    }

    private void note(long from, String kind, Node node, List<Integer> before, List<Integer> after, String outcome) {
        seen.add(String.join(" ", Long.toString(from), Long.toString(System.currentTimeMillis()), kind, Integer.toString(node.id),
            node.disk.toString(), joined(before), joined(after), outcome));
    }

    static String joined(List<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(";"));
    }

    <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    static List<Integer> followers(Quorum quorum) {
        return quorum.voters().stream().filter(id -> id != quorum.leader()).toList();
    }

    Quorum heal() throws Exception {
        start(nodes.keySet());
        return settle();
    }

    /** Waits until a further record is committed, and every running node has it. */
    private Quorum settle() throws Exception {
        long end = await(this::leader).end();
        while (retriesAtSameOffset() && await(this::leader).end() == end) {
            ask(await(this::leader).leader(), filler(1));
        }
        return await(() -> leader().filter(now -> now.highWatermark() > end && now.voters().contains(now.leader())
            && nodes.values().stream().filter(Node::runs).allMatch(node -> now.logEnds().getOrDefault(node.id, -1L) > end)));
    }

    private Optional<Quorum> leader() {
        return nodes.values().stream().filter(Node::runs).flatMap(node -> describe(node.id).stream()).findFirst();
    }

    static <T> T await(Callable<Optional<T>> attempt) throws Exception {
        for (long until = System.currentTimeMillis() + PATIENCE_MS; System.currentTimeMillis() < until; Thread.sleep(200)) {
            Optional<T> result = attempt.call();
            if (result.isPresent()) {
                return result.get();
            }
        }
        throw new IllegalStateException("the quorum did not get there in time");
    }

    Optional<Quorum> describe(int id) {
        DescribeQuorumResponseData answer;
        try {
            answer = (DescribeQuorumResponseData) ask(id, new DescribeQuorumRequest.Builder(
                DescribeQuorumRequest.singletonRequest(new TopicPartition("__cluster_metadata", 0))).build((short) 2));
        } catch (IOException starting) {
            return Optional.empty();
        }
        if (answer.errorCode() != 0 || answer.topics().get(0).partitions().get(0).errorCode() != 0) {
            return Optional.empty();
        }
        DescribeQuorumResponseData.PartitionData quorum = answer.topics().get(0).partitions().get(0);
        Map<Integer, Long> ends = new TreeMap<>();
        quorum.currentVoters().forEach(voter -> ends.put(voter.replicaId(), voter.logEndOffset()));
        quorum.currentVoters().stream().filter(voter -> voter.replicaId() != id && voter.lastFetchTimestamp() > 0)
            .forEach(voter -> fetches.add(voter.lastFetchTimestamp() + " " + voter.replicaId()));
        List<Integer> voters = List.copyOf(ends.keySet());
        quorum.observers().forEach(observer -> ends.merge(observer.replicaId(), observer.logEndOffset(), Math::max));
        return Optional.of(new Quorum(id, quorum.leaderEpoch(), voters, quorum.highWatermark(), ends,
            answer.nodes().stream().flatMap(node -> node.listeners().stream()).map(listener -> listener.port()).toList()));
    }

    AbstractRequest request(String kind, Node node) {
        if (kind.equals("REMOVE")) {
            return new RemoveRaftVoterRequest.Builder(new RemoveRaftVoterRequestData().setClusterId(clusterId).setVoterId(node.id)
                .setVoterDirectoryId(node.disk)).build((short) 0);
        }
        AddRaftVoterRequestData add = new AddRaftVoterRequestData().setClusterId(clusterId).setTimeoutMs(10_000)
            .setVoterId(node.id).setVoterDirectoryId(node.disk);
        add.listeners().add(new AddRaftVoterRequestData.Listener().setName("CONTROLLER").setHost(HOST).setPort(node.port));
        return new AddRaftVoterRequest.Builder(add).build((short) 0);
    }

    private static RequestHeader header(AbstractRequest request) {
        return new RequestHeader(request.apiKey(), request.version(), "driver", 1);
    }

    /** The admin client would repeat a request by itself, and hide what each attempt did. */
    Socket send(int id, AbstractRequest request) throws IOException {
        byte[] bytes = Utils.toArray(request.serializeWithHeader(header(request)));
        Socket socket = new Socket(HOST, nodes.get(id).boundPort());
        socket.setSoTimeout(15_000);
        new DataOutputStream(socket.getOutputStream()).writeInt(bytes.length);
        socket.getOutputStream().write(bytes);
        return socket;
    }

    ApiMessage ask(int id, AbstractRequest request) throws IOException {
        try (Socket socket = send(id, request)) {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            return AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header(request)).data();
        }
    }

    private void start(Collection<Integer> ids) throws IOException {
        for (int id : ids) {
            if (!nodes.get(id).runs()) {
                nodes.get(id).start();
            }
        }
    }

    void stop(Collection<Integer> ids) throws InterruptedException {
        for (Thread stopping : ids.stream().map(nodes::get).filter(Node::runs).map(node -> node.thread(node::stop)).toList()) {
            stopping.join();
        }
    }

    /** The nodes in this process write to one file, in which each entry begins with {@code @} and the node's id. */
    private void splitLog() throws IOException {
        Path shared = Path.of(System.getProperty("logs"), "server.log");
        Map<Integer, List<String>> lines = new TreeMap<>();
        int writer = 0;
        for (String line : Files.readAllLines(shared)) {
            boolean marked = line.startsWith("@");
            writer = marked ? line.charAt(1) - '0' : writer;
            lines.computeIfAbsent(writer, id -> new ArrayList<>()).add(marked ? line.substring(2) : line);
        }
        Files.write(shared, new byte[0]);
        for (Node node : nodes.values()) {
            Files.write(Files.createDirectories(node.home.resolve("logs")).resolve("server.log"),
                lines.getOrDefault(node.id, List.of()), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
    }

    final class Node {
        final int id;
        private final Path home;
        private int port;
        private Uuid disk = Uuid.randomUuid();
        private Process process;
        private volatile KafkaRaftServer server;
        private Thread starting;

        Node(int id) throws IOException {
            this.id = id;
            home = Files.createDirectory(folder.resolve("node" + id));
            port = basePort + id;
            if (cutsNetwork()) {
                network.connect(id, port, boundPort());
            }
        }

        int boundPort() {
            return cutsNetwork() ? port + 10 : port;
        }

        String settings() throws IOException {
            String servers = nodes.values().stream().map(node -> HOST + ":" + node.port).collect(Collectors.joining(","));
            List<String> lines = new ArrayList<>(List.of("node.id=" + id, "process.roles=controller",
                "log.dirs=" + home.resolve("data"), "listeners=CONTROLLER://" + HOST + ":" + boundPort(),
                "controller.listener.names=CONTROLLER", "controller.quorum.bootstrap.servers=" + servers,
                "controller.quorum.fetch.timeout.ms=" + fetchTimeoutMs(), "num.io.threads=2", "num.network.threads=1"));
            if (cutsNetwork()) {
                lines.add("advertised.listeners=CONTROLLER://" + HOST + ":" + port);
            }
            if (deletesSegments()) {
                lines.addAll(List.of("metadata.log.segment.ms=10000", "metadata.log.max.snapshot.interval.ms=7000",
                    "metadata.max.retention.ms=1000"));
            }
            if (retriesAtSameOffset()) {
                lines.add("metadata.max.idle.interval.ms=0");
            }
            return Files.write(home.resolve("server.properties"), lines).toString();
        }

        void format(String voters) throws IOException {
            Utils.delete(home.resolve("data").toFile());
            StorageTool.execute(new String[] {"format", "--cluster-id=" + clusterId, "--config", settings(), voters},
                new PrintStream(OutputStream.nullOutputStream()));
            disk = Uuid.fromString(Utils.loadProps(home.resolve("data/meta.properties").toString()).getProperty("directory.id"));
        }

        boolean runs() {
            return process != null || starting != null;
        }

        void start() throws IOException {
            noteProcess("STARTED");
            if (launcher(id).isPresent()) {
                List<String> command = new ArrayList<>(launcher(id).get());
                command.addAll(List.of("java", "-cp", System.getProperty("java.class.path")));
                command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
                command.addAll(List.of("-Dlogs=" + home.resolve("logs"), "kafka.Kafka", settings()));
                process = new ProcessBuilder(command).inheritIO().start();
                return;
            }
            KafkaConfig config = KafkaConfig.fromProps(Utils.loadProps(settings()), false);
            starting = thread(() -> {
                server = new KafkaRaftServer(config, Time.SYSTEM);
                server.startup();
            });
        }

        void stop() {
            if (process != null) {
                process.destroyForcibly().onExit().join();
                noteProcess("KILLED");
            } else {
                noteProcess("STOPPING");
                server.shutdown();
                server.awaitShutdown();
                noteProcess("STOPPED");
            }
            process = null;
            starting = null;
        }

        void noteProcess(String event) {
            processes.add(System.currentTimeMillis() + " " + id + " " + event);
        }

        /** The threads that it starts inherit the mark for the log. */
        Thread thread(Runnable work) {
            Thread thread = new Thread(() -> {
                MDC.put("node", "@" + id);
                work.run();
            });
            thread.start();
            return thread;
        }
    }
}
