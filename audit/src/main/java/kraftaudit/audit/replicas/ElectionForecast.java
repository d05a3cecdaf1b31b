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
import kraftaudit.replay.nodes.NodeStates;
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
    private final IntFunction<Liveness> liveness;
    private final Map<Integer, Broker.Phase> phases = new HashMap<>();
    private final boolean elr;
    private final boolean ignoresUnclean;
    private final Forecast forecast = new Forecast(this::node);
    /** By the name of the topic and the number of replicas. */
    private final Map<Map.Entry<String, Integer>, Leadership.Rules> rulesByTopic = new HashMap<>();

    /**
     * @param settings    by node
     * @param newestLevel the highest metadata.version that a registered node supports; empty if that is unknown
     */
    ElectionForecast(ClusterState state, Map<Integer, ServerSettings> settings, NodeStates states, OptionalInt newestLevel) {
        this.state = state;
        this.settings = settings;
        liveness = states::liveness;
        Stream<Integer> voters = states.voters().isEmpty() ? Stream.of(UNKNOWN_VOTER) : states.voters().stream();
        controllers = Stream.concat(voters, settings.keySet().stream().filter(id -> settings.get(id).isController())).distinct()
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
        // With ELR, which alone depends on it, Kafka keeps this setting in the metadata log.
        int minIsr = controllers.stream().flatMap(id -> setting(partition, id, MIN_ISR, "1").stream())
            .filter(value -> value.matches("[0-9]{1,9}")).mapToInt(Integer::parseInt).findFirst().orElse(1);
        boolean unclean = !ignoresUnclean && controllers.stream().map(id -> setting(partition, id, UNCLEAN, "false"))
            .anyMatch(value -> !value.orElse("unknown").equalsIgnoreCase("false"));
        return new Leadership.Rules(elr, Math.min(minIsr, partition.partitionState().replicas().count()), unclean);
    }

    /** Whether unclean election only counts as on because the files do not show that it is off. */
    boolean isUncleanAssumed(Entity partition) {
        return leadership(partition).rules().unclean() && controllers.stream()
            .noneMatch(id -> setting(partition, id, UNCLEAN, "false").filter("true"::equalsIgnoreCase).isPresent());
    }

    /**
     * What a controller applies to a topic while it is the active one; empty if the files do not show it. A broker's own settings
     * do not count.
     */
    private Optional<String> setting(Entity partition, int controller, String key, String byDefault) {
        for (ConfigResource resource : List.of(ConfigResource.topic(partition.topic().name()), ConfigResource.broker(controller),
            ConfigResource.ALL_BROKERS)) {
            Value value = state.setting(resource, key);
            if (value != Value.NONE) {
                return value.isGiven() ? Optional.of(value.toString().trim()) : Optional.empty();
            }
        }
        ServerSettings file = settings.get(controller);
        if (file == null) {
            return Optional.empty();
        }
        return file.leavesAtDefault(key) ? Optional.of(byDefault) : file.wholeValue(key).map(String::trim);
    }
}
