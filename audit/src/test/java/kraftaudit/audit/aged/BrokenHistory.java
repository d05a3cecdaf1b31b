package kraftaudit.audit.aged;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import kraftaudit.reader.collect.Collector;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;
import tools.jackson.databind.ObjectMapper;

/**
 * A real quorum whose controllers are replaced, restored or wiped. It leaves the folders {@code earlier}, {@code later} and
 * {@code collected}, and in {@code truth.json} what DescribeQuorum answered when the later copies were taken.
 */
public final class BrokenHistory {
    private static final List<String> RELEASES = List.of("3.6.2", "3.9.1", "4.4.0");

    private final List<Controller> nodes = new CopyOnWriteArrayList<>();
    private final LiveQuorum quorum = new LiveQuorum(Uuid.randomUuid().toString(), nodes);
    private final Map<Integer, Collector> collectors = new HashMap<>();
    private final Random random;
    private final String release;
    private final Story story;
    private final boolean dynamic;
    private final boolean ages;
    private final Path folder;
    private final int basePort;

    private enum Story { REPLACED, RESTORED, REPLACED_AND_RESTORED, WIPED, RESTORED_AND_REPLACED }

    private BrokenHistory(Path parent, int basePort, long seed) {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        release = RELEASES.get((int) (seed % RELEASES.size()));
        story = Story.values()[(int) (seed % Story.values().length)];
        dynamic = !release.startsWith("3.6") && random.nextInt(4) > 0;
        ages = random.nextBoolean();
        folder = parent.resolve(seed + "-" + release + (dynamic ? "-dynamic-" : "-static-") + story.name()
            .toLowerCase(Locale.ROOT));
        this.basePort = basePort;
    }

    /** Takes the folder, the first port and the seeds, and runs one history after another. */
    public static void main(String[] args) throws Exception {
        for (String seed : List.of(args).subList(2, args.length)) {
            BrokenHistory history = new BrokenHistory(Path.of(args[0]).toAbsolutePath(), Integer.parseInt(args[1]),
                Long.parseLong(seed));
            ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
            try {
                timer.scheduleWithFixedDelay(history::collect, 1, 1, TimeUnit.SECONDS);
                history.run();
                System.out.println(history.folder.getFileName() + " is captured.");
            } finally {
                timer.shutdown();
                timer.awaitTermination(1, TimeUnit.MINUTES);
                history.nodes.forEach(Controller::kill);
            }
        }
    }

    private void run() throws Exception {
        for (int id = 1; id <= 3; id++) {
            nodes.add(controller(id));
        }
        List<Controller> founders = List.copyOf(nodes);
        formatAll();
        work(ages ? 60 : 3);
        copy("backup");
        work(4);
        if (story == Story.REPLACED_AND_RESTORED) {
            replace();
        } else if (random.nextBoolean()) {
            Controller leader = quorum.settle().leader();
            leader.stop();
            start(List.of(leader));
        }
        work(2 + random.nextInt(8));
        copy("earlier");
        if (story == Story.WIPED) {
            nodes.forEach(Controller::kill);
            formatAll();
        } else if (story != Story.REPLACED) {
            restore(founders);
        }
        if (story == Story.REPLACED || story == Story.RESTORED_AND_REPLACED) {
            replace();
        }
        work(2 + random.nextInt(12));
        copyAtRest();
    }

    /** The copies count only if the same leader answered before and after them. */
    private void copyAtRest() throws Exception {
        LiveQuorum.State before = quorum.settle();
        Utils.delete(folder.resolve("later").toFile());
        copy("later");
        collect();
        if (quorum.settle().answer().leaderEpoch() != before.answer().leaderEpoch()) {
            copyAtRest();
            return;
        }
        new ObjectMapper().writeValue(folder.resolve("truth.json").toFile(),
            Map.of("voters", before.voters(), "leader", before.leader().id, "lostCommits", story != Story.REPLACED));
    }

    private void formatAll() throws Exception {
        nodes.forEach(node -> node.disk = Uuid.randomUuid());
        String voters = joined(node -> node.id + "@" + node.address() + ":" + node.disk);
        for (Controller node : nodes) {
            format(node, "--initial-controllers=" + voters);
        }
        start(nodes);
    }

    private void format(Controller node, String optionIfDynamic) throws Exception {
        node.configure(settings());
        node.format(quorum.clusterId(), dynamic ? List.of(optionIfDynamic) : List.of());
    }

    private void replace() throws Exception {
        Controller old = nodes.remove(random.nextInt(nodes.size()));
        old.kill();
        quorum.settle();
        Controller added = controller(4);
        nodes.add(added);
        format(added, "--no-initial-controllers");
        if (dynamic) {
            start(List.of(added));
            quorum.setVoter(old, false);
            quorum.setVoter(added, true);
            return;
        }
        for (Controller node : nodes) {
            node.kill();
            if (release.startsWith("3.6")) {
                // That release refuses to start with another list than the stored one.
                Files.deleteIfExists(node.data().resolve("__cluster_metadata-0/quorum-state"));
            }
        }
        start(nodes);
    }

    private void restore(List<Controller> founders) throws Exception {
        nodes.forEach(Controller::kill);
        nodes.clear();
        nodes.addAll(founders);
        for (Controller node : nodes) {
            Utils.delete(node.data().toFile());
            Captures.copy(folder.resolve("backup/node" + node.id + "/data"), node.data(), false);
        }
        start(nodes);
    }

    private void start(List<Controller> stopped) throws Exception {
        for (Controller node : stopped) {
            node.configure(settings());
            node.start();
        }
        quorum.settle();
    }

    private void work(int seconds) throws Exception {
        TimeUnit.SECONDS.sleep(seconds);
        quorum.settle();
    }

    private void copy(String name) throws IOException {
        for (Controller node : nodes) {
            for (String part : List.of("data", "logs", "server.properties")) {
                Captures.copy(node.home.resolve(part), folder.resolve(name + "/node" + node.id).resolve(part), false);
            }
        }
    }

    private synchronized void collect() {
        for (Controller node : nodes) {
            try {
                if (!collectors.containsKey(node.id)) {
                    collectors.put(node.id, new Collector(folder.resolve("collected/node" + node.id), List.of(node.data()),
                        Optional.of(node.home.resolve("logs")), Optional.empty()));
                }
                collectors.get(node.id).collect(Instant.now());
            } catch (IOException | Collector.Refused failed) {
                System.out.println("The collector of node " + node.id + " failed: " + failed);
            }
        }
    }

    /** Kafka applies retention once a minute. */
    private List<String> settings() {
        String peers = dynamic ? "controller.quorum.bootstrap.servers=" + joined(Controller::address)
            : "controller.quorum.voters=" + joined(node -> node.id + "@" + node.address());
        return !ages ? List.of(peers) : List.of(peers, "metadata.log.segment.ms=10000", "metadata.max.retention.ms=15000",
            "metadata.log.max.snapshot.interval.ms=5000");
    }

    private Controller controller(int id) throws IOException {
        return new Controller(id, folder.resolve("live/node" + id), basePort + id, release);
    }

    private String joined(Function<Controller, String> entry) {
        return nodes.stream().map(entry).collect(Collectors.joining(","));
    }
}
