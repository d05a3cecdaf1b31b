package kraftaudit.audit.rules.start;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.replicas.Outlook;
import kraftaudit.audit.facts.replicas.Replica;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.rules.start.Problem.Step;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;

/** How offline partitions get their best remaining replica as the leader. */
public final class LeaderAdvice {
    private LeaderAdvice() {
    }

    /** For each broker that offline partitions wait for: its start, and then the {@link #lastResort}. */
    public static List<Step> of(Analysis analysis, List<Outlook> partitions) {
        List<Step> steps = new ArrayList<>();
        byAwaitedBroker(analysis, partitions).forEach((broker, offline) -> {
            steps.add(new Step("Start broker " + broker + " with its data, but only when the plan says so. It was in sync for "
                + Names.some(offline.stream().map(Outlook::name)) + ", and Kafka elects it by itself.", ""));
            steps.addAll(Step.of(without(analysis, broker, offline)));
        });
        return steps;
    }

    /** For offline partitions whose last leader cannot come back. It is not part of the plan, which starts that broker. */
    public static List<Step> lastResort(Analysis analysis, List<Outlook> partitions) {
        List<Action> actions = new ArrayList<>();
        byAwaitedBroker(analysis, partitions).forEach((broker, offline) -> actions.addAll(without(analysis, broker, offline)));
        return Step.of(actions);
    }

    private static Map<Integer, List<Outlook>> byAwaitedBroker(Analysis analysis, List<Outlook> partitions) {
        Map<Integer, List<Outlook>> byCandidate = new TreeMap<>();
        for (Outlook outlook : partitions) {
            if (outlook.isOffline()) {
                outlook.best(one -> one.isServed() && outlook.candidates().contains(one.broker())).map(Replica::broker)
                    .or(() -> outlook.candidates().stream().findFirst()).filter(id -> !online(analysis).contains(id))
                    .ifPresent(id -> byCandidate.computeIfAbsent(id, key -> new ArrayList<>()).add(outlook));
            }
        }
        return byCandidate;
    }

    /** The best folder that could lead in place of a broker's. */
    public static Optional<Replica> bestWithout(Outlook outlook, int broker) {
        return outlook.best(one -> one.isServed() && one.broker() != broker
            && outlook.partition().orElseThrow().partitionState().replicas().has(one.broker()));
    }

    /** Elects the best of the other replicas while a broker is down; no steps if there is none. */
    private static List<Action> without(Analysis analysis, int broker, List<Outlook> partitions) {
        String condition = "Do this only if broker " + broker + " cannot come back, because you lose the messages that only "
            + "it holds. ";
        Set<Integer> online = online(analysis);
        Map<Entity, List<Integer>> orders = new LinkedHashMap<>();
        for (Outlook outlook : partitions) {
            Entity partition = outlook.partition().orElseThrow();
            bestWithout(outlook, broker).ifPresent(best -> orders.put(partition, Stream.concat(Stream.of(best.broker()),
                partition.partitionState().replicas().stream().boxed().filter(id -> id != broker
                    && (online.contains(id) || outlook.served(id).isPresent()))).distinct().toList()));
        }
        List<Integer> needed = orders.values().stream().flatMap(List::stream).distinct().sorted().toList();
        return orders.isEmpty() ? List.of() : List.of(
            Action.of(Action.Type.ADMINISTER, condition + "Have " + Names.nodes("broker", needed) + " running, and no "
                + "other replica. This block makes the best of them the leader. The others truncate to match it within a second, "
                + "so keep their copies.").with(ClusterCommands.elect(orders)),
            Action.of(Action.Type.ADMINISTER, "That took broker " + broker + " off the replicas, so its start truncates none "
                + "of its folders. " + StrayFolders.of(analysis, broker).advice() + " Only after that start, assign it again.")
                .with(ClusterCommands.assignAgain(orders.keySet())));
    }

    private static Set<Integer> online(Analysis analysis) {
        return analysis.end().stream().flatMap(end -> end.entities(Kind.BROKER).map(broker -> Broker.of(end, broker)))
            .filter(broker -> broker.phase() == Broker.Phase.ONLINE).map(Broker::id).collect(Collectors.toSet());
    }
}
