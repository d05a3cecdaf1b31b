package kraftaudit.audit.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.QuorumHistory;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.requests.DescribeQuorumRequest;

/**
 * {@code WatermarkCampaign VERSION CLASS_PATH FOLDER FIRST_PORT} runs a static quorum of three real controllers behind a
 * {@link Relay}. It slows their network, drops answers, and freezes and kills them, while it asks the leader for its high
 * watermark five times a second.
 * <p> Each answer has to lie in our range for that time:
 * with all files, without text logs, without settings either, and in each node's directory alone.
 */
public final class WatermarkCampaign {
    private static final List<Integer> NODES = List.of(1, 2, 3);
    /** The relay's port for a node is this much above the node's own. */
    private static final int RELAYED = 10;

    private final LocalNodes cluster;
    private final int firstPort;
    private final Relay relay = new Relay();
    private final List<Poll> polls = new CopyOnWriteArrayList<>();
    private volatile boolean isOver;

    /** The leader had this high watermark at some instant between the question and the answer. */
    private record Poll(long asked, long answered, int leader, int epoch, long highWatermark) {
    }

    private WatermarkCampaign(LocalNodes cluster, int firstPort) {
        this.cluster = cluster;
        this.firstPort = firstPort;
    }

    public static void main(String[] arguments) throws Exception {
        Path folder = Files.createDirectories(Path.of(arguments[2])).toAbsolutePath();
        WatermarkCampaign campaign = new WatermarkCampaign(new LocalNodes(arguments[0], arguments[1], folder),
            Integer.parseInt(arguments[3]));
        try {
            campaign.play();
        } finally {
            campaign.isOver = true;
            campaign.relay.close();
            campaign.cluster.signal("KILL", NODES);
        }
        int wrong = campaign.judge("all files", NODES, "");
        wrong += campaign.judge("without text logs", NODES, "data", "server.properties");
        wrong += campaign.judge("without settings", NODES, "data");
        for (int node : NODES) {
            wrong += campaign.judge("controller " + node + " alone", List.of(node), "data", "server.properties");
        }
        System.exit(wrong == 0 ? 0 : 1);
    }

    private void play() throws Exception {
        for (int node : NODES) {
            cluster.format(node, List.of("process.roles=controller", "listeners=CONTROLLER://" + addressOf(node),
                "controller.quorum.voters="
                + NODES.stream().map(id -> id + "@" + addressOf(RELAYED + id)).collect(Collectors.joining(","))));
            relay.serve(node, firstPort + RELAYED + node, firstPort + node);
        }
        for (int node : NODES) {
            cluster.start(node);
            new Thread(() -> poll(node)).start();
        }
        slowNetwork();
        freeze(followers().subList(0, 1), 5000);
        // The leader survives the first pause of the majority, and resigns in the second.
        freeze(followers(), 1500);
        freeze(followers(), 12_000);
        freeze(List.of(leader()), 8000);
        int killed = leader();
        cluster.signal("KILL", List.of(killed));
        Thread.sleep(5000);
        cluster.start(killed);
        cluster.signal("STOP", followers());
        Thread.sleep(5000);
    }

    private void slowNetwork() throws Exception {
        leader();
        relay.delay(700);
        Thread.sleep(12_000);
        relay.mend();
        int leader = leader();
        // An answer of 1 MiB takes 1.5 s, so the followers keep fetching, and fall behind.
        relay.throttle(NODES, 700);
        writeLargeBatches(leader);
        Thread.sleep(20_000);
        relay.mend();
        int answering = leader();
        relay.dropAnswers(callee -> callee == answering);
        Thread.sleep(12_000);
        relay.mend();
    }

    /** Writes 12 MB. Each request has a connection of its own, because its answer waits for the commit. */
    private void writeLargeBatches(int leader) throws InterruptedException {
        for (int batch = 0; batch < 40; batch++) {
            IncrementalAlterConfigsRequestData.AlterConfigsResource brokers = new IncrementalAlterConfigsRequestData
                .AlterConfigsResource().setResourceType(ConfigResource.Type.BROKER.id()).setResourceName("");
            for (int key = 0; key < 10; key++) {
                brokers.configs().add(new IncrementalAlterConfigsRequestData.AlterableConfig().setName("filler." + key)
                    .setValue(batch + "x".repeat(30_000)));
            }
            IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
            request.resources().add(brokers);
            new Thread(() -> send(leader, request)).start();
            Thread.sleep(50);
        }
    }

    private void send(int node, IncrementalAlterConfigsRequestData request) {
        try (Wire wire = new Wire(firstPort + node)) {
            wire.ask(request, 1, new IncrementalAlterConfigsResponseData());
        } catch (IOException lost) {
            System.out.println("    A large write got no answer: " + lost);
        }
    }

    private void freeze(List<Integer> nodes, long millis) throws Exception {
        cluster.signal("STOP", nodes);
        Thread.sleep(millis);
        cluster.signal("CONT", nodes);
    }

    /** Waits until one leader has committed something for ten seconds. */
    private int leader() throws InterruptedException {
        long since = System.currentTimeMillis();
        for (int waited = 0; waited < 180; waited++) {
            Thread.sleep(1000);
            List<Poll> recent = polls.stream().filter(poll -> poll.asked() > since).toList();
            if (!recent.isEmpty()) {
                Poll last = recent.get(recent.size() - 1);
                if (recent.stream().anyMatch(poll -> poll.epoch() == last.epoch() && poll.asked() < last.asked() - 10_000)) {
                    return last.leader();
                }
            }
        }
        throw new IllegalStateException("the quorum has no leader");
    }

    private List<Integer> followers() throws InterruptedException {
        int leader = leader();
        return NODES.stream().filter(node -> node != leader).toList();
    }

    private void poll(int node) {
        DescribeQuorumRequestData request = DescribeQuorumRequest.singletonRequest(new TopicPartition("__cluster_metadata", 0));
        while (!isOver) {
            long asked = System.currentTimeMillis();
            try (Wire wire = new Wire(firstPort + node)) {
                wire.ask(request, 0, new DescribeQuorumResponseData()).topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .filter(quorum -> quorum.errorCode() == 0 && quorum.highWatermark() > 0)
                    .forEach(quorum -> polls.add(new Poll(asked, System.currentTimeMillis(), node, quorum.leaderEpoch(),
                        quorum.highWatermark())));
            } catch (IOException down) {
                // The node is down, so another one has to answer.
            }
            LockSupport.parkNanos(200_000_000);
        }
    }

    /** Returns how many answers were outside our range. A leader that has been replaced does not know the high watermark. */
    private int judge(String name, List<Integer> nodes, String... parts) throws Exception {
        List<Path> paths = cluster.paths(nodes, parts);
        QuorumHistory answers = QuorumHistory.of(Rules.checkQuorum(CaptureLoader.load(paths, Pipe.Settings.defaults())).get(0)
            .analysis().quorum());
        int epoch = 0;
        int wrong = 0;
        List<Long> widths = new ArrayList<>();
        for (Poll poll : polls) {
            epoch = Math.max(epoch, poll.epoch());
            QuorumAnswer first = answers.atTime(poll.asked()).get(0);
            QuorumAnswer last = answers.atTime(poll.answered()).get(0);
            if (poll.epoch() == epoch && first.outside().isEmpty() && last.outside().isEmpty()) {
                widths.add(first.highWatermark().atMost() - first.highWatermark().atLeast());
                if (poll.highWatermark() < first.highWatermark().atLeast()
                    || poll.highWatermark() > last.highWatermark().atMost()) {
                    System.out.println("    " + poll + " is outside " + first.highWatermark());
                    wrong++;
                }
            }
        }
        QuorumAnswer.HighWatermark present = answers.present().highWatermark();
        long live = polls.stream().mapToLong(Poll::highWatermark).max().orElseThrow();
        Collections.sort(widths);
        System.out.printf("%s, %s: %d of %d answers are outside our range, whose median width is %d offsets. At the end, it is "
            + "%d to %d, and the last answer was %d%n", cluster.kafka().version(), name, wrong, widths.size(),
            widths.get(widths.size() / 2), present.atLeast(), present.atMost(), live);
        return wrong + (present.atLeast() > live || present.atMost() < live && nodes.size() > 1 ? 1 : 0);
    }

    private String addressOf(int node) {
        return "127.0.0.1:" + (firstPort + node);
    }
}
