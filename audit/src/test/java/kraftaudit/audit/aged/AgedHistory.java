package kraftaudit.audit.aged;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.aged.Scenario.Fault;
import org.apache.kafka.common.Uuid;

/** Runs three real controllers for at least five scaled weeks. The script {@code aged-campaign} describes the method. */
final class AgedHistory {
    static final long WEEK_MS = 105_000;
    private static final int WEEKS = 5;
    private static final int CAPTURES_PER_STEP = 6;
    private static final long LEAST_STEP_MS = 40_000;

    private enum Step { RESTART_LEADER, KILL_ONE, UPGRADE, REPLACE_DISK, REPLACE_NODE }

    private final Scenario scenario;
    private final Path folder;
    private final int basePort;
    private final Optional<String> collector;
    private final Random random;
    private final List<Controller> nodes = new CopyOnWriteArrayList<>();
    private final List<Controller> splitOff = new ArrayList<>();
    private final LiveQuorum quorum = new LiveQuorum(Uuid.randomUuid().toString(), nodes);
    private final Captures captures;
    private final long retentionMs;
    private boolean dynamic;
    private String featureRelease;

    /** @param collector the launcher that collects the nodes; without one, the driver takes captures */
    AgedHistory(Scenario scenario, Path folder, int basePort, Optional<String> collector) {
        this.scenario = scenario;
        this.folder = folder;
        this.basePort = basePort;
        this.collector = collector;
        random = new Random(scenario.seed() * 0x9E3779B97F4A7C15L);
        captures = new Captures(folder, random.nextLong());
        // A busy cluster reaches the size limit within hours, an idle one within days, and one without a limit keeps a week.
        retentionMs = any(List.of(WEEK_MS / 20, WEEK_MS / 5, WEEK_MS));
        dynamic = scenario.dynamic();
        featureRelease = scenario.release().equals("4.4.0") ? "4.2" : scenario.release().substring(0, 3);
    }

    void run() throws Exception {
        for (int id = 1; id <= 3; id++) {
            nodes.add(controller(id, scenario.release()));
        }
        formatAll();
        Optional<FollowingCollectors> collectors =
            collector.map(launcher -> new FollowingCollectors(launcher, folder, quorum, scenario.seed()));
        try {
            start(nodes);
            age();
        } finally {
            if (collectors.isPresent()) {
                note("collectors killed: " + collectors.get().finish());
            }
            everyNode().forEach(Controller::kill);
        }
        note("finished");
    }

    private void age() throws Exception {
        long end = System.currentTimeMillis() + WEEKS * WEEK_MS;
        note("started, with a retention of " + retentionMs + " ms");
        while (collector.isEmpty() && nodes.stream().anyMatch(AgedHistory::hasFirstSegment)) {
            quorum.settle();
            Thread.sleep(10_000);
        }
        observe("the first segment was deleted");
        List<Step> steps = new ArrayList<>(List.of(Step.values()));
        Collections.shuffle(steps, random);
        for (Step step : steps.subList(0, scenario.fault() == Fault.NONE ? 4 : 1)) {
            note(step.name());
            take(step);
            observe("after " + step);
        }
        if (scenario.fault() != Fault.NONE) {
            inject(scenario.fault());
            observe("after " + scenario.fault());
        }
        while (System.currentTimeMillis() < end) {
            observe("idle");
        }
    }

    private static boolean hasFirstSegment(Controller node) {
        return Files.exists(node.data().resolve("__cluster_metadata-0/00000000000000000000.log"));
    }

    private void observe(String situation) throws Exception {
        for (int i = 0; i < CAPTURES_PER_STEP; i++) {
            long next = System.currentTimeMillis() + LEAST_STEP_MS / CAPTURES_PER_STEP;
            if (!nodes.stream().allMatch(Controller::runs)) {
                throw new IllegalStateException("a controller stopped by itself");
            }
            capture(quorum.settle().voters(), situation);
            Thread.sleep(Math.max(0, next - System.currentTimeMillis()));
        }
    }

    private void capture(List<Integer> voters, String situation) throws Exception {
        if (collector.isEmpty()) {
            captures.take(everyNode(), voters, situation);
        }
    }

    private void take(Step step) throws Exception {
        Controller node = any(nodes);
        switch (step) {
            case RESTART_LEADER -> restart(quorum.settle().leader());
            case KILL_ONE -> {
                node.kill();
                Thread.sleep(random.nextInt(20_000));
                start(List.of(node));
            }
            case UPGRADE -> upgrade();
            case REPLACE_DISK -> replaceDisk(node);
            default -> replaceNode(node);
        }
    }

    /** Kafka's documented upgrade: a rolling restart with the next release, and then {@code kafka-features.sh upgrade}. */
    private void upgrade() throws Exception {
        String next = scenario.release().startsWith("3.") ? "4.0.0" : "4.4.0";
        for (Controller node : nodes) {
            node.release = next;
            restart(node);
            capture(quorum.settle().voters(), "during UPGRADE");
        }
        String target = next.substring(0, 3);
        // Kafka 4.4 also makes the quorum dynamic, and refuses until each restarted voter has reported its versions.
        for (int attempt = 0; attempt < 3 && !featureRelease.equals(target); attempt++) {
            Thread.sleep(10_000);
            Controller leader = quorum.settle().leader();
            if (leader.runTool(List.of("org.apache.kafka.tools.FeatureCommand", "--bootstrap-controller", leader.address(),
                "upgrade", "--release-version", target))) {
                featureRelease = target;
            }
        }
        dynamic = quorum.settle().dynamic();
        note("Kafka " + next + " with the features of " + featureRelease + (dynamic ? ", dynamic" : ", static"));
    }

    private void replaceDisk(Controller node) throws Exception {
        if (dynamic) {
            quorum.setVoter(node, false);
        }
        node.stop();
        quorum.settle();
        startEmpty(node);
        if (dynamic) {
            quorum.setVoter(node, true);
        }
    }

    /** A static quorum keeps its ids, so the new machine looks like a new disk. */
    private void replaceNode(Controller old) throws Exception {
        if (!dynamic) {
            replaceDisk(old);
            return;
        }
        Controller added = controller(4, old.release);
        nodes.add(added);
        startEmpty(added);
        quorum.setVoter(added, true);
        quorum.setVoter(old, false);
        old.stop();
        nodes.remove(old);
    }

    private void inject(Fault fault) throws Exception {
        LiveQuorum.State before = quorum.settle();
        List<Controller> followers = nodes.stream().filter(node -> node != before.leader()).toList();
        Controller victim = any(followers);
        note(fault + ", node " + victim.id);
        captures.faultBegins(fault);
        switch (fault) {
            case LOST -> loseRemoval(victim, followers, before);
            case WIPED -> {
                nodes.forEach(Controller::kill);
                formatAll();
                start(nodes);
            }
            case SPLIT -> splitOff(victim);
            case DAMAGED -> damage(victim);
            default -> {
                victim.stop();
                startEmpty(victim);
            }
        }
    }

    private void loseRemoval(Controller removed, List<Controller> followers, LiveQuorum.State before) throws Exception {
        followers.forEach(Controller::kill);
        Socket pending = LiveQuorum.send(before.leader(), quorum.removal(removed));
        LiveQuorum.await(() -> quorum.state().filter(now -> !now.voters().contains(removed.id)));
        pending.close();
        capture(before.voters(), "the removal is open");
        before.leader().kill();
        start(followers);
        capture(before.voters(), "the old leader is down, and still has the lost removal");
        start(List.of(before.leader()));
        captures.lostRecordTruncated();
        if (!quorum.settle().voters().equals(before.voters())) {
            throw new IllegalStateException("the removal was not lost");
        }
    }

    /** The new port keeps the old leader from reaching the node. */
    private void splitOff(Controller node) throws Exception {
        node.stop();
        nodes.remove(node);
        splitOff.add(node);
        node.port += 5;
        node.configure(settings(List.of(node)));
        node.format(quorum.clusterId(), List.of("--standalone"));
        node.start();
        new LiveQuorum(quorum.clusterId(), splitOff).settle();
    }

    /** Changes the last byte of a batch once Kafka has applied it. A node that reads the damage would stop. */
    private static void damage(Controller node) throws IOException, InterruptedException {
        try (RandomAccessFile segment = new RandomAccessFile(Collections.max(Segments.below(node.data())).toFile(), "rw")) {
            segment.seek(segment.length() - 1);
            Thread.sleep(8000);
            segment.write(0x55);
        }
    }

    private void formatAll() throws Exception {
        nodes.forEach(node -> node.disk = Uuid.randomUuid());
        String voters = joined(nodes, node -> node.id + "@" + node.address() + ":" + node.disk);
        for (Controller node : nodes) {
            format(node, "--initial-controllers=" + voters);
        }
    }

    private void startEmpty(Controller node) throws Exception {
        format(node, "--no-initial-controllers");
        start(List.of(node));
    }

    private void format(Controller node, String optionIfDynamic) throws Exception {
        String level = "--release-version=" + featureRelease;
        node.configure(settings(nodes));
        node.format(quorum.clusterId(), dynamic ? List.of(level, optionIfDynamic) : List.of(level));
    }

    private void restart(Controller node) throws Exception {
        node.stop();
        start(List.of(node));
    }

    private void start(List<Controller> stopped) throws Exception {
        for (Controller node : stopped) {
            node.configure(settings(nodes));
            node.start();
        }
        quorum.settle();
    }

    private List<String> settings(List<Controller> members) {
        String peers = dynamic ? "controller.quorum.bootstrap.servers=" + joined(members, Controller::address)
            : "controller.quorum.voters=" + joined(members, node -> node.id + "@" + node.address());
        return List.of(peers, "metadata.log.segment.ms=" + WEEK_MS, "metadata.max.retention.ms=" + retentionMs,
            "metadata.log.max.snapshot.interval.ms=5000");
    }

    private Controller controller(int id, String release) throws IOException {
        return new Controller(id, folder.resolve("live/node" + id), basePort + id, release);
    }

    private List<Controller> everyNode() {
        return Stream.concat(nodes.stream(), splitOff.stream()).toList();
    }

    private static String joined(List<Controller> members, Function<Controller, String> entry) {
        return members.stream().map(entry).collect(Collectors.joining(","));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void note(String event) throws IOException {
        Files.writeString(folder.resolve("events.txt"), Instant.now() + " [" + captures.count() + " captures] " + event + "\n",
            StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }
}
