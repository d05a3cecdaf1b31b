package kraftaudit.replay.crash;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kraftaudit.replay.crash.ClusterAtEnd.Node;

/** Which brokers can become the first leader of a partition. Partitions that differ only in their broker ids share the work. */
public final class Forecast {
    private static final int MOST_ANSWERS = 200_000;
    /** An answer depends on nothing but its question, and every check of a plan asks the same ones again. */
    private static final Map<Question, SortedSet<Integer>> ANSWERS = new ConcurrentHashMap<>();

    private final IntFunction<Node> nodes;

    /** Each broker is named by its place in the list of replicas. */
    private record Question(Restart restart, Set<Integer> absent) {
    }

    public Forecast(IntFunction<Node> nodes) {
        this.nodes = nodes;
    }

    /**
     * Contains {@link Leadership#NONE} if the partition can stay offline.
     *
     * @param starts whether a broker that is down is started
     */
    public SortedSet<Integer> leaders(Leadership partition, IntPredicate starts) {
        List<Integer> replicas = partition.replicas();
        List<Integer> places = IntStream.range(0, replicas.size()).boxed().toList();
        Map<Integer, Restart.Stage> stages = new HashMap<>();
        Set<Integer> clean = new HashSet<>();
        Set<Integer> absent = new HashSet<>();
        for (int place : places) {
            Node node = nodes.apply(replicas.get(place));
            stages.put(place, stage(node));
            if (node.process() == ClusterAtEnd.Process.STOPPED_CLEANLY) {
                clean.add(place);
            }
            if (!node.isRunning() && !starts.test(node.id())) {
                absent.add(place);
            }
        }
        Leadership renamed = new Leadership(places, places(replicas, partition.isr()), places(replicas, partition.eligible()),
            replicas.indexOf(partition.lastKnown()), replicas.indexOf(partition.leader()), partition.rules());
        if (ANSWERS.size() > MOST_ANSWERS) {
            ANSWERS.clear();
        }
        return ANSWERS.computeIfAbsent(new Question(new Restart(renamed, stages, clean), absent),
            question -> question.restart().possibleLeaders(question.absent())).stream()
            .map(place -> place == Leadership.NONE ? place : replicas.get(place)).collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<Integer> places(List<Integer> replicas, Collection<Integer> brokers) {
        return brokers.stream().filter(replicas::contains).map(replicas::indexOf).collect(Collectors.toSet());
    }

    private static Restart.Stage stage(Node node) {
        if (!node.unfenced()) {
            return Restart.Stage.FENCED;
        }
        return node.isRunning() ? Restart.Stage.SERVING : Restart.Stage.UNNOTICED;
    }
}
