package kraftaudit.audit.facts.history;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.reader.node.Disk;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.ConfigResource;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.PartitionState;
import kraftaudit.replay.state.Value;
import kraftaudit.replay.textlog.KafkaProcess;

/**
 * What the metadata says about the replicas and the stored settings at the end. An all-clear needs all of it to be sound.
 *
 * @param orphans   the partitions with a replica on each broker that is not registered; empty if not all brokers are known
 * @param outOfSync how many partitions have replicas both inside and outside the ISR
 * @param unchecked the brokers that have stored settings, and no text log to show that their last start accepted them
 * @param throttled the reassignments that a throttle holds up
 */
public record EndState(Optional<SortedMap<Integer, List<String>>> orphans, int outOfSync, List<Integer> unchecked,
                       Throttled throttled) {
    /** Kafka's tool for reassignments asks for at least this many bytes a second. */
    private static final long LOWEST_RATE = 1024;

    /** @param rate the lowest one, in bytes a second */
    public record Throttled(List<String> partitions, long rate) {
    }

    /** Worked out once for each analysis. */
    public static EndState of(Analysis analysis) {
        return analysis.derived(EndState.class, EndState::examine);
    }

    private static EndState examine(Analysis analysis) {
        if (analysis.end().isEmpty() || analysis.last().offset() < 0) {
            return new EndState(Optional.empty(), 0, List.of(), new Throttled(List.of(), LOWEST_RATE));
        }
        ClusterState end = analysis.end().get();
        Set<Integer> brokers = end.entities(Kind.BROKER).map(Entity::nodeId).collect(Collectors.toSet());
        SortedMap<Integer, List<String>> orphans = new TreeMap<>();
        int outOfSync = 0;
        Map<String, Long> rates = new LinkedHashMap<>();
        for (Entity partition : end.entities(Kind.PARTITION, one -> !isSettled(end.certain(one), brokers)).toList()) {
            PartitionState state = end.certain(partition);
            state.replicas().stream().filter(id -> !brokers.contains(id))
                .forEach(id -> orphans.computeIfAbsent(id, key -> new ArrayList<>()).add(partition.name()));
            outOfSync += state.isrCount() > 0 && state.isrCount() < state.replicaCount() ? 1 : 0;
            if (state.isMoving()) {
                rate(end, partition.topic(), state).ifPresent(rate -> rates.put(partition.name(), rate));
            }
        }
        // Brokers that still run with ZooKeeper need not be registered, and a recovery lets them register again.
        boolean knowsBrokers = !end.isPartial() && analysis.recovery().isEmpty()
            && !analysis.precedesImport();
        List<Integer> unchecked = brokers.stream().filter(id -> hasStoredSettings(end, id) && !showsLastStart(analysis, id))
            .sorted().toList();
        return new EndState(Optional.of(orphans).filter(any -> knowsBrokers), outOfSync, unchecked,
            new Throttled(List.copyOf(rates.keySet()), rates.values().stream().reduce(LOWEST_RATE, Math::min)));
    }

    /** Whether a broker's own files were copied, and no partition is assigned to it. It then has no folders to ask for. */
    public static boolean hasNoFolders(Analysis analysis, int broker) {
        boolean isCopied = analysis.nodes().stream()
            .anyMatch(node -> node.id() == broker && !node.hasFolders() && node.disks().stream().anyMatch(Disk::servedBroker));
        return isCopied && analysis.end().filter(end -> !end.isPartial() && analysis.last().offset() >= 0)
            .filter(end -> end.unsortedPartitions().noneMatch(partition -> mayBeOn(end.certain(partition), broker))).isPresent();
    }

    private static boolean mayBeOn(PartitionState state, int broker) {
        return state.replicaCount() <= 0 || state.replicas().has(broker);
    }

    /** Whether there is nothing to say about a partition: its replicas are unknown, or all in sync on registered brokers. */
    private static boolean isSettled(PartitionState state, Set<Integer> brokers) {
        if (state.replicaCount() <= 0) {
            return true;
        }
        Value.Ids replicas = state.replicas();
        for (int i = 0; i < replicas.count(); i++) {
            if (!brokers.contains(replicas.get(i))) {
                return false;
            }
        }
        return state.isrCount() == state.replicaCount() && !state.isMoving();
    }

    /** The rate at which a new replica may fetch, if that is too low to get anywhere. */
    private static OptionalLong rate(ClusterState end, Entity topic, PartitionState moving) {
        if (!end.setting(ConfigResource.topic(topic.name()), "follower.replication.throttled.replicas").isGiven()) {
            return OptionalLong.empty();
        }
        return moving.adding().stream().filter(id -> moving.isrCount() >= 0 && !moving.isr().has(id))
            .mapToObj(id -> end.setting(ConfigResource.broker(id), "follower.replication.throttled.rate").toString())
            .filter(text -> text.matches("[0-9]{1,18}")).mapToLong(Long::parseLong).filter(rate -> rate < LOWEST_RATE).min();
    }

    /** Kafka itself stores min.insync.replicas for the cluster, and no broker can refuse it. */
    private static boolean hasStoredSettings(ClusterState end, int broker) {
        return Stream.of("broker", "broker " + broker).flatMap(resource -> end.config(resource).stream())
            .anyMatch(config -> IntStream.range(0, config.size())
                .anyMatch(i -> config.value(i).isGiven() && !config.attribute(i).equals("min.insync.replicas")));
    }

    private static boolean showsLastStart(Analysis analysis, int broker) {
        return analysis.textLogs().lastProcesses(broker).anyMatch(KafkaProcess::startSeen);
    }
}
