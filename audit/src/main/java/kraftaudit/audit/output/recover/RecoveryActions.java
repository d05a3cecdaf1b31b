package kraftaudit.audit.output.recover;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.output.recover.RecoveryPlan.NewVoter;
import kraftaudit.audit.output.recover.RecoveryPlan.Node;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Quote;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.remedy.Task;
import kraftaudit.audit.verdict.diagnosis.Plan;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.replay.plan.crash.Step;
import kraftaudit.replay.plan.members.Ids;

/** What a recovery adds to the one plan, by the role of each node. */
final class RecoveryActions {

    private static final String EMPTY_BROKER = " The plan protects only partitions whose brokers were copied. If a broker that "
        + "was not copied comes back empty and was the last replica in sync, THE OTHER REPLICAS DISCARD THEIR MESSAGES. "
        + "Back up those replicas first.";

    private final RecoveryPlan recovery;
    private final RecoveryTasks tasks;
    private final List<Integer> voters;
    private final List<Integer> brokers;
    private final Nodes nodes;
    private final Set<Integer> held;
    private final List<Integer> gone;
    private final List<Action> actions = new ArrayList<>();

    RecoveryActions(RecoveryPlan recovery) {
        this.recovery = recovery;
        tasks = new RecoveryTasks(recovery);
        gone = recovery.preparation().obstacles().actions().stream().filter(action -> action.purpose() == Purpose.Simple.GONE)
            .flatMap(action -> action.nodes().stream()).toList();
        voters = recovery.voters().stream().map(voter -> voter.voter().id()).toList();
        List<Integer> combined = recovery.voters().stream().filter(NewVoter::alsoBroker).map(voter -> voter.voter().id())
            .toList();
        brokers = Stream.concat(others(Node::broker).stream(), combined.stream()).toList();
        // A former controller is named a node, since it may be one again.
        List<Integer> named = Stream.concat(others(node -> !node.controller()).stream(), combined.stream()).toList();
        nodes = Nodes.recovering(voters, named, others(any -> true));
        held = Plan.heldBack(nodes, recovery.preparation().obstacles().actions());
    }

    private List<Integer> others(Predicate<Node> wanted) {
        return recovery.nodes().stream().filter(wanted).map(Node::id).filter(id -> !gone.contains(id)).toList();
    }

    Plan plan() {
        actions.clear();
        List<Action> obstacles = recovery.preparation().obstacles().actions();
        List<Integer> starting = voters.stream().filter(id -> !held.contains(id)).toList();
        // With the new log in place, voters that come back by themselves would form a quorum in spite of the hold.
        if (starting.size() <= voters.size() / 2) {
            return planOf(obstacles.stream().filter(action -> action.type().isHarmless()).toList());
        }
        obstacles.stream().filter(action -> action.type() != Type.KEEP_DOWN).forEach(actions::add);
        prepare();
        stop(obstacles.stream().filter(action -> action.type() == Type.KEEP_DOWN).flatMap(action -> action.nodes().stream()));
        recovery.preparation().givenUp().ifPresent(this::giveUp);
        recovery.voters().forEach(this::setUpVoter);
        actions.add(new Action(Type.VERIFY, List.of(), "", List.of(), voters.stream().map(tasks::isPlaced).toList()));
        if (tasks.blocksVoters()) {
            actions.add(new Action(Type.RELEASE_CONTROLLERS, voters, "Unblock the controllers. The command needs the joined "
                + "verified.txt, and refuses unless every voter has the new log.", List.of(),
                voters.stream().map(tasks::release).toList()));
        }
        actions.add(Action.start(starting).with(tasks.startVoters(starting)));
        actions.add(Action.of(Type.WAIT, starting.subList(0, 1), "Wait until the quorum has a leader.")
            .with(tasks.waitForLeader(starting)));
        rejoin();
        grow();
        return planOf(actions);
    }

    private Plan planOf(List<Action> wanted) {
        return Plan.of(nodes, recovery.preparation().cluster(), wanted, recovery.clusterId(), "", 1);
    }

    /** Such as {@code controllers 1 and 2}. */
    String name(List<Integer> ids) {
        return nodes.name(ids);
    }

    /** The steps of going back, by their names. */
    Map<String, List<Task>> back() {
        return tasks.back(nodes.all());
    }

    private void prepare() {
        List<Integer> notExamined = recovery.preparation().notExamined();
        // If other brokers were examined, the repair holds the start until these are too.
        if (!recovery.loss().none() && !notExamined.isEmpty() && recovery.preparation().cluster().partitions().isEmpty()) {
            actions.add(Action.of(Type.CHECK, notExamined, "Copy the whole log directories too, and run `recover` again. Without "
                + "the partition folders, this plan cannot keep a replica that is behind from leading, and the other replicas "
                + "would then discard their newest messages."));
        }
        actions.add(Action.of(Type.WRITE_SCRIPT, nodes.all(), "Copy the output folder of this recovery, which "
            + "`--output` writes, to the node. Set RECOVERED to its path, and KAFKA, CONFIG and OLD as described above. The "
            + "script deletes nothing, and `--dry-run` before the number of a step shows what it would do."));
    }

    /** @param keptDown the brokers whose folders have to be saved or repaired */
    private void stop(Stream<Integer> keptDown) {
        Optional<BrokerStop> ofAll = recovery.preparation().brokerStop();
        List<Integer> stopped = others(node -> ofAll.isPresent() || node.controller());
        List<Integer> ids = Stream.of(voters.stream(), stopped.stream(), keptDown, recovery.preparation().emptied().stream())
            .flatMap(some -> some).filter(id -> !gone.contains(id)).distinct().sorted().toList();
        String text = "Make sure that none restarts automatically: former controllers would elect a leader of their own.";
        if (!others(node -> !ids.contains(node.id()) && !held.contains(node.id())).isEmpty()) {
            text += " The other brokers can keep running." + (recovery.loss().none() || isCutOff() ? ""
                : " Brokers that have seen the lost changes stop by themselves as soon as they find the new quorum.");
        }
        text += ofAll.map(reason -> " " + reason.announcement()).orElse("");
        if (!Collections.disjoint(ids, brokers)) {
            text += " Without a leader, a broker needs five minutes to stop. You can use `kill -9` instead, which only "
                + "makes the next start slower.";
        }
        Action stop = Action.of(Type.SHUT_DOWN, ids, text)
            .with(tasks.stop(recovery.clusterId(), Ids.minus(ids, recovery.preparation().emptied()))
                // The new voters cannot start on the recovered metadata before they have it.
                .causing(voters.stream().<Step>map(Step.Block::new).toList()));
        actions.add(recovery.preparation().givenUp().map(other -> stop.with(tasks.stop(other.id(), other.nodes()))).orElse(stop));
    }

    private void giveUp(OtherCluster other) {
        String cluster = "cluster " + Names.clusterId(other.id());
        if (!other.left().isEmpty()) {
            actions.add(Action.of(Type.STOP, other.left(), "Stop Kafka, and leave it stopped. It belongs to " + cluster + ", so "
                + "the recovered quorum refuses it, but a running broker would still take messages. Its partitions go offline. "
                + "Keep its log directories, in which `kafka-dump-log.sh` can read their messages."));
        }
        actions.add(Action.of(Type.SAVE, other.nodes(), "Move the files of " + cluster + " out of the log directories, to OLD.")
            .with(tasks.empty(other)));
    }

    private void setUpVoter(NewVoter voter) {
        int id = voter.voter().id();
        String text = "Check these settings." + quorumAdvice();
        if (voter.fresh() && !recovery.preparation().emptied().contains(id)) {
            text += " There is no copy of its log directory, so create an empty one for Kafka's user and name it in the settings."
                + (voter.alsoBroker() ? EMPTY_BROKER : "");
        }
        if (recovery.circumstances().migrating()) {
            text += " Keep `zookeeper.metadata.migration.enable=true` and the other settings for ZooKeeper.";
        }
        actions.add(new Action(Type.CHANGE_SETTING, List.of(id), text, settings(voter), List.of()));
        Step install = new Step.Install(id, recovery.preparation().repair());
        actions.add(Action.of(Type.PLACE_RECOVERED_LOG, List.of(id), "Put the new metadata log in place. The old one is moved "
            + "to OLD." + (tasks.blocksVoters() ? " The controller cannot start until a later step unblocks it." : ""))
            .with(tasks.place(voter).causing(tasks.blocksVoters() ? List.of(install) : List.of(install, new Step.Release(id)))));
    }

    private String quorumAdvice() {
        return recovery.dynamic() ? " Remove `controller.quorum.voters` if it is there." : "";
    }

    /** The leader writes advertised.listeners into the log, so an old address there would come back. */
    private List<String> settings(NewVoter voter) {
        List<String> lines = new ArrayList<>(List.of("node.id=" + voter.voter().id()));
        List<Endpoint> endpoints = voter.voter().endpoints();
        if (!endpoints.isEmpty()) {
            String listeners = Quote.property(endpoints.stream().map(Endpoint::toString).collect(Collectors.joining(",")));
            lines.add("controller.listener.names="
                + Quote.property(endpoints.stream().map(Endpoint::name).collect(Collectors.joining(","))));
            String is = voter.alsoBroker() ? "# %s: keep the broker's entries, and set the controller's to " : "%s=";
            lines.add(is.formatted("listeners") + listeners);
            // Before 3.9, Kafka refuses to advertise a controller's listener.
            lines.add((recovery.dynamic() ? is : "# %s: if it has entries for the controller, set them to ")
                .formatted("advertised.listeners") + listeners);
        }
        lines.add(quorumSetting());
        return lines;
    }

    private String quorumSetting() {
        String key = recovery.dynamic() ? "controller.quorum.bootstrap.servers=" : "controller.quorum.voters=";
        return key + recovery.voters().stream().map(voter -> (recovery.dynamic() ? "" : voter.voter().id() + "@")
            + Preparation.address(voter.voter().endpoints()).orElseGet(() -> formerAddress(voter.voter().id())))
            .map(Quote::property)
            .collect(Collectors.joining(","));
    }

    private String formerAddress(int controller) {
        return recovery.preparation().addresses().getOrDefault(controller, "HOST:PORT");
    }

    /** A static quorum has no place for a former controller, unless it is a broker too. */
    private void rejoin() {
        List<Integer> joining = others(node -> !held.contains(node.id()) && (node.broker() || recovery.dynamic()));
        List<Integer> wereBoth = others(node -> node.broker() && node.controller());
        List<Integer> retired = others(node -> !recovery.dynamic() && !node.broker());
        if (!retired.isEmpty()) {
            actions.add(Action.of(Type.HOLD, retired, "Never start Kafka from the old metadata log again."));
        }
        if (joining.isEmpty()) {
            return;
        }
        String roles = recovery.dynamic() || wereBoth.isEmpty() ? "" : " On " + nodes.name(wereBoth) + " also set "
            + "`process.roles=broker`, and take the controller's listener out of `listeners`.";
        actions.add(new Action(Type.CHANGE_SETTING, joining, "Configure the new quorum in server.properties." + quorumAdvice()
            + roles,
            List.of(quorumSetting()), List.of()));
        String text = "Do this only if all earlier steps succeeded: on another log, a broker can discard its partitions. "
            + "The script stops the node if it is running, moves its metadata log to OLD and starts it again. It keeps "
            + "the partitions, and formats any empty disk." + (wereBoth.isEmpty() ? "" : EMPTY_BROKER);
        if (recovery.preparation().brokerStop().isEmpty() && !isCutOff() && !Collections.disjoint(joining, brokers)) {
            text += " If any brokers are still running, do this on one at a time, and wait until it is back in sync.";
        }
        if (recovery.circumstances().strays()) {
            text += " It also restores the original names of *-stray folders. Do not do that by hand: with its old indexes, a "
                + "folder loses its messages at the first retention check.";
        }
        actions.add(Action.of(Type.START_LAST, joining, text).with(tasks.rejoin(joining)));
    }

    /** Whether no broker knows where the new quorum is. */
    private boolean isCutOff() {
        return recovery.voters().stream().allMatch(NewVoter::moved);
    }

    private void grow() {
        // A controller stays registered after it has left the voters.
        Predicate<Node> wasVoter = node -> recovery.former().isEmpty() ? node.controller()
            : recovery.former().contains(node.id());
        List<Integer> former = others(wasVoter.and(node -> !held.contains(node.id())));
        if (!recovery.dynamic() || former.isEmpty()) {
            if (voters.size() == 1) {
                actions.add(Action.of(Type.FOLLOW_UP, "One voter is a single point of failure. " + (recovery.dynamic()
                    ? "`kraft-audit plan --voters` gives the steps that add others."
                    : "A static quorum has no command that adds one: name more in --voters, or use --dynamic (Kafka 3.9).")));
            }
            return;
        }
        actions.add(Action.of(Type.ADMINISTER, former, "Make each of them a voter again. If you replace a lost controller, reuse "
            + "its node id, or its old registration can block a later upgrade. Skip one that you do not want back.")
            .with(tasks.addController(former)));
        String addresses = former.stream().map(id -> "," + Quote.property(formerAddress(id))).collect(Collectors.joining());
        List<Integer> running = nodes.all().stream().filter(id -> !held.contains(id)).toList();
        // A broker without a leader asks only the addresses in its settings, not the voters that it knows.
        actions.add(new Action(Type.RESTART_WITH_SETTING, running, "List all controllers with their current addresses, and "
            + "restart the nodes one at a time.", List.of(quorumSetting() + addresses), List.of(tasks.restart(running))));
    }
}
