package kraftaudit.audit.output.recover;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.output.recover.RecoveryPlan.NewVoter;
import kraftaudit.audit.print.Quote;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Task;
import kraftaudit.audit.remedy.fix.Content;
import kraftaudit.audit.remedy.repair.FixProgram;
import kraftaudit.replay.copy.traces.ControllerRegistration;
import kraftaudit.replay.plan.crash.Step;

/** What the script does in each step of a recovery. The functions are in {@code recovery.sh}. */
final class RecoveryTasks {
    private final RecoveryPlan plan;
    private final Object[] newLog;

    RecoveryTasks(RecoveryPlan plan) {
        this.plan = plan;
        newLog = RecoveredFolders.contents(plan).stream().map(Content::word).toArray();
    }

    private Task on(List<Integer> nodes, List<String> lines) {
        return on(plan.clusterId(), nodes, lines);
    }

    private Task on(String cluster, List<Integer> nodes, List<String> lines) {
        // As the script reads it from meta.properties, where it drops the backslash of every escape.
        String clusterId = Quote.property(cluster).replaceAll("\\\\(.)", "$1").stripTrailing();
        Object[] arguments = Stream.concat(Stream.of(clusterId, plan.addition().epoch()), nodes.stream()).toArray();
        return new Task(Stream.concat(Stream.of(Task.call("recovery", arguments)), lines.stream()).toList())
            .with(FixProgram.jar());
    }

    /** @param cluster the id that the nodes have now */
    Task stop(String cluster, List<Integer> nodes) {
        // A log that has grown makes the plan useless, and that has to show before any node is changed.
        Stream<String> checks = plan.voters().stream().filter(voter -> nodes.contains(voter.voter().id()))
            .flatMap(voter -> mustBeAsCopied(voter).stream()
                .map(line -> "[ \"$node\" != " + voter.voter().id() + " ] || " + line));
        return on(cluster, nodes, Stream.concat(Stream.of("must_be_equipped", "stop_node", "save_settings"), checks).toList());
    }

    /** A history that is given up must not have grown either, because it could have topics by now that no plan has named. */
    private Optional<String> mustBeAsCopied(NewVoter voter) {
        int id = voter.voter().id();
        if (voter.fresh()) {
            return Optional.empty();
        }
        return Optional.of(Task.call("must_have_segments",
            plan.preparation().segments().getOrDefault(id, List.of()).stream().map(Content::word).toArray()));
    }

    Task empty(OtherCluster other) {
        return on(other.id(), other.nodes(), List.of("node_must_be_down", "set_all_aside"));
    }

    Task place(NewVoter voter) {
        List<String> lines = new ArrayList<>(List.of("node_must_be_down", Task.call("skip_if_placed", newLog),
            Task.call("must_have_new_log", newLog)));
        if (voter.fresh()) {
            lines.add("must_be_new_directory");
        } else {
            lines.add("must_be_own_directory");
            voter.identity().ifPresent(kept -> lines.add(Task.call("must_be_disk", voter.voter().directoryId())));
            mustBeAsCopied(voter).ifPresent(lines::add);
        }
        // A dynamic quorum knows a voter by its directory id, which older releases did not write.
        boolean newIdentity = voter.fresh() || plan.dynamic() && voter.identity().isEmpty();
        if (blocksVoters()) {
            lines.add("stay_blocked");
        }
        lines.add(newIdentity ? "place_log with-identity" : "place_log");
        lines.add("mark_done");
        return on(List.of(voter.voter().id()), lines);
    }

    /** Voters that still have the old log could form a quorum. One with the new log would then unseat it, and they would halt. */
    boolean blocksVoters() {
        return plan.voters().size() > 1;
    }

    Task release(int voter) {
        return on(List.of(voter), List.of("must_be_own_directory", "must_know_new_quorum",
            Task.call("release_voter", newLog))).causing(List.of(new Step.Release(voter)));
    }

    /** It only looks, so it ignores the dry run that a verification asks for. */
    Task isPlaced(int voter) {
        Task.Done done = new Task.Done(voter, "node" + voter + "-recovered-" + plan.addition().epoch(), false);
        return on(List.of(voter), List.of("DRY_RUN=", "must_be_own_directory", "must_know_new_quorum",
            Task.call("must_have_whole_log", newLog), Task.call("echo", "verified " + done.name())))
                .named(done);
    }

    Task startVoters(List<Integer> voters) {
        return on(voters, start(List.of("must_know_new_quorum"), List.of(Task.call("must_have_whole_log", newLog))));
    }

    Task waitForLeader(List<Integer> voters) {
        return on(voters, List.of("must_know_new_quorum", "wait_for_quorum"));
    }

    /** The node fetches the new log from the leader. */
    Task rejoin(List<Integer> nodes) {
        List<String> lines = new ArrayList<>();
        if (plan.dynamic() && !plan.circumstances().migrating()) {
            lines.add("must_not_name_voters");
        }
        if (!plan.dynamic()) {
            lines.add("must_be_only_a_broker");
        }
        lines.add(plan.dynamic() ? "format_if_empty --no-initial-controllers" : "format_if_empty");
        lines.add("[ -e \"$keep/done\" ] || { stop_node; set_log_aside; mark_done; }");
        return on(nodes, start(lines, List.of("must_not_have_run")));
    }

    /** @param ifDown what is checked of a node that is not running yet */
    private List<String> start(List<String> before, List<String> ifDown) {
        List<String> lines = new ArrayList<>();
        if (plan.circumstances().migrating()) {
            lines.add("must_go_on_migrating");
        }
        // A check changes nothing, and so leaves no mark.
        plan.preparation().obstacles().actions().stream().filter(action -> action.type() != Action.Type.VERIFY)
            .flatMap(action -> action.tasks().stream()).flatMap(task -> task.done().stream()).distinct()
            .forEach(done -> lines.add(Task.call("must_have_done", done.node(), done.name())));
        lines.addAll(before);
        lines.add("skip_if_running");
        lines.addAll(ifDown);
        lines.addAll(foldersAreReady());
        plan.preparation().emptied().forEach(id -> lines.add("[ \"$node\" != " + id + " ] || format_other_directories"
            + (plan.dynamic() ? " --no-initial-controllers" : "")));
        if (plan.circumstances().strays()) {
            // A broker that starts without its folders creates empty ones, and other replicas may truncate to match them.
            lines.add("rename_strays");
        }
        lines.add("start_node");
        return lines;
    }

    /** Compares by content what earlier steps did on a node, unless a later one has moved the same node's folders. */
    private List<String> foldersAreReady() {
        List<Action> earlier = plan.preparation().obstacles().actions();
        List<Integer> repaired = earlier.stream().filter(action -> action.type() == Action.Type.REPAIR_FILES)
            .flatMap(action -> action.nodes().stream()).toList();
        return earlier.stream().flatMap(action -> action.tasks().stream().filter(task -> task.done()
            .filter(done -> action.type() == Action.Type.REPAIR_FILES || !repaired.contains(done.node())).isPresent()))
            .map(task -> "[ \"$node\" != " + task.done().orElseThrow().node() + " ] || " + task.mustBeDone()).toList();
    }

    Task addController(List<Integer> nodes) {
        Optional<String> address = Preparation.address(plan.voters().get(0).voter().endpoints())
            .filter(any -> plan.metadataVersion().orElse(0) >= ControllerRegistration.FIRST_LEVEL);
        return on(nodes, List.of(address.map(known -> Task.call("add_controller", "--bootstrap-controller=" + known))
            .orElse("add_controller --bootstrap-server=\"${BROKER:?set it to host:port of a running broker}\"")));
    }

    Task restart(List<Integer> nodes) {
        return on(nodes, List.of("must_know_new_quorum", "stop_node", "start_node"));
    }

    /** The steps of going back, by their names and in their order. */
    Map<String, List<Task>> back(List<Integer> nodes) {
        Map<String, List<Task>> steps = new LinkedHashMap<>();
        steps.put("back-stop", List.of(on(nodes, List.of("stop_node", "must_have_no_new_messages"))));
        List<String> restore = new ArrayList<>(List.of("node_must_be_down", "must_have_no_new_messages", "put_back"));
        if (!plan.loss().none()) {
            restore.add("rename_strays");
        }
        steps.put("back-restore", List.of(on(nodes, restore)));
        List<String> start = new ArrayList<>(plan.circumstances().migrating() ? List.of("must_go_on_migrating") : List.of());
        start.addAll(List.of("must_have_old_log", "skip_if_running", "start_node"));
        steps.put("back-start", List.of(on(nodes, start)));
        return steps;
    }
}
