package kraftaudit.audit.remedy.repair;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.QuorumSigns;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.facts.settings.Releases;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.remedy.Task;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.settings.Release;
import kraftaudit.replay.account.nodes.NodeSigns;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.MissingRecords;
import kraftaudit.replay.copy.order.CopyDates;
import kraftaudit.replay.plan.crash.ClusterAtEnd;
import kraftaudit.replay.plan.crash.Liveness;
import kraftaudit.replay.plan.crash.Repair;
import kraftaudit.replay.plan.crash.RepairPlanner;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.state.ConfigResource;
import kraftaudit.replay.state.Entity;

/** The actions that carry out a repair, or that hold the nodes and say what would lift the hold. */
public final class RepairActions {
    private static final Set<Type> NEEDED_BEFORE_START = Set.of(Type.STOP, Type.HOLD, Type.SAVE, Type.REPAIR_FILES);
    private static final String UNTIL_SAFE = "you have repeated the audit and it says that starting is safe. ";

    private final Analysis analysis;
    private final RestartModel model;
    private final ClusterAtEnd cluster;
    private final Function<List<Integer>, String> names;
    private final List<Action> actions = new ArrayList<>();

    private RepairActions(Analysis analysis, RestartModel model, Function<List<Integer>, String> names) {
        this.analysis = analysis;
        this.model = model;
        this.names = names;
        cluster = model.cluster();
    }

    /**
     * A recovery writes the batch into its own log, so it gets no actions for the controllers.
     *
     * @param others the rest of the plan
     */
    public static List<Action> of(Analysis analysis, RestartModel model, Repair repair, Function<List<Integer>, String> names,
        List<Action> others) {
        RepairActions made = new RepairActions(analysis, model, names);
        repair.hold().ifPresent(hold -> made.hold(hold, others));
        made.askAboutPower(repair, others);
        made.actions.addAll(ChoiceWords.of(repair.choices(), analysis.recovery().isPresent()));
        RepairSteps steps = new RepairSteps(model.cluster(), repair, new RepairTasks(analysis, model));
        made.actions.addAll(analysis.recovery().isPresent() ? steps.ofRecovery()
            : steps.of(others, !repair.controllers().isEmpty() && isUntried(analysis)));
        made.afterwards(repair);
        return made.actions;
    }

    /** Whether a Kafka whose rules for elections are unknown may have written the log. */
    public static boolean isUntried(Analysis analysis) {
        return Releases.isConfluentServer(analysis) || !Releases.unsupported(Release.NEWEST, Releases.levels(analysis)).isEmpty()
            || analysis.cluster().events(Event.UnknownRecord.class).findAny().isPresent();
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
        Map<Entity, Boolean> topics = new LinkedHashMap<>();
        cluster.partitions().stream()
            .filter(partition -> repair.batch().topics().contains(partition.topic()) && partition.leadership().rules().unclean())
            .map(partition -> model.outlooks().get(partition.name()).partition().orElseThrow().topic())
            .forEach(topic -> topics.put(topic,
                analysis.end().orElseThrow().setting(ConfigResource.topic(topic.name()), RepairRecords.UNCLEAN_ELECTION)
                    .isGiven()));
        restoreSetting(topics).ifPresent(actions::add);
    }

    /** @param topics each with whether it allowed unclean election itself. The others follow the default again */
    public static Optional<Action> restoreSetting(Map<Entity, Boolean> topics) {
        if (topics.isEmpty()) {
            return Optional.empty();
        }
        List<String> calls = topics.entrySet().stream().map(topic -> Task.call("change_when_in_sync", topic.getKey().name(),
            topic.getKey().id().orElseThrow(), topic.getValue() ? "--add-config" : "--delete-config",
            RepairRecords.UNCLEAN_ELECTION + (topic.getValue() ? "=true" : ""))).toList();
        return Optional.of(Action.of(Type.FOLLOW_UP, "Once all replicas are in sync, restore the original unclean leader "
            + "election setting of " + (topics.size() == 1 ? "topic " : "topics ")
            + Names.some(topics.keySet().stream().map(Entity::name)) + ", if you still want it. The command needs two "
            + "environment variables: KAFKA (where Kafka is installed) and BROKER (a broker's host:port).")
                .with(new Task(calls)));
    }

    private void hold(Repair.Hold hold, List<Action> others) {
        String who = hold.nodes().isEmpty() ? "the controllers" : names.apply(hold.nodes());
        switch (hold.obstacle()) {
            case LOGS_UNKNOWN -> {
                keepStopped(hold, UNTIL_SAFE + "If there was a crash, an incomplete replica could become leader.");
                askForLogs(hold.nodes());
                offerToGiveUp(hold.nodes());
            }
            case CONTROLLERS_RUN -> stopAndCopy(hold, others, "Stop Kafka. A later step plans a repair that will edit the "
                + "metadata log. " + serviceWithout(hold.nodes()));
            case NODES_WAIT -> stopAndCopy(hold, others, "Stop Kafka, which is waiting for a quorum. As soon as the quorum has "
                + "a leader, a replica that lacks messages can be elected.");
            case NO_MAJORITY -> noMajority(hold, who);
            case METADATA_BEHIND -> {
                keepStopped(hold, "the quorum is recovered: " + who + Names.verb(hold.nodes().size(), "has", "have")
                    + " seen changes that the metadata log no longer has.");
                recover("Recover the quorum. The recovery also repairs the partitions.");
            }
            default -> throw new IllegalArgumentException(hold.obstacle().name());
        }
    }

    private String serviceWithout(List<Integer> stopped) {
        List<Integer> serving = cluster.running().stream().filter(id -> cluster.nodes().get(id).unfenced()).toList();
        List<Integer> left = serving.stream().filter(id -> !stopped.contains(id)).toList();
        if (serving.isEmpty()) {
            return "No broker is serving clients now.";
        } else if (left.isEmpty()) {
            return "No other broker is running, so this takes the whole cluster down until the repair is done.";
        } else if (left.size() < serving.size()) {
            return "This stops brokers too, so their partitions can be offline until the repair is done.";
        }
        return "Running brokers will keep serving their partitions in the meantime.";
    }

    /** A node that is gone must not keep a sound majority down for ever. */
    private void offerToGiveUp(List<Integer> unknown) {
        List<Integer> uncopied = unknown.stream().filter(id -> analysis.replicas().node(id).isEmpty()).toList();
        if (!uncopied.isEmpty() && !cluster.withTraces().isEmpty()) {
            actions.add(Action.of(Type.CHECK, "To continue without " + names.apply(uncopied) + " instead, add a folder for each "
                + "node to the copies, with its server.properties and an empty folder named like each of its log directories. "
                + "The next plan then unblocks the controllers; skip its steps for that node. Messages that only that node had "
                + "are lost, and it must never start from its old disks."));
        }
    }

    /** Replicas also end at different offsets if only the processes died, and then the operating system has kept every write. */
    private void askAboutPower(Repair repair, List<Action> others) {
        boolean onlyElects = !repair.batch().isEmpty() && analysis.recovery().isEmpty()
            && others.stream().map(Action::type).noneMatch(NEEDED_BEFORE_START::contains);
        boolean anyRestored = cluster.down().stream().anyMatch(id -> analysis.replicas().liveness(id) == Liveness.OLDER_DISK);
        if (onlyElects && !anyRestored && RepairPlanner.isNeedlessAfterKill(cluster)) {
            actions.add(Action.of(Type.CHECK, "Find out whether any broker's machine or storage lost power, crashed or was "
                + "reset; the files do not show it. If only the Kafka processes died, as by `kill -9` or for lack of memory, no "
                + "acknowledged message is at risk: skip the repair and start the nodes. If you are not sure, continue with the "
                + "repair."));
        }
    }

    /** A collected folder does not show whether the node still has its metadata log. */
    private boolean hasCopiedDisk(int id) {
        return analysis.replicas().node(id)
            .filter(node -> BrokerCopy.history(node.node(), analysis.cluster()).map(CopyDates::isDisk).orElse(true)).isPresent();
    }

    /** A copy without its identity can be the log that seems to be missing, and then nothing needs a recovery. */
    private void noMajority(Repair.Hold hold, String who) {
        boolean unnamed = analysis.cluster().copies().stream().anyMatch(copy -> copy.scan().metaProperties()
            .flatMap(FileReading::value).isEmpty());
        keepStopped(hold, UNTIL_SAFE + "The quorum needs a majority of the voters, but " + (unnamed
            ? "without a readable meta.properties the audit cannot count the metadata log of "
            : "the audit found no intact metadata log of ") + who + ".");
        List<Integer> uncopied = hold.nodes().stream().filter(id -> !hasCopiedDisk(id)).toList();
        if (!uncopied.isEmpty() && !unnamed) {
            actions.add(Action.collect(uncopied));
        }
        List<Integer> unusable = hold.nodes().stream().filter(id -> !uncopied.contains(id) && !lacksSegment(id)).toList();
        if (QuorumSigns.atEnd(analysis).worksWithout(unusable) && !unnamed) {
            actions.add(Action.IF_DISKS_ARE_LOST);
        } else if (!unnamed) {
            recover("If a majority of the voters have no intact metadata log, recover the quorum. The recovery also repairs "
                + "the partitions.");
        }
    }

    /** Whether a segment may only have been left out of the copy. */
    private boolean lacksSegment(int node) {
        List<CopyHistory> copies = analysis.cluster().series().current();
        return copies.stream().filter(copy -> copy.id().nodeId().equals(OptionalInt.of(node)))
            .anyMatch(copy -> lacksSegment(copy, MissingRecords.of(copy, copies)));
    }

    /** Kafka discards segments that end before the node's own checkpoint, so those count as none. */
    private static boolean lacksSegment(CopyHistory copy, MissingRecords missing) {
        boolean endsBeforeCheckpoint = copy.checkpoints().stream().anyMatch(own -> own.id().endOffset() > missing.end());
        return missing.atEnd() && (copy.scan().segments().isEmpty() || endsBeforeCheckpoint);
    }

    /** A node that serves nobody counts as down, but another diagnosis can know that its process may still run. */
    private void stopAndCopy(Repair.Hold hold, List<Action> others, String stop) {
        List<Integer> mayRun = others.stream().filter(action -> action.type() == Type.SHUT_DOWN)
            .flatMap(action -> action.nodes().stream()).filter(id -> hold.held().contains(id) && !hold.nodes().contains(id))
            .toList();
        if (!mayRun.isEmpty()) {
            actions.add(Action.of(Type.STOP, mayRun, "Stop Kafka if it is running, and leave it stopped. The repair plan says "
                + "what to change before the next start."));
        }
        actions.add(Action.of(Type.STOP, hold.nodes(), stop));
        keepStopped(new Repair.Hold(hold.obstacle(), hold.nodes(), Ids.minus(hold.held(), mayRun)), "the repair is done.");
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
    public static Action recovery(Analysis analysis, List<Integer> voters, String text) {
        return Action.recover(new Purpose.Recovery(voters.stream()
            .filter(id -> !analysis.nodesWithId(id).isEmpty()).toList()), text);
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
        List<Integer> outdated = Ids.those(listed.get(false), id -> analysis.replicas().states().signs(id)
            .filter(signs -> signs.has(NodeSigns.Sign.HAS_PARTITIONS) && signs.has(NodeSigns.Sign.REGISTERED_LATER)).isPresent());
        if (!outdated.isEmpty()) {
            actions.add(Action.of(Type.CHECK, outdated,
                    "The copy is older than the broker's last start, or the disk was restored. "
                + "With Kafka stopped, run this command, and use its archive in place of that copy.").run(Action.COLLECT));
        }
        if (!outdated.containsAll(listed.get(false))) {
            actions.add(Action.collect(Ids.minus(listed.get(false), outdated)));
            actions.add(Action.of(Type.CHECK, "If a broker's disk is gone for good, replace it. Then use `kraft-audit collect` "
                + "on that broker, with its server.properties, because a manual copy does not show that a disk is empty. The "
                + "audit will then plan a restart without the lost disk's data."));
            if (analysis.recovery().isPresent()) {
                actions.add(Action.of(Type.CHECK, "If a broker is gone for good and gets no replacement, run `recover` again "
                    + "with --gone=IDS."));
            }
        }
    }
}
