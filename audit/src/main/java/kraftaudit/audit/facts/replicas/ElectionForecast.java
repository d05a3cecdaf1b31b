package kraftaudit.audit.facts.replicas;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import kraftaudit.reader.identity.ServerSettings;
import kraftaudit.replay.account.nodes.NodeStates;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.plan.crash.ClusterAtEnd;
import kraftaudit.replay.plan.crash.Forecast;
import kraftaudit.replay.plan.crash.Leadership;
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
    private static final int UNKNOWN_VOTER = -1;

    private final ClusterState state;
    private final List<Integer> controllers;
    private final Map<Integer, ServerSettings> settings;
    private final NodeStates states;
    private final Map<Integer, Broker.Phase> phases = new HashMap<>();
    private final boolean elr;
    private final boolean ignoresUnclean;
    private final Map<Integer, ClusterAtEnd.Node> nodes = new ConcurrentHashMap<>();
    private final Forecast forecast = new Forecast(this::node);
    /** By the name of the topic and the number of replicas. */
    private final Map<Map.Entry<String, Integer>, Leadership.Rules> rulesByTopic = new HashMap<>();
    private final Map<Entity, Leadership> leaderships = new IdentityHashMap<>();

    /**
     * @param settings    by node
     * @param newestLevel the highest metadata.version that a registered node supports; empty if that is unknown
     */
    ElectionForecast(ClusterState state, Map<Integer, ServerSettings> settings, NodeStates states, OptionalInt newestLevel) {
        this.state = state;
        this.settings = settings;
        this.states = states;
        Stream<Integer> voters = states.voters().isEmpty() ? Stream.of(UNKNOWN_VOTER) : states.voters().stream();
        controllers = Stream.concat(voters, settings.keySet().stream().filter(id -> settings.get(id).isController())).distinct()
            .toList();
        state.entities(Kind.BROKER).forEach(broker -> phases.put(broker.nodeId(), Broker.of(state, broker).phase()));
        elr = state.entities(Kind.FEATURE).anyMatch(feature -> feature.name().equals("eligible.leader.replicas.version")
            && feature.value("level") instanceof Value.Number level && level.number() > 0);
        ignoresUnclean = newestLevel.orElse(Integer.MAX_VALUE) <= IGNORES_UNCLEAN;
    }

    synchronized Leadership leadership(Entity partition) {
        return leaderships.computeIfAbsent(partition, this::newLeadership);
    }

    private Leadership newLeadership(Entity partition) {
        Leadership.Rules rules = rulesByTopic.computeIfAbsent(
            Map.entry(partition.topic().name(), partition.partitionState().replicas().count()), key -> rules(partition));
        return Leadership.of(state.certain(partition), rules);
    }

    /** @param absent brokers that are not started */
    SortedSet<Integer> leaders(Entity partition, Set<Integer> absent) {
        return forecast.leaders(leadership(partition), broker -> !absent.contains(broker));
    }

    ClusterAtEnd.Node node(int broker) {
        return nodes.computeIfAbsent(broker, this::newNode);
    }

    private ClusterAtEnd.Node newNode(int broker) {
        boolean unfenced = phases.get(broker) == Broker.Phase.ONLINE || phases.get(broker) == Broker.Phase.UNKNOWN;
        return new ClusterAtEnd.Node(broker, states.process(broker), unfenced, ClusterAtEnd.MetadataLog.UNFIT,
                ClusterAtEnd.Trace.NONE);
    }

    private Leadership.Rules rules(Entity partition) {
        List<ConfigResource> topic = List.of(ConfigResource.topic(partition.topic().name()));
        // With ELR, which alone depends on it, Kafka keeps this setting in the metadata log.
        int minIsr = settings(topic, MIN_ISR, "1").flatMap(Optional::stream).filter(value -> value.matches("[0-9]{1,9}"))
            .mapToInt(Integer::parseInt).findFirst().orElse(1);
        return new Leadership.Rules(elr, Math.min(minIsr, partition.partitionState().replicas().count()), mayBeUnclean(topic));
    }

    /** @param topic empty for a topic that has no setting of its own */
    boolean mayBeUnclean(List<ConfigResource> topic) {
        return !ignoresUnclean
            && settings(topic, UNCLEAN, "false").anyMatch(value -> value.filter("false"::equalsIgnoreCase).isEmpty());
    }

    /** Whether unclean election only counts as on because the files do not show that it is off. */
    boolean isUncleanAssumed(String name) {
        List<ConfigResource> topic = List.of(ConfigResource.topic(name));
        return mayBeUnclean(topic)
            && settings(topic, UNCLEAN, "false").flatMap(Optional::stream).noneMatch("true"::equalsIgnoreCase);
    }

    /** Any controller can be the active one. A broker's own settings do not count. */
    private Stream<Optional<String>> settings(List<ConfigResource> topic, String key, String byDefault) {
        return controllers.stream().map(id -> setting(topic, id, key, byDefault));
    }

    /** What a controller applies while it is the active one; empty if the files do not show it. */
    private Optional<String> setting(List<ConfigResource> topic, int controller, String key, String byDefault) {
        Optional<Value> stored = Stream.concat(topic.stream(),
            Stream.of(ConfigResource.broker(controller), ConfigResource.ALL_BROKERS))
            .map(resource -> state.setting(resource, key)).filter(value -> value != Value.NONE).findFirst();
        ServerSettings file = settings.get(controller);
        if (stored.isPresent() || file == null) {
            return stored.filter(Value::isGiven).map(value -> value.toString().trim());
        }
        return file.leavesAtDefault(key) ? Optional.of(byDefault) : file.wholeValue(key).map(String::trim);
    }
}
