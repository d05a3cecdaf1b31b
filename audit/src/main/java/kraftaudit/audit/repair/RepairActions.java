package kraftaudit.audit.repair;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.advice.Action.Type;
import kraftaudit.audit.advice.Attachment;
import kraftaudit.audit.advice.Task;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.history.QuorumSigns;
import kraftaudit.audit.words.Names;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.replay.crash.ClusterAtEnd;
import kraftaudit.replay.crash.Repair;
import kraftaudit.replay.crash.Step;
import kraftaudit.replay.state.ConfigResource;
import kraftaudit.replay.state.Entity;

/** The actions that carry out a repair, or that hold the nodes and say what would lift the hold. */
public final class RepairActions {
    private static final String UNTIL_SAFE = "you have repeated the audit and it says that starting is safe. ";

    private final Analysis analysis;
    private final RestartModel model;
    private final ClusterAtEnd cluster;
    private final Function<List<Integer>, String> names;
    private final RepairTasks tasks;
    private final List<Action> actions = new ArrayList<>();

    private RepairActions(Analysis analysis, RestartModel model, Function<List<Integer>, String> names) {
        this.analysis = analysis;
        this.model = model;
        this.names = names;
        cluster = model.cluster();
        tasks = new RepairTasks(analysis, model);
    }

    /** A recovery writes the batch into its own log, so it gets no actions for the controllers. */
    public static List<Action> of(Analysis analysis, RestartModel model, Repair repair, Function<List<Integer>, String> names) {
        RepairActions made = new RepairActions(analysis, model, names);
        repair.hold().ifPresent(made::hold);
        List<Task> rescues = made.tasks.rescue(repair.rescues());
        made.rescue(repair.rescues(), rescues);
        if (!repair.controllers().isEmpty() && analysis.recovery().isEmpty()) {
            made.install(repair, rescues);
        }
        if (!repair.controllers().isEmpty()) {
            made.actions.add(new Action(Type.VERIFY, List.of(), "", List.of(), made.tasks.completeReplicas(repair)));
        }
        made.afterwards(repair);
        return made.actions;
    }

    private void rescue(List<Step> rescues, List<Task> calls) {
        if (rescues.isEmpty()) {
            return;
        }
        List<Integer> brokers = rescues.stream().map(Step::node).toList();
        String text = "Save the messages that Kafka would discard on startup. The file offsets.csv, next to the script, lists "
            + "the offsets that this step will save. To read the saved messages, use kafka-dump-log.sh --print-data-log. Later, "
            + "you can resend any that are missing from Kafka.";
        if (rescues.stream().anyMatch(Step.Cut.class::isInstance)) {
            text += " After saving, the script truncates any replica that has a gap in its offsets. That replica later catches "
                + "up from its leader.";
        }
        actions.add(new Action(Type.SAVE, brokers, text, List.of(), calls));
        actions.add(Action.keepDown(brokers.stream().filter(cluster.down()::contains).toList()));
    }

    /** @param rescues a controller that is also a broker stays blocked until its own are done */
    private void install(Repair repair, List<Task> rescues) {
        Attachment patch = tasks.patch(repair);
        List<Integer> controllers = repair.controllers();
        String what = repair.batch().isEmpty() ? "Give the controller the last records of the best metadata log."
            : "Make Kafka elect the most complete replica as leader in "
                + Names.count(repair.batch().elections().size(), "partition") + ". The script records this choice in the "
                + "metadata log, and turns off unclean leader election for " + (repair.batch().topics().size() == 1
                ? "the affected topic." : "the affected topics.");
        actions.add(Action.keepDown(cluster.down()));
        actions.add(new Action(Type.BLOCK_CONTROLLERS, controllers,
            "Block Kafka from starting by accident while the repair is under way."
            + (controllers.size() > 1 ? " Run the command on each of them before you go on." : ""), List.of(),
            controllers.stream().map(id -> tasks.onController(new Step.Block(id), patch)).toList()));
        actions.add(new Action(Type.REPAIR_METADATA, controllers, what, List.of(),
            controllers.stream().map(id -> tasks.onController(new Step.Install(id, repair.batch()), patch)
                .after(rescues.stream().filter(task -> task.done().orElseThrow().node() == id).toList())).toList()));
        actions.add(Action.of(Type.START, cluster.down(), "The incomplete replicas will fetch their missing messages."));
    }

    private void afterwards(Repair repair) {
        if (!repair.waiting().isEmpty()) {
            List<Integer> brokers = repair.waiting().stream().map(name -> repair.batch().elections().get(name).leader())
                .distinct().sorted().toList();
            actions.add(Action.of(Type.FOLLOW_UP, Names.some(repair.waiting().stream())
                + Names.verb(repair.waiting().size(), "stays", "stay") + " offline until " + names.apply(brokers)
                + Names.verb(brokers.size(), "starts", "start") + ", because no other replica is complete. Do not force an "
                + "election."));
        }
        List<Entity> topics = cluster.partitions().stream()
            .filter(partition -> repair.batch().topics().contains(partition.topic()) && partition.leadership().rules().unclean())
            .map(partition -> model.outlooks().get(partition.name()).partition().orElseThrow().topic()).distinct().toList();
        if (!topics.isEmpty()) {
            actions.add(Action.of(Type.FOLLOW_UP, "Once all replicas are in sync, allow unclean leader election again for "
                + (topics.size() == 1 ? "topic " : "topics ")
                + Names.some(topics.stream().map(Entity::name)) + ", if you still want it. The command needs two environment "
                + "variables: KAFKA (where Kafka is installed) and BROKER (a broker's host:port).")
                .with(new Task(topics.stream().map(this::allowUncleanAgain).toList())));
        }
    }

    /** A topic gets its own setting back, or else follows the default again. */
    private String allowUncleanAgain(Entity topic) {
        boolean own = analysis.end().orElseThrow().setting(ConfigResource.topic(topic.name()), RepairRecords.UNCLEAN_ELECTION)
            .isGiven();
        return Task.call("change_when_in_sync", topic.name(), topic.id().orElseThrow(), own ? "--add-config" : "--delete-config",
            RepairRecords.UNCLEAN_ELECTION + (own ? "=true" : ""));
    }

    private void hold(Repair.Hold hold) {
        String who = hold.nodes().isEmpty() ? "the controllers" : names.apply(hold.nodes());
        switch (hold.obstacle()) {
            case LOGS_UNKNOWN -> {
                keepStopped(hold, UNTIL_SAFE + "If there was a crash, an incomplete replica could become leader.");
                askForLogs(hold.nodes());
            }
            case CONTROLLERS_RUN -> stopAndCopy(hold, "Stop Kafka. A later step plans a repair that will edit the metadata log. "
                + "Running brokers will keep serving their partitions in the meantime.");
            case NODES_WAIT -> stopAndCopy(hold, "Stop Kafka, which is waiting for a quorum. As soon as the quorum has a "
                + "leader, a replica that lacks messages can be elected.");
            case NO_MAJORITY -> noMajority(hold, who);
            case METADATA_BEHIND -> {
                keepStopped(hold, "the quorum is recovered: " + who + Names.verb(hold.nodes().size(), "has", "have")
                    + " seen changes that the metadata log no longer has.");
                recover("Recover the quorum. The recovery also repairs the partitions.");
            }
            default -> throw new IllegalArgumentException(hold.obstacle().name());
        }
    }

    /** A copy without its identity can be the log that seems to be missing, and then nothing needs a recovery. */
    private void noMajority(Repair.Hold hold, String who) {
        boolean unnamed = analysis.cluster().copies().stream().anyMatch(copy -> copy.scan().metaProperties()
            .flatMap(FileReading::value).isEmpty());
        keepStopped(hold, UNTIL_SAFE + "The quorum needs a majority of the voters, but " + (unnamed
            ? "without a readable meta.properties the audit cannot count the metadata log of "
            : "the audit found no intact metadata log of ") + who + ".");
        if (!unnamed) {
            recover("If a majority of the voters have no intact metadata log, recover the quorum. The recovery also repairs "
                + "the partitions.");
        }
    }

    private void stopAndCopy(Repair.Hold hold, String stop) {
        actions.add(Action.of(Type.STOP, hold.nodes(), stop));
        keepStopped(hold, "the repair is done.");
        String stopped = Stream.concat(cluster.down().stream(), hold.nodes().stream()).distinct().sorted().map(String::valueOf)
            .collect(Collectors.joining(","));
        actions.add(Action.of(Type.CHECK, "Copy the files of all nodes again. Then run this command on the new copies (change "
            + "the path) to get the repair plan.")
            .tool("plan", "--stopped=" + stopped));
    }

    private void keepStopped(Repair.Hold hold, String until) {
        if (!hold.held().isEmpty()) {
            actions.add(Action.of(Type.HOLD, hold.held(), "Leave Kafka stopped until " + until));
        }
    }

    private void recover(String text) {
        actions.add(recovery(analysis, QuorumSigns.atEnd(analysis).voters(), text));
    }

    /** Every voter that still has a disk gets the recovered log, so that no node has to change its role. */
    public static List<Integer> newVoters(Analysis analysis, List<Integer> voters) {
        return voters.stream().filter(id -> analysis.nodes().stream().anyMatch(copy -> copy.id() == id)).toList();
    }

    /** The recovery that needs no choice between histories. */
    public static Action recovery(Analysis analysis, List<Integer> voters, String text) {
        String ids = newVoters(analysis, voters).stream().map(String::valueOf).collect(Collectors.joining(","));
        return Action.of(Type.RECOVER_QUORUM, text).tool("recover", "--voters " + (ids.isEmpty() ? "IDS" : ids) + " --plan");
    }

    private void askForLogs(List<Integer> brokers) {
        Map<Boolean, List<Integer>> listed = brokers.stream().collect(Collectors.partitioningBy(id -> analysis.replicas().node(id)
            .filter(node -> node.node().disks().stream().anyMatch(disk -> disk.contents().listed())).isPresent()));
        if (!listed.get(true).isEmpty()) {
            actions.add(Action.of(Type.CHECK, listed.get(true), "Collect the files again with this command, which verifies "
                + "where each log ends. The files that you collected give only the size of each segment. After a crash, the "
                + "size does not show where the valid data ends.")
                .run(Action.COLLECT));
        }
        if (!listed.get(false).isEmpty()) {
            actions.add(Action.collect(listed.get(false)));
            actions.add(Action.of(Type.CHECK, "If a broker's disk is gone for good, replace it. Then collect that broker's "
                + "files again, including server.properties, and repeat the audit. The audit will then plan a restart without "
                + "the lost disk's data."));
        }
    }
}
