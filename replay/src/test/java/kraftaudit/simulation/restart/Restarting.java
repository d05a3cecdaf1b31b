package kraftaudit.simulation.restart;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import kraftaudit.replay.plan.crash.RepairBatch;
import kraftaudit.replay.plan.crash.Step;
import kraftaudit.simulation.restart.Cluster.Topic;
import kraftaudit.simulation.restart.Disk.Message;

/** Does the steps of a plan to the simulated cluster, and starts its nodes in an order of the seed's choice. */
final class Restarting {
    final Set<Message> saved = new HashSet<>();
    private final History history;
    private final Cluster cluster;
    private final Set<Integer> blocked = new HashSet<>();
    private final Set<Integer> told = new HashSet<>();
    private final Map<Integer, RepairBatch> batches = new HashMap<>();

    Restarting(History history) {
        this.history = history;
        cluster = history.cluster;
    }

    private Topic topic(String name) {
        return cluster.topics.stream().filter(topic -> topic.name.equals(name)).findFirst().orElseThrow();
    }

    void carryOut(Step step) {
        if (step instanceof Step.Block) {
            blocked.add(step.node());
        } else if (step instanceof Step.Install install) {
            batches.put(step.node(), install.batch());
        } else if (step instanceof Step.Release) {
            blocked.remove(step.node());
        } else if (step instanceof Step.Start) {
            told.add(step.node());
        } else if (step instanceof Step.Save save) {
            Topic topic = topic(save.partition());
            save((save.folder().equals(Copies.DELETED) ? topic.deleted : topic.disks).get(save.node()), save.from());
        } else if (step instanceof Step.Cut cut) {
            Disk disk = topic(cut.partition()).disks.get(cut.node());
            save(disk, cut.from());
            disk.behindHole.clear();
            disk.loseFrom(cut.from());
        }
    }

    private void save(Disk disk, long from) {
        saved.addAll(disk.log.tailMap(from).values());
        saved.addAll(disk.behindHole.tailMap(from).values());
    }

    /**
     * Returns what killed a node, if anything did.
     *
     * @param byThemselves whether every node starts that can, and not only those that the plan starts
     */
    Optional<String> startAll(boolean byThemselves) {
        batches.keySet().removeAll(blocked);
        List<Integer> starting = cluster.shuffled(cluster.nodes().stream()
            .filter(id -> !cluster.running.contains(id) && !history.held.contains(id) && !blocked.contains(id))
            .filter(id -> byThemselves || told.contains(id) || history.waiting.contains(id)).toList());
        Set<Integer> up = new HashSet<>(cluster.running);
        for (int node : starting) {
            if (!cluster.isMajority(up)) {
                up.add(node);
            }
        }
        if (!cluster.isMajority(up)) {
            return Optional.empty();
        }
        Optional<RepairBatch> batch = up.stream().map(batches::get).filter(Objects::nonNull).findFirst();
        if (batches.values().stream().anyMatch(other -> !batch.equals(Optional.of(other)))) {
            return Optional.of("a voter dies, because the quorum has committed other records");
        }
        if (batch.isEmpty() && !history.committed.isEmpty() && !up.contains(cluster.voters.get(0))) {
            history.committed.forEach((topic, assignment) -> topic.assignment = assignment);
            cluster.unfenced.addAll(history.committedUnfenced);
        }
        batch.ifPresent(this::replay);
        starting.stream().filter(id -> !cluster.brokers.contains(id)).forEach(cluster.running::add);
        startBrokers(starting);
        if (batch.isPresent() && history.ahead.stream().anyMatch(cluster.running::contains)) {
            return Optional.of("a broker dies, because its checkpoint is beyond the quorum's log");
        }
        return Optional.empty();
    }

    private void replay(RepairBatch batch) {
        batch.topics().forEach(name -> topic(name).assignment.allowsUnclean = false);
        batch.elections().forEach((name, election) -> {
            Assignment assignment = topic(name).assignment;
            assignment.isr = election.isr();
            assignment.leader = election.leader();
            assignment.leaderEpoch++;
            if (election.clearsEligible()) {
                assignment.elr = List.of();
                assignment.lastKnownElr = List.of();
            }
        });
        cluster.followNewLeaders();
    }

    private void startBrokers(List<Integer> starting) {
        List<Deque<Runnable>> open = new ArrayList<>();
        for (int broker : cluster.brokers.stream().filter(id -> !cluster.running.contains(id)).toList()) {
            Deque<Runnable> events = new ArrayDeque<>();
            if (cluster.unfenced.contains(broker)) {
                events.add(() -> cluster.fence(broker));
            }
            if (starting.contains(broker)) {
                events.add(() -> cluster.register(broker));
                events.add(() -> cluster.unfence(broker));
            }
            open.add(events);
        }
        open.removeIf(Deque::isEmpty);
        while (!open.isEmpty()) {
            cluster.any(open).pop().run();
            open.removeIf(Deque::isEmpty);
            if (cluster.random.nextBoolean()) {
                replicate();
            }
        }
        replicate();
    }

    private void replicate() {
        cluster.topics.forEach(topic -> topic.disks.keySet().forEach(id -> cluster.fetch(topic, id, Integer.MAX_VALUE)));
    }
}
