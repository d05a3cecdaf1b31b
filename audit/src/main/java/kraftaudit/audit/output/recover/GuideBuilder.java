package kraftaudit.audit.output.recover;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.output.recover.Guide.Kind;
import kraftaudit.audit.output.recover.Guide.Part;
import kraftaudit.audit.output.recover.RecoveryPlan.NewVoter;
import kraftaudit.audit.output.recover.RecoveryPlan.Node;
import kraftaudit.audit.print.English;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Attachment;
import kraftaudit.audit.remedy.Script;
import kraftaudit.audit.remedy.Task;
import kraftaudit.audit.remedy.repair.RepairSteps;
import kraftaudit.audit.verdict.diagnosis.Plan;

/** Puts the plan of a recovery into the form of a {@link Guide}, with what comes before it and the way back. */
final class GuideBuilder {

    private final RecoveryPlan recovery;
    private final RecoveryActions actions;
    private final Plan plan;

    GuideBuilder(RecoveryPlan recovery) {
        this.recovery = recovery;
        actions = new RecoveryActions(recovery);
        plan = actions.plan();
    }

    Guide build() {
        return new Guide(before(), nodes(), IntStream.range(0, plan.steps().size()).mapToObj(this::step).toList(), back());
    }

    List<PlanStep> steps() {
        return plan.steps();
    }

    List<Attachment> files() {
        return plan.files();
    }

    String script() {
        Map<String, List<Task>> tasks = new LinkedHashMap<>(plan.tasks());
        tasks.putAll(actions.back());
        return Script.of(tasks);
    }

    private static String majority(List<Integer> voters) {
        return voters.size() / 2 + 1 + " of the controllers " + English.and(voters);
    }

    private List<Part> before() {
        List<Part> before = new ArrayList<>(firstThought());
        if (!Sentences.dangers(recovery).isEmpty()) {
            before.add(words("The steps take the warnings above into account. Start a node only when a step says so."));
        }
        if (recovery.loss().conflict() || !recovery.circumstances().abandoned().isEmpty()) {
            before.add(words("If the controllers were running when you copied them, do not begin with these steps: the script "
                + "refuses a log that has grown since. Stop the controllers, copy them again, and repeat `recover` with the new "
                + "copies."));
        }
        before.add(words("A recovery repairs the cluster by editing Kafka's metadata log. " + RepairSteps.TRIED));
        before.add(words("Set these variables on each node. `KAFKA` is where Kafka is installed. `CONFIG` is the path of "
            + "server.properties, exactly as in the node's start command. `OLD` is a new folder for backups, outside the log "
            + "directories. If Kafka runs as a service, set `START` and `STOP` to the commands that start and stop it. With TLS "
            + "or SASL, set `CLIENT` to a file with the client settings."));
        before.add(part(Kind.COMMANDS, List.of("export KAFKA=/opt/kafka CONFIG=/etc/kafka/server.properties",
            "export RECOVERED=/tmp/recovered OLD=/var/lib/kafka-before-recovery")));
        return before;
    }

    /** The best recovery is the one that is not needed. */
    private List<Part> firstThought() {
        if (recovery.former().size() < 2 || !recovery.preparation().isNeeded() || !recovery.circumstances().abandoned().isEmpty()
            || recovery.circumstances().before().isPresent() || recovery.loss().conflict()) {
            return List.of();
        }
        // Nobody knows which of the two sets counts.
        boolean undecided = recovery.sure().size() > 1 && !recovery.sure().equals(recovery.former());
        return List.of(words("You do not need a recovery if " + (undecided ? majority(recovery.sure()) + ", or " : "")
            + majority(recovery.former()) + " still have their own, undamaged directories"
            + (recovery.dynamic() ? " and their addresses. They can then elect a leader by themselves."
                : ". They can then elect a leader, once all nodes have their present addresses in `controller.quorum.voters`.")
            + " In that case, copy them and run `audit`, which says whether a start is safe."));
    }

    private List<Guide.NodeRole> nodes() {
        List<Guide.NodeRole> nodes = new ArrayList<>();
        for (NewVoter voter : recovery.voters()) {
            int id = voter.voter().id();
            String was = recovery.former().contains(id) ? "controller" : "not a controller";
            nodes.add(new Guide.NodeRole(id, was + (voter.alsoBroker() ? ", broker" : ""), "votes; " + (voter.fresh()
                ? "starts from a new log directory" : "keeps its log directory with a new metadata log")));
        }
        for (Node node : recovery.nodes()) {
            String was = Stream.of(node.controller() ? "controller" : "", node.broker() ? "broker" : "")
                .filter(role -> !role.isEmpty()).collect(Collectors.joining(", "));
            nodes.add(new Guide.NodeRole(node.id(), was,
                now(node) + (node.ahead() ? "; its metadata log is ahead of the recovered one" : "")));
        }
        return nodes;
    }

    private String now(Node node) {
        boolean starts = plan.actions().stream()
            .anyMatch(action -> action.type() == Action.Type.START_LAST && action.nodes().contains(node.id()));
        if (!starts) {
            return "must not start";
        }
        if (node.controller()) {
            return recovery.dynamic() ? "sets its metadata log aside and joins again" : "no longer votes; restarts as a broker";
        }
        return "sets its metadata log aside and restarts";
    }

    private Guide.Step step(int index) {
        Action action = plan.actions().get(index);
        PlanStep step = plan.steps().get(index);
        List<Part> parts = new ArrayList<>(List.of(words(step.text())));
        int settings = action.type().hasSettings() ? action.commands().size() : 0;
        if (settings > 0) {
            parts.addAll(parts(action, Kind.SETTINGS, step.commands().subList(0, settings)));
        }
        if (step.commands().size() > settings) {
            parts.addAll(parts(action, Kind.COMMANDS, step.commands().subList(settings, step.commands().size())));
        }
        return new Guide.Step(step.number(), title(action), step.nodes(), parts);
    }

    private String title(Action action) {
        String what = switch (action.type()) {
            case STOP, SHUT_DOWN -> "Stop Kafka";
            case HOLD, KEEP_DOWN -> "Keep Kafka stopped";
            case CHECK -> "Check before anything is changed";
            case WRITE_SCRIPT -> "Copy the script and set its variables";
            case RELEASE_CONTROLLERS -> "Release the controllers";
            case SAVE -> "Save the messages";
            case REPAIR_FILES, REPAIR_IN_TURN -> "Repair the files";
            case CHANGE_SETTING -> "Change the settings";
            case REPAIR_METADATA -> "Repair the metadata log";
            case PLACE_RECOVERED_LOG -> "Put the new metadata log in place";
            case VERIFY -> "Verify the repair";
            case RECOVER_QUORUM -> "Recover the quorum";
            case START, START_LAST -> "Start Kafka";
            case WAIT -> "Wait for a leader";
            case RESTART -> "Restart Kafka";
            case REFETCH_METADATA -> "Fetch the metadata log again";
            case ADMINISTER -> "Change the cluster with Kafka's tools";
            case RESTART_WITH_SETTING -> "Restart Kafka with the new setting";
            case FOLLOW_UP -> "Follow up afterwards";
        };
        return action.nodes().isEmpty() ? what : what + " on " + actions.name(action.nodes());
    }

    /** A new voter gets settings and a log of its own, so each of those parts names its node. */
    private List<Part> parts(Action action, Kind kind, List<String> lines) {
        boolean setsUp = action.type() == Action.Type.CHANGE_SETTING || action.type() == Action.Type.PLACE_RECOVERED_LOG;
        List<Integer> voters = recovery.voters().stream().map(voter -> voter.voter().id()).toList();
        if (!setsUp || action.nodes().isEmpty() || !voters.containsAll(action.nodes())) {
            return List.of(part(kind, lines));
        }
        return action.nodes().stream().map(node -> new Part(kind, OptionalInt.of(node), String.join("\n", lines))).toList();
    }

    private List<Part> back() {
        return List.of(words("Going back is safe only until a client writes, and only if a majority of the old controllers can "
            + "start from their old logs. Otherwise, copy all nodes and run `recover` again with `--from` an old controller. "
            + "The first command stops a node and checks that it has accepted no messages; continue only if it has passed on "
            + "every node (ACCEPT_LOSS=yes skips the check). Before the last command, restore each node's settings from OLD. Run "
            + "that command on the controllers first."),
            part(Kind.COMMANDS, actions.back().keySet().stream().map(Script::ofRecovery).toList()));
    }

    private static Part words(String text) {
        return new Part(Kind.WORDS, OptionalInt.empty(), text);
    }

    private static Part part(Kind kind, List<String> lines) {
        return new Part(kind, OptionalInt.empty(), String.join("\n", lines));
    }
}
