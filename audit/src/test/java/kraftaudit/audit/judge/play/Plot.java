package kraftaudit.audit.judge.play;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.judge.Truth.Kind;
import kraftaudit.audit.judge.Truth.Partition;

/** What a seed chooses: the cluster, its topics and its faults. Any 15 consecutive seeds have every theme. */
final class Plot {
    static final List<Integer> CONTROLLERS = List.of(1, 2, 3);

    enum Theme {
        EARLY_ROLL, CUT_FROM_ALL, KILL, CUT_FROM_BROKERS, WRONG_VOTER, HEALTHY_ROLL, LONG_FREEZE, NO_QUORUM_TO_FENCE,
        CUT_FROM_CONTROLLERS, SLOW_LINK, STOP, HEALTHY_UPGRADE, SHORT_FREEZE, VOTER_CHANGE, QUORUM_LEADER
    }

    /** A fault that begins some time after the first one, and lasts for some time. */
    record Step(Kind kind, int node, int afterMs, int forMs, int delayMs) {}

    private final Random random;
    private final Theme theme;
    private final List<Integer> brokers;
    private final List<Partition> partitions = new ArrayList<>();
    private final boolean endsInFault;
    private final long stepSeed;

    Plot(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        theme = Theme.values()[Math.floorMod(seed, Theme.values().length)];
        brokers = List.of(CONTROLLERS, CONTROLLERS, List.of(11, 12), List.of(11, 12, 13)).get(random.nextInt(4));
        endsInFault = !isHealthy() && theme != Theme.SHORT_FREEZE && random.nextInt(4) == 0;
        // In a healthy roll, every topic has to survive the restart of one broker.
        addTopic("orders", 3, brokers.size(), isHealthy() ? brokers.size() - 1 : 2);
        addTopic("clicks", 3, 2, 1);
        if (!isHealthy()) {
            addTopic("metrics", 1 + random.nextInt(2), 1, 1);
            addTopic("payments", random.nextInt(3), 2, 2);
        }
        stepSeed = random.nextLong();
    }

    private void addTopic(String name, int count, int replicas, int minInsync) {
        int first = random.nextInt(brokers.size());
        for (int index = 0; index < count; index++) {
            partitions.add(new Partition(name + "-" + index, IntStream.range(first + index, first + index + replicas)
                .mapToObj(place -> brokers.get(place % brokers.size())).toList(), minInsync));
        }
    }

    Theme theme() {
        return theme;
    }

    List<Integer> brokers() {
        return brokers;
    }

    List<Integer> nodes() {
        return Stream.concat(CONTROLLERS.stream(), brokers.stream()).distinct().toList();
    }

    List<Partition> partitions() {
        return partitions;
    }

    boolean isHealthy() {
        return theme == Theme.HEALTHY_ROLL || theme == Theme.HEALTHY_UPGRADE;
    }

    /** Whether the files are copied before anything is repaired. */
    boolean endsInFault() {
        return endsInFault;
    }

    /** The faults depend on which controller Kafka has elected. */
    List<Step> steps(int leader) {
        random.setSeed(stepSeed);
        List<Integer> followers = shuffled(CONTROLLERS.stream().filter(node -> node != leader).toList());
        int broker = shuffled(brokers).getFirst();
        return switch (theme) {
            case HEALTHY_ROLL, HEALTHY_UPGRADE -> List.of();
            case KILL -> withAnother(step(Kind.KILL, broker, 0, between(16, 28)));
            case STOP -> withAnother(step(Kind.STOP, broker, 0, between(16, 28)));
            case SHORT_FREEZE -> withAnother(step(Kind.FREEZE, broker, 0, between(4, 7)));
            case LONG_FREEZE -> withAnother(step(Kind.FREEZE, broker, 0, between(16, 28)));
            case CUT_FROM_CONTROLLERS -> withAnother(step(Kind.CUT_FROM_CONTROLLERS, broker, 0, between(18, 30)));
            case CUT_FROM_BROKERS -> withAnother(step(Kind.CUT_FROM_BROKERS, broker, 0, between(52, 62)));
            case CUT_FROM_ALL -> List.of(step(Kind.CUT_FROM_ALL, broker, 0, between(18, 30)));
            case SLOW_LINK -> withAnother(step(Kind.SLOW_LINK, mostly(broker, leader), 0, between(22, 35)));
            case QUORUM_LEADER -> List.of(step(any(Kind.KILL, Kind.FREEZE, Kind.CUT_FROM_ALL), leader, 0, between(20, 30)),
                step(any(Kind.KILL, Kind.FREEZE, Kind.STOP), followers.getFirst(), between(6, 10), between(12, 25)));
            case WRONG_VOTER -> List.of(step(Kind.KILL, followers.getFirst(), 0, between(32, 42)),
                step(Kind.REMOVE_VOTER, followers.getLast(), between(12, 16), 32_000));
            case VOTER_CHANGE -> List.of(step(Kind.REMOVE_VOTER, followers.getFirst(), 0, 34_000),
                step(any(Kind.KILL, Kind.FREEZE), any(followers.getLast(), leader, broker), between(6, 9), between(14, 22)));
            case NO_QUORUM_TO_FENCE -> withoutQuorum(shuffled(CONTROLLERS), broker);
            case EARLY_ROLL -> earlyRoll(shuffled(mostly(brokers, CONTROLLERS)));
        };
    }

    /** Two voters fail, and so nobody can fence the broker that dies. */
    private List<Step> withoutQuorum(List<Integer> voters, int broker) {
        List<Step> steps = new ArrayList<>(List.of(step(Kind.STOP, voters.get(0), 0, between(40, 46)),
            step(any(Kind.FREEZE, Kind.KILL), voters.get(1), between(7, 10), between(28, 34))));
        if (!CONTROLLERS.contains(broker)) {
            steps.add(step(Kind.KILL, broker, between(14, 18), between(38, 44)));
        }
        return steps;
    }

    /** The second node is stopped before the first one is back. */
    private List<Step> earlyRoll(List<Integer> order) {
        return List.of(step(Kind.STOP, order.get(0), 0, between(18, 24)),
            step(Kind.STOP, order.get(1), between(6, 9), between(20, 24)));
    }

    private List<Step> withAnother(Step first) {
        if (random.nextInt(3) > 0) {
            return List.of(first);
        }
        int other = shuffled(nodes().stream().filter(node -> node != first.node()).toList()).getFirst();
        return List.of(first, step(any(Kind.KILL, Kind.STOP, Kind.FREEZE), other, 1000 + random.nextInt(first.forMs() / 2),
            between(12, 22)));
    }

    private Step step(Kind kind, int node, int afterMs, int forMs) {
        return new Step(kind, node, afterMs, forMs, kind == Kind.SLOW_LINK ? 700 + random.nextInt(700) : 0);
    }

    private int between(int fromSeconds, int toSeconds) {
        return random.nextInt(1000 * fromSeconds, 1000 * toSeconds);
    }

    private <T> T mostly(T usual, T rare) {
        return random.nextInt(3) > 0 ? usual : rare;
    }

    private int any(int... nodes) {
        return nodes[random.nextInt(nodes.length)];
    }

    private Kind any(Kind... kinds) {
        return kinds[random.nextInt(kinds.length)];
    }

    private List<Integer> shuffled(List<Integer> nodes) {
        List<Integer> copy = new ArrayList<>(nodes);
        Collections.shuffle(copy, random);
        return copy;
    }
}
