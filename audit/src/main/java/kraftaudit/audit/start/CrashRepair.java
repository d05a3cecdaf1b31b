package kraftaudit.audit.start;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.advice.Action.Type;
import kraftaudit.audit.advice.Task;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.diagnosis.QuorumAtEnd;
import kraftaudit.audit.quote.Quote;
import kraftaudit.audit.replicas.BrokerCopy;
import kraftaudit.audit.replicas.Replica;
import kraftaudit.audit.words.Names;
import kraftaudit.reader.node.Disk;
import kraftaudit.reader.node.PartitionFolder;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;

/** The actions that keep every replica that lacks messages from leading: an order of starts, or else a copy of the best one. */
final class CrashRepair {
    private final Analysis analysis;
    private final List<ShortLeader> atStake;
    private final StartOrder order;
    private final List<ShortLeader> toCopy;
    private final Map<Disk, Map<String, List<PartitionFolder>>> byName = new HashMap<>();

    CrashRepair(Analysis analysis, QuorumAtEnd quorum, List<ShortLeader> atStake) {
        this.analysis = analysis;
        this.atStake = atStake;
        order = StartOrder.of(analysis, quorum, atStake);
        toCopy = atStake.stream().filter(one -> !order.leaders().containsKey(one)).toList();
    }

    List<Action> actions() {
        List<Action> actions = new ArrayList<>();
        saveOtherBranches().ifPresent(actions::add);
        if (!toCopy.isEmpty()) {
            actions.add(export());
            actions.add(replace());
            List<Integer> running = toCopy.stream().flatMap(one -> one.brokers().stream())
                .filter(id -> !analysis.replicas().liveness(id).mayBeDown()).distinct().sorted().toList();
            if (!running.isEmpty()) {
                actions.add(Action.of(Type.KEEP_DOWN, running, "Begin with a controlled shutdown of "
                    + Names.nodes("broker", running) + ", where a replica has to be replaced."));
            }
        }
        electOnNewDisks().ifPresent(actions::add);
        if (!order.last().isEmpty()) {
            Map<Entity, List<Integer>> leaders = new LinkedHashMap<>();
            atStake.stream().filter(order.leaders()::containsKey)
                .forEach(one -> leaders.put(one.partition(), order.leaders().get(one)));
            List<Integer> first = leaders.values().stream().flatMap(List::stream).distinct().sorted().toList();
            actions.add(Action.start(first));
            actions.add(Action.of(Type.WAIT, "Wait until " + Problem.some(leaders.keySet().stream().map(Entity::name))
                + Names.verb(leaders.size(), "has a leader", "have leaders") + ". Set KAFKA to Kafka's installation for this.")
                .with(ClusterCommands.waitForLeaders(leaders, address(first.get(0)))));
            actions.add(Action.of(Type.START_LAST, List.copyOf(order.last()), ""));
        }
        return actions;
    }

    /**
     * The metadata still has the replicas of a new disk in the old directory, and a replica there cannot lead. The broker reports
     * the new directory, but that starts no election. Only the next rebalance of the leaders would, up to five minutes later.
     */
    private Optional<Action> electOnNewDisks() {
        List<Integer> blank = toCopy.stream().flatMap(one -> one.brokers().stream()).distinct().sorted()
            .filter(id -> analysis.replicas().node(id).filter(node -> node.blank() && node.node().disks().get(0).id().isPresent())
                .isPresent()).toList();
        return blank.stream().findFirst().map(broker -> Action.of(Type.ADMINISTER, "Partitions can stay offline after "
            + Names.nodes("broker", blank) + " started with a new disk. If so, repeat this clean election until they have "
            + "leaders.")
            .run("kafka-leader-election.sh --bootstrap-server " + Quote.shell(address(broker).orElse("HOST:PORT"))
                + " --election-type preferred --all-topic-partitions"));
    }

    private Optional<String> address(int broker) {
        return analysis.end().stream().flatMap(end -> end.entities(Kind.BROKER)).filter(one -> one.nodeId() == broker)
            .flatMap(one -> AddressChecks.listeners(one).stream()).findFirst()
            .map(listener -> listener.replaceFirst(".*://", ""));
    }

    /** Those that are replaced are moved aside anyway. */
    private Optional<Action> saveOtherBranches() {
        PerDisk disks = new PerDisk();
        for (ShortLeader one : atStake) {
            one.otherBranch().stream().filter(replica -> analysis.replicas().liveness(replica.broker()).mayBeDown())
                .filter(replica -> !toCopy.contains(one) || !one.replicas().contains(replica))
                .forEach(replica -> disks.of(replica).copyOut(replica.folderName()));
        }
        return disks.commands.isEmpty() ? Optional.empty() : Optional.of(disks.action(Type.SAVE, "Save the partition folders "
            + "that hold another branch than the best replica. Kafka can keep only one of the two.", DiskCommands::task));
    }

    private Action export() {
        PerDisk disks = new PerDisk();
        for (ShortLeader one : toCopy) {
            disks.of(one.best()).check(unchanged(one.best()))
                .change(Task.call("export_replica", one.best().folderName(), one.outlook().name()));
        }
        disks.bytes.forEach((disk, bytes) -> disks.commands.get(disk).check("need_room " + bytes + " \"$FIX\""));
        return disks.action(Type.COPY_REPLICAS, "Export the complete replicas of " + Names.count(toCopy.size(), "partition")
            + size(toCopy.stream().map(ShortLeader::best))
            + ". They go to the folder replicas beside the script. Bring the contents of that folder from each of these nodes "
            + "to each node of the next step.",
            DiskCommands::readingTask);
    }

    private Action replace() {
        PerDisk disks = new PerDisk();
        for (ShortLeader one : toCopy) {
            PartitionFolder.Tail tail = one.best().folder().flatMap(PartitionFolder::tail).orElseThrow();
            for (Replica replica : one.replicas()) {
                disks.of(replica).check(unchanged(replica))
                    .check(Task.call("must_have_replica", one.outlook().name(), tail.name(), tail.length()))
                    .change(Task.call("replace_replica", one.outlook().name(), one.outlook().name()));
            }
        }
        long count = toCopy.stream().mapToLong(one -> one.replicas().size()).sum();
        return disks.action(Type.REPLACE_REPLICAS, "Replace " + Names.count(count, "short replica")
            + (count == 1 ? " with the complete one." : " with the complete ones.") + " The old folders are moved to OLD.",
            DiskCommands::task);
    }

    /** A replica without a folder can have one of an earlier topic in its place, which is moved aside like a short one. */
    private Optional<PartitionFolder> namesake(Replica replica) {
        return analysis.replicas().node(replica.broker()).orElseThrow().node().disks().stream()
            .flatMap(disk -> byName.computeIfAbsent(disk, CrashRepair::foldersByName).getOrDefault(replica.partition(), List.of())
                .stream()).findFirst();
    }

    private static Map<String, List<PartitionFolder>> foldersByName(Disk disk) {
        return disk.contents().folders().stream().collect(Collectors.groupingBy(folder -> folder.file().ownName()));
    }

    private String unchanged(Replica replica) {
        Optional<PartitionFolder.Tail> tail = replica.folder().or(() -> namesake(replica)).flatMap(PartitionFolder::tail);
        return Task.call("must_end_at", replica.partition(), tail.map(PartitionFolder.Tail::name).orElse(""),
            tail.map(PartitionFolder.Tail::length).orElse(0L));
    }

    private static String size(Stream<Replica> replicas) {
        List<OptionalLong> sizes = replicas.map(replica -> replica.folder().orElseThrow().bytes()).toList();
        return sizes.stream().anyMatch(OptionalLong::isEmpty) ? ""
            : " (" + Names.bytes(sizes.stream().mapToLong(OptionalLong::getAsLong).sum()) + ")";
    }

    /** Collects the commands for each log directory. */
    private final class PerDisk {
        private final Map<Disk, DiskCommands> commands = new LinkedHashMap<>();
        private final Map<Disk, Long> bytes = new HashMap<>();
        private final List<Integer> nodes = new ArrayList<>();

        DiskCommands of(Replica replica) {
            BrokerCopy node = analysis.replicas().node(replica.broker()).orElseThrow();
            Disk disk = replica.disk().orElseGet(() -> homeOf(node, replica));
            nodes.add(node.id());
            bytes.merge(disk, replica.folder().map(folder -> folder.bytes().orElse(0)).orElse(0L), Long::sum);
            return commands.computeIfAbsent(disk, key -> new DiskCommands(node, disk));
        }

        /** The directory that had the folder, or else one that is not only for the metadata log. */
        private Disk homeOf(BrokerCopy node, Replica replica) {
            List<Disk> disks = node.node().disks();
            return disks.stream().filter(disk -> disk.contents().offsets().highWatermark(replica.partition()).isPresent())
                .findFirst().orElse(disks.get(disks.size() - 1));
        }

        Action action(Type type, String text, Function<DiskCommands, Task> task) {
            return new Action(type, nodes, text, List.of(), commands.values().stream().map(task).toList());
        }
    }
}
