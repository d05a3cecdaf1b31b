package kraftaudit.audit.drill;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/** Records what a running cluster's files show after each {@link LiveTrouble}, and whether the {@link LiveProbe} failed. */
public final class LiveCampaign {

    private static final int CASES = 5;
    private static final Duration START = Duration.ofSeconds(90);
    /** How long a trouble has lasted when the probe begins. The longest timeout of the nodes is 6 s. */
    private static final Duration LASTS = Duration.ofSeconds(25);
    private static final Duration PAUSE = Duration.ofSeconds(10);
    private static final int CLOSED = 50;
    private static final int SPARE = 51;

    private final Machines machines;
    private final LiveProbe probe;
    private final int basePort;
    private final Path classes;

    private LiveCampaign(Machines machines, int basePort) {
        this.machines = machines;
        this.basePort = basePort;
        probe = new LiveProbe(machines);
        classes = machines.work().resolveSibling(machines.kafka().version() + ".jsa");
    }

    /** Takes a folder, the first port, a release, its class path and a seed, which also chooses the layout. */
    public static void main(String[] args) throws Exception {
        long seed = Long.parseLong(args[4]);
        int basePort = Integer.parseInt(args[1]);
        Path work = Files.createDirectories(Path.of(args[0], seed + "-" + args[2]).toAbsolutePath());
        List<Integer> controllers = List.of(1, 2, 3);
        Machines.Layout layout = new Machines.Layout(controllers, seed % 2 == 0 ? controllers : List.of(11, 12), seed % 4 < 2,
            false, false);
        Installation kafka = Installation.of(args[2], args[3], work.resolve("kafka"));
        try (Machines machines = new Machines(kafka, layout, work, basePort); Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress("127.0.0.1", basePort + CLOSED));
            // Random's first values are alike for neighbouring seeds.
            new LiveCampaign(machines, basePort).run(new Random(new Random(seed).nextLong()));
        }
    }

    private void run(Random random) throws Exception {
        machines.install();
        for (int node : machines.layout().nodes()) {
            // With two brokers, Kafka's default would be a second trouble.
            edit(machines.config(node), Map.of("offsets.topic.replication.factor", "2"));
            start(node);
        }
        for (int i = 0; i < CASES && becomesHealthy(); i++) {
            LiveTrouble trouble = LiveTrouble.draw(random, machines, "127.0.0.1:" + (basePort + CLOSED),
                "127.0.0.1:" + (basePort + SPARE));
            String settings = Files.readString(machines.config(trouble.node()));
            cause(trouble);
            if (!record(trouble, "case" + i) || !trouble.identity().isEmpty() || i == CASES - 1) {
                // To give a node its old identity back would be a second trouble.
                return;
            }
            undo(trouble, settings);
        }
    }

    private boolean becomesHealthy() throws Exception {
        Instant end = Instant.now().plus(START);
        do {
            Thread.sleep(PAUSE.toMillis());
            if (allRun() && probe.failures().isEmpty()) {
                return true;
            }
        } while (Instant.now().isBefore(end));
        System.out.println(machines.work().getFileName() + ": the cluster does not work without a trouble");
        return false;
    }

    private boolean allRun() throws IOException {
        for (int node : machines.layout().nodes()) {
            if (!machines.isRunning(node)) {
                return false;
            }
        }
        return true;
    }

    private void cause(LiveTrouble trouble) throws Exception {
        int node = trouble.node();
        if (trouble.kind().pauses()) {
            machines.signal(node, "STOP");
            if (trouble.kind() == LiveTrouble.Kind.PAUSED_AND_RESUMED) {
                Thread.sleep(PAUSE.toMillis());
                machines.signal(node, "CONT");
            }
        } else {
            machines.shutDown(node);
            edit(machines.config(node), trouble.settings());
            edit(machines.data(node).resolve("meta.properties"), trouble.identity());
            if (trouble.kind().formats()) {
                machines.run(node, "cd " + machines.data(node)
                    + " && find . -mindepth 1 -maxdepth 1 ! -name meta.properties ! -name bootstrap.checkpoint -exec rm -r {} +");
            }
            start(node);
        }
        Thread.sleep(LASTS.toMillis());
    }

    private static void edit(Path file, Map<String, String> values) throws IOException {
        for (Map.Entry<String, String> value : values.entrySet()) {
            RandomEdit edit = new RandomEdit(file.toString(), value.getKey(), Optional.of(value.getValue()));
            Files.writeString(file, edit.applyTo(Files.readString(file)));
        }
    }

    /** A case in which a process has exited belongs to {@link EditCampaign}, and is left out. */
    private boolean record(LiveTrouble trouble, String name) throws Exception {
        List<String> failures = allRun() ? probe.failures() : List.of();
        if (!allRun()) {
            return false;
        }
        List<String> lines = new ArrayList<>(List.of(trouble.node() + " " + trouble.lender(), trouble.toString()));
        lines.addAll(failures);
        Files.write(Path.of(machines.capture(name) + LiveScore.SUFFIX), lines);
        return true;
    }

    private void undo(LiveTrouble trouble, String settings) throws Exception {
        if (trouble.kind().pauses()) {
            machines.signal(trouble.node(), "CONT");
            return;
        }
        machines.shutDown(trouble.node());
        Files.writeString(machines.config(trouble.node()), settings);
        start(trouble.node());
    }

    /** The first node that shuts down leaves an archive of its classes, which halves the cost of every later start. */
    private void start(int node) throws Exception {
        Path written = machines.folder(node).resolveSibling("classes" + node + ".jsa");
        if (Files.exists(written) && !Files.exists(classes)) {
            Files.move(written, classes);
        }
        String archive = Files.exists(classes) ? "-XX:SharedArchiveFile=" + classes : "-XX:ArchiveClassesAtExit=" + written;
        machines.run(node, "KAFKA_OPTS=" + archive + " $KAFKA/bin/kafka-server-start.sh -daemon $CONFIG");
    }
}
