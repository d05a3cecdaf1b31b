package kraftaudit.replay.raft;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/** Plays the history of one seed, and copies its nodes. */
public final class RaftHistory {
    /** A backlog is played at a sixteenth of the size that it has with Kafka's default. */
    static final int FETCH_BYTES = 64 << 10;
    private static final int SPARE_CONTROLLERS = 2;
    private static final int LONGEST_MS = 600_000;

    private final Random random;
    private final Scenario scenario;
    private final String clusterId;
    private final Events events = new Events();
    private final List<Controller> controllers = new ArrayList<>();
    private final Operator operator;
    private final Truth truth;
    private final Map<Path, String> notes = new TreeMap<>();
    private final List<String> story = new ArrayList<>();

    /**
     * A history that has ended. Times are in milliseconds since 1970.
     *
     * @param copies a folder for each node, with its log directory, its settings and its server.log
     * @param notes  the files that {@code collect} would have added to the copies, with their text
     * @param story  what happened, for whoever has to understand a failure
     */
    public record Played(long seed, Scenario scenario, Path copies, long firstCopied, long lastCopied, Truth truth,
        Map<Path, String> notes, List<String> story) {

        public long began() {
            return Events.BEGINNING;
        }

        void addNotes() throws IOException {
            for (Map.Entry<Path, String> file : notes.entrySet()) {
                Files.writeString(file.getKey(), file.getValue());
            }
        }

        public boolean wasStopped() {
            return scenario.ending() != Scenario.Ending.RUNNING;
        }
    }

    private RaftHistory(long seed, Kind kind, Path disks) {
        random = randomOf(seed);
        scenario = Scenario.of(random, kind);
        clusterId = newId().toString();
        operator = new Operator(this);
        truth = new Truth(IntStream.rangeClosed(1, scenario.voters()).boxed().toList());
        for (int id = 1; id <= scenario.voters() + SPARE_CONTROLLERS; id++) {
            long ahead = random.nextInt(2 * scenario.skew() + 1) - scenario.skew();
            controllers.add(new Controller(id, this, disks.resolve("node" + id), events.clock(ahead)));
        }
    }

    /** Neighbouring seeds would give a plain Random similar first values. */
    static Random randomOf(long seed) {
        return new Random(new SplittableRandom(seed).nextLong());
    }

    /** @param folder gets the copies. Kafka syncs every append, so the nodes run in memory where the system offers that */
    public static Played play(long seed, Path folder) throws IOException {
        return play(seed, Kind.USUAL, folder);
    }

    public static Played play(long seed, Kind kind, Path folder) throws IOException {
        return play(seed, kind, folder, RaftHistory::operate);
    }

    /** @param script what happens between the start of the nodes and their end */
    static Played play(long seed, Kind kind, Path folder, Consumer<RaftHistory> script) throws IOException {
        KafkaLogging.install();
        Path memory = Path.of("/dev/shm");
        Path disks = Files.createTempDirectory(Files.isWritable(memory) ? memory : Files.createDirectories(folder), "raft");
        try {
            return new RaftHistory(seed, kind, disks).playAndCopy(seed, folder.resolve("copies"), script);
        } finally {
            delete(disks);
        }
    }

    private Played playAndCopy(long seed, Path copies, Consumer<RaftHistory> script) throws IOException {
        format();
        controllers.stream().limit(scenario.voters() + 1).forEach(node -> events.after(random.nextInt(500), node::start));
        script.accept(this);
        end();

        long firstCopied = events.now();
        List<Controller> copied = new ArrayList<>(controllers.stream().filter(Controller::hasRun).toList());
        Collections.shuffle(copied, random);
        int missing = scenario.has(Scenario.Feature.MISSING_COPY) ? 1 : 0;
        for (Controller node : copied.subList(scenario.hasOneCopy() ? copied.size() - 1 : missing, copied.size())) {
            events.runFor(scenario.copyingGap());
            copy(node, copies.resolve("node" + node.id()));
        }
        List<String> told = List.copyOf(story);
        controllers.forEach(Controller::discard);
        return new Played(seed, scenario, copies, firstCopied, events.now(), truth, Map.copyOf(notes), told);
    }

    private void operate() {
        operator.begin();
        // Kafka applies its retention once a minute.
        int least = scenario.has(Scenario.Feature.RETENTION) ? 75_000 : 15_000;
        if (scenario.kind() == Kind.LATE_RETURN) {
            least = Math.max(least, 50_000);
        }
        events.runFor(least + random.nextInt(Math.min(LONGEST_MS, 30 * scenario.fetchTimeout())));
    }

    private void format() {
        List<Uuid> directoryIds = controllers.stream().map(node -> newId()).toList();
        String initial = IntStream.rangeClosed(1, scenario.voters())
            .mapToObj(id -> id + "@" + Link.hostAndPortOf(id) + ":" + directoryIds.get(id - 1)).collect(Collectors.joining(","));
        boolean isDynamic = !scenario.has(Scenario.Feature.STATIC);
        for (Controller node : controllers) {
            node.disk().format(node.id(), directoryIds.get(node.id() - 1), clusterId, isDynamic,
                Optional.of(initial).filter(list -> isDynamic && node.id() <= scenario.voters()));
        }
    }

    /** The operator goes on while running nodes are copied one after another. */
    private void end() {
        if (!scenario.has(Scenario.Feature.COPIED_IN_TURN)) {
            operator.leave();
        }
        if (scenario.kind() == Kind.IDLE_STALLS) {
            operator.changeVotersOnceMore();
            events.runFor(2L * scenario.fetchTimeout());
        }
        if (scenario.ending() == Scenario.Ending.STOPPED_IN_ORDER) {
            controllers.forEach(Controller::stop);
            events.runFor(6000);
        }
        if (scenario.ending() != Scenario.Ending.RUNNING) {
            controllers.forEach(node -> node.kill(true));
        }
    }

    private void copy(Controller node, Path target) throws IOException {
        say(node + " is copied");
        node.disk().copyTo(target.resolve("data"));
        String state = " at " + Instant.ofEpochSecond(node.now() / 1000) + "\n lock "
            + (node.isUp() ? "held by process 1" : "free") + "\n";
        notes.put(target.resolve("data/kraft-audit-collect.txt"),
            "kraft-audit collect 1\nhost controller-" + node.id() + "\ndirectory " + Disk.MOUNT_POINT + "\n" + state + state);
        if (!scenario.has(Scenario.Feature.MISSING_TEXT_LOGS) || random.nextBoolean()) {
            node.log().copyTo(target.resolve("logs/server.log"), scenario.kind() == Kind.WHOLE_SECONDS);
        }
        Path settings = Files.write(target.resolve("server.properties"), settingsOf(node.id()).entrySet().stream()
            .map(setting -> setting.getKey() + "=" + setting.getValue()).toList());
        Files.setLastModifiedTime(settings, FileTime.fromMillis(Events.BEGINNING - scenario.skew()));
    }

    static void delete(Path folder) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            all.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
        }
    }

    // ---- the settings of the nodes ----

    Map<String, String> settingsOf(int node) {
        Map<String, String> settings = new TreeMap<>(Map.of("node.id", Integer.toString(node), "process.roles", "controller",
            "log.dirs", Disk.MOUNT_POINT, "listeners", "CONTROLLER://" + Link.hostAndPortOf(node),
            "controller.listener.names", "CONTROLLER",
            "controller.quorum.fetch.timeout.ms", Integer.toString(scenario.fetchTimeout())));
        if (scenario.has(Scenario.Feature.STATIC)) {
            settings.put("controller.quorum.voters", staticVoters().keySet().stream().map(id -> id + "@" + Link.hostAndPortOf(id))
                .collect(Collectors.joining(",")));
        } else {
            settings.put("controller.quorum.bootstrap.servers", controllers.stream().map(one -> Link.hostAndPortOf(one.id()))
                .collect(Collectors.joining(",")));
        }
        if (scenario.kind() == Kind.MAJORITY_BEHIND) {
            // Each fetch brings one batch, so a slow link builds up a backlog.
            settings.put("controller.quorum.fetch.max.bytes", "1");
        } else if (scenario.kind() == Kind.BACKLOG || scenario.kind() == Kind.LATE_RETURN) {
            settings.put("controller.quorum.fetch.max.bytes", Integer.toString(FETCH_BYTES));
        }
        if (scenario.has(Scenario.Feature.AUTO_JOIN)) {
            settings.put("controller.quorum.auto.join.enable", "true");
        }
        if (scenario.has(Scenario.Feature.RETENTION)) {
            settings.putAll(Map.of("metadata.log.segment.ms", "10000", "metadata.max.retention.ms", "10000"));
        }
        return settings;
    }

    Map<Integer, InetSocketAddress> staticVoters() {
        Map<Integer, InetSocketAddress> voters = new TreeMap<>();
        for (int id = 1; scenario.has(Scenario.Feature.STATIC) && id <= scenario.voters(); id++) {
            voters.put(id, Link.addressOf(id));
        }
        return voters;
    }

    List<InetSocketAddress> bootstrapServers() {
        return scenario.has(Scenario.Feature.STATIC) ? List.of()
            : controllers.stream().map(node -> Link.addressOf(node.id())).toList();
    }

    // ---- what its parts share ----

    /** Kafka avoids ids that begin with a dash. */
    Uuid newId() {
        return new Uuid(random.nextLong() >>> 2, random.nextLong());
    }

    void say(String what) {
        story.add(ServerLog.STAMP.format(Instant.ofEpochMilli(events.now())) + " " + what);
    }

    Controller controller(int id) {
        return controllers.get(id - 1);
    }

    List<Controller> controllers() {
        return controllers;
    }

    Random random() {
        return random;
    }

    Scenario scenario() {
        return scenario;
    }

    String clusterId() {
        return clusterId;
    }

    Events events() {
        return events;
    }

    Operator operator() {
        return operator;
    }

    Truth truth() {
        return truth;
    }
}
