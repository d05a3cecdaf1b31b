package kraftaudit.replay.plan.crash;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/**
 * A partition while its brokers come back. The controller fences the dead ones in an order that nobody chooses, and the others
 * register and are unfenced as they start. The first leader that really runs is the one that all other replicas truncate to.
 *
 * @param stages by broker
 * @param clean  the brokers that shut down cleanly
 */
public record Restart(Leadership partition, Map<Integer, Stage> stages, Set<Integer> clean) {
    /** With more replicas than this, there are too many orders to try. */
    private static final int MOST_REPLICAS = 7;

    public Restart {
        stages = Map.copyOf(stages);
        clean = Set.copyOf(clean);
    }

    /** Where a broker is on its way back, in this order. */
    public enum Stage {
        /** It is dead, and the controller still takes it for running. */
        UNNOTICED,
        FENCED,
        REGISTERED,
        SERVING
    }

    /** After the next step of one broker. */
    public Restart advance(int broker) {
        IntPredicate active = id -> stages.get(id) == Stage.UNNOTICED || stages.get(id) == Stage.SERVING;
        Leadership next = switch (stages.get(broker)) {
            case UNNOTICED -> partition.fenced(broker, active);
            case FENCED -> partition.registered(broker, clean.contains(broker), active);
            case REGISTERED -> partition.unfenced(broker, active);
            case SERVING -> throw new IllegalArgumentException("broker " + broker + " is back already");
        };
        Map<Integer, Stage> after = new HashMap<>(stages);
        after.put(broker, Stage.values()[stages.get(broker).ordinal() + 1]);
        return new Restart(next, after, clean);
    }

    /** The leader, once it is a broker that runs. */
    public OptionalInt leader() {
        return stages.get(partition.leader()) == Stage.SERVING ? OptionalInt.of(partition.leader()) : OptionalInt.empty();
    }

    /**
     * Every broker that becomes the first leader in some order of events, and {@link Leadership#NONE} if some order leaves the
     * partition without one.
     *
     * @param absent the brokers that are not started
     */
    public SortedSet<Integer> possibleLeaders(Set<Integer> absent) {
        SortedSet<Integer> leaders = new TreeSet<>();
        if (stages.size() > MOST_REPLICAS) {
            partition.replicas().stream().filter(id -> !absent.contains(id)).forEach(leaders::add);
            leaders.add(Leadership.NONE);
            return leaders;
        }
        Set<Restart> seen = new HashSet<>(List.of(this));
        Deque<Restart> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            Restart now = open.pop();
            List<Integer> moving = now.leader().isPresent() ? List.of() : now.moving(absent);
            if (moving.isEmpty()) {
                leaders.add(now.leader().orElse(Leadership.NONE));
            }
            moving.stream().map(now::advance).filter(seen::add).forEach(open::push);
        }
        return leaders;
    }

    private List<Integer> moving(Set<Integer> absent) {
        return stages.keySet().stream().filter(id -> stages.get(id) != Stage.SERVING)
            .filter(id -> stages.get(id) == Stage.UNNOTICED || !absent.contains(id)).toList();
    }
}
