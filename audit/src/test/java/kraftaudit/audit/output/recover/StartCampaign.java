package kraftaudit.audit.output.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.cli.InProcess;
import kraftaudit.audit.output.recover.Disturbances.Way;
import kraftaudit.audit.screen.CampaignScreens;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Disturbs stopped brokers of a real cluster, asks the product, starts them and compares. The seed chooses the numbers of
 * messages, their compression and the order of the disturbances. {@code samples/harness/start-campaign} runs it.
 */
final class StartCampaign {
    private static final Path TOOLS = Path.of("samples/harness/Tools.java");
    private static final Pattern SETTING =
        Pattern.compile("Set ([a-z.]+)=(\\S+) in its settings(?:, and remove (\\S+) if it is there\\.)?");
    private static final int GHOST = 21;

    private final RealCluster cluster;
    private final Path work;
    private final Random random;
    private final Map<String, List<Integer>> topics = new TreeMap<>();
    private final Map<String, List<String>> acknowledged = new TreeMap<>();
    private final List<String> afterStart = new ArrayList<>();
    private int checks;
    private int wrong;

    private StartCampaign(RealCluster cluster, Path work, long seed) {
        this.cluster = cluster;
        this.work = work;
        random = new Random(seed);
    }

    /** Takes the jars of the release, those of the release to upgrade to, a folder, the first port and a seed. */
    public static void main(String[] args) throws Exception {
        Path folder = Path.of(args[2]).toAbsolutePath();
        boolean upgrades = !args[0].equals(args[1]);
        StartCampaign campaign;
        try (KafkaProcess kafka = new KafkaProcess(Path.of(args[0]), TOOLS, folder)) {
            Path work = folder.resolve("cluster");
            campaign = new StartCampaign(new RealCluster(kafka, work, Integer.parseInt(args[3]), !upgrades), work,
                Long.parseLong(args[4]));
            campaign.prepare(upgrades);
            campaign.refusals();
            campaign.folders();
            campaign.removedDisk();
            campaign.fatalStarts();
        }
        // The nodes that died hold their locks until their process ends.
        KafkaProcess again = new KafkaProcess(Path.of(args[1]), TOOLS, folder);
        try (again) {
            campaign.fixedStarts(upgrades);
        }
        System.out.println(campaign.checks + " checks, " + campaign.wrong + " wrong");
        System.exit(CampaignScreens.exitCode(campaign.wrong == 0 ? 0 : 1));
    }

    private void check(boolean right, String what) {
        checks++;
        wrong += right ? 0 : 1;
        System.out.println((right ? "ok     " : "WRONG  ") + what);
    }

    private static boolean soon(RealCluster.Act<Boolean> test, long deadline) throws Exception {
        while (true) {
            try {
                if (test.run()) {
                    return true;
                }
            } catch (NoSuchFileException renamed) {
                continue;
            }
            if (System.currentTimeMillis() > deadline) {
                return false;
            }
            Thread.sleep(300);
        }
    }

    private static String product(String... args) {
        StringWriter out = new StringWriter();
        InProcess.run(args, new PrintWriter(out, true), new PrintWriter(System.err, true));
        return out.toString();
    }

    private JsonNode ask(String... options) throws IOException {
        CampaignScreens.check(List.of(work), List.of());
        return new ObjectMapper().readTree(product(Stream.concat(Stream.of("partitions", "--format=json", work.toString()),
            Stream.of(options)).toArray(String[]::new))).path("clusters").path(0);
    }

    private static List<JsonNode> about(int node, JsonNode list) {
        return list.findParents("node").stream().filter(entry -> entry.path("node").asInt() == node).toList();
    }

    private static String result(int node, JsonNode answer) {
        return about(node, answer.path("nodes")).get(0).path("atNextStart").asString();
    }

    private RealCluster.Result paste(int node, String commands) throws Exception {
        return cluster.tryToRun(node, "BROKER=127.0.0.1:" + cluster.port(10) + " OLD=" + work.resolveSibling("old-" + checks)
            + "\n" + commands);
    }

    private void follow(int node, JsonNode steps) throws Exception {
        for (JsonNode step : steps) {
            String commands = step.path("commands").asString();
            Matcher setting = SETTING.matcher(step.path("words").asString());
            if (step.path("words").asString().contains("Only after that start")) {
                afterStart.add(commands);
            } else if (!commands.isEmpty()) {
                RealCluster.Result done = paste(node, commands);
                check(done.code() == 0, "followed: " + step.path("words").asString() + (done.code() == 0 ? "" : done.output()));
            } else if (setting.find()) {
                Properties settings = cluster.settings(node);
                settings.put(setting.group(1), setting.group(2));
                settings.remove(String.valueOf(setting.group(3)));
                cluster.write(node, settings);
            }
        }
    }

    private void fix(int node, JsonNode answer) throws Exception {
        for (JsonNode problem : about(node, answer.path("problems"))) {
            follow(node, problem.path("fix"));
        }
    }

    private Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + cluster.port(10)));
    }

    private void awaitBrokers(int count) throws Exception {
        try (Admin admin = admin()) {
            RealCluster.patiently("starting brokers", () -> {
                assertEquals(count, admin.describeCluster().nodes().get().size());
                return null;
            });
        }
    }

    private void produce(Collection<String> names) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(Map.of("bootstrap.servers", "127.0.0.1:"
            + cluster.port(10), "compression.type", random.nextBoolean() ? "gzip" : "none", "batch.size", "200",
            "max.in.flight.requests.per.connection", "1", "retry.backoff.ms", "20"), new StringSerializer(),
                new StringSerializer())) {
            List<Future<RecordMetadata>> sent = new ArrayList<>();
            for (String topic : names) {
                for (int left = 1 + random.nextInt(20); left > 0; left--) {
                    String value = Long.toString(random.nextLong());
                    acknowledged.computeIfAbsent(topic, key -> new ArrayList<>()).add(value);
                    sent.add(producer.send(new ProducerRecord<>(topic, value)));
                }
            }
            for (Future<RecordMetadata> one : sent) {
                one.get();
            }
        }
    }

    private void prepare(boolean upgrades) throws Exception {
        Disturbances.OF_FOLDERS.forEach(way -> topics.put(way.name(), way.replicas()));
        Stream.concat(Disturbances.OF_FOLDERS.stream(), Disturbances.FATAL.stream()).filter(Way::fixable)
            .forEach(way -> topics.put("fixed-" + way.name(), way.replicas()));
        topics.putAll(Map.of("emptied", Disturbances.LAST_LEADER, "fixed-identity", List.of(11), "fixed-tiny", List.of(10),
            "fixed-torn", List.of(13), "fixed-disk", List.of(14)));
        Map<Integer, String> roles = new TreeMap<>(Map.of(1, "controller"));
        IntStream.range(10, upgrades ? GHOST + 1 : GHOST).forEach(id -> roles.put(id, "broker"));
        cluster.withSeveralDirectories(Map.of("log.segment.delete.delay.ms", "500", "log.index.interval.bytes", "100",
            "broker.heartbeat.interval.ms", "1000", "auto.create.topics.enable", "false", "replica.fetch.backoff.ms", "200",
            "metadata.max.idle.interval.ms", "2000", "background.threads", "2", "authorizer.class.name", ""));
        cluster.begin(roles);
        awaitBrokers(roles.size() - 1);
        try (Admin admin = admin()) {
            admin.createTopics(topics.keySet().stream().map(name -> new NewTopic(name, Map.of(0, topics.get(name)))
                .configs(upgrades && name.equals("fixed-tiny") ? Map.of("segment.bytes", "100000") : Map.of())).toList()).all()
                    .get();
        }
        check(ask().path("problems").findParents("node").stream().noneMatch(problem -> problem.path("node").isInt()),
            "no alarm while running brokers create their folders");
        produce(topics.keySet());
        if (upgrades) {
            cluster.stop(GHOST);
            prepareUpgrade();
        }
        for (Way way : Disturbances.FATAL) {
            cluster.run(way.replicas().get(0), "kill this-node");
        }
        for (int broker : List.of(11, 12)) {
            cluster.stop(broker);
            produce(topics.keySet().stream().filter(name -> topics.get(name).size() == 3).toList());
        }
        cluster.stop(13);
        JsonNode problems = ask().path("problems");
        check(problems.isEmpty(), "no alarm after orderly stops " + problems.findValuesAsString("message"));
    }

    private void prepareUpgrade() throws Exception {
        Path script = work.resolveSibling("upgrade");
        product("audit", "--upgrade-to=4.4", "--output=" + script, work.toString());
        List<String> calls = new ArrayList<>();
        for (JsonNode step : new ObjectMapper().readTree(script.resolve("report.json").toFile()).path("plan")) {
            if (step.path("commands").toString().contains("fix.sh")) {
                calls.add("sh " + script.resolve("fix.sh") + " " + step.path("number").asInt());
            }
        }
        check(calls.size() == 2, "segment.bytes and a broker that is gone block the upgrade");
        for (String call : calls) {
            RealCluster.Result done = paste(10, call);
            check(done.code() == 0, "followed: " + done.output().strip());
        }
    }

    private void refusals() throws Exception {
        List<String> ways = new ArrayList<>(Disturbances.REFUSED);
        Collections.shuffle(ways, random);
        for (String way : ways) {
            Disturbances.apply(cluster, 11, "", way);
            JsonNode answer = ask();
            RealCluster.Result start = cluster.tryToRun(11, "$KAFKA/bin/kafka-server-start.sh -daemon $CONFIG");
            check(result(11, answer).equals("REFUSES") && start.code() != 0, "refuses: " + way + ": " + result(11, answer));
            check(about(11, answer.path("problems")).stream().allMatch(problem -> product("explain", start.output())
                .contains("Rule " + problem.path("rule").asString())), "explained: " + start.output().lines()
                    .filter(line -> line.startsWith("Caused by")).findFirst().orElse(""));
            if (start.code() == 0) {
                cluster.stop(11);
            }
            fix(11, answer);
        }
        check(result(11, ask()).equals("STARTS"), "broker 11 starts after its fixes");
        cluster.start(11);
        cluster.start(12);
        awaitBrokers(3);
    }

    private void folders() throws Exception {
        try (Admin admin = admin()) {
            admin.deleteTopics(List.of("deleted", "recreated")).all().get();
            admin.createTopics(List.of(new NewTopic("recreated", Map.of(0, List.of(10, 13))))).all().get();
            admin.alterPartitionReassignments(Map.of(new TopicPartition("moved-away", 0),
                Optional.of(new NewPartitionReassignment(List.of(10))))).all().get();
            admin.electLeaders(ElectionType.UNCLEAN, Set.of(new TopicPartition("unclean", 0),
                new TopicPartition("unclean-idle", 0))).all().get();
        }
        produce(List.of("recreated", "unclean"));
        for (String topic : List.of("advised", "emptied")) {
            acknowledged.put(topic, List.copyOf(Prediction.messages(work.resolve("node12"), topic + "-0").values()));
        }
        follow(10, ask("--topic=advised").path("offline"));
        Disturbances.apply(cluster, 13, "emptied", "rm -r $F");
        Disturbances.apply(cluster, 13, "fixed-torn", "echo torn | tee -a more/cleaner-offset-checkpoint $F/*.log");
        for (Way way : Disturbances.OF_FOLDERS.stream().filter(Way::fixable).toList()) {
            Disturbances.apply(cluster, 13, "fixed-" + way.name(), way.commands());
        }
        fix(13, ask());
        for (Way way : Disturbances.OF_FOLDERS) {
            Disturbances.apply(cluster, 13, way.name(), way.commands());
        }
        JsonNode answer = ask();
        check(result(13, answer).equals("DO_NOT_START"), "broker 13 should not start");
        List<Prediction> predictions = new ArrayList<>();
        for (JsonNode row : answer.path("replicas")) {
            if (!row.path("why").asString().equals("DAMAGED_END")) {
                predictions.add(Prediction.of(row, work.resolve("node" + row.path("broker").asInt())));
            }
        }
        cluster.start(13);
        awaitBrokers(4);
        // What changes comes first: by then, retention and replication have also had their chance at what should stay.
        predictions.sort(Comparator.comparing(one -> one.row().path("atNextStart").asString().matches("KEPT|EMPTY|UNUSED")));
        long deadline = System.currentTimeMillis() + 20_000;
        for (Prediction one : predictions) {
            check(soon(() -> one.cameTrue(work.resolve("node10")), deadline), Stream.of("partition", "broker", "atNextStart",
                "why",
                "lostAtLeast", "lostAtMost").map(field -> one.row().path(field).asString("")).collect(Collectors.joining(" ")));
        }
        for (String commands : afterStart) {
            check(paste(10, commands).code() == 0, "followed: assigned again");
        }
        readable(name -> topics.get(name).get(0) <= 13);
    }

    private void readable(Predicate<String> wanted) throws Exception {
        for (String topic : topics.keySet()) {
            if (topic.matches("fixed-.*|advised") && wanted.test(topic)) {
                check(cluster.consume(topic).equals(acknowledged.get(topic)), "readable after retention: " + topic);
            }
        }
    }

    /** Broker 14 has a partition on each of its disks, and runs once without the second. */
    private void removedDisk() throws Exception {
        cluster.run(14, "echo log.dirs=$DATA >>$CONFIG; mv $DATA/../more " + work.resolveSibling("disk"));
        check(result(14, ask()).equals("DO_NOT_START"), "broker 14 should not start without its disk");
        cluster.start(14);
        awaitBrokers(5);
        cluster.stop(14);
        JsonNode answer = ask();
        check(result(14, answer).equals("DO_NOT_START"), "broker 14 has made an empty folder");
        fix(14, answer);
        cluster.run(14, "mv " + work.resolveSibling("disk") + " $DATA/../more");
        cluster.configure(14);
    }

    private void fatalStarts() throws Exception {
        for (Way way : Disturbances.FATAL) {
            cluster.stop(way.replicas().get(0));
            Disturbances.apply(cluster, way.replicas().get(0), "fixed-" + way.name(), "rm -f $CONFIG.died; " + way.commands());
        }
        JsonNode answer = ask();
        for (int broker : cluster.brokers().stream().filter(id -> id != GHOST).toList()) {
            cluster.run(broker, broker <= 13 ? "kill this-node" : "$KAFKA/bin/kafka-server-start.sh -daemon $CONFIG");
        }
        long deadline = System.currentTimeMillis() + 30_000;
        for (Way way : Disturbances.FATAL) {
            int broker = way.replicas().get(0);
            check(result(broker, answer).equals("REFUSES") && soon(() -> Files.exists(Path.of(cluster.config(broker) + ".died")),
                deadline), "refuses: " + way.name() + ": " + result(broker, answer));
        }
    }

    private void fixedStarts(boolean upgrades) throws Exception {
        JsonNode answer = ask("--stopped");
        for (Way way : Disturbances.FATAL) {
            fix(way.replicas().get(0), answer);
            cluster.configure(way.replicas().get(0));
        }
        cluster.start(1);
        for (int broker = 10; broker < GHOST; broker++) {
            cluster.start(broker);
        }
        awaitBrokers(GHOST - 10);
        // Retention is checked every second.
        Thread.sleep(2500);
        readable(name -> topics.get(name).get(0) != 13);
        if (upgrades) {
            RealCluster.Result raised = paste(10,
                "$KAFKA/bin/kafka-features.sh --bootstrap-server $BROKER upgrade --metadata 4.4");
            check(raised.code() == 0, "upgraded: " + raised.output().strip());
        }
    }
}
