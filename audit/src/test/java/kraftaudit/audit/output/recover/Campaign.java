package kraftaudit.audit.output.recover;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.cli.InProcess;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.screen.CampaignScreens;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.written.Batches;
import kraftaudit.written.DataValues;
import kraftaudit.written.Samples;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.RemoveTopicRecord;

/**
 * Destroys real clusters and brings them back by doing what the printed plan says, for several releases of Kafka; run by hand
 * with {@code samples/harness/recover-campaign}. After each recovery there has to be a leader, everything that was committed,
 * every message, and a new topic that can be written to. Then the lost disks turn up, the cluster goes back, and the same holds.
 */
public final class Campaign {
    private static final Map<Integer, String> THREE_AND_A_BROKER = Map.of(1, "controller", 2, "controller", 3, "controller", 11,
        "broker");
    private static final Map<Integer, String> COMBINED = Map.of(1, "broker,controller", 2, "controller", 3, "controller");

    private final RealCluster cluster;
    /** What was written to each topic that has to last. */
    private final Map<String, List<String>> messages = new TreeMap<>();
    private Set<String> first = Set.of();
    /** The plan to go back by. */
    private Optional<FollowedPlan> followed = Optional.empty();

    private Campaign(RealCluster cluster) {
        this.cluster = cluster;
    }

    private interface Scenario {
        void play(Campaign campaign) throws Exception;
    }

    private record Named(String name, boolean dynamic, Scenario scenario) {
    }

    private static final List<Named> SCENARIOS = List.of(
        new Named("quick", true, Campaign::quick),
        new Named("sasl", true, Campaign::sasl),
        new Named("only-a-broker-left", true, Campaign::onlyABrokerLeft),
        new Named("collected-and-broker", true, Campaign::collectedAndBroker),
        new Named("running-brokers-copied", true, Campaign::runningBrokersCopied),
        new Named("formatted-again", true, Campaign::formattedAgain),
        new Named("static-combined", false, Campaign::quick),
        new Named("unreplayable", true, Campaign::unreplayable),
        new Named("samples", true, Campaign::samples),
        new Named("two-of-three-lost", true, Campaign::twoOfThreeLost),
        new Named("brokers-go-on", true, Campaign::brokersGoOn),
        new Named("all-ports-changed", true, Campaign::allPortsChanged),
        new Named("broker-ahead", true, Campaign::brokerAhead),
        new Named("topics-lost", true, Campaign::topicsLost),
        new Named("leader-lost-into-three", true, Campaign::leaderLostIntoThree),
        new Named("combined-nodes-return", true, Campaign::combinedNodesReturn),
        new Named("half-written", true, Campaign::halfWritten),
        new Named("and-back-again", true, Campaign::andBackAgain),
        new Named("static-all-ports-changed", false, Campaign::allPortsChanged),
        new Named("static-becomes-dynamic", false, Campaign::staticBecomesDynamic),
        new Named("static-two-of-three-lost", false, Campaign::staticTwoOfThreeLost));

    /**
     * @param args folder with a folder of jars for each release, folder for the clusters, first port, then names of scenarios;
     * none for all
     */
    public static void main(String[] args) throws Exception {
        List<String> wanted = List.of(args).subList(3, args.length);
        List<Named> scenarios = wanted.isEmpty() ? SCENARIOS : wanted.stream().map(Campaign::named).toList();
        int failed = 0;
        try (Stream<Path> releases = Files.list(Path.of(args[0]))) {
            for (Path jars : releases.sorted().toList()) {
                failed += play(jars, Path.of(args[1]).toAbsolutePath(), Integer.parseInt(args[2]), scenarios);
            }
        }
        System.exit(CampaignScreens.exitCode(failed == 0 ? 0 : 1));
    }

    private static Named named(String name) {
        return SCENARIOS.stream().filter(named -> named.name().equals(name)).findFirst()
            .orElseThrow(() -> new IllegalArgumentException("no scenario " + name + " among " + SCENARIOS));
    }

    /** Plays all with one release, and returns how many failed. Those may leave nodes behind, so the next has a new process. */
    private static int play(Path jars, Path folder, int port, List<Named> scenarios) throws Exception {
        int failed = 0;
        for (Iterator<Named> left = scenarios.iterator(); left.hasNext();) {
            boolean fine = true;
            try (KafkaProcess kafka = new KafkaProcess(jars, Samples.all().resolve("harness/Tools.java"), folder)) {
                while (fine && left.hasNext()) {
                    fine = play(kafka, jars.getFileName().toString(), folder, port, left.next());
                }
            }
            failed += fine ? 0 : 1;
        }
        return failed;
    }

    private static boolean play(KafkaProcess kafka, String release, Path folder, int port, Named named) {
        Path work = folder.resolve(release + "-" + named.name());
        long begun = System.nanoTime();
        try (RealCluster cluster = new RealCluster(kafka, work, port, named.dynamic())) {
            Campaign campaign = new Campaign(cluster);
            named.scenario().play(campaign);
            campaign.back();
            System.out.printf("%-10s %-26s recovered, %d s%n", release, named.name(),
                (System.nanoTime() - begun) / 1_000_000_000);
            return true;
        } catch (Exception | AssertionError failure) {
            System.out.printf("%-10s %-26s FAILED, see %s%n", release, named.name(), work);
            failure.printStackTrace(System.out);
            return false;
        }
    }

    // ---- scenarios ----

    /** A single controller starts from a recovered sample of each kind. */
    private void samples() throws Exception {
        int node = 1;
        for (String sample : List.of("dynamic-3.9", "static-3.9", "static-3.3.2")) {
            cluster.adopt(node, Samples.folder(sample).resolve("node" + node));
            FollowedPlan plan = recover(List.of(node), moved(node), "--accept-loss",
                sample.endsWith("3.9") ? "--dynamic" : "--plan");
            plan.startVoters(List.of(node));
            plan.goBack(false);
            cluster.run(node, "diff -r $DATA/__cluster_metadata-0 $RECOVERED/../captured/node1/__cluster_metadata-0"
                + " && rm -r $DATA $OLD $RECOVERED/../captured $RECOVERED");
        }
        followed = Optional.empty();
    }

    /** Two controllers burn down; the third one goes on alone, and two new ones join it. */
    private void twoOfThreeLost() throws Exception {
        Set<String> facts = begin(THREE_AND_A_BROKER);
        FollowedPlan plan = aloneAfterLosing(List.of(2, 3), "1");
        plan.restartBrokers(List.of(11));
        works(facts);
        plan.addControllers(List.of(2, 3));
        plan.tellEveryone(List.of(11));
        cluster.stop(1);
        works(facts);
        auditSeesOneEvent(List.of(1, 2, 3, 11));
    }

    /** The address of the surviving controller stays, so that brokers find it without a restart. */
    private void brokersGoOn() throws Exception {
        Set<String> facts = begin(THREE_AND_A_BROKER);
        aloneAfterLosing(List.of(2, 3), "1");
        works(facts);
    }

    /** Every controller gets a new address at once. */
    private void allPortsChanged() throws Exception {
        Set<String> facts = begin(THREE_AND_A_BROKER);
        FollowedPlan plan = recover(List.of(1, 2, 3), moved(1) + "," + moved(2) + "," + moved(3));
        plan.startVoters(List.of(1, 2, 3));
        plan.restartBrokers(List.of(11));
        works(facts);
    }

    /** The controller with a new address, as {@code --voters} takes it. */
    private String moved(int node) {
        cluster.move(node, cluster.port(node) + 20);
        return node + "=127.0.0.1:" + cluster.port(node);
    }

    /** The surviving controller was down when the last topics were created; only the broker has their records. */
    private void brokerAhead() throws Exception {
        begin(THREE_AND_A_BROKER);
        cluster.stop(3);
        cluster.createTopic("late");
        Set<String> facts = cluster.facts();
        cluster.destroy(1);
        cluster.destroy(2);
        cluster.stop(11);
        FollowedPlan plan = recover(List.of(3, 11), "3", "--accept-loss");
        plan.startVoters(List.of(3));
        plan.restartBrokers(List.of(11));
        works(facts);
    }

    /** Nobody kept the records of the last topic: the broker sets its data aside, and going back brings it back. */
    private void topicsLost() throws Exception {
        Set<String> facts = begin(THREE_AND_A_BROKER);
        cluster.stop(3);
        cluster.createTopic("late");
        cluster.produce("late", "set aside");
        FollowedPlan plan = aloneAfterLosing(List.of(1, 2), "3");
        plan.restartBrokers(List.of(11));
        works(facts);
        if (cluster.facts().stream().anyMatch(fact -> fact.startsWith("topic late"))) {
            throw new IllegalStateException("a broker still lists a topic that is lost");
        }
        messages.put("late", List.of("set aside"));
    }

    /** The leader's disk and another one are lost, and three start at once: the last one and two that never existed. */
    private void leaderLostIntoThree() throws Exception {
        Set<String> facts = begin(THREE_AND_A_BROKER);
        int leader = cluster.quorum("127.0.0.1:" + cluster.port(1)).leaderId();
        int left = leader % 3 + 1;
        cluster.destroy(leader);
        cluster.destroy(6 - leader - left);
        FollowedPlan plan = recover(List.of(left), "1,2,3", "--accept-loss");
        plan.startVoters(List.of(1, 2, 3));
        plan.restartBrokers(List.of(11));
        works(facts);
        cluster.stop(2);
        works(facts);
    }

    /** Three nodes that are both move; one starts the quorum, the others come back to it with their partitions. */
    private void combinedNodesReturn() throws Exception {
        Set<String> facts = begin(Map.of(1, "broker,controller", 2, "broker,controller", 3, "broker,controller"));
        for (int node : List.of(2, 3)) {
            cluster.stop(node);
        }
        FollowedPlan plan = recover(List.of(1), moved(1), "--accept-loss");
        plan.startVoters(List.of(1));
        plan.addControllers(List.of(2, 3));
        works(facts);
    }

    /**
     * What is left is a node that is both, with two log directories, whose log begins at a checkpoint and ends in a transaction
     * that was not finished.
     */
    private void halfWritten() throws Exception {
        cluster.withSeveralDirectoriesAndCheckpoints();
        Set<String> facts = begin(COMBINED);
        RealCluster.patiently("waiting for a checkpoint beside the first one",
            () -> cluster.run(1, "ls $DATA/__cluster_metadata-0 | grep '[1-9].*checkpoint$'"));
        cluster.destroy(2);
        cluster.destroy(3);
        cluster.stop(1);
        HalfWrittenLog.make(cluster.data(1).resolve("__cluster_metadata-0"));
        FollowedPlan plan = recover(List.of(1), "1", "--accept-loss");
        plan.startVoters(List.of(1));
        works(facts);
        plan.addControllers(List.of(2));
        works(facts);
        // Kafka keeps this segment open for a minute. All nodes share a process, so a stop would not close it.
        cluster.run(2, "rm -f $DATA/__cluster_metadata-0/*.log.deleted");
    }

    /** Two controllers are only out of reach, and one of them joins with its old directory. */
    private void andBackAgain() throws Exception {
        Set<String> facts = begin(THREE_AND_A_BROKER);
        cluster.stop(2);
        cluster.stop(3);
        FollowedPlan plan = recover(List.of(1), "1", "--accept-loss");
        plan.startVoters(List.of(1));
        plan.restartBrokers(List.of(11));
        works(facts);
        plan.addControllers(List.of(2));
    }

    /** The quickest way forward and back: one node that is both gets a new address. */
    private void quick() throws Exception {
        Set<String> facts = begin(Map.of(1, "broker,controller"));
        recover(List.of(1), moved(1)).startVoters(List.of(1));
        works(facts);
        String address = "127.0.0.1:" + cluster.port(1);
        if (cluster.quorum(address).nodes().get(1).endpoints().get(0).port() != cluster.port(1)) {
            throw new IllegalStateException("the leader wrote its old address back");
        }
    }

    /** The log ends with the removal of a topic that never existed. There is no way back to that. */
    private void unreplayable() throws Exception {
        Set<String> facts = begin(Map.of(1, "broker,controller"));
        cluster.stop(1);
        CopyHistory log = CaptureLoader.load(List.of(cluster.data(1)), Pipe.Settings.defaults()).clusters().get(0).copies()
            .get(0);
        Files.write(log.scan().segments().get(0).file().path(), Batches.data(log.endOffset(), log.held().lastEpoch().getAsInt(),
            System.currentTimeMillis(), DataValues.of(new RemoveTopicRecord().setTopicId(new Uuid(7, 7)), 0)),
            StandardOpenOption.APPEND);
        recover(List.of(1), "1", "--accept-loss", "--before", Long.toString(log.endOffset())).startVoters(List.of(1));
        works(facts);
        followed = Optional.empty();
    }

    private void sasl() throws Exception {
        cluster.withSasl();
        Set<String> facts = begin(THREE_AND_A_BROKER);
        FollowedPlan plan = aloneAfterLosing(List.of(2, 3), "1");
        plan.restartBrokers(List.of(11));
        plan.addControllers(List.of(2));
        works(facts);
    }

    /** Every controller's disk is gone. Their collectors last ran before the newest topic, which only the broker knows. */
    private void collectedAndBroker() throws Exception {
        begin(THREE_AND_A_BROKER);
        String evidence = runCollectors();
        cluster.createTopic("late");
        produce("late", "after the last collection");
        Set<String> facts = cluster.facts();
        for (int node : List.of(1, 2, 3)) {
            cluster.destroy(node);
        }
        cluster.stop(11);
        FollowedPlan plan = recover(List.of(11), "1,2,3", "--accept-loss", evidence);
        plan.startVoters(List.of(1, 2, 3));
        plan.restartBrokers(List.of(11));
        works(facts);
    }

    /** The brokers outlive the only controller's disk, and take a message between the copy of one and that of the other. */
    private void runningBrokersCopied() throws Exception {
        begin(Map.of(1, "controller", 11, "broker", 12, "broker"));
        cluster.createTopicOn("mirrored", 11, 12);
        produce("mirrored", "before both copies");
        Set<String> facts = cluster.facts();
        String evidence = runCollectors();
        cluster.destroy(1);
        cluster.withoutIdempotence();
        capture("captured", List.of(11));
        produce("mirrored", "between the copies");
        FollowedPlan plan = recover(List.of(12), "1", "--accept-loss", "--running", evidence);
        produce("mirrored", "after both copies");
        plan.startVoters(List.of(1));
        produce("mirrored", "before any broker has restarted");
        plan.restartBrokers(List.of(11));
        produce("mirrored", "between the restarts");
        plan.restartBrokers(List.of(12));
        works(facts);
    }

    /** Returns the folder that has those of all controllers. */
    private String runCollectors() {
        Path evidence = cluster.recovered().resolveSibling("evidence");
        for (int node : cluster.controllers()) {
            StringWriter printed = new StringWriter();
            String[] collect = {"collect", "--into", evidence.resolve("node" + node).toString(), cluster.data(node).toString()};
            if (InProcess.run(collect, new PrintWriter(printed), new PrintWriter(printed)) != 0) {
                throw new IllegalStateException("collect failed: " + printed);
            }
        }
        return evidence.toString();
    }

    private void onlyABrokerLeft() throws Exception {
        Set<String> facts = begin(Map.of(1, "controller", 11, "broker"));
        cluster.destroy(1);
        cluster.stop(11);
        FollowedPlan plan = recover(List.of(11), "1", "--accept-loss");
        plan.startVoters(List.of(1));
        plan.restartBrokers(List.of(11));
        works(facts);
    }

    /**
     * The controller is formatted again. Broker 12 joins it, sets its folders aside and gets a namesake of one. Only broker 11
     * has the old metadata. Going back leads to the formatted cluster, so this goes forward a second time. That takes new
     * copies, because a folder that the first plan renamed has taken messages since.
     */
    private void formattedAgain() throws Exception {
        begin(Map.of(1, "controller", 11, "broker", 12, "broker"));
        cluster.createTopicOn("solo", 12);
        produce("solo", "only on 12");
        Set<String> facts = cluster.facts();
        cluster.stop(12);
        cluster.stop(11);
        cluster.destroy(1);
        cluster.formatAgain(1);
        cluster.run(12, "rm -r $DATA/__cluster_metadata-0");
        cluster.start(1);
        cluster.start(12);
        cluster.createTopicOn("solo", 12);
        cluster.produce("solo", "of the namesake");
        cluster.stop(12);
        cluster.run(12, "ls -d $DATA/solo-0.*-stray");
        FollowedPlan first = fromBroker11(facts);
        produce("solo", "after the first recovery");
        first.goBack(true);
        String refusal = assertThrows(IllegalStateException.class, () -> first.startVoters(List.of(1))).getMessage();
        assertTrue(refusal.contains("copy the nodes again"), refusal);
        cluster.run(12, "rm -r $RECOVERED/../captured $RECOVERED.verified $RECOVERED");
        fromBroker11(facts).goBack(true);
        followed = Optional.empty();
    }

    private FollowedPlan fromBroker11(Set<String> facts) throws Exception {
        FollowedPlan plan = recover(List.of(1, 11, 12), "1", "--accept-loss", "--from", "node11");
        plan.startVoters(List.of(1));
        plan.restartBrokers(List.of(11, 12));
        works(facts);
        return plan;
    }

    private void staticBecomesDynamic() throws Exception {
        Set<String> facts = begin(THREE_AND_A_BROKER);
        FollowedPlan plan = aloneAfterLosing(List.of(2, 3), "1=127.0.0.1:" + cluster.port(1), "--dynamic");
        plan.restartBrokers(List.of(11));
        plan.addControllers(List.of(2, 3));
        works(facts);
        auditSeesOneEvent(List.of(1, 2, 3, 11));
    }

    private void staticTwoOfThreeLost() throws Exception {
        Set<String> facts = begin(THREE_AND_A_BROKER);
        aloneAfterLosing(List.of(2, 3), "1=127.0.0.1:" + cluster.port(1)).restartBrokers(List.of(11));
        works(facts);
    }

    // ---- what all have in common ----

    private Set<String> begin(Map<Integer, String> nodes) throws Exception {
        cluster.begin(nodes);
        cluster.createTopic("orders");
        cluster.createRights();
        produce("orders", "first");
        first = cluster.facts();
        return first;
    }

    private void produce(String topic, String message) throws Exception {
        cluster.produce(topic, message);
        messages.computeIfAbsent(topic, name -> new ArrayList<>()).add(message);
    }

    private void back() throws Exception {
        if (followed.isPresent()) {
            followed.get().goBack(true);
            cluster.findLostDisks();
            followed.get().startAsBefore(cluster.nodes().stream().sorted().toList());
            works(first);
        }
    }

    /** Two controllers burn down, and the third one starts a quorum of its own. */
    private FollowedPlan aloneAfterLosing(List<Integer> lost, String voter, String... options) throws Exception {
        for (int node : lost) {
            cluster.destroy(node);
        }
        int left = Integer.parseInt(voter.replaceFirst("=.*", ""));
        FollowedPlan plan = recover(List.of(left), voter, Stream.concat(Stream.of("--accept-loss"), Stream.of(options))
            .toArray(String[]::new));
        plan.startVoters(List.of(left));
        return plan;
    }

    /** Stops what is left of the controllers, copies nodes, and runs the command on the copies. */
    private FollowedPlan recover(List<Integer> copied, String voters, String... options) throws Exception {
        for (int node : copied) {
            if (cluster.controllers().contains(node)) {
                cluster.stop(node);
            }
        }
        List<String> arguments = new ArrayList<>(List.of("recover", "--voters", voters, "--output", cluster.recovered()
            .toString()));
        arguments.addAll(List.of(options));
        Path captured = capture("captured", copied);
        CampaignScreens.check(List.of(captured), List.of());
        arguments.add(captured.toString());
        StringWriter printed = new StringWriter();
        int code = InProcess.run(arguments.toArray(String[]::new), new PrintWriter(printed), new PrintWriter(printed));
        if (code != 0) {
            throw new IllegalStateException("recover ended with " + code + ": " + printed);
        }
        followed = Optional.of(new FollowedPlan(cluster, cluster.recovered().resolve("PLAN.md")));
        return followed.get();
    }

    private Path capture(String name, List<Integer> nodes) throws Exception {
        Path capture = Files.createDirectories(cluster.recovered().resolveSibling(name));
        for (int node : nodes) {
            cluster.run(node, "cp -r $DATA " + capture.resolve("node" + node));
        }
        return capture;
    }

    /** An audit of the cluster names the recovery, and nothing else that is irregular. */
    private void auditSeesOneEvent(List<Integer> nodes) throws Exception {
        for (int node : nodes) {
            cluster.stop(node);
        }
        CaptureInput capture = CaptureLoader.load(List.of(capture("afterwards", nodes)), Pipe.Settings.defaults());
        List<String> found = Rules.check(capture).clusters().stream().flatMap(cluster -> cluster.findings().stream())
            .filter(finding -> finding.severity().atLeast(Severity.IRREGULAR))
            .map(finding -> finding.ruleId() + " " + finding.subject()).toList();
        if (found.size() != 1 || !found.get(0).startsWith("V22 voters set by hand at offset ")) {
            throw new IllegalStateException("the audit found " + found);
        }
    }

    /** Everything from before is there, and the cluster takes something new. */
    private void works(Set<String> facts) throws Exception {
        RealCluster.patiently("finding what was there before", () -> {
            Set<String> missing = new TreeSet<>(facts);
            missing.removeAll(cluster.facts());
            if (!missing.isEmpty()) {
                throw new IllegalStateException("missing: " + missing);
            }
            return null;
        });
        String topic = "new-" + System.nanoTime();
        cluster.createTopic(topic);
        cluster.produce(topic, "after");
        produce("orders", topic);
        Map<String, List<String>> expected = new TreeMap<>(messages);
        expected.put(topic, List.of("after"));
        for (Map.Entry<String, List<String>> written : expected.entrySet()) {
            List<String> read = cluster.consume(written.getKey());
            if (!read.containsAll(written.getValue())) {
                throw new IllegalStateException("wrote " + written + ", read " + read);
            }
        }
    }
}
