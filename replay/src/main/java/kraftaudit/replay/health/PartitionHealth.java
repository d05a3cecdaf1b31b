package kraftaudit.replay.health;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.state.PartitionChange;
import kraftaudit.replay.state.PartitionState;
import kraftaudit.replay.state.Value;

/** The one calculation of which partitions are offline, below min ISR, out of sync or being moved. */
final class PartitionHealth {
    private final Consumer<Episode> out;
    private final BrokerHealth brokers;
    private final MinIsr minIsr;
    private final EarlyHealth early;
    /** Only partitions that lack a replica or a leader, or are being moved. */
    private final Map<Entity, Track> tracks = new LinkedHashMap<>();
    private int offline;
    private int below;

    private static final class Track {
        /** Offline or below min ISR. */
        private Episode outage;
        private Episode move;
        /** Since when the ISR has lacked a replica. */
        private Origin lacking;
    }

    PartitionHealth(Consumer<Episode> out, BrokerHealth brokers, MinIsr minIsr, EarlyHealth early) {
        this.out = out;
        this.brokers = brokers;
        this.minIsr = minIsr;
        this.early = early;
    }

    Health.Count count(Origin from) {
        return new Health.Count(from, offline, below);
    }

    /** Only the state after the whole decision counts, since nobody saw the steps to it. */
    void changed(ClusterState state, PartitionChange change) {
        Entity partition = change.partition();
        if (change.election().isUnclean()) {
            unclean(change);
        }
        if (state.doubtedBelow() > 0) {
            look(state, partition, state.certain(partition), change, null);
        } else if (change.isLatest()) {
            look(state, partition, change.after(), change, null);
        }
    }

    private void unclean(PartitionChange change) {
        Track track = tracks.get(change.partition());
        Cause election = new Cause(Cause.Type.UNCLEAN_ELECTION, change.after().leader(), change.at());
        Cause trigger = track != null && track.outage != null && track.outage.type() == Episode.Type.OFFLINE
            ? track.outage.trigger() : dropped(change);
        out.accept(new Episode(change.election() == PartitionChange.Election.LAST_LEADER ? Episode.Type.LAST_LEADER_RETURNED
            : Episode.Type.UNCLEAN_ELECTION, election.node(), Optional.of(change.partition().snapshot()),
            change.election() == PartitionChange.Election.OUT_OF_SYNC ? 1 : 0,
            trigger != null ? trigger : election, election, Optional.of(election)));
    }

    /** Looks again at all partitions that lack a replica. */
    void lookAgain(ClusterState state, Cause cause) {
        for (Entity partition : List.copyOf(tracks.keySet())) {
            look(state, partition, cause);
        }
    }

    /** Continues with the partitions of a new state. */
    void restored(ClusterState state, Cause cause) {
        Map<Entity, Track> before = new HashMap<>(tracks);
        tracks.clear();
        Predicate<Entity> tracked = partition -> before.containsKey(partition) || minIsr.mayBeUncapped()
            || !isComplete(state.certain(partition));
        for (Entity partition : state.entities(Kind.PARTITION, tracked).toList()) {
            if (before.containsKey(partition)) {
                tracks.put(partition, before.remove(partition));
            }
            look(state, partition, cause);
        }
        before.values().forEach(track -> close(track, new Cause(Cause.Type.GAP, -1, cause.at())));
    }

    void look(ClusterState state, Entity partition, Cause cause) {
        look(state, partition, state.certain(partition), null, cause);
    }

    /** Takes either the change of this partition, or another cause. */
    private void look(ClusterState state, Entity partition, PartitionState now, PartitionChange change, Cause other) {
        Origin at = change != null ? change.at() : other.at();
        Track track = track(partition, isComplete(now) && !minIsr.exceedsReplicas(state, partition, now, at));
        if (track != null) {
            update(track, state, partition, now, change, other);
        }
    }

    /** A partition that is well loses its track. Null if it had none. */
    private Track track(Entity partition, boolean well) {
        return well ? tracks.remove(partition) : tracks.computeIfAbsent(partition, any -> new Track());
    }

    private void update(Track track, ClusterState state, Entity partition, PartitionState now, PartitionChange change,
        Cause other) {
        boolean leaderless = now.leader() == PartitionState.NO_LEADER;
        boolean lacking = lacksReplica(now);
        Origin at = change != null ? change.at() : other.at();
        boolean tooFew = minIsr.exceedsReplicas(state, partition, now, at);
        track.lacking = !lacking ? null : track.lacking != null ? track.lacking : at;
        int least = (lacking || tooFew) && !leaderless ? minIsr.of(state, partition, now) : MinIsr.UNKNOWN;
        Episode.Type type = leaderless ? Episode.Type.OFFLINE
            : tooFew || lacking && isBelow(track, partition, now, least, at) ? Episode.Type.BELOW_MIN_ISR : null;
        if (type != (track.outage == null ? null : track.outage.type())) {
            outage(track, type, partition, least, change, other);
        }
        if (now.isMoving() != (track.move != null)) {
            move(track, partition, change, at);
        }
    }

    private static boolean isComplete(PartitionState partition) {
        return partition.leader() != PartitionState.NO_LEADER && !lacksReplica(partition) && !partition.isMoving();
    }

    private static boolean lacksReplica(PartitionState partition) {
        int inSync = partition.isrCount();
        return inSync >= 0 && inSync != partition.replicaCount();
    }

    private boolean isBelow(Track track, Entity partition, PartitionState now, int least, Origin at) {
        if (least != MinIsr.UNKNOWN && (now.isrCount() >= least || now.replicaCount() >= 0)) {
            return now.isrCount() < least && now.isrCount() < now.replicaCount();
        }
        // The controller keeps eligible leader replicas only below min ISR.
        if (now.eligible().count() > 0 || track.outage != null && track.outage.type() == Episode.Type.BELOW_MIN_ISR
            && track.outage.from().offset() > minIsr.changedAt() && now.isr().equals(track.outage.state().isr())
            && now.leader() == track.outage.state().leader()) {
            return true;
        }
        early.doubt(partition, at);
        return false;
    }

    private void outage(Track track, Episode.Type type, Entity partition, int least, PartitionChange change, Cause other) {
        Episode old = track.outage;
        boolean worse = old == null || type == Episode.Type.OFFLINE;
        Cause trigger = !worse ? old.trigger() : change != null ? dropped(change) : null;
        Cause cause = change == null ? other : worse ? worsening(change, trigger) : relief(change);
        if (old != null) {
            count(old.type(), -1);
            out.accept(old.endedBy(cause));
        }
        trigger = trigger != null ? trigger : absent(partition.partitionState(), cause);
        count(type, 1);
        track.outage = type == null ? null
            : new Episode(type, -1, Optional.of(partition.snapshot()), least, trigger, cause, Optional.empty());
    }

    private void count(Episode.Type type, int more) {
        offline += type == Episode.Type.OFFLINE ? more : 0;
        below += type == Episode.Type.BELOW_MIN_ISR ? more : 0;
    }

    /** What took down a broker that this change drops; null if none is down. */
    private Cause dropped(PartitionChange change) {
        for (Cause event : brokers.events()) {
            if (event.type() != Cause.Type.UNFENCED && change.drops(event.node())) {
                return event;
            }
        }
        Value.Ids before = change.before().isr();
        for (int i = 0; i < before.count(); i++) {
            if (change.drops(before.get(i)) && brokers.trouble(before.get(i)) != null) {
                return brokers.trouble(before.get(i));
            }
        }
        return null;
    }

    /** For a partition that is in trouble from its first moment: what took one of its brokers down. */
    private Cause absent(PartitionState now, Cause otherwise) {
        boolean first = otherwise.type() == Cause.Type.BEFORE_LOG || otherwise.type() == Cause.Type.CREATED;
        return !first ? otherwise : now.replicas().stream().mapToObj(brokers::trouble).filter(Objects::nonNull).findFirst()
            .orElse(otherwise);
    }

    private static Cause worsening(PartitionChange change, Cause trigger) {
        if (trigger != null) {
            return new Cause(trigger.type(), trigger.node(), change.at());
        }
        Cause.Type type = Cause.Type.ISR_SHRANK;
        if (!change.before().exists()) {
            type = Cause.Type.CREATED;
        } else if (change.after().leader() == PartitionState.NO_LEADER) {
            type = Cause.Type.LEADER_LOST;
        } else if (change.changesReplicas()) {
            type = Cause.Type.REASSIGNED;
        }
        return new Cause(type, change.before().isr().stream().filter(change::drops).findFirst().orElse(-1), change.at());
    }

    private Cause relief(PartitionChange change) {
        int leader = change.after().leader();
        Cause.Type type = switch (change.election()) {
            case NONE -> !change.after().exists() ? Cause.Type.DELETED
                : change.changesReplicas() ? Cause.Type.REASSIGNED : Cause.Type.ISR_GREW;
            case OUT_OF_SYNC, UNCLEAN -> Cause.Type.UNCLEAN_ELECTION;
            case CLEAN, LAST_LEADER -> brokers.events().stream().anyMatch(event -> event.type() == Cause.Type.UNFENCED
                && event.node() == leader)
                ? Cause.Type.UNFENCED : Cause.Type.ELECTED;
        };
        return new Cause(type, change.election() == PartitionChange.Election.NONE ? -1 : leader, change.at());
    }

    private void move(Track track, Entity partition, PartitionChange change, Origin at) {
        if (track.move == null) {
            Cause cause = new Cause(change == null ? Cause.Type.BEFORE_LOG : Cause.Type.REASSIGNED, -1, at);
            track.move = new Episode(Episode.Type.REASSIGNMENT, -1, Optional.of(partition.snapshot()), 0, cause, cause,
                Optional.empty());
            return;
        }
        Cause.Type how = change == null || !change.after().exists() ? Cause.Type.DELETED
            : change.reassignment() == PartitionChange.Reassignment.CANCELLED ? Cause.Type.CANCELLED : Cause.Type.REASSIGNED;
        out.accept(track.move.endedBy(new Cause(how, -1, at)));
        track.move = null;
    }

    private void close(Track track, Cause gap) {
        if (track.outage != null) {
            count(track.outage.type(), -1);
            out.accept(track.outage.endedBy(gap));
        }
        if (track.move != null) {
            out.accept(track.move.endedBy(gap));
        }
    }

    void missing(Cause gap) {
        tracks.values().forEach(track -> close(track, gap));
        tracks.clear();
    }

    /** Passes on what lasts at the end of the log, with the broker that it waits for. */
    void end(ClusterState state) {
        tracks.forEach((partition, track) -> {
            PartitionState now = state.certain(partition);
            int[] absent = now.replicas().stream().filter(replica -> now.isrCount() >= 0 && !now.isr().has(replica)).toArray();
            if (track.outage != null) {
                Episode open = track.outage;
                Cause trigger = now.replicas().stream().filter(replica -> brokers.withoutDirectory(replica) != null
                    && open.type() == Episode.Type.OFFLINE && brokers.withoutDirectory(replica).at().offset() > open.from()
                    .offset())
                    .mapToObj(brokers::withoutDirectory).findFirst().orElse(open.trigger());
                out.accept(new Episode(open.type(), -1, open.partition(), open.amount(), trigger, open.began(),
                    Optional.empty()));
            }
            if (track.move != null) {
                int awaited = IntStream.of(absent).filter(replica -> !now.removing().has(replica)).boxed()
                    .min(Comparator.comparing(replica -> brokers.trouble(replica) == null)).orElse(-1);
                out.accept(new Episode(Episode.Type.REASSIGNMENT, awaited, track.move.partition(), 0, track.move.trigger(),
                    track.move.began(), Optional.empty()));
            }
            for (int replica : absent) {
                Optional<Origin> online = brokers.onlineSince(replica);
                if (track.lacking != null && online.isPresent() && !now.adding().has(replica)
                    && now.leader() != PartitionState.NO_LEADER) {
                    Cause since = online.get().offset() > track.lacking.offset() ? new Cause(Cause.Type.UNFENCED, replica,
                        online.get())
                        : new Cause(track.lacking.checkpoint() ? Cause.Type.BEFORE_LOG : Cause.Type.ISR_SHRANK, replica,
                        track.lacking);
                    out.accept(new Episode(Episode.Type.OUT_OF_SYNC, replica, Optional.of(partition.snapshot()), 0,
                        brokers.trouble(replica) != null ? brokers.trouble(replica) : since, since, Optional.empty()));
                }
            }
        });
    }
}
