package kraftaudit.audit.replicas;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.crash.ClusterAtEnd;
import kraftaudit.replay.crash.Forecast;
import kraftaudit.replay.crash.Leadership;
import kraftaudit.replay.crash.Liveness;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.ConfigResource;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Value;

/** Which brokers can become the leader of a partition when those that are down start again. */
final class ElectionForecast {
    private static final String MIN_ISR = "min.insync.replicas";
    private static final String UNCLEAN = "unclean.leader.election.enable";
    /** The highest metadata.version of Kafka 3.8. Up to that release, KRaft never elects an unclean leader by itself. */
    private static final int IGNORES_UNCLEAN = 20;

    private final ClusterState state;
    private final List<ServerSettings> controllers;
    private final IntFunction<Liveness> liveness;
    private final Map<Integer, Broker.Phase> phases = new HashMap<>();
    private final boolean elr;
    private final boolean ignoresUnclean;
    private final Forecast forecast = new Forecast(this::node);
    /** By the name of the topic and the number of replicas. */
    private final Map<Map.Entry<String, Integer>, Leadership.Rules> rulesByTopic = new HashMap<>();

    /** @param newestLevel the highest metadata.version that a registered node supports; empty if that is unknown */
    ElectionForecast(ClusterState state, List<BrokerCopy> nodes, IntFunction<Liveness> liveness, OptionalInt newestLevel) {
        this.state = state;
        this.liveness = liveness;
        controllers = nodes.stream().flatMap(node -> node.node().settings().stream()).filter(ServerSettings::isController)
            .toList();
        state.entities(Kind.BROKER).forEach(broker -> phases.put(broker.nodeId(), Broker.of(state, broker).phase()));
        elr = state.entities(Kind.FEATURE).anyMatch(feature -> feature.name().equals("eligible.leader.replicas.version")
            && feature.value("level") instanceof Value.Number level && level.number() > 0);
        ignoresUnclean = newestLevel.orElse(Integer.MAX_VALUE) <= IGNORES_UNCLEAN;
    }

    synchronized Leadership leadership(Entity partition) {
        Leadership.Rules rules = rulesByTopic.computeIfAbsent(
            Map.entry(partition.topic().name(), partition.partitionState().replicas().count()), key -> rules(partition));
        return Leadership.of(state.certain(partition), rules);
    }

    /** @param absent brokers that are not started */
    SortedSet<Integer> leaders(Entity partition, Set<Integer> absent) {
        return forecast.leaders(leadership(partition), broker -> !absent.contains(broker));
    }

    ClusterAtEnd.Node node(int broker) {
        boolean unfenced = phases.get(broker) == Broker.Phase.ONLINE || phases.get(broker) == Broker.Phase.UNKNOWN;
        return new ClusterAtEnd.Node(broker, liveness.apply(broker).process(), unfenced, ClusterAtEnd.MetadataLog.UNFIT);
    }

    private Leadership.Rules rules(Entity partition) {
        int minIsr = settings(partition, MIN_ISR).filter(value -> value.matches("[0-9]{1,9}")).mapToInt(Integer::parseInt)
            .findFirst().orElse(1);
        boolean unclean = !ignoresUnclean && settings(partition, UNCLEAN).anyMatch("true"::equalsIgnoreCase);
        return new Leadership.Rules(elr, Math.min(minIsr, partition.partitionState().replicas().count()), unclean);
    }

    /** The controller decides, so a broker's own file does not count. Any controller can be the active one. */
    private Stream<String> settings(Entity partition, String key) {
        Optional<String> logged = Stream.of(state.setting(ConfigResource.topic(partition.topic().name()), key),
            state.setting(ConfigResource.ALL_BROKERS, key)).filter(Value::isGiven).map(value -> value.toString().trim())
            .findFirst();
        return logged.isPresent() ? logged.stream() : controllers.stream().flatMap(file -> file.value(key).stream());
    }
}
