package kraftaudit.audit.drill;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * {@code OutageCampaign VERSION CLASS_PATH FOLDER FIRST_PORT SEED} kills, freezes and cuts off real brokers and controllers,
 * while a client writes to every partition four times a second. A folder that exists is only judged again.
 */
public final class OutageCampaign {
    private static final List<Integer> VOTERS = List.of(1, 2, 3);
    private static final int PARTITIONS = 3;
    private static final int FAULTS = 3;
    private static final int CLIENT_PORTS = 20;
    private static final int BEHIND_RELAY = 40;

    private final LocalNodes cluster;
    private final int firstPort;
    private final Random random;
    private final List<Integer> brokers;
    private final List<Integer> nodes;
    /** A relay hides that a connection is refused, so only some histories have one. */
    private final boolean isRelayed;
    private final Relay relay = new Relay();
    private final Queue<String> accepted = new ConcurrentLinkedQueue<>();
    private final Map<Integer, Long> lastAccepted = new ConcurrentHashMap<>();
    private volatile boolean isOver;

    private OutageCampaign(LocalNodes cluster, int firstPort, long seed) {
        this.cluster = cluster;
        this.firstPort = firstPort;
        random = new Random(new SplittableRandom(seed).nextLong());
        brokers = seed % 2 == 0 ? VOTERS : List.of(11, 12);
        nodes = Stream.concat(VOTERS.stream(), brokers.stream()).distinct().toList();
        isRelayed = seed % 3 == 0;
    }

    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[2]).toAbsolutePath();
        boolean isNew = !Files.exists(folder);
        OutageCampaign campaign = new OutageCampaign(new LocalNodes(arguments[0], arguments[1], folder),
            Integer.parseInt(arguments[3]), Long.parseLong(arguments[4]));
        if (isNew) {
            try {
                campaign.play();
            } finally {
                campaign.isOver = true;
                campaign.cluster.signal("KILL", campaign.nodes);
            }
            Files.write(folder.resolve("accepted.csv"), campaign.accepted);
        }
        OutageJudge judge = OutageJudge.of(Files.readAllLines(folder.resolve("accepted.csv")).stream()
                .map(line -> line.split(","))
            .collect(Collectors.groupingBy(cells -> cells[0], Collectors.mapping(cells -> Long.valueOf(cells[1]),
                    Collectors.toList()))));
        int wrong = judge.judge(campaign.cluster.paths(campaign.nodes, ""), true)
                + judge.judge(campaign.cluster.paths(campaign.nodes, "data", "server.properties"), false);
        System.exit(wrong == 0 ? 0 : 1);
    }

    private void play() throws Exception {
        for (int node : nodes) {
            format(node);
        }
        for (int node : nodes) {
            cluster.start(node);
        }
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + (firstPort + CLIENT_PORTS + brokers.get(0)),
            "default.api.timeout.ms", 180_000, "client.id", "stand-in"))) {
            while (admin.describeCluster().nodes().get().size() < brokers.size()) {
                Thread.sleep(1000);
            }
            admin.createTopics(List.of(new NewTopic("orders", PARTITIONS, (short) 2))).all().get();
        }
        for (int broker : brokers) {
            IntStream.range(0, PARTITIONS).forEach(partition -> new Thread(() -> write(broker, partition)).start());
        }
        settle();
        for (int i = 0; i < FAULTS; i++) {
            int node = random.nextInt(3) > 0 ? brokers.get(random.nextInt(brokers.size())) : VOTERS.get(random.nextInt(3));
            strike(node, random.nextBoolean() ? 5000 + random.nextInt(3000) : 14_000 + random.nextInt(10_000));
            settle();
        }
    }

    private void strike(int node, long millis) throws Exception {
        String fault = isRelayed ? "cut off" : random.nextBoolean() ? "KILL" : "STOP";
        System.out.println(Instant.now() + " " + fault + " " + node + " for " + millis + " ms");
        if (isRelayed) {
            // The client id of a fetcher ends with its own number, 0.
            relay.cut((caller, callee) -> (caller == node || caller == 10 * node) != (callee == node));
        } else {
            cluster.signal(fault, List.of(node));
        }
        Thread.sleep(millis);
        relay.mend();
        if (fault.equals("KILL")) {
            cluster.start(node);
            Thread.sleep(15_000);
        } else {
            cluster.signal("CONT", List.of(node));
        }
    }

    /** Waits until every partition takes writes, and the replicas have had time to catch up. */
    private void settle() throws InterruptedException {
        long since = System.currentTimeMillis();
        while (lastAccepted.values().stream().filter(time -> time > since).count() < PARTITIONS) {
            if (System.currentTimeMillis() - since > 180_000) {
                throw new IllegalStateException("some partition takes no writes");
            }
            Thread.sleep(500);
        }
        Thread.sleep(12_000);
    }

    /** It asks every broker, so that no stale metadata of a client adds to a failure. */
    private void write(int broker, int partition) {
        while (!isOver) {
            try (Wire wire = new Wire(firstPort + CLIENT_PORTS + broker, 1500)) {
                while (!isOver) {
                    ProduceRequestData request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(1000);
                    request.topicData().add(new ProduceRequestData.TopicProduceData().setName("orders").setPartitionData(List.of(
                        new ProduceRequestData.PartitionProduceData().setIndex(partition)
                            .setRecords(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[8]))))));
                    if (wire.ask(request, 9, new ProduceResponseData()).responses().iterator().next().partitionResponses().get(0)
                        .errorCode() == 0) {
                        lastAccepted.put(partition, System.currentTimeMillis());
                        accepted.add("orders-" + partition + "," + System.currentTimeMillis());
                    }
                    LockSupport.parkNanos(250_000_000);
                }
            } catch (IOException | BufferUnderflowException down) {
                LockSupport.parkNanos(250_000_000);
            }
        }
    }

    private void format(int node) throws Exception {
        List<String> roles = new ArrayList<>();
        List<String> listeners = new ArrayList<>();
        List<String> settings = new ArrayList<>(List.of("offsets.topic.replication.factor=2", "controller.quorum.voters="
            + VOTERS.stream().map(id -> id + "@127.0.0.1:" + (firstPort + id)).collect(Collectors.joining(","))));
        if (brokers.contains(node)) {
            roles.add("broker");
            listeners.add("PLAINTEXT://" + bound(node, firstPort + CLIENT_PORTS + node));
            settings.add("advertised.listeners=PLAINTEXT://127.0.0.1:" + (firstPort + CLIENT_PORTS + node));
        }
        if (VOTERS.contains(node)) {
            roles.add("controller");
            listeners.add("CONTROLLER://" + bound(node, firstPort + node));
        }
        settings.addAll(List.of("process.roles=" + String.join(",", roles), "listeners=" + String.join(",", listeners)));
        cluster.format(node, settings);
    }

    private String bound(int node, int port) throws IOException {
        if (isRelayed) {
            relay.serve(node, port, port + BEHIND_RELAY);
        }
        return "127.0.0.1:" + (isRelayed ? port + BEHIND_RELAY : port);
    }
}
