package kraftaudit.replay.health;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import kraftaudit.replay.cluster.Decision;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.state.PartitionChange;
import kraftaudit.replay.state.PartitionState;
import kraftaudit.replay.state.Value;

/**
 * The partitions that depended on a broker when it went away without a controlled shutdown. Kafka only moves them once it has
 * missed that broker, so until then their records say that all is well.
 */
public final class Departures {
    /** A leader can drop a dead replica this long before the controller fences it, if the quorum was down meanwhile. */
    private static final long RECENT_MS = 10 * 60_000;

    private final Map<Integer, Deque<Share>> recent = new HashMap<>();
    private final Map<List<Long>, List<Share>> fenced = new HashMap<>();
    private final Deque<Fault> awaited;
    private final Map<Fault, List<Share>> unnoticed = new HashMap<>();

    /**
     * A partition that a broker led, or had in sync.
     *
     * @param relieved the record that took it from that broker; empty if none did
     */
    public record Share(Entity partition, boolean led, Optional<Origin> relieved) {
    }

    /** @param time when a broker failed, in milliseconds since 1970 */
    public record Fault(int node, long time) {
    }

    /** @param faults those that may be over before Kafka notices them */
    public Departures(List<Fault> faults) {
        awaited = faults.stream().sorted(Comparator.comparingLong(Fault::time))
                .collect(Collectors.toCollection(ArrayDeque::new));
    }

    void decided(Decision decision, ClusterState state, BrokerHealth brokers) {
        reach(decision.first().timestamp(), state);
        if (brokers.events().stream().anyMatch(event -> event.type() == Cause.Type.CONTROLLED_SHUTDOWN)) {
            return;
        }
        decision.partitions().forEach(this::note);
        for (Cause event : brokers.events()) {
            Deque<Share> shares = Objects.requireNonNullElseGet(recent.remove(event.node()), ArrayDeque::new);
            // Kafka 3 can leave partitions with a broker whose new process registers before the old one is fenced.
            if (event.type() == Cause.Type.RESTARTED) {
                shares.addAll(in(state, event.node()));
            }
            if (!shares.isEmpty() && event.type() != Cause.Type.UNFENCED) {
                fenced.put(List.of((long) event.node(), event.at().offset()), List.copyOf(shares));
            }
        }
    }

    private void note(PartitionChange change) {
        Value.Ids inSync = change.before().isr();
        for (int i = 0; i < inSync.count() && change.after().exists(); i++) {
            int broker = inSync.get(i);
            boolean led = change.before().leader() == broker;
            boolean isRelieved = !change.after().isInSync(broker) || led && change.after().leader() == PartitionState.NO_LEADER;
            if (isRelieved && !change.changesReplicas()) {
                Deque<Share> shares = recent.computeIfAbsent(broker, first -> new ArrayDeque<>());
                shares.add(new Share(change.partition().snapshot(), led, Optional.of(change.at())));
                while (change.at().timestamp() - shares.peek().relieved().orElseThrow().timestamp() > RECENT_MS) {
                    shares.remove();
                }
            }
        }
    }

    /** Notes the partitions of the brokers that had failed by a time. */
    void reach(long time, ClusterState state) {
        while (!awaited.isEmpty() && awaited.peek().time() <= time) {
            Fault fault = awaited.remove();
            unnoticed.put(fault, in(state, fault.node()));
        }
    }

    /** The partitions that depend on a broker in a state. */
    public static List<Share> in(ClusterState state, int broker) {
        if (state.entities(Kind.BROKER).noneMatch(registered -> registered.nodeId() == broker)) {
            return List.of();
        }
        return state.entities(Kind.PARTITION, partition -> partition.partitionState().isInSync(broker)
                && partition.partitionState().leader() >= 0)
            .map(partition -> new Share(partition.snapshot(), partition.partitionState().leader() == broker, Optional.empty()))
            .toList();
    }

    /**
     * Empty if the records do not show them.
     *
     * @param noticed the offset of the record with which Kafka noticed the fault
     */
    public List<Share> of(Fault fault, long noticed) {
        return fenced.getOrDefault(List.of((long) fault.node(), noticed), unnoticed.getOrDefault(fault, List.of()));
    }
}
