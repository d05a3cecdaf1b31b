package kraftaudit.replay.cluster;

import java.util.List;
import kraftaudit.replay.state.Action;
import kraftaudit.replay.state.Brokers;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Value;

/**
 * The registration of a broker at one moment.
 *
 * @param directories ids of its online log directories; empty if they are unknown
 */
public record Broker(int id, Phase phase, List<String> directories) {
    /** Where a broker is in its life. */
    public enum Phase {
        /** It has registered and does not serve yet. */
        STARTING,
        ONLINE,
        /** It has begun a controlled shutdown. */
        SHUTTING_DOWN,
        /** It is fenced after a controlled shutdown. */
        SHUT_DOWN,
        /** It is fenced, and no controlled shutdown is known. */
        FENCED,
        UNREGISTERED,
        UNKNOWN;

        /** Whether it is registered and known not to serve. */
        public boolean isDown() {
            return this != ONLINE && this != UNREGISTERED && this != UNKNOWN;
        }
    }

    /** A broker of a state. A state cannot tell a broker that is starting from one that was fenced. */
    public static Broker of(ClusterState state, Entity broker) {
        Value fenced = state.certain(broker, Brokers.FENCED);
        boolean stopping = Brokers.TRUE.equals(state.certain(broker, Brokers.IN_CONTROLLED_SHUTDOWN));
        Phase phase;
        if (Brokers.TRUE.equals(fenced)) {
            phase = stopping ? Phase.SHUT_DOWN : Phase.FENCED;
        } else if (stopping) {
            phase = Phase.SHUTTING_DOWN;
        } else {
            phase = fenced.isGiven() ? Phase.ONLINE : Phase.UNKNOWN;
        }
        return new Broker(broker.nodeId(), phase,
            state.certain(broker, Brokers.LOG_DIRS) instanceof Value.Names names ? names.names() : List.of());
    }

    /** This broker after one of its changes. */
    public Broker after(ClusterState state, Change change) {
        if (change.action() == Action.DELETED) {
            return new Broker(id, Phase.UNREGISTERED, List.of());
        }
        Broker now = of(state, change.entity());
        boolean starting = now.phase == Phase.FENCED && (phase == Phase.STARTING || change.has(Brokers.INCARNATION));
        return starting ? new Broker(id, Phase.STARTING, now.directories) : now;
    }
}
