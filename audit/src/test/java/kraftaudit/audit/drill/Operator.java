package kraftaudit.audit.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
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
import kraftaudit.audit.cli.Terminal;
import kraftaudit.audit.fix.MetadataRepair;
import kraftaudit.audit.recover.PrintedPlan;

/** Asks the product without options, and does what its plan says. */
final class Operator {

    private static final Pattern PRODUCT = Pattern.compile("kraft-audit (\\w+) COPIES (.*)");

    private static final int MOST_PLANS = 4;

    private final Machines machines;
    private final Clients clients;
    private final Random random;
    /** Whether the product gets only the archives of {@code collect}, and not the directories. */
    private final boolean collects;
    private final Pod pod;
    private final List<String> done = new ArrayList<>();
    private Path capture;
    private List<String> options = List.of();
    private final List<JsonNode> diagnoses = new ArrayList<>();

    Operator(Machines machines, Clients clients, Random random, Path capture) {
        this.machines = machines;
        this.clients = clients;
        this.random = random;
        this.capture = capture;
        collects = random.nextBoolean();
        pod = new Pod(machines);
    }

    static JsonNode ask(String... arguments) throws IOException {
        return new ObjectMapper().readTree(product(Stream.concat(Stream.of(arguments), Stream.of("--format=json"))));
    }

    static String product(Stream<String> arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        if (CommandLineTool.run(arguments.toArray(String[]::new), new PrintWriter(out), new PrintWriter(err)) > 1) {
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
            if (Files.exists(machines.work().resolve("fix"))) {
                Files.move(machines.work().resolve("fix"), machines.work().resolve("fix-" + plans));
            }
            done.add("|");
            diagnoses.clear();
            capture = machines.capture("again-" + plans);
        }
        return done;
    }

    private Path copies() {
        return collects ? Path.of(capture + "-archives") : capture;
    }

    private void collect() throws IOException {
        done.add("COLLECT");
        for (int node : machines.layout().nodes()) {
            StringWriter err = new StringWriter();
            try (OutputStream out = Files.newOutputStream(Files.createDirectories(copies()).resolve("node" + node + ".tar"))) {
                assertEquals(0, CommandLineTool.run(new String[] {"collect", machines.data(node).toString()}, out,
                    new PrintWriter(err), Terminal.NONE), err::toString);
            }
        }
    }

    /** False if the nodes have to be copied again. */
    private boolean askAndFollow() throws Exception {
        if (collects) {
            collect();
        }
        String[] audit = Stream.concat(Stream.of("audit", copies().toString()), options.stream()).toArray(String[]::new);
        JsonNode answer = ask(audit);
        answer.get("diagnoses").forEach(diagnoses::add);
        Files.writeString(Path.of(capture + ".txt"), product(Stream.of(audit)));
        List<String> actions = answer.get("plan").findValuesAsText("action");
        if (actions.contains("RECOVER_QUORUM")) {
            done.add("RECOVER_QUORUM");
            done.addAll(recover(answer.get("plan").get(actions.indexOf("RECOVER_QUORUM"))));
            return true;
        }
        try {
            for (JsonNode step : answer.get("plan")) {
                done.add(step.get("action").asText());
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
        return true;
    }

    /** False if the step asks for a new plan. */
    private boolean follow(JsonNode step) throws Exception {
        List<Integer> nodes = new ArrayList<>();
        step.get("nodes").forEach(node -> nodes.add(node.asInt()));
        switch (step.get("action").asText()) {
            case "STOP", "KEEP_DOWN" -> {
                for (int node : nodes) {
                    machines.shutDown(node);
                }
            }
            case "START", "START_LAST" -> start(nodes);
            case "WAIT" -> Clients.await("the quorum has a leader",
                () -> clients.admin().describeMetadataQuorum().quorumInfo().get().leaderId() >= 0);
            case "VERIFY" -> verify(nodes, step.get("commands"), this::repair);
            case "CHECK" -> {
                Matcher again = PRODUCT.matcher(step.get("commands").path(0).asText());
                if (again.matches() && again.group(1).equals("plan")) {
                    nameStoppedNodes();
                    return false;
                }
            }
            default -> {
                for (JsonNode command : step.get("commands")) {
                    run(step.get("action").asText(), nodes, command.asText());
                }
            }
        }
        return true;
    }

    private interface Shell {
        void run(int node, String command) throws Exception;
    }

    private void verify(List<Integer> nodes, JsonNode commands, Shell shell) throws Exception {
        String verdict = commands.get(1).asText();
        assertTrue(machines.run(nodes.get(0), "touch verified.txt; " + verdict + " || :").contains("do not start yet"));
        for (int node : nodes) {
            shell.run(node, commands.get(0).asText());
        }
        assertTrue(machines.run(nodes.get(0), verdict + " && rm verified.txt").contains("The repair is complete"));
    }

    /** Runs a command of the plan. An operator who has only the archives runs it in a container. */
    private void repair(int node, String command) throws Exception {
        String filled = command.replace("/path/outside/log-dirs", machines.old().toString());
        machines.run(node, collects ? pod.around(node, filled) : filled);
    }

    /** Kills the repair program in the middle of a step. */
    private void interrupt(int node, String command) throws Exception {
        done.add("KILLED");
        String filled = command.replace("/path/outside/log-dirs", machines.old().toString());
        machines.run(node, pod.killedAtFirstWrite(node, filled));
    }

    /** The operator can see which nodes are down. */
    private void nameStoppedNodes() throws IOException {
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
            product(arguments(product, product.group(2).replace("--output fix", "--output " + machines.work().resolve("fix"))));
        } else if (command.contains("fix.sh")) {
            if (action.equals("FOLLOW_UP")) {
                start(machines.layout().nodes());
                clients.awaitInSync();
            }
            if (action.equals("REPAIR_METADATA") && random.nextInt(3) == 0) {
                done.add("INTERRUPTED");
                machines.startInVain(nodes.get(0), MetadataRepair.BLOCK.replace(".log", ""));
            }
            if (action.equals("REPAIR_METADATA") && collects && random.nextBoolean()) {
                interrupt(nodes.get(nodes.size() - 1), command);
            }
            if (nodes.isEmpty()) {
                machines.run(machines.layout().nodes().get(0), command);
            }
            for (int node : nodes) {
                repair(node, command);
            }
        }
    }

    private Stream<String> arguments(Matcher product, String more) {
        return Stream.concat(Stream.of(product.group(1), copies().toString()), Stream.of(more.split(" ")));
    }

    /** The disks are gone for good, so the operator accepts what may be lost with them. */
    private List<String> recover(JsonNode step) throws Exception {
        Matcher product = PRODUCT.matcher(step.get("commands").get(0).asText());
        assertTrue(product.matches(), step::toString);
        Path output = machines.work().resolve("recovered");
        JsonNode answer = ask(arguments(product, product.group(2).replace("--plan", "--accept-loss --output " + output))
            .toArray(String[]::new));
        answer.get("diagnoses").forEach(diagnoses::add);
        for (PrintedPlan.Step printed : PrintedPlan.read(output.resolve("PLAN.md")).steps()) {
            if (!printed.settings().isEmpty() && !printed.command().isEmpty()) {
                // The last restart only tells the nodes of each other, and no message depends on it.
                continue;
            }
            JsonNode planned = answer.get("plan").get(printed.number() - 1);
            if (planned.get("action").asText().equals("VERIFY")) {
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
        return answer.get("plan").findValuesAsText("action");
    }
}
