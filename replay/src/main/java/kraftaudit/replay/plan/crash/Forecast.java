package kraftaudit.replay.plan.crash;

import java.util.ArrayList;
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
import java.util.stream.Stream;
import kraftaudit.replay.plan.crash.ClusterAtEnd.Node;

/** Which brokers can become the first leader of a partition. Partitions that differ only in their broker ids share the work. */
public final class Forecast {
    private static final int MOST_ANSWERS = 200_000;
    /** An answer depends on nothing but its question, and every check of a plan asks the same ones again. */
    private static final Map<Question, SortedSet<Integer>> ANSWERS = new ConcurrentHashMap<>();

    private final IntFunction<Node> nodes;
    private final Map<Case, SortedSet<Integer>> cases = new ConcurrentHashMap<>();

    /** @param absent its replicas that are down and are not started */
    private record Case(Leadership partition, List<Integer> absent) {
    }

    /** Each broker is named by its place in the list of replicas. */
    private record Question(Restart restart, Set<Integer> absent, Set<Integer> perhapsClean) {
        /** What is not known counts with each of its values. Kafka 4.0.0 can also skip an unclean election that is allowed. */
        SortedSet<Integer> answer() {
            Set<Leadership> settings = new HashSet<>(List.of(restart.partition(), restart.partition().withoutUncleanElection()));
            List<Set<Integer>> markers = new ArrayList<>(List.of(restart.clean()));
            for (int broker : restart.partition().rules().elr() ? perhapsClean : Set.<Integer>of()) {
                markers.addAll(markers.stream()
                    .map(clean -> Stream.concat(clean.stream(), Stream.of(broker)).collect(Collectors.toSet())).toList());
            }
            SortedSet<Integer> leaders = new TreeSet<>();
            for (Leadership partition : settings) {
                markers.forEach(clean -> leaders.addAll(new Restart(partition, restart.stages(), clean).possibleLeaders(absent)));
            }
            return leaders;
        }
    }

    /** @param nodes must give the same node for an id every time */
    public Forecast(IntFunction<Node> nodes) {
        this.nodes = nodes;
    }

    /**
     * Contains {@link Leadership#NONE} if the partition can stay offline.
     *
     * @param starts whether a broker that is down is started
     */
    public SortedSet<Integer> leaders(Leadership partition, IntPredicate starts) {
        List<Integer> absent = new ArrayList<>();
        for (int broker : partition.replicas()) {
            if (!starts.test(broker) && !nodes.apply(broker).isRunning()) {
                absent.add(broker);
            }
        }
        return new TreeSet<>(cases.computeIfAbsent(new Case(partition, absent), this::leaders));
    }

    private SortedSet<Integer> leaders(Case asked) {
        Leadership partition = asked.partition();
        List<Integer> replicas = partition.replicas();
        List<Integer> places = IntStream.range(0, replicas.size()).boxed().toList();
        Map<Integer, Restart.Stage> stages = new HashMap<>();
        Set<Integer> clean = new HashSet<>();
        Set<Integer> perhapsClean = new HashSet<>();
        Set<Integer> absent = new HashSet<>();
        for (int place : places) {
            Node node = nodes.apply(replicas.get(place));
            stages.put(place, stage(node));
            if (node.process() == ClusterAtEnd.Process.STOPPED_CLEANLY) {
                clean.add(place);
            } else if (node.process() == ClusterAtEnd.Process.STOPPED_UNSEEN) {
                perhapsClean.add(place);
            }
            if (asked.absent().contains(replicas.get(place))) {
                absent.add(place);
            }
        }
        Leadership renamed = new Leadership(places, places(replicas, partition.isr()), places(replicas, partition.eligible()),
            replicas.indexOf(partition.lastKnown()), replicas.indexOf(partition.leader()), partition.rules());
        if (ANSWERS.size() > MOST_ANSWERS) {
            ANSWERS.clear();
        }
        return ANSWERS.computeIfAbsent(new Question(new Restart(renamed, stages, clean), absent, perhapsClean), Question::answer)
            .stream().map(place -> place == Leadership.NONE ? place : replicas.get(place))
            .collect(Collectors.toCollection(TreeSet::new));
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
