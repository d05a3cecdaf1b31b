package kraftaudit.audit.facts.settings;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kraftaudit.audit.cli.InProcess;
import kraftaudit.reader.settings.Release;
import kraftaudit.written.Samples;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Uuid;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * The part of the start campaign that disturbs settings and first starts. The product is asked before each start, without any
 * text log. A node that it says refuses must not come up, a cluster with a diagnosis must not work, and any other must work.
 */
final class FirstStarts {
    private static final String BOTH = "broker,controller";
    private static final String AUTHORIZER = "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    private static final String PLAIN = ".plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule "
        + "required username=\"admin\" password=\"campaign\" user_admin=\"campaign\";";
    private static final String SCRAM = ".scram-sha-256.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule "
        + "required username=\"admin\" password=\"campaign\";";
    private static final String SCRAM_USER = "--add-scram=SCRAM-SHA-256=[name=admin,password=campaign]";

    private final Path jars;
    private final Release release;
    private final Path work;
    private final int port;
    private final String chosen = System.getProperty("only", ".*");
    private int trials;
    private int wrong;

    private interface Disturbance {
        void apply(Trial trial) throws Exception;
    }

    private FirstStarts(String[] args) {
        jars = Path.of(args[0]);
        release = Release.parse(args[1]).orElseThrow();
        work = Path.of(args[2]).toAbsolutePath();
        port = Integer.parseInt(args[3]);
    }

    /** Takes the jars of a release, its number, a folder and the first port. */
    public static void main(String[] args) throws Exception {
        FirstStarts campaign = new FirstStarts(args);
        campaign.secondStarts();
        campaign.directories();
        campaign.security();
        campaign.values();
        campaign.membership();
        System.out.println(args[1] + ": " + campaign.trials + " starts with disturbed settings, " + campaign.wrong + " wrong");
        System.exit(campaign.wrong == 0 ? 0 : 1);
    }

    private void values() throws Exception {
        for (String lines : List.of("num.partitions=2", "log.retention.hours=1 # one", "inter.broker.listener.name=INTERNAL",
            "listeners=CLIENTS://127.0.0.1:70000,BROKERS://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
            "authorizer.class.name=kafka.security.authorizer.AclAuthorizer", AUTHORIZER + "\nsuper.users=ANONYMOUS",
            "metrics.recording.level=FINE", "log.cleaner.min.compaction.lag.ms=9\nlog.cleaner.max.compaction.lag.ms=8",
            "remote.log.storage.system.enable=true", "offsets.topic.replication.factor", "default.replication.factor=3",
            AUTHORIZER, AUTHORIZER + "\nallow.everyone.if.no.acl.found=true")) {
            run(lines.replace('\n', ' '), trial -> trial.formatAll().setAll(lines.split("\n")), BOTH);
        }
    }

    private void directories() throws Exception {
        run("never formatted", trial -> trial.format(1, Trial.CLUSTER).set(2), "controller", "broker");
        run("another cluster id", trial -> trial.format(1, Trial.CLUSTER).format(2, "AnotherClusterId000000"), "controller",
            "broker");
        run("a directory twice", trial -> trial.formatAll().set(1, "log.dirs=" + trial.data(1) + "," + trial.data(1) + "/"),
            BOTH);
        run("lost+found", trial -> Files.createDirectory(trial.formatAll().data(1).resolve("lost+found")), BOTH);
        if (release.isAtLeast(new Release(3, 9))) {
            run("no initial voter", trial -> trial.set(1, "controller.quorum.voters", "controller.quorum.bootstrap.servers="
                + trial.address(1, 0)).formatAll("--no-initial-controllers"), BOTH);
            run("two directories at an old level", trial -> {
                Path more = Files.createDirectories(trial.data(2).resolveSibling("more"));
                runOnce(trial.formatAll("--release-version=3.6"));
                Files.writeString(more.resolve("meta.properties"), "version=1\nnode.id=2\ncluster.id=" + Trial.CLUSTER);
                trial.set(2, "log.dirs=" + trial.data(2) + "," + more);
            }, "controller", "broker");
        }
    }

    private static String[] sasl(String listener, String mechanism, String login, String key) {
        String map = "CLIENTS:PLAINTEXT,BROKERS:PLAINTEXT,CONTROLLER:PLAINTEXT".replace(listener + ":", listener + ":SASL_");
        return new String[] {"listener.security.protocol.map=" + map, "sasl.enabled.mechanisms=" + mechanism,
            "sasl.mechanism." + key + ".protocol=" + mechanism, "listener.name." + listener.toLowerCase() + login};
    }

    private void security() throws Exception {
        String[] scram = sasl("BROKERS", "SCRAM-SHA-256", SCRAM, "inter.broker");
        run("SCRAM between brokers", trial -> trial.setAll(scram).formatAll(SCRAM_USER), BOTH, "broker");
        run("SCRAM without a user", trial -> trial.setAll(scram).formatAll(), BOTH, "broker");
        run("SCRAM between controllers", trial -> trial.setAll(sasl("CONTROLLER", "SCRAM-SHA-256", SCRAM, "controller"))
            .formatAll(SCRAM_USER), BOTH, BOTH);
        run("SASL on the controller only", trial -> trial.set(1, sasl("CONTROLLER", "PLAIN", PLAIN, "controller")).formatAll(),
            "controller", "broker");
        run("SASL on one broker only", trial -> trial.set(1, sasl("BROKERS", "PLAIN", PLAIN, "inter.broker")).formatAll(), BOTH,
            "broker");
        run("another listener between brokers", trial -> trial.set(2, "listeners=CLIENTS://" + trial.address(2, 1),
            "inter.broker.listener.name=CLIENTS").formatAll(), BOTH, "broker");
        run("two voters with super users", trial -> trial.setAll(AUTHORIZER, "super.users=User:ANONYMOUS").formatAll(), BOTH,
            BOTH);
        run("two voters without super users", trial -> trial.setAll(AUTHORIZER, "allow.everyone.if.no.acl.found=true")
            .formatAll(), BOTH, BOTH);
    }

    private void membership() throws Exception {
        run("one address for two brokers", trial -> trial.formatAll().setAll("advertised.listeners=CLIENTS://"
            + trial.address(1, 1) + ",BROKERS://" + trial.address(1, 2)), BOTH, "broker");
        if (!release.isAtLeast(new Release(3, 9))) {
            return;
        }
        run("two of three voters without their role", trial -> {
            runDynamic(trial);
            for (int node : List.of(2, 3)) {
                trial.set(node, "process.roles=broker", "listeners=" + ofBroker(trial, node));
            }
        }, BOTH, BOTH, BOTH);
        run("two of three voters on new ports", trial -> move(leaveBehind(runDynamic(trial), 2, 3), 2, 3), BOTH,
            "controller", "controller");
        run("all voters on new ports", trial -> move(runDynamic(trial), 1, 2, 3), BOTH, "controller", "controller");
    }

    private static String ofBroker(Trial trial, int node) {
        return "CLIENTS://" + trial.address(node, 1) + ",BROKERS://" + trial.address(node, 2);
    }

    private static Trial runDynamic(Trial trial) throws Exception {
        List<String> voters = List.of(1, 2, 3).stream()
            .map(node -> node + "@" + trial.address(node, 0) + ":" + new Uuid(7, node)).toList();
        runOnce(trial.setAll("controller.quorum.voters", "controller.quorum.bootstrap.servers=" + trial.address(1, 0))
            .formatAll("--initial-controllers=" + String.join(",", voters)));
        return trial;
    }

    /** Gives some controllers shorter logs than the remaining one, which an ordinary shutdown also often does. */
    private static Trial leaveBehind(Trial trial, int... nodes) throws Exception {
        Path aside = trial.folder().resolveSibling(trial.folder().getFileName() + "-aside");
        for (int node : nodes) {
            Samples.copy(trial.data(node), aside.resolve("older" + node));
        }
        runOnce(trial);
        for (int node : nodes) {
            Files.move(trial.data(node), aside.resolve("newer" + node));
            Files.move(aside.resolve("older" + node), trial.data(node));
        }
        return trial;
    }

    /** Node 1 is the only broker. All nodes are told the new addresses. */
    private static void move(Trial trial, int... nodes) throws IOException {
        List<String> addresses = new ArrayList<>(List.of(trial.address(1, 0), trial.address(2, 0), trial.address(3, 0)));
        for (int node : nodes) {
            addresses.set(node - 1, trial.address(node + 3, 0));
            trial.set(node, "listeners=CONTROLLER://" + addresses.get(node - 1) + (node == 1 ? "," + ofBroker(trial, 1) : ""));
        }
        trial.setAll("controller.quorum.bootstrap.servers=" + String.join(",", addresses));
    }

    private static void runOnce(Trial trial) throws Exception {
        if (!trial.start().isEmpty() || !trial.works()) {
            throw new IllegalStateException("the sound cluster in " + trial.folder() + " does not work");
        }
        trial.stop();
    }

    private void secondStarts() throws Exception {
        if (release.isAtLeast(new Release(3, 7))) {
            run("a cloned disk", trial -> {
                runOnce(trial.formatAll());
                Path meta = trial.data(2).resolve("meta.properties");
                Files.writeString(meta, Files.readString(trial.data(1).resolve("meta.properties")).replace("node.id=1",
                    "node.id=2"));
            }, BOTH, "broker");
            promotedFuture(false);
            promotedFuture(true);
        }
        minIsrAboveReplicas();
    }

    private void run(String name, Disturbance disturbance, String... roles) throws Exception {
        if (!name.matches(chosen)) {
            return;
        }
        try (Trial trial = trial(roles)) {
            disturbance.apply(trial);
            JsonNode answer = ask(trial, "partitions");
            List<Integer> refusing = new ArrayList<>();
            answer.findParents("atNextStart").stream().filter(node -> node.path("atNextStart").asString().equals("REFUSES"))
                .forEach(node -> refusing.add(node.path("node").asInt()));
            List<String> diagnoses = aboutStarts(ask(trial, "audit"));
            List<Integer> failed = trial.start();
            boolean works = failed.isEmpty() && trial.works();
            judge(failed.containsAll(refusing) && works == diagnoses.isEmpty(), name + ": " + (works ? "works" : "fails") + " "
                + failed + "; predicted " + refusing + " " + diagnoses);
        }
    }

    /** Kafka replaces the current folder with the shorter one, unless the plan is followed. */
    private void promotedFuture(boolean followed) throws Exception {
        if (!"future".matches(chosen)) {
            return;
        }
        try (Trial trial = trial(BOTH)) {
            Path more = trial.data(1).resolveSibling("more");
            trial.set(1, "log.dirs=" + trial.data(1) + "," + more).formatAll().start();
            trial.create(new NewTopic("moved", 1, (short) 1));
            trial.produce("moved", 10);
            // The broker reports the directory of a new partition in the background.
            Thread.sleep(3000);
            trial.stop();
            Path home = Files.exists(more.resolve("moved-0")) ? more : trial.data(1);
            Path current = Files.move(home.resolve("moved-0"), (home == more ? trial.data(1) : more).resolve("moved-0"));
            Path future = Files.createDirectory(home.resolve("moved-0." + "0123456789abcdef".repeat(2) + "-future"));
            Files.copy(current.resolve("partition.metadata"), future.resolve("partition.metadata"));
            byte[] segment = Files.readAllBytes(current.resolve("00000000000000000000.log"));
            Files.write(future.resolve("00000000000000000000.log"), Arrays.copyOf(segment, segment.length / 2));
            List<String> diagnoses = aboutStarts(ask(trial, "audit"));
            boolean repaired = !followed || followScript(trial);
            boolean kept = trial.start().isEmpty() && trial.consume("moved", 10);
            judge(repaired && kept == followed && diagnoses.toString().contains("*-future"), "a short future folder, "
                + (followed ? "with" : "without") + " the plan: messages " + (kept ? "kept" : "lost") + "; " + diagnoses);
        }
    }

    private boolean followScript(Trial trial) throws IOException, InterruptedException {
        Path script = trial.folder().resolveSibling(trial.folder().getFileName() + "-fix");
        Path machine = Files.createDirectories(script.resolveSibling("machine"));
        // Other Kafka processes on this machine stand for other machines.
        Files.writeString(machine.resolve("ps"), "#!/bin/sh\n").toFile().setExecutable(true);
        for (JsonNode step : ask(trial, "partitions", "--output=" + script).path("plan")) {
            if (step.path("action").asString().equals("REPAIR_FILES")) {
                ProcessBuilder fix = new ProcessBuilder("sh", script.resolve("fix.sh").toString(), step.path("number")
                    .asString());
                fix.environment().putAll(Map.of("OLD", script + "-old", "PATH", machine + ":" + System.getenv("PATH")));
                return fix.inheritIO().start().waitFor() == 0;
            }
        }
        return false;
    }

    private void minIsrAboveReplicas() throws Exception {
        if (!"min ISR".matches(chosen)) {
            return;
        }
        try (Trial trial = trial(BOTH)) {
            trial.formatAll().start();
            trial.create(new NewTopic("strict", 1, (short) 1).configs(Map.of("min.insync.replicas", "2")));
            boolean writes = trial.produce("strict", 1);
            boolean named = answer(trial.folder().toString(), "audit").toString().contains("below min ISR");
            judge(writes != named, "min ISR above the replicas: " + (writes ? "writes" : "refuses") + "; named " + named);
        }
    }

    private Trial trial(String... roles) {
        trials++;
        return new Trial(jars, work.resolve("trial" + trials), port, roles);
    }

    private void judge(boolean right, String what) {
        wrong += right ? 0 : 1;
        System.out.println((right ? "ok     " : "WRONG  ") + what);
    }

    private static List<String> aboutStarts(JsonNode audit) {
        List<String> summaries = new ArrayList<>();
        for (JsonNode diagnosis : audit.path("diagnoses")) {
            if (diagnosis.path("rules").toString().contains("\"N")) {
                summaries.add(diagnosis.path("summary").asString());
            }
        }
        return summaries;
    }

    private static JsonNode ask(Trial trial, String... command) throws IOException {
        String[] stopped = Stream.concat(Stream.of(command), Stream.of("--stopped")).toArray(String[]::new);
        return answer(trial.folder().toString(), stopped);
    }

    private static JsonNode answer(String capture, String... command) throws IOException {
        StringWriter out = new StringWriter();
        InProcess.run(Stream.concat(Stream.of(command), Stream.of("--format=json", capture)).toArray(String[]::new),
            new PrintWriter(out, true), new PrintWriter(System.err, true));
        return new ObjectMapper().readTree(out.toString());
    }
}
