package kraftaudit.audit.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.audit.cli.CommandLineTool;
import kraftaudit.audit.cli.InProcess;
import kraftaudit.audit.cli.Terminal;
import kraftaudit.audit.drill.Scenario.Mishap;
import kraftaudit.audit.output.recover.PrintedPlan;
import kraftaudit.audit.remedy.fix.MetadataRepair;
import kraftaudit.audit.screen.CampaignScreens;
import org.apache.kafka.common.TopicPartition;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Asks the product without options, and does what its plan says. */
final class Operator {
    /** Whether the product also gets the folders of {@code collect --into}, from before the disaster and after it. */
    static final boolean HAS_COLLECTORS = System.getenv("COLLECTED") != null;

    private static final Pattern PRODUCT = Pattern.compile("kraft-audit (\\w+) COPIES (.*)");

    private static final int MOST_PLANS = 4;

    private final Machines machines;
    private final Clients clients;
    private final Random random;
    /** Whether the product gets only the archives of {@code collect}, and not the directories. */
    private final boolean collects;
    private final boolean withSettings;
    private final Pod pod;
    private Mishap mishap;
    /** The steps of the last plan that run its script on nodes. */
    private final List<JsonNode> scripted = new ArrayList<>();
    private boolean looksForHanging;
    private boolean finishedPlanLooksForHanging;
    private List<String> choices = List.of();
    private final List<String> done = new ArrayList<>();
    private Path capture;
    private List<String> options = List.of();
    private final List<JsonNode> diagnoses = new ArrayList<>();

    Operator(Machines machines, Clients clients, Random random, Path capture, Mishap mishap) {
        this.machines = machines;
        this.clients = clients;
        this.random = random;
        this.capture = capture;
        this.mishap = mishap;
        collects = random.nextBoolean();
        withSettings = !collects || random.nextInt(3) == 0;
        pod = new Pod(machines);
    }

    static JsonNode ask(String... arguments) throws IOException {
        CampaignScreens.check(List.of(arguments));
        return new ObjectMapper().readTree(product(Stream.concat(Stream.of(arguments), Stream.of("--format=json"))));
    }

    static String product(Stream<String> arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        if (InProcess.run(arguments.toArray(String[]::new), new PrintWriter(out), new PrintWriter(err)) > 1) {
            throw new IllegalStateException("the product failed: " + err);
        }
        return out.toString();
    }

    /** Those of every answer that the operator has read. */
    List<JsonNode> diagnoses() {
        return diagnoses;
    }

    /** The copies that the plan was made from. */
    Path capture() {
        return capture;
    }

    /** Returns what was done. A hold, or a node that has gone on since it was copied, calls for new copies and a new plan. */
    List<String> followPlan() throws Exception {
        for (int plans = 1; !askAndFollow(); plans++) {
            if (plans == MOST_PLANS) {
                throw new IllegalStateException("the plans do not end: " + done);
            }
            // The folder of an unfinished repair stays, and the next plan has to find another name.
            boolean isUnfinished = done.lastIndexOf("MISHAP") > done.lastIndexOf("SHUT_DOWN");
            if (Files.exists(machines.work().resolve("fix")) && !isUnfinished) {
                Files.move(machines.work().resolve("fix"), machines.work().resolve("unused-" + plans));
            }
            done.add("|");
            diagnoses.clear();
            capture = machines.capture(capture.getFileName() + "-again");
        }
        return done;
    }

    private Path copies() {
        return collects ? Path.of(capture + "-archives") : capture;
    }

    private Stream<String> input() {
        Stream<Path> evidence = HAS_COLLECTORS ? Stream.of(machines.work().resolve("evidence")) : Stream.empty();
        return Stream.concat(Stream.of(copies()), evidence).map(Path::toString);
    }

    static void runCollectors(Machines machines) {
        for (int node : machines.layout().controllers()) {
            if (Files.isDirectory(machines.data(node).resolve("__cluster_metadata-0"))) {
                product(Stream.of("collect", "--into", machines.work().resolve("evidence/node" + node).toString(),
                    machines.data(node).toString()));
            }
        }
    }

    private void collect() throws IOException {
        done.add(withSettings ? "COLLECT" : "COLLECT_WITHOUT_SETTINGS");
        for (int node : machines.layout().nodes()) {
            StringWriter err = new StringWriter();
            try (OutputStream out = Files.newOutputStream(Files.createDirectories(copies()).resolve("node" + node + ".tar"))) {
                Stream<Path> files = Stream.concat(machines.disks(node).stream(),
                    withSettings ? Stream.of(machines.config(node)) : Stream.empty());
                String[] collect = Stream.concat(Stream.of("collect"), files.map(Path::toString)).toArray(String[]::new);
                assertEquals(0, CommandLineTool.run(collect, out, new PrintWriter(err), Terminal.NONE), err::toString);
            }
        }
    }

    /** False if the nodes have to be copied again. */
    private boolean askAndFollow() throws Exception {
        if (collects) {
            collect();
        }
        if (HAS_COLLECTORS) {
            runCollectors(machines);
        }
        String[] audit = Stream.of(Stream.of("audit"), input(), options.stream()).flatMap(part -> part).toArray(String[]::new);
        JsonNode answer = ask(audit);
        answer.get("diagnoses").forEach(diagnoses::add);
        Files.writeString(Path.of(capture + ".txt"), product(Stream.of(audit)));
        notePlan(answer);
        List<String> actions = answer.get("plan").findValuesAsString("action");
        if (actions.contains("RECOVER_QUORUM")) {
            done.add("RECOVER_QUORUM");
            done.addAll(recover(answer.get("plan").get(actions.indexOf("RECOVER_QUORUM"))));
            return true;
        }
        try {
            for (JsonNode step : answer.get("plan")) {
                done.add(step.get("action").asString());
                if (!follow(step)) {
                    return false;
                }
            }
        } catch (IllegalStateException stopped) {
            if (stopped.getMessage().contains("copy the nodes again and repeat the audit")) {
                return false;
            }
            throw stopped;
        }
        if (actions.contains("HOLD")) {
            throw new IllegalStateException("the plan leaves the cluster down: " + answer.get("plan"));
        }
        return !shutsDownForNextPlan(answer.get("plan"));
    }

    /** A follow-up can ask for a new plan, to be made while one broker is stopped. */
    private boolean shutsDownForNextPlan(JsonNode plan) throws Exception {
        for (JsonNode step : plan) {
            if (step.get("action").asString().equals("FOLLOW_UP") && step.get("text").asString().contains("new copies with")) {
                done.add("SHUT_DOWN");
                start(machines.layout().nodes());
                clients.awaitInSync();
                machines.shutDown(step.get("nodes").get(0).asInt());
                nameStoppedNodes();
                finishedPlanLooksForHanging = looksForHanging;
                return true;
            }
        }
        return false;
    }

    private void notePlan(JsonNode answer) {
        looksForHanging = finishedPlanLooksForHanging || answer.get("plan").toString().contains("find-hanging");
        choices = answer.get("plan").findValuesAsString("text").stream().filter(text -> text.contains("--accept-loss")).toList();
        scripted.clear();
        answer.get("plan").forEach(step -> {
            if (!step.get("nodes").isEmpty() && step.get("commands").path(0).asString().contains("fix.sh")) {
                scripted.add(step);
            }
        });
    }

    boolean wasOfferedChoice(String partition) {
        return choices.stream().anyMatch(text -> text.contains(" " + partition + " "));
    }

    /** Whether the steps of the last plan refuse on every controller that they name. */
    boolean refusesOldPlan() throws Exception {
        for (JsonNode step : scripted) {
            for (JsonNode node : step.get("nodes")) {
                if (machines.layout().controllers().contains(node.asInt()) && !step.get("action").asString().equals("SAVE")) {
                    String command = filled(step.get("commands").get(0).asString());
                    if (!machines.run(node.asInt(), command + " || :").contains("STOPPED")) {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    /** If the plan says so. The drill does not wait the 15 minutes after which the tool lists a transaction by default. */
    void endHangingTransactions() throws Exception {
        String tool = "$KAFKA/bin/kafka-transactions.sh --bootstrap-server $BROKER ";
        for (int broker : looksForHanging ? machines.layout().brokers() : List.<Integer>of()) {
            String table = machines.run(broker, tool + "find-hanging --max-transaction-timeout 0 --broker-id " + broker);
            for (String[] row : table.lines().map(line -> line.split("\\s+")).filter(cells -> cells.length > 5
                && cells[1].matches("[0-9]+")).toList()) {
                machines.run(broker, tool + "abort --topic " + row[0] + " --partition " + row[1] + " --start-offset " + row[5]);
            }
        }
    }

    /** What the same step advises if consumers still get nothing. No producer has begun a transaction since the crash. */
    void endOpenTransactions() throws Exception {
        String tool = "$KAFKA/bin/kafka-transactions.sh --bootstrap-server $BROKER ";
        int broker = machines.layout().brokers().get(0);
        for (TopicPartition partition : looksForHanging ? Clients.partitions() : List.<TopicPartition>of()) {
            String which = " --topic " + partition.topic() + " --partition " + partition.partition();
            for (String[] row : machines.run(broker, tool + "describe-producers" + which).lines().map(line -> line.split("\\s+"))
                .filter(cells -> cells.length > 5 && cells[5].matches("[0-9]+")).toList()) {
                machines.run(broker, tool + "abort" + which + " --start-offset " + row[5]);
            }
        }
    }

    /** Repairs only some of the nodes, and then asks for a new plan. */
    private void suffer(List<Integer> nodes, String command) throws Exception {
        done.add("MISHAP");
        List<Integer> controllers = nodes.stream().filter(machines.layout().controllers()::contains).toList();
        for (int node : controllers.subList(0, mishap == Mishap.PLAN_LOST ? 2 : 1)) {
            // Without the other nodes' folders in sight, as on a machine of its own.
            machines.run(node, pod.around(node, filled(command)));
        }
        if (mishap == Mishap.OTHERS_START) {
            if (random.nextBoolean()) {
                done.add("UNBLOCKED_BY_HAND");
                Files.delete(machines.data(controllers.get(0)).resolve("__cluster_metadata-0").resolve(MetadataRepair.BLOCK));
            }
            List<Integer> others = machines.layout().nodes().stream().filter(node -> !node.equals(controllers.get(0))).toList();
            // They have to come up, and with a clean-shutdown file beside a torn log, Kafka would halt instead.
            for (Path disk : others.stream().flatMap(node -> machines.disks(node).stream()).toList()) {
                Files.deleteIfExists(disk.resolve(".kafka_cleanshutdown"));
            }
            start(others);
            Clients.await("the others run", () -> clients.admin().describeCluster().nodes().get().size() >= 2);
            Thread.sleep(20_000);
        }
        mishap = Mishap.NONE;
    }

    private String filled(String command) {
        return command.replace("/path/outside/log-dirs", machines.old().toString());
    }

    /** False if the step asks for a new plan. */
    private boolean follow(JsonNode step) throws Exception {
        List<Integer> nodes = new ArrayList<>();
        step.get("nodes").forEach(node -> nodes.add(node.asInt()));
        if (step.get("action").asString().equals("REPAIR_METADATA")
            && (mishap == Mishap.OTHERS_START || mishap == Mishap.PLAN_LOST)) {
            suffer(nodes, step.get("commands").get(0).asString());
            return false;
        }
        switch (step.get("action").asString()) {
            case "STOP", "KEEP_DOWN" -> {
                for (int node : nodes) {
                    machines.shutDown(node);
                }
            }
            case "START", "START_LAST" -> start(nodes);
            case "REPAIR_IN_TURN" -> throw new IllegalStateException("the repair has damaged controllers: " + step);
            case "WAIT" -> Clients.await("the quorum has a leader",
                () -> clients.admin().describeMetadataQuorum().quorumInfo().get().leaderId() >= 0);
            case "VERIFY" -> verify(nodes, step.get("commands"), this::repair);
            case "CHECK" -> {
                Matcher again = PRODUCT.matcher(step.get("commands").path(0).asString());
                if (again.matches() && again.group(1).equals("plan")) {
                    nameStoppedNodes();
                    return false;
                }
            }
            default -> {
                for (JsonNode command : step.get("commands")) {
                    run(step.get("action").asString(), nodes, command.asString());
                }
            }
        }
        return true;
    }

    private interface Shell {
        void run(int node, String command) throws Exception;
    }

    private void verify(List<Integer> nodes, JsonNode commands, Shell shell) throws Exception {
        String verdict = commands.get(commands.size() - 1).asString();
        int any = machines.layout().nodes().get(0);
        assertTrue(machines.run(any, verdict.replace("verified.txt", "/dev/null") + " || :").contains("do not start yet"));
        for (int node : nodes) {
            shell.run(node, commands.get(0).asString());
        }
        assertTrue(machines.run(any, verdict).contains("The repair is complete"));
    }

    /** Runs a command of the plan. An operator who has only the archives runs it in a container. */
    private void repair(int node, String command) throws Exception {
        machines.run(node, collects ? pod.around(node, filled(command)) : filled(command));
    }

    /** Kills the repair program in the middle of a step. */
    private void interrupt(int node, String command) throws Exception {
        done.add("KILLED");
        machines.run(node, pod.killedAtFirstWrite(node, filled(command)));
    }

    /** The operator can see which nodes are down. */
    void nameStoppedNodes() throws IOException {
        List<String> stopped = new ArrayList<>();
        for (int node : machines.layout().nodes()) {
            if (!machines.isRunning(node)) {
                stopped.add(Integer.toString(node));
            }
        }
        options = List.of("--stopped=" + String.join(",", stopped));
    }

    /** In an order of the seed's choice, and far enough apart for that order to count. Containers start all at once. */
    void start(List<Integer> nodes) throws Exception {
        List<Integer> order = new ArrayList<>(nodes);
        Collections.shuffle(order, random);
        for (int node : order) {
            if (!machines.isRunning(node)) {
                machines.start(node);
                Thread.sleep(collects ? 0 : random.nextInt(5000));
            }
        }
    }

    private void run(String action, List<Integer> nodes, String command) throws Exception {
        Matcher product = PRODUCT.matcher(command);
        if (product.matches()) {
            product(arguments(product, product.group(2).replace("--output ", "--output " + machines.work() + "/")));
        } else if (command.contains("fix.sh")) {
            if (action.equals("FOLLOW_UP")) {
                start(machines.layout().nodes());
                clients.awaitInSync();
            }
            if (action.equals("RELEASE_CONTROLLERS") && random.nextInt(3) == 0) {
                done.add("INTERRUPTED");
                machines.startInVain(nodes.get(0), MetadataRepair.BLOCK.replace(".log", ""));
            }
            if (action.equals("REPAIR_METADATA") && collects && random.nextBoolean()) {
                interrupt(nodes.get(0), command);
            }
            if (nodes.isEmpty()) {
                machines.run(machines.layout().nodes().get(0), command);
            }
            List<Integer> order = new ArrayList<>(nodes);
            Collections.shuffle(order, random);
            for (int node : order) {
                repair(node, command);
            }
        }
    }

    private Stream<String> arguments(Matcher product, String more) {
        return Stream.of(Stream.of(product.group(1)), input(), Stream.of(more.split(" "))).flatMap(part -> part);
    }

    /** The disks are gone for good, so the operator accepts what may be lost with them. */
    private List<String> recover(JsonNode step) throws Exception {
        Matcher product = PRODUCT.matcher(step.get("commands").get(0).asString());
        assertTrue(product.matches(), step::toString);
        Path output = machines.work().resolve("recovered");
        JsonNode answer = ask(arguments(product, product.group(2).replace("--plan", "--accept-loss --output " + output))
            .toArray(String[]::new));
        answer.get("diagnoses").forEach(diagnoses::add);
        notePlan(answer);
        for (PrintedPlan.Step printed : PrintedPlan.read(output.resolve("PLAN.md")).steps()) {
            if (!printed.settings().isEmpty() && !printed.command().isEmpty()) {
                // The last restart only tells the nodes of each other, and no message depends on it.
                continue;
            }
            JsonNode planned = answer.get("plan").get(printed.number() - 1);
            if (planned.get("action").asString().equals("VERIFY")) {
                verify(printed.nodes(), planned.get("commands"), machines::run);
                continue;
            }
            for (int node : printed.nodes()) {
                Properties settings = machines.settings(node);
                PrintedPlan.apply(printed, settings);
                machines.write(node, settings);
                machines.run(node, printed.command());
            }
        }
        return answer.get("plan").findValuesAsString("action");
    }
}
