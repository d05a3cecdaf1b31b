package kraftaudit.simulation;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import kraftaudit.reader.collect.Collector;
import org.apache.kafka.common.utils.Utils;

/**
 * A simulated cluster that is copied before and after something happened to its controllers, and whose present is known. Both
 * captures are taken when every running node has the whole log.
 */
public final class SimulatedPast {
    private static final int ROUNDS = 400;
    private static final int STEPS = 250;
    private static final long HOUR = 3_600_000;

    private final Simulation history;
    private final Cluster cluster;
    private final Raft raft;
    private final Disks disks;
    private final Controllers controllers;
    private final List<Integer> off = new ArrayList<>();

    public enum Event {
        RETIRED, CLOCK_MOVED, ONE_RESTORED, MOST_RESTORED, ALL_RESTORED, RESTORED_TWICE, RESTORED_WITH_OLD_CLOCK, WIPED, CLONED,
        /** All nodes are restored but one voter, which stays off with the lost log. */
        VOTER_LEFT_OFF,
        /** One voter of a dynamic quorum survives, and a tool removes the others with records in its last epoch. */
        FORCED,
        /** All nodes are restored onto new addresses. The folder {@code collected} has what a collector of each voter saw. */
        RESTORED_ELSEWHERE
    }

    /**
     * @param folder has the copies in {@code earlier} and {@code later}; those of a clone are the earlier ones
     * @param off    the nodes that have not run since, and have only earlier copies
     */
    public record Outcome(long seed, Event event, Path folder, List<Integer> voters, int leader, List<Integer> off) {
    }

    private SimulatedPast(long seed) {
        history = new Simulation(seed, false);
        cluster = history.cluster;
        raft = new Raft(cluster);
        disks = new Disks(cluster);
        controllers = new Controllers(cluster);
    }

    /** Empty if the seed gives a cluster that breaks Raft by itself, does not come to rest, or does not fit the event. */
    public static Optional<Outcome> of(long seed, Path folder) {
        return of(seed, Event.values()[(int) (seed % Event.values().length)], folder);
    }

    public static Optional<Outcome> of(long seed, Event event, Path folder) {
        SimulatedPast past = new SimulatedPast(seed);
        World world = past.cluster.world;
        if (world.forgetful() || world.racing() || world.wiping() || past.cluster.deletesQuorumState) {
            return Optional.empty();
        }
        return past.run(event, folder).map(leader -> new Outcome(seed, event, folder,
            leader.voters(past.cluster).ids().stream().sorted().toList(), leader.id, List.copyOf(past.off)));
    }

    private Optional<Node> run(Event event, Path folder) {
        if (work().isEmpty()) {
            return Optional.empty();
        }
        List<Node> backup = cluster.nodes.stream().map(SimulatedPast::diskOf).toList();
        SimulatedPast earlier = event == Event.CLONED ? cloneOf(history.seed) : this;
        Optional<Node> leader = earlier.work();
        if (leader.filter(node -> canHappen(event, node)).isEmpty()) {
            return Optional.empty();
        }
        earlier.write(folder.resolve("earlier/first"));
        List<Integer> voters = leader.get().voters(cluster).ids();
        switch (event) {
            case RETIRED -> cluster.nodes.removeIf(node -> node.controller && !voters.contains(node.id));
            case CLOCK_MOVED -> cluster.clockShift += cluster.chance(50) ? HOUR : -HOUR;
            case ONE_RESTORED -> restore(backup, id -> voters.size() > 2 && id == voters.get(0));
            case MOST_RESTORED -> restore(backup, id -> id != voters.get(0));
            case WIPED -> restore(new Simulation(history.seed, false).cluster.nodes, id -> true);
            case VOTER_LEFT_OFF -> {
                turnOff(voters.subList(0, 1));
                restore(backup, id -> true);
            }
            case FORCED -> force(cluster.node(voters.get(0)).orElseThrow());
            case RESTORED_ELSEWHERE -> {
                registerVoters();
                collect(folder, voters);
                restore(backup, id -> true);
                cluster.port++;
                cluster.nodes.forEach(node -> node.endpoint++);
            }
            case CLONED -> cluster.tell("the clone runs elsewhere");
            default -> restore(backup, id -> true);
        }
        if (event == Event.RESTORED_WITH_OLD_CLOCK) {
            cluster.clockShift -= HOUR;
        }
        if (event == Event.RESTORED_TWICE && work().isPresent()) {
            write(folder.resolve("earlier/second"));
            restore(backup, id -> true);
        }
        Optional<Node> present = rest().flatMap(any -> work());
        if (event == Event.RESTORED_ELSEWHERE && present.isPresent()) {
            present = registerVoters();
            collect(folder, cluster.nodes.stream().filter(node -> node.controller).map(node -> node.id).toList());
        }
        present.ifPresent(any -> write(folder.resolve("later")));
        return present;
    }

    private boolean canHappen(Event event, Node leader) {
        return switch (event) {
            case VOTER_LEFT_OFF -> leader.voters(cluster).ids().size() > 2;
            case FORCED -> canBeForced(leader);
            default -> true;
        };
    }

    private void turnOff(List<Integer> ids) {
        off.addAll(ids);
        cluster.nodes.removeIf(node -> ids.contains(node.id));
    }

    /** The audit needs NoOp records and the leader's last record to notice the edit. */
    private boolean canBeForced(Node leader) {
        Voters voters = leader.voters(cluster);
        return !voters.fixed() && voters.ids().size() > 1 && cluster.nodes.stream()
            .allMatch(node -> node.log.batches.stream().anyMatch(batch -> batch.entries.contains(new Entry.NoOp())));
    }

    private void force(Node survivor) {
        Voters voters = survivor.voters(cluster);
        turnOff(cluster.nodes.stream().filter(node -> node.controller && node != survivor).map(node -> node.id).toList());
        cluster.clockShift += 60_000;
        survivor.log.roll();
        for (int gone : voters.ids().stream().filter(id -> id != survivor.id).toList()) {
            voters = voters.without(gone);
            survivor.log.append(new Batch(survivor.log.end(), survivor.log.lineage().lastEpoch(), cluster.time(),
                List.of(new Entry.VoterChange(voters, false))));
        }
        restore(List.of(), id -> false);
    }

    /** Every controller registers its address, which the steps of a history leave to chance. */
    private Optional<Node> registerVoters() {
        rest().ifPresent(leader -> cluster.nodes.stream().filter(node -> node.controller)
            .forEach(node -> cluster.send(node, leader, new Message.RegisterMe(node.id))));
        return rest();
    }

    private void collect(Path folder, List<Integer> ids) {
        Path live = folder.resolveSibling(folder.getFileName() + "-disks");
        try {
            Utils.delete(live.toFile());
            write(live);
            for (int id : ids) {
                try (Collector collector = new Collector(folder.resolve("collected/host" + id),
                    List.of(live.resolve("node" + id)), Optional.empty(), Optional.of(0L))) {
                    collector.collect(Instant.ofEpochMilli(cluster.time()));
                }
            }
        } catch (IOException | Collector.Refused failure) {
            throw new IllegalStateException(failure);
        }
    }

    private static SimulatedPast cloneOf(long seed) {
        SimulatedPast clone = new SimulatedPast(seed);
        clone.work();
        clone.restore(List.copyOf(clone.cluster.nodes), id -> true);
        return clone;
    }

    private static Node diskOf(Node node) {
        Node disk = new Node(node.id, node.generation, node.controller);
        disk.log = node.log.copy();
        disk.checkpoints.putAll(node.checkpoints);
        disk.zero = node.zero;
        disk.epoch = node.epoch;
        disk.leader = node.leader;
        disk.voted = node.voted;
        disk.votedGeneration = node.votedGeneration;
        disk.stateVersion = node.stateVersion;
        disk.stateVoters = node.stateVoters;
        disk.endpoint = node.endpoint;
        disk.strong = node.strong;
        disk.up = false;
        return disk;
    }

    private void restore(List<Node> backup, IntPredicate chosen) {
        cluster.nodes.stream().filter(node -> node.up).forEach(node -> disks.stop(node, false));
        cluster.network.clear();
        for (Node disk : backup) {
            cluster.nodes.replaceAll(node -> node.id == disk.id && chosen.test(node.id) ? diskOf(disk) : node);
        }
        cluster.truth = new Truth();
        cluster.wasRestored = true;
        cluster.clockShift += 3000;
        cluster.nodes.forEach(disks::restart);
    }

    private Optional<Node> work() {
        for (int i = 0; i < STEPS && cluster.truth.broken().isEmpty(); i++) {
            history.step();
        }
        return rest();
    }

    /** Ends all faults, and returns the leader once it has committed a new record that every node has. */
    private Optional<Node> rest() {
        long begun = cluster.time();
        for (int round = 0; round < ROUNDS && cluster.truth.broken().isEmpty() && !cluster.truth.isExposedLost(); round++) {
            cluster.step++;
            cluster.nodes.forEach(node -> node.group = 0);
            cluster.nodes.stream().filter(node -> !node.up).forEach(disks::restart);
            cluster.nodes.forEach(history::settle);
            int epoch = cluster.nodes.stream().mapToInt(node -> node.epoch).max().orElseThrow();
            Optional<Node> leader = cluster.nodes.stream().filter(node -> node.leads() && node.epoch == epoch).findFirst();
            if (leader.isEmpty()) {
                cluster.nodes.stream().filter(Node::leads).forEach(raft::resign);
                cluster.anyNode(node -> node.isVoter(cluster)).ifPresent(raft::election);
            } else if (isAtRest(leader.get(), begun)) {
                return leader;
            } else {
                lead(leader.get(), begun);
            }
            while (!cluster.network.isEmpty()) {
                history.deliver();
            }
        }
        return Optional.empty();
    }

    private void lead(Node leader, long begun) {
        leader.leadership.stalled = false;
        controllers.consume(leader);
        if (leader.leads()) {
            controllers.activate(leader);
            if (leader.leadership.controller.isPresent() && last(leader).filter(batch -> batch.time > begun).isEmpty()) {
                controllers.act(leader);
            }
            raft.drain(leader);
            raft.updateHighWatermark(leader);
        }
        for (Node node : cluster.nodes) {
            if (!node.parts.isEmpty()) {
                disks.endCheckpoint(node, raft);
            } else if (node != leader) {
                raft.learn(node, leader.epoch, leader.id);
                raft.fetch(node);
            }
        }
    }

    private boolean isAtRest(Node leader, long begun) {
        return leader.highWatermark == leader.log.end() && last(leader).filter(batch -> batch.time > begun).isPresent()
            && leader.isVoter(cluster) && cluster.nodes.stream().allMatch(node -> node.epoch == leader.epoch
                && node.leader == leader.id && node.log.end() == leader.log.end() && node.log.batches.stream()
                    .allMatch(batch -> leader.log.batchAt(batch.base).orElse(batch) == batch));
    }

    private static Optional<Batch> last(Node node) {
        return node.log.batchAt(node.log.end() - 1);
    }

    private void write(Path folder) {
        for (Node node : cluster.nodes) {
            NodeCopy copy = new NodeCopy(node);
            while (!copy.complete()) {
                copy.take(cluster.step);
            }
            copy.directory().write(folder.resolve("node" + node.id));
        }
    }
}
