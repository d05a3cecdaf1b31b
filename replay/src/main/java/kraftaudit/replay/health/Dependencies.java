package kraftaudit.replay.health;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
 * The partitions that depended on a broker when it failed. Kafka only moves them once it has missed that broker, so until then
 * their records say that all is well.
 */
public final class Dependencies {
    private final List<Share> relieved = new ArrayList<>();
    /** The followers that their leaders dropped, until they are back in sync. */
    private final Map<Entity, List<Share>> dropped = new HashMap<>();
    private final Map<Share, Return> returns = new IdentityHashMap<>();
    private final List<Handover> handovers = new ArrayList<>();
    private final Deque<Suspicion> awaited;
    private final Map<Suspicion, List<Share>> suspected = new LinkedHashMap<>();

    /**
     * A partition that had a broker in its ISR.
     *
     * @param relief the record that took it from that broker; empty if this is only the state at some time
     * @param isDrop whether its leader did that, while the broker counted as online
     */
    public record Share(Entity partition, int broker, PartitionState before, Optional<Origin> relief, boolean isDrop) {
        public boolean led() {
            return before.leader() == broker;
        }
    }

    /** The partitions whose lead a broker gave to other replicas in a controlled shutdown. */
    public record Handover(int broker, Origin at, List<Entity> partitions) {
    }

    /** @param isCaughtUp whether the follower is in sync with the same leader again. Otherwise the partition has changed */
    public record Return(Origin at, boolean isCaughtUp) {
    }

    /** A fault that the text logs show. It may be over before Kafka notices, and then no record names its partitions. */
    public record Suspicion(int node, long time) {
    }

    public Dependencies(List<Suspicion> suspicions) {
        awaited = suspicions.stream().sorted(Comparator.comparingLong(Suspicion::time))
            .collect(Collectors.toCollection(ArrayDeque::new));
    }

    void decided(Decision decision, ClusterState state, BrokerHealth brokers) {
        reach(decision.first().timestamp(), state);
        for (PartitionChange change : decision.partitions()) {
            if (!dropped.isEmpty()) {
                noteReturns(change);
            }
            if (change.after().exists() && !change.changesReplicas() && mayRelieve(change)) {
                noteReliefs(change, brokers);
            }
        }
        for (Cause event : brokers.events()) {
            // Kafka 3 can leave partitions with a broker whose new process registers before the old one is fenced.
            if (event.type() == Cause.Type.RESTARTED) {
                suspected.put(new Suspicion(event.node(), event.time()), in(state, event.node()));
            }
        }
    }

    private static boolean mayRelieve(PartitionChange change) {
        return change.after().isrCount() < change.before().isrCount() || change.after().leader() != change.before().leader();
    }

    private void noteReliefs(PartitionChange change, BrokerHealth brokers) {
        PartitionState before = change.before();
        Value.Ids inSync = before.isr();
        for (int i = 0; i < inSync.count() && before.leader() >= 0; i++) {
            int broker = inSync.get(i);
            boolean isRelieved = !change.after().isInSync(broker)
                || before.leader() == broker && change.after().leader() == PartitionState.NO_LEADER;
            Cause trouble = isRelieved ? brokers.trouble(broker) : null;
            if (isRelieved && (trouble == null || trouble.type() != Cause.Type.CONTROLLED_SHUTDOWN)) {
                boolean isDrop = trouble == null && before.leader() == change.after().leader();
                Share share = new Share(change.partition().snapshot(), broker, before, Optional.of(change.at()), isDrop);
                relieved.add(share);
                if (isDrop) {
                    dropped.computeIfAbsent(share.partition(), _ -> new ArrayList<>(1)).add(share);
                }
            } else if (isRelieved && before.leader() == broker && change.after().leader() >= 0) {
                if (handovers.isEmpty() || !handovers.getLast().at().equals(trouble.at())) {
                    handovers.add(new Handover(broker, trouble.at(), new ArrayList<>()));
                }
                handovers.getLast().partitions().add(change.partition());
            }
        }
    }

    private void noteReturns(PartitionChange change) {
        List<Share> open = dropped.get(change.partition());
        if (open == null) {
            return;
        }
        PartitionState now = change.after();
        for (Share share : open) {
            boolean hasSameLeader = now.leader() == share.before().leader();
            if (!hasSameLeader || now.isInSync(share.broker()) || change.changesReplicas()) {
                returns.put(share, new Return(change.at(), hasSameLeader && now.isInSync(share.broker())));
            }
        }
        open.removeIf(returns::containsKey);
        if (open.isEmpty()) {
            dropped.remove(change.partition());
        }
    }

    /** Notes the partitions of the brokers that are suspected to have failed by a time. */
    void reach(long time, ClusterState state) {
        while (!awaited.isEmpty() && awaited.peek().time() <= time) {
            Suspicion suspicion = awaited.remove();
            suspected.put(suspicion, in(state, suspicion.node()));
        }
    }

    /** The partitions that depend on a broker in a state. */
    public static List<Share> in(ClusterState state, int broker) {
        if (state.entities(Kind.BROKER).noneMatch(registered -> registered.nodeId() == broker)) {
            return List.of();
        }
        return state
            .entities(Kind.PARTITION,
                partition -> partition.partitionState().isInSync(broker) && partition.partitionState().leader() >= 0)
            .map(partition -> new Share(partition.snapshot(), broker, partition.partitionState(), Optional.empty(), false))
            .toList();
    }

    /** What was taken from a broker without a controlled shutdown, in the order of the log. */
    public List<Share> relieved() {
        return Collections.unmodifiableList(relieved);
    }

    public List<Handover> handovers() {
        return Collections.unmodifiableList(handovers);
    }

    /** Empty if a dropped follower is still out of sync at the end. */
    public Optional<Return> returnOf(Share drop) {
        return Optional.ofNullable(returns.get(drop));
    }

    public Map<Suspicion, List<Share>> suspected() {
        return Collections.unmodifiableMap(suspected);
    }
}
