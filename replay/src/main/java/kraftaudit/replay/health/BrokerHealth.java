package kraftaudit.replay.health;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.cluster.Decision;
import kraftaudit.replay.state.Action;
import kraftaudit.replay.state.Brokers;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.state.PartitionChange;
import kraftaudit.replay.state.Value;

/** Follows the phases of brokers and their log directories. */
final class BrokerHealth {
    private final Consumer<Episode> out;
    private final Map<Integer, Track> tracks = new TreeMap<>();
    private final List<Health.BrokerPhase> phases = new ArrayList<>();
    /** What happened to brokers in the current decision. */
    private final List<Cause> events = new ArrayList<>();

    private static final class Track {
        private Broker broker;
        private Episode down;
        private Episode failed;
        /** When it last came online. */
        private Origin online;
        /** Whether its last registration lacks a directory of the one before. */
        private Cause withoutDirectory;
    }

    BrokerHealth(Consumer<Episode> out) {
        this.out = out;
    }

    List<Health.BrokerPhase> phases() {
        return phases;
    }

    List<Cause> events() {
        return events;
    }

    /** Since when a broker is online; empty if it is not, or that is unknown. */
    Optional<Origin> onlineSince(int broker) {
        Track track = tracks.get(broker);
        return track == null || track.broker.phase() != Broker.Phase.ONLINE ? Optional.empty() : Optional.of(track.online);
    }

    /** What took a broker or one of its directories down, if that lasts; otherwise null. */
    Cause trouble(int broker) {
        Track track = tracks.get(broker);
        Episode open = track == null ? null : track.down != null ? track.down : track.failed;
        return open == null ? null : open.trigger();
    }

    /** The registration in which a broker gave up a directory; null if its last one did not. */
    Cause withoutDirectory(int broker) {
        return tracks.containsKey(broker) ? tracks.get(broker).withoutDirectory : null;
    }

    void restored(Origin at, ClusterState state) {
        state.entities(Kind.BROKER).forEach(entity -> {
            Track track = track(entity.nodeId());
            Broker broker = Broker.of(state, entity);
            if (broker.phase().isDown() && track.down == null) {
                boolean orderly = broker.phase() != Broker.Phase.FENCED;
                track.down = open(Episode.Type.BROKER_DOWN, new Cause(orderly ? Cause.Type.CONTROLLED_SHUTDOWN
                    : Cause.Type.BEFORE_LOG, broker.id(), at));
            }
            move(track, broker, at);
        });
    }

    void decided(Decision decision, ClusterState state) {
        events.clear();
        for (Change change : decision.changes()) {
            if (change.entity().kind() == Kind.BROKER) {
                Track track = track(change.entity().nodeId());
                Broker after = track.broker.after(state, change);
                directories(track, after, change);
                phase(track, after, change, decision.partitions());
                move(track, after, change.at());
            }
        }
    }

    private void phase(Track track, Broker after, Change change, List<PartitionChange> moved) {
        if (after.phase().isDown() && track.down == null) {
            boolean served = track.broker.phase() == Broker.Phase.ONLINE;
            Cause.Type how = switch (after.phase()) {
                case STARTING -> served ? Cause.Type.RESTARTED : Cause.Type.REGISTERED;
                case FENCED -> moved.stream().anyMatch(one -> one.deposes(after.id())) ? Cause.Type.FENCED : Cause.Type.STOPPED;
                default -> Cause.Type.CONTROLLED_SHUTDOWN;
            };
            track.down = open(Episode.Type.BROKER_DOWN, event(how, change));
        } else if (after.phase() != track.broker.phase() && !after.phase().isDown() && after.phase() != Broker.Phase.UNKNOWN) {
            if (track.down != null && track.broker.phase() == Broker.Phase.FENCED && after.phase() == Broker.Phase.ONLINE) {
                // The same process is back, so it had only lost its session.
                track.down = Episode.ofNode(Episode.Type.BROKER_DOWN, after.id(), 1, track.down.began(), Optional.empty());
            }
            track.down = close(track.down, event(after.phase() == Broker.Phase.ONLINE ? Cause.Type.UNFENCED
                : Cause.Type.UNREGISTERED, change));
        }
    }

    /** Only a failure changes the directories of a running broker. */
    private void directories(Track track, Broker after, Change change) {
        if (change.has(Brokers.INCARNATION) || change.action() == Action.DELETED) {
            track.failed = close(track.failed, new Cause(change.action() == Action.DELETED ? Cause.Type.UNREGISTERED
                : Cause.Type.REGISTERED, after.id(), change.at()));
            track.withoutDirectory = after.directories().isEmpty() || after.directories().containsAll(track.broker.directories())
                ? null
                : new Cause(Cause.Type.DIRECTORY_FAILED, after.id(), change.at());
        } else if (change.has(Brokers.LOG_DIRS) && track.failed == null && after.phase() != Broker.Phase.STARTING
            && (change.of(Brokers.LOG_DIRS).before() == Value.UNKNOWN
            || !after.directories().containsAll(track.broker.directories()))) {
            track.failed = open(Episode.Type.DIRECTORY_FAILED, event(Cause.Type.DIRECTORY_FAILED, change));
        }
    }

    private Cause event(Cause.Type type, Change change) {
        events.add(new Cause(type, change.entity().nodeId(), change.at()));
        return events.getLast();
    }

    private Track track(int id) {
        Track track = tracks.computeIfAbsent(id, key -> new Track());
        track.broker = track.broker != null ? track.broker : new Broker(id, Broker.Phase.UNKNOWN, List.of());
        return track;
    }

    private void move(Track track, Broker after, Origin at) {
        if (after.phase() != track.broker.phase()) {
            phases.add(new Health.BrokerPhase(after.id(), after.phase(), at, after.directories()));
            track.online = at;
        }
        track.broker = after;
    }

    private static Episode open(Episode.Type type, Cause cause) {
        return Episode.ofNode(type, cause.node(), 0, cause, Optional.empty());
    }

    /** Returns null, for the field that held the episode. */
    private Episode close(Episode open, Cause cause) {
        if (open != null) {
            out.accept(cause == null ? open : open.endedBy(cause));
        }
        return null;
    }

    /** @param gap null at the end of the log */
    void end(Cause gap) {
        tracks.forEach((id, track) -> {
            close(track.down, gap);
            close(track.failed, gap);
            if (gap != null) {
                move(track, new Broker(id, Broker.Phase.UNKNOWN, List.of()), gap.at());
            }
        });
        tracks.clear();
        events.clear();
    }
}
