package kraftaudit.simulation.restart;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.replay.account.nodes.NodeStates;
import kraftaudit.replay.plan.crash.Choice;
import kraftaudit.replay.plan.crash.ClusterAtEnd;
import kraftaudit.replay.plan.crash.Gate;
import kraftaudit.replay.plan.crash.Repair;
import kraftaudit.replay.plan.crash.Step;
import kraftaudit.simulation.restart.Cluster.Topic;

/** One history from the disaster to the verdict, with an operator who does what the plan and its holds say. */
final class Trial {
    private static final int MOST_PLANS = 8;

    private final History history;
    private final Cluster cluster;
    private final Canary canary;
    private final Advisor advisor;
    private boolean recovering;
    private final boolean acceptsLoss;
    private Set<String> accepted = Set.of();

    /** How a history ended. */
    enum Ending { PLAIN_START, ONLY_SAVED, REPAIRED, RECOVERED, INTERRUPTED, HELD_FOR_COPIES }

    /**
     * @param fault   what the judge found
     * @param refused whether the gate objected to the plan. A canary's plan is followed all the same
     */
    record Result(Ending ending, Optional<String> fault, boolean refused) {
    }

    Trial(long seed, Canary canary) {
        this(seed, canary, Advisor.MODEL);
    }

    Trial(long seed, Canary canary, Advisor advisor) {
        history = new History(seed);
        cluster = history.cluster;
        this.canary = canary;
        this.advisor = advisor;
        acceptsLoss = seed < 0 && seed % 5 == 0;
    }

    Result run() {
        for (int attempt = 0; attempt < MOST_PLANS; attempt++) {
            NodeStates states = Signs.of(history, recovering);
            ClusterAtEnd copies = Copies.of(history, states, recovering).acceptingLossIn(accepted);
            Advisor.Advice advice = (recovering ? Advisor.MODEL : advisor).advise(states, canary.seen(copies, history),
                canary.held(history.held));
            Optional<Repair.Hold> hold = advice.repair().hold();
            if (acceptsLoss && accepted.isEmpty() && !named(advice.repair()).isEmpty()) {
                accepted = named(advice.repair());
            } else if (hold.isEmpty() && !cluster.isMajority(cluster.running)
                && !cluster.running.containsAll(advice.toConfirm())) {
                history.waiting.removeAll(advice.toConfirm());
                history.namesStopped = true;
            } else if (hold.isEmpty() && (history.namesStopped || canBeFollowed(advice))) {
                return follow(copies, advice);
            } else if (!history.namesStopped) {
                // Every hold asks for a new audit, and an operator who sees that the plan does not fit names the stopped nodes.
                history.namesStopped = true;
            } else if (!lift(hold.get())) {
                return new Result(Ending.HELD_FOR_COPIES, Optional.empty(), false);
            }
        }
        return new Result(Ending.HELD_FOR_COPIES, Optional.of("the holds do not end"), false);
    }

    private static Set<String> named(Repair repair) {
        return repair.choices().stream().map(Choice::partition).collect(Collectors.toSet());
    }

    /** The script refuses to change a node that runs. A plan that starts nothing does not help. */
    private boolean canBeFollowed(Advisor.Advice advice) {
        List<Step> steps = advice.stages().stream().flatMap(List::stream).toList();
        return steps.stream().anyMatch(Step.Start.class::isInstance)
            && steps.stream().noneMatch(step -> !(step instanceof Step.Start)
                && (cluster.running.contains(step.node()) || history.waiting.contains(step.node())));
    }

    /** The nodes of a stage come in any order, and each does its own steps in theirs. */
    private List<Step> inAnyOrder(List<Step> stage) {
        Map<Integer, Deque<Step>> byNode = stage.stream()
            .collect(Collectors.groupingBy(Step::node, Collectors.toCollection(ArrayDeque::new)));
        return cluster.shuffled(stage).stream().map(step -> byNode.get(step.node()).pop()).toList();
    }

    /** False if a node cannot be copied. */
    private boolean lift(Repair.Hold hold) {
        if (hold.obstacle() == Repair.Obstacle.NODES_WAIT) {
            return history.waiting.removeAll(hold.nodes());
        } else if (hold.nodes().stream().anyMatch(history.unseen::contains)) {
            return cluster.random.nextBoolean() && history.unseen.removeAll(hold.nodes());
        }
        boolean onlyControllers = hold.obstacle() == Repair.Obstacle.CONTROLLERS_RUN;
        recovering |= !onlyControllers && hold.obstacle() != Repair.Obstacle.LOGS_UNKNOWN;
        for (int node : onlyControllers ? hold.nodes() : List.copyOf(cluster.running)) {
            boolean controlled = cluster.isMajority(cluster.running) && cluster.brokers.contains(node);
            cluster.stopCleanly(node);
            if (controlled) {
                cluster.fence(node);
            }
        }
        return true;
    }

    private Result follow(ClusterAtEnd copies, Advisor.Advice advice) {
        Repair repair = advice.repair();
        List<List<Step>> stages = canary.stages(advice);
        List<Step> steps = stages.stream().flatMap(stage -> inAnyOrder(stage).stream()).toList();
        int changes = (int) steps.stream().filter(step -> !(step instanceof Step.Start)).count();
        // Otherwise the operator has to audit again for the nodes that the plan takes for running.
        boolean knowsWhoIsDown = cluster.nodes().stream().allMatch(id ->
            cluster.running.contains(id) || copies.down().contains(id));
        boolean refused = Gate.check(copies, stages).isPresent();
        Judge judge = new Judge(cluster, history.unseen);
        Map<Topic, PlainStart> plain = new LinkedHashMap<>();
        cluster.topics.forEach(topic -> plain.put(topic, new PlainStart(history, judge, topic)));
        boolean interrupted = changes > 0 && cluster.random.nextInt(4) == 0;
        if (interrupted) {
            judge.noteWorstCase(topic -> topic.assignment, cluster.unfenced);
            judge.noteWorstCase(topic -> history.committed.getOrDefault(topic, topic.assignment),
                history.committed.isEmpty() ? cluster.unfenced : history.committedUnfenced);
        }
        if (recovering) {
            recover();
        }
        Restarting restart = new Restarting(history);
        steps.subList(0, interrupted ? cluster.random.nextInt(changes) : steps.size()).forEach(restart::carryOut);
        Optional<String> fault = restart.startAll(interrupted).or(() -> judge.lost(restart.saved));
        boolean finished = !interrupted && knowsWhoIsDown;
        if (finished) {
            fault = fault.or(() -> notServed(repair)).or(() -> judge.unequal(named(repair)));
        }
        for (Topic topic : cluster.topics.stream().filter(cluster::isLed).toList()) {
            if (finished && !accepted.contains(topic.name)) {
                fault = fault.or(() -> plain.get(topic).beatsFinishedPlan(named(repair).contains(topic.name), restart.saved));
            } else {
                fault = fault.or(plain.get(topic)::beatsUnfinishedPlan);
            }
        }
        return new Result(interrupted ? Ending.INTERRUPTED : ending(repair), fault, refused);
    }

    /** A recovery raises the leader epochs, and moves every node's own metadata log aside. */
    private void recover() {
        history.ahead.clear();
        history.committed.clear();
        cluster.topics.forEach(topic -> topic.disks.values()
            .forEach(disk -> topic.assignment.leaderEpoch = Math.max(topic.assignment.leaderEpoch, disk.lastEpoch() + 1)));
    }

    private Ending ending(Repair repair) {
        if (recovering) {
            return Ending.RECOVERED;
        } else if (!repair.controllers().isEmpty()) {
            return Ending.REPAIRED;
        }
        return repair.rescues().isEmpty() ? Ending.PLAIN_START : Ending.ONLY_SAVED;
    }

    /** A partition may wait for a broker that does not return. After a repair, only if no returning replica is complete. */
    private Optional<String> notServed(Repair repair) {
        for (Topic topic : cluster.topics) {
            List<Integer> back = topic.disks.keySet().stream().filter(cluster::serves).toList();
            boolean inSync = cluster.isLed(topic) && topic.assignment.isr.containsAll(back);
            boolean allSeen = Collections.disjoint(history.unseen, topic.disks.keySet());
            boolean completeIsBack = back.stream().map(topic.disks::get).filter(own -> !Copies.misreads(topic, own))
                .anyMatch(own -> topic.disks.values().stream()
                    .allMatch(other -> other.end <= own.end && own.log.values().containsAll(other.log.values())));
            boolean mayWait = back.size() < topic.disks.size() && !cluster.isLed(topic)
                && (repair.controllers().isEmpty() || !completeIsBack || !allSeen);
            if (!inSync && !mayWait) {
                return Optional.of(topic.name + " is offline, or a replica does not come back into sync");
            }
        }
        return Optional.empty();
    }
}
