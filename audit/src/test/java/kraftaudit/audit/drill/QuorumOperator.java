package kraftaudit.audit.drill;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.drill.VoterJob.Hazard;
import kraftaudit.audit.screen.CampaignScreens;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Copies the nodes, asks the product, and runs exactly the commands that it prints. Knows which machines run and which are gone.
 */
final class QuorumOperator {
    private static final Pattern PRODUCT = Pattern.compile("kraft-audit (\\w+) COPIES ?(.*)");
    private static final Pattern VOTERS = Pattern.compile("its (?:only voter is|voters are exactly) (.*?), and [a-z]");
    private static final Pattern JOINED = Pattern.compile("auto-join has made \\w+ ([0-9]+)");
    private static final Pattern NOT_FETCHING = Pattern.compile("Also check that (.*?) no longer fetching");
    private static final Pattern NO_AUTO_JOIN = Pattern.compile("auto.join.enable is off on (.*?), because");
    private static final Pattern BOOTSTRAP = Pattern.compile("running process has (.*?) among its bootstrap servers");
    private static final Pattern COPIED_AS = Pattern.compile("copied as node([0-9]+)/");
    private static final Pattern LOGGED = Pattern.compile("server.log also has to say \"([^\"]+)");
    private static final Pattern LOG_END = Pattern.compile("LogEndOffset is above ([0-9]+)");
    /** Plans ask for new copies, or for more information, no more often than this. */
    private static final int MOST_QUESTIONS = 4;

    /** Longer than a broker's session, and than a leader waits for its majority. */
    private static final long SLOW_STEP_MS = 20_000;
    private final QuorumMachines machines;
    private final QuorumView view;
    private final List<Integer> wanted;
    private final List<String> done = new ArrayList<>();
    /** The nodes that a failed check has asked about. */
    private final Set<Integer> missed = new TreeSet<>();
    private final CommitPauses pauses = new CommitPauses();
    private Hazard hazard = Hazard.NONE;
    private boolean saysWhoIsDown;
    private boolean namesVoters;
    private Path copies;
    private int captures;
    private Optional<Copying> firstCopying = Optional.empty();
    private boolean wantsDynamic;
    private boolean wasRefused;

    QuorumOperator(QuorumMachines machines, List<Integer> wanted, boolean saysWhoIsDown) {
        this.machines = machines;
        this.wanted = wanted;
        this.saysWhoIsDown = saysWhoIsDown;
        view = new QuorumView(machines);
    }

    List<String> done() {
        return done;
    }

    CommitPauses pauses() {
        return pauses;
    }

    void beginWith(Copying copying, boolean dynamic, Hazard ofJob) {
        hazard = ofJob;
        firstCopying = Optional.of(copying);
        wantsDynamic = dynamic;
    }

    /** Whether the last plan for the wanted voters was a refusal. */
    boolean wasRefused() {
        return wasRefused;
    }

    /** The environment variable PRODUCT can name the launcher of another build. */
    private String product(String command, String options) throws Exception {
        String line = (command + " " + copies + " " + options).strip();
        if (System.getenv("PRODUCT") != null) {
            return machines.run(machines.present().get(0), "\"$PRODUCT\" " + line + " 2>/dev/null || [ $? = 1 ]");
        }
        return Operator.product(Stream.of(line.replace("'", "").split(" +")));
    }

    /** Takes new copies, and keeps the text of the answer beside them. */
    JsonNode ask(String command, String options) throws Exception {
        String name = "copies-" + ++captures;
        copies = captures == 1 && firstCopying.isPresent() ? firstCopying.get().take(machines, name) : machines.capture(name);
        Stream<Integer> gone = missed.stream().filter(node -> !machines.present().contains(node));
        String down = Stream.concat(machines.present().stream(), gone)
            .filter(node -> node != QuorumMachines.TWIN && !machines.isRunning(node))
            .map(String::valueOf).collect(Collectors.joining(","));
        String all = options;
        if (saysWhoIsDown) {
            all += down.isEmpty() ? " --running" : " --stopped=" + down;
        }
        CampaignScreens.check(List.of((command + " " + copies + " " + all).split(" +")));
        Files.writeString(Path.of(copies + ".txt"), command + " " + all + "\n" + product(command, all));
        return new ObjectMapper().readTree(product(command, all + " --format=json"));
    }

    String lastScreen() throws IOException {
        return Files.readString(Path.of(copies + ".txt"));
    }

    /** Follows a plan to its end: that of the audit, or that for the wanted voters. */
    void followPlan(boolean toWanted) throws Exception {
        namesVoters = toWanted;
        for (int questions = 0; questions < MOST_QUESTIONS; questions++) {
            done.add(namesVoters ? "| plan:" : "| audit:");
            String voters = wanted.stream()
                .map(id -> id + (machines.present().contains(id) ? "" : "=" + machines.controllerListeners(id)))
                .collect(Collectors.joining(","));
            JsonNode answer = namesVoters ? ask("plan", "--voters " + voters + (wantsDynamic ? " --dynamic" : ""))
                : ask("audit", "");
            if (namesVoters) {
                wasRefused = answer.at("/plan/0/action").asString().equals("HOLD");
            }
            if (follow(answer, false)) {
                return;
            }
        }
        throw new IllegalStateException("the plans do not end");
    }

    /** Follows the audit up to the choice that it offers, and then the plan that keeps the side of a copy. */
    void chooseSide(String copy) throws Exception {
        done.add("| audit:");
        JsonNode audit = ask("audit", "");
        if (audit.get("plan").findValues("commands").stream().flatMap(JsonNode::valueStream)
            .noneMatch(command -> command.asString().equals("kraft-audit plan COPIES --from=" + copy))) {
            throw new IllegalStateException("the audit does not offer the side of " + copy);
        }
        follow(audit, false);
        done.add("| plan:");
        if (!follow(ask("plan", "--from=" + copy), false)) {
            throw new IllegalStateException("the plan for the side of " + copy + " does not end");
        }
    }

    /** False if a step says to ask again. */
    private boolean follow(JsonNode answer, boolean recovering) throws Exception {
        boolean isHeld = false;
        for (JsonNode step : answer.get("plan")) {
            List<Integer> nodes = new ArrayList<>();
            step.get("nodes").forEach(node -> nodes.add(node.asInt()));
            List<String> commands = new ArrayList<>();
            step.get("commands").forEach(command -> commands.add(command.asString()));
            String action = step.get("action").asString();
            String text = step.get("text").asString();
            done.add(action + nodes.toString().replace(" ", "").replace("[]", ""));
            if (text.contains("take new copies, and") || text.contains("If Kafka has run since you copied")) {
                copies = machines.capture("copies-" + ++captures);
            }
            if (action.equals("RECOVER_QUORUM")) {
                return recover(commands.get(0));
            }
            isHeld |= action.equals("HOLD") && !recovering;
            if (recovering) {
                ofRecovery(action, nodes, text, commands);
            } else if (!confirms(nodes, text)) {
                return false;
            } else {
                pauses.beginStep(text);
                if (hazard == Hazard.DEAD_BOOTSTRAP && text.contains("Create server.properties")) {
                    Thread.sleep(SLOW_STEP_MS);
                }
                carryOut(action, nodes, text, commands);
            }
        }
        if (isHeld) {
            saysWhoIsDown = true;
            namesVoters = false;
        }
        return !isHeld;
    }

    private static List<Integer> named(Pattern sentence, String text) {
        return sentence.matcher(text).results().flatMap(found -> SettingsEditor.ids(found.group(1)).stream()).toList();
    }

    private boolean confirms(List<Integer> nodes, String text) throws IOException {
        boolean hasAutoJoin = named(NO_AUTO_JOIN, text).stream()
            .anyMatch(node -> "true".equals(machines.settings(node).get("controller.quorum.auto.join.enable")));
        boolean isDown = text.contains("for all nodes that are down, to learn whether") && !machines.running().containsAll(nodes);
        if (hasAutoJoin || isDown || named(NOT_FETCHING, text).stream().anyMatch(node -> view.following().contains(node))) {
            saysWhoIsDown = true;
            return false;
        }
        for (int controller : named(BOOTSTRAP, text)) {
            for (int node : nodes) {
                if (Stream.of("CONTROLLER", "SECOND").flatMap(name -> machines.address(controller, name).stream())
                    .noneMatch(view.startedWith(node)::contains)) {
                    return false;
                }
            }
        }
        if (text.contains("metadata log is still there") && !machines.present().containsAll(nodes)) {
            namesVoters = true;
            return false;
        }
        if (text.startsWith("Check that the quorum has a leader") && !view.catchUp(nodes, 20)) {
            saysWhoIsDown = true;
            missed.addAll(nodes);
            namesVoters |= !machines.present().containsAll(nodes);
            return false;
        }
        boolean asksWhoRuns = text.matches(".*(Kafka is running|controllers are running).*");
        if (asksWhoRuns && !saysWhoIsDown && !machines.running().equals(machines.present())) {
            saysWhoIsDown = true;
            return false;
        }
        return true;
    }

    private void carryOut(String action, List<Integer> nodes, String text, List<String> commands) throws Exception {
        Matcher twin = COPIED_AS.matcher(text);
        if (twin.find()) {
            machines.retire(Integer.parseInt(twin.group(1)), true);
        }
        for (int node : nodes) {
            if (text.contains("out of later audits") && !wanted.contains(node) && machines.present().contains(node)) {
                machines.retire(node, true);
            }
        }
        if (action.equals("WAIT") && !awaits(nodes, text)) {
            throw new IllegalStateException("waited in vain: " + text);
        }
        if (nodes.isEmpty() || List.of("CHECK", "WAIT", "WRITE_SCRIPT").contains(action)) {
            run(machines.present().get(0), commands);
            return;
        }
        boolean rolls = text.contains("the current leader last");
        int leader = rolls ? view.quorum(machines.present()).map(info -> info.leaderId()).orElse(-1) : -1;
        for (int node : nodes.stream().sorted(Comparator.comparing(id -> id == leader)).toList()) {
            if (action.equals("CHANGE_SETTING")) {
                new SettingsEditor(machines).edit(node, text, commands);
            } else if (machines.present().contains(node)) {
                onMachine(action, node, commands);
            }
            if (text.contains("Go on when its replicas are back in sync") && !isBack(node)) {
                throw new IllegalStateException("waited in vain: " + text);
            }
        }
    }

    private boolean isBack(int node) {
        return view.catchUp(List.of(node), QuorumView.PATIENCE_SECONDS) && (!machines.withRole("broker").contains(node)
            || QuorumView.within(QuorumView.PATIENCE_SECONDS, () -> view.registered().isInSync(node)));
    }

    private boolean hasVoters(String text) {
        List<Integer> exactly = named(VOTERS, text);
        List<Integer> joined = named(JOINED, text);
        if (exactly.isEmpty() && joined.isEmpty() || text.contains("tools cannot ask")) {
            return true;
        }
        List<Integer> voters = view.voters(machines.present());
        return exactly.isEmpty() ? voters.containsAll(joined) : voters.equals(exactly);
    }

    private boolean awaits(List<Integer> nodes, String text) {
        return view.catchUp(nodes, QuorumView.PATIENCE_SECONDS) && QuorumView.within(QuorumView.PATIENCE_SECONDS, () ->
            hasVoters(text) && LOGGED.matcher(text).results().allMatch(line -> view.hasLogged(nodes.get(0), line.group(1)))
                && LOG_END.matcher(text).results().allMatch(end -> view.log(nodes.get(0)).stream()
                    .anyMatch(batch -> batch.nextOffset() > Long.parseLong(end.group(1)))));
    }

    private void onMachine(String action, int node, List<String> commands) throws Exception {
        boolean restarts = List.of("RESTART", "REPAIR_IN_TURN").contains(action);
        if (restarts || List.of("STOP", "SHUT_DOWN", "KEEP_DOWN").contains(action)) {
            machines.stop(node);
        }
        run(node, commands);
        if (restarts && hazard == Hazard.SLOW_RESTARTS && node != QuorumMachines.BROKER) {
            Thread.sleep(SLOW_STEP_MS);
        }
        if (restarts || action.startsWith("START")) {
            machines.start(node);
        }
    }

    /** A command may be repeated if it only looks, as during a wait, or if its step says so. Any other has to succeed at once. */
    private void run(int node, List<String> commands) throws Exception {
        for (String command : commands.stream().filter(line -> !SettingsEditor.isSetting(line)).toList()) {
            Matcher product = PRODUCT.matcher(command);
            if (product.matches()) {
                product(product.group(1), product.group(2).replace("--output ", "--output " + machines.work() + "/"));
            } else if (!command.startsWith("kraft-audit collect")) {
                String filled = command.replace("/path/outside/log-dirs", "$OLD");
                if (command.endsWith(" add-controller")) {
                    add(node, filled);
                } else if (command.matches("kafka-features.* describe")) {
                    machines.run(node, "sleep 3; " + filled + " | grep 'kraft.version.*FinalizedVersionLevel: 1'");
                } else {
                    boolean mayRepeat = command.contains(" describe ") || command.endsWith(" kraft.version=1");
                    machines.run(node, mayRepeat ? filled + " || { sleep 5; " + filled + "; }" : filled);
                }
            }
        }
    }

    /** A second try may fail because the node is already a voter. */
    void add(int node, String command) throws Exception {
        // Earlier releases call the joined file CONFIG too.
        String joined = "JOIN_CONFIG=$PWD/join.properties; cat $CONFIG $CLIENT >$JOIN_CONFIG; "
            + (System.getenv("PRODUCT") == null ? "" : "CONFIG=$JOIN_CONFIG; ");
        String said = machines.run(node, joined + command + " || { sleep 5; " + command + "; } || echo REFUSED");
        if (said.contains("REFUSED") && !view.voters(machines.present()).contains(node)) {
            throw new IllegalStateException("failed twice on node " + node + ": " + command);
        }
    }

    /** The disks are gone for good, so the operator accepts what may be lost with them. */
    private boolean recover(String command) throws Exception {
        Path output = machines.work().resolve("recovered");
        if (Files.exists(output)) {
            Files.move(output, output.resolveSibling("recovered-before-" + captures));
        }
        String options = command.replaceFirst(".* COPIES ", "")
            .replace("--plan", "--accept-loss --format=json --output " + output);
        return follow(new ObjectMapper().readTree(product("recover", options)), true);
    }

    /** The script of a recovery stops and starts the nodes itself. */
    private void ofRecovery(String action, List<Integer> nodes, String text, List<String> commands) throws Exception {
        boolean verifies = action.equals("VERIFY");
        for (int node : nodes) {
            new SettingsEditor(machines).edit(node, text, commands);
            if (machines.present().contains(node)) {
                run(node, verifies ? commands.subList(0, 1) : commands);
                if (action.equals("RESTART_WITH_SETTING")) {
                    view.catchUp(List.of(node), QuorumView.PATIENCE_SECONDS);
                }
            }
        }
        if (verifies) {
            run(machines.present().get(0), commands.subList(commands.size() - 1, commands.size()));
        }
    }
}
