package kraftaudit.audit.drill;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.Inside;
import kraftaudit.KraftAudit;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.drill.Machines.Layout;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.screen.CampaignScreens;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.state.Kind;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;
import tools.jackson.databind.JsonNode;

/**
 * Gives generated crashes to a real controller, first as they are and then with the repair, and compares its elections with the
 * product's forecast. {@code samples/harness/election-campaign} runs it.
 */
public final class ElectionCampaign {
    /** So many crashes share one controller. */
    private static final int AT_ONCE = 50;
    private static final int MESSAGES = 8;

    private final Machines machines;
    private final int port;
    private final List<StandIns> crashes;
    private final boolean withSettings;
    /** How many messages each broker has after the crash. */
    private final Map<Integer, Integer> lengths = new HashMap<>();
    private final List<String> differences = new ArrayList<>();
    private final Map<String, Integer> counts;

    private interface Part {
        void play(StandIns crash, Wire wire) throws Exception;
    }

    private ElectionCampaign(Machines machines, int port, List<StandIns> crashes, boolean withSettings,
        Map<String, Integer> counts) {
        this.machines = machines;
        this.port = port;
        this.crashes = crashes;
        this.withSettings = withSettings;
        this.counts = counts;
    }

    /** Takes the release, its class path, a folder, the first port, the first seed and the number of crashes. */
    public static void main(String[] args) throws Exception {
        Path folder = Path.of(args[2]).toAbsolutePath();
        Installation kafka = Installation.of(args[0], args[1], folder.resolve("kafka-" + args[0] + "-" + args[3]));
        int basePort = Integer.parseInt(args[3]);
        int end = Integer.parseInt(args[4]) + Integer.parseInt(args[5]);
        Map<String, Integer> counts = new TreeMap<>();
        List<String> differences = new ArrayList<>();
        for (int first = Integer.parseInt(args[4]); first < end; first += AT_ONCE) {
            int round = first / AT_ONCE;
            Layout layout = new Layout(List.of(1), List.of(), false, round % 4 >= 2, false);
            try (Machines machines = new Machines(kafka, layout, Files.createTempDirectory(folder, "elections-"), basePort)) {
                List<StandIns> crashes = IntStream.range(first, Math.min(end, first + AT_ONCE))
                    .mapToObj(seed -> new StandIns(seed, kafka)).toList();
                differences.addAll(new ElectionCampaign(machines, basePort + 21, crashes, round % 2 == 0, counts).run());
            }
        }
        System.out.println(kafka.version() + ": " + counts + ", " + differences.size() + " differences");
        differences.forEach(difference -> System.out.println("    " + difference));
        System.exit(CampaignScreens.exitCode(differences.isEmpty() ? 0 : 1));
    }

    private List<String> run() throws Exception {
        machines.install();
        Properties settings = machines.settings(1);
        settings.putAll(Map.of("broker.session.timeout.ms", "7000", "metadata.max.idle.interval.ms", "0",
            "auto.leader.rebalance.enable", "false"));
        machines.write(1, settings);
        // Two short terms give the log older epochs.
        for (int term = 0; term < 2; term++) {
            start();
            machines.kill(List.of(1));
        }
        play(StandIns::live);
        ControllerLog atCrash = new ControllerLog(machines.data(1), Long.MAX_VALUE);
        for (StandIns crash : crashes) {
            writeFolders(crash, atCrash);
        }
        Path copies = machines.capture("copies");
        if (!withSettings) {
            Files.delete(copies.resolve("node1/server.properties"));
        }
        machines.run(1, "rm -r copies/node1/logs");
        compare(copies, atCrash, false);
        machines.run(1, "rm -r " + machines.data(1) + " && cp -Rp copies/node1/data " + machines.data(1));
        repair(copies);
        compare(machines.capture("repaired"), atCrash, true);
        fetchAsDivergedFollowers(atCrash);
        return differences.stream().map(difference -> difference + " (see " + machines.work() + ")").toList();
    }

    private void start() throws Exception {
        machines.start(1);
        Clients.await("the controller listens", () -> {
            try (Wire wire = new Wire(port)) {
                return fetch(wire, 0, 0, 0).currentLeader().leaderId() == 1;
            } catch (IOException notYet) {
                return false;
            }
        });
    }

    /** Every crash keeps its brokers' sessions alive until the last one is done, and the controller is killed. */
    private void play(Part part) throws Exception {
        start();
        CountDownLatch open = new CountDownLatch(crashes.size());
        ExecutorService threads = Executors.newFixedThreadPool(crashes.size());
        List<Future<Object>> results = threads.invokeAll(crashes.stream().<Callable<Object>>map(crash -> () -> {
            try (Wire wire = new Wire(port)) {
                try {
                    part.play(crash, wire);
                } finally {
                    open.countDown();
                }
                while (!open.await(1, TimeUnit.SECONDS)) {
                    crash.keepAlive();
                }
                return crash;
            }
        }).toList());
        threads.shutdown();
        machines.kill(List.of(1));
        for (Future<Object> result : results) {
            result.get();
        }
    }

    /** A broker that was in sync or eligible has every message, unless it crashed. */
    private void writeFolders(StandIns crash, ControllerLog log) throws IOException {
        Uuid topic = log.ids.get(crash.topic);
        PartitionRegistration partition = log.partitions.get(topic);
        for (int broker : crash.brokers) {
            boolean inSync = Replicas.contains(partition.isr, broker) || Replicas.contains(partition.elr, broker);
            boolean whole = inSync && crash.markers.getOrDefault(broker, -1L) >= 0 || crash.random().nextBoolean();
            lengths.put(broker, whole ? MESSAGES : MESSAGES - 1 - crash.random().nextInt(4));
            Path folder = Files.createDirectories(machines.data(broker).resolve(crash.topic + "-0"));
            machines.writeIdentity(broker, StandIns.directory(broker).toString());
            Files.writeString(machines.config(broker), "node.id=" + broker + "\nlog.dirs=" + machines.data(broker) + "\n");
            Files.writeString(folder.resolve("partition.metadata"), "version: 0\ntopic_id: " + topic);
            Files.writeString(folder.resolve("leader-epoch-checkpoint"), "0\n1\n0 0\n");
            try (FileChannel segment = FileChannel.open(folder.resolve("00000000000000000000.log"), StandardOpenOption.CREATE,
                StandardOpenOption.WRITE)) {
                for (int offset = 0; offset < lengths.get(broker); offset++) {
                    segment.write(MemoryRecords.withRecords(offset, Compression.NONE, 0, new SimpleRecord(0, new byte[8]))
                        .buffer());
                }
            }
            if (crash.markers.containsKey(broker)) {
                Files.writeString(machines.data(broker).resolve(".kafka_cleanshutdown"), marker(crash.markers.get(broker)));
            }
        }
    }

    private String marker(long epoch) {
        return machines.kafka().isBefore39() ? "" : "{\"version\":0,\"brokerEpoch\":" + epoch + "}";
    }

    /** Runs every step of the script. All nodes are on this machine, so one call does a step on all brokers. */
    private void repair(Path copies) throws Exception {
        Operator.product(Stream.of("plan", "--stopped", "--output", machines.work().resolve("fix").toString(),
            copies.toString()));
        for (JsonNode step : Operator.ask("plan", "--stopped", copies.toString()).get("plan")) {
            for (JsonNode command : step.get("commands")) {
                if (command.asString().contains("fix.sh") && !step.get("action").asString().equals("FOLLOW_UP")) {
                    String filled = command.asString().replace("/path/outside/log-dirs", machines.old().toString());
                    List<String> nodes = new ArrayList<>();
                    step.get("nodes").forEach(node -> nodes.add(node.asString()));
                    // Without settings, and before 3.7 without a directory id, the script has to be told where the log is.
                    if (nodes.remove("1")) {
                        machines.run(1, "DATA=" + machines.data(1) + " " + filled);
                    }
                    if (!nodes.isEmpty() || step.get("nodes").isEmpty() || filled.contains("verify-")) {
                        // The controller's CONFIG would make the script leave out the brokers.
                        machines.run(1, "CONFIG= " + filled);
                    }
                }
            }
        }
    }

    private void compare(Path copies, ControllerLog atCrash, boolean repaired) throws Exception {
        Map<String, Set<Integer>> forecast = new HashMap<>();
        Pipe.Settings usual = Pipe.Settings.defaults();
        ReplayOptions stopped = new ReplayOptions(true, Optional.empty(), List.of());
        try (KraftAudit audit = KraftAudit.read(List.of(copies),
            new Pipe.Settings(usual.profile(), usual.schemas(), stopped, 1))) {
            Analysis analysis = Inside.report(audit).clusters().get(0).analysis();
            analysis.end().orElseThrow().entities(Kind.PARTITION).forEach(partition -> forecast.put(partition.topic().name(),
                analysis.replicas().possibleLeaders(partition, Set.of())));
        }
        play(StandIns::comeBack);
        ControllerLog after = new ControllerLog(machines.data(1), atCrash.end());
        for (StandIns crash : crashes) {
            int leader = after.firstLeaders.getOrDefault(after.ids.get(crash.topic), -1);
            int longest = crash.brokers.stream().mapToInt(lengths::get).max().orElseThrow();
            boolean loses = lengths.getOrDefault(leader, 0) < longest;
            String how = repaired ? "repaired" : "plain";
            counts.merge(how + (loses ? " losing" : " keeping"), 1, Integer::sum);
            counts.merge(how + " with one forecast leader", forecast.get(crash.topic).size() == 1 ? 1 : 0, Integer::sum);
            if (!forecast.get(crash.topic).contains(leader) || repaired && loses) {
                differences.add(crash.topic + ", " + how + ": Kafka elected " + leader + (loses ? ", which is not complete" : "")
                    + "; the forecast was " + forecast.get(crash.topic));
            }
        }
    }

    /** A follower has one record more of an older epoch than the leader, which has to tell it where that epoch ends. */
    private void fetchAsDivergedFollowers(ControllerLog atCrash) throws Exception {
        start();
        try (Wire wire = new Wire(port)) {
            int current = fetch(wire, 0, 0, 0).currentLeader().leaderEpoch();
            for (Map.Entry<Integer, Long> epoch : atCrash.epochEnds.entrySet()) {
                FetchResponseData.EpochEndOffset told = fetch(wire, current, epoch.getKey(), epoch.getValue() + 1)
                    .divergingEpoch();
                counts.merge("diverged followers", 1, Integer::sum);
                if (told.epoch() != epoch.getKey() || told.endOffset() != epoch.getValue()) {
                    differences.add("a follower that diverged in epoch " + epoch.getKey() + " at offset " + epoch.getValue()
                        + " was told " + told);
                }
            }
        }
    }

    private static FetchResponseData.PartitionData fetch(Wire wire, int leaderEpoch, int lastEpoch, long offset)
        throws IOException {
        FetchRequestData request = new FetchRequestData().setReplicaId(99).setMaxBytes(1 << 20);
        request.topics().add(new FetchRequestData.FetchTopic().setTopicId(Uuid.METADATA_TOPIC_ID).setPartitions(List.of(
            new FetchRequestData.FetchPartition().setCurrentLeaderEpoch(leaderEpoch).setLastFetchedEpoch(lastEpoch)
                .setFetchOffset(offset).setPartitionMaxBytes(1 << 20))));
        return wire.ask(request, 13, new FetchResponseData()).responses().get(0).partitions().get(0);
    }
}
