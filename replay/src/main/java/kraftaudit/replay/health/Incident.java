package kraftaudit.replay.health;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import kraftaudit.replay.Status;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.textlog.Ending;

/**
 * Episodes that share a cause and a time: something that went wrong, or a piece of routine.
 *
 * @param episodes    in the order in which they began
 * @param until       the record that ended the last of them; the end of the log if one lasts
 * @param status      the weakest commit status of the records that began them
 * @param offline     partitions without a leader
 * @param belowMinIsr other partitions, which had a leader and too few replicas in sync
 * @param unclean     partitions that elected a replica that was, or may have been, out of sync
 * @param alreadyDown brokers that hold replicas of these partitions and had gone down long before
 * @param before      what people changed shortly before it, the most closely related first. That is no proof of a cause
 * @param lost        the first of the changes that were written and never committed
 * @param absences    the times when its nodes were away, with what their text logs say about them
 */
@SuppressWarnings("exports")
public record Incident(Type type, List<Episode> episodes, Origin until, boolean lasts, Status status, Reach offline,
                       Reach belowMinIsr, Reach unclean, List<Integer> alreadyDown, List<Change> before, List<Change> lost,
                       List<Absence> absences) {
    public Incident {
        episodes = List.copyOf(episodes);
        alreadyDown = List.copyOf(alreadyDown);
        before = List.copyOf(before);
        lost = List.copyOf(lost);
        absences = List.copyOf(absences);
    }

    /** The worst or most telling thing about it. */
    public enum Type {
        SPLIT, UNCLEAN_ELECTION, LOG_DIRECTORY_FAILED, BROKER_FLAPPING, PARTITIONS_OFFLINE, BELOW_MIN_ISR, LOST_CHANGES,
        NO_QUORUM_LEADER, ELECTION_STORM, BROKERS_DOWN, REPLICAS_OUT_OF_SYNC, STUCK_REASSIGNMENT, VOTERS_BEHIND,
        ROLLING_RESTART, RESTART, FULL_SHUTDOWN, UPGRADE, REASSIGNMENT, BROKER_ADDED, BROKER_REMOVED, CATCH_UP,
        /** A node stopped or restarted without harm, and nothing shows that somebody wanted it. */
        UNEXPLAINED_RESTART;

        /** Whether incidents of this type are planned. */
        public boolean isRoutine() {
            return switch (this) {
                case ROLLING_RESTART, RESTART, FULL_SHUTDOWN, UPGRADE, REASSIGNMENT, BROKER_ADDED, BROKER_REMOVED,
                    CATCH_UP -> true;
                case SPLIT, UNCLEAN_ELECTION, LOG_DIRECTORY_FAILED, BROKER_FLAPPING, PARTITIONS_OFFLINE, BELOW_MIN_ISR,
                    LOST_CHANGES, NO_QUORUM_LEADER, ELECTION_STORM, BROKERS_DOWN, REPLICAS_OUT_OF_SYNC, STUCK_REASSIGNMENT,
                    VOTERS_BEHIND, UNEXPLAINED_RESTART -> false;
            };
        }
    }

    /** The same incident, with the changes that it lost. */
    public Incident withLost(List<Change> changes) {
        return new Incident(type, episodes, until, lasts, status, offline, belowMinIsr, unclean, alreadyDown, before, changes,
            absences);
    }

    /** Whether it is routine. */
    public boolean planned() {
        return type.isRoutine();
    }

    /** Whether committed messages or metadata can be lost. */
    public boolean mayLoseData() {
        return type == Type.SPLIT || type == Type.UNCLEAN_ELECTION;
    }

    /** Whether partitions are offline or below min ISR at the end of the log. */
    public boolean outageLasts() {
        return lasts && episodes.stream().anyMatch(episode -> episode.lasts() && episode.isOutage());
    }

    /** The first record. */
    public Origin from() {
        return episodes.getFirst().from();
    }

    /**
     * When it began, in milliseconds since 1970. That can be before its first record, because the controller takes some
     * seconds to miss a node. It can also be later, because a voter outlives the last record that it fetched.
     */
    public long began() {
        List<Absence> dated = absences.stream().filter(absence -> absence.cause().isShown() || absence.isStall()
            || absence.ending().filter(Ending::isFailure).isPresent()).toList();
        long recorded = episodes.stream().filter(episode -> episode.type() != Episode.Type.VOTER_DOWN
                || dated.stream().noneMatch(absence -> absence.node() == episode.node()))
            .mapToLong(episode -> episode.from().timestamp()).findFirst().orElse(Long.MAX_VALUE);
        return dated.stream().mapToLong(Absence::from).reduce(recorded, Math::min);
    }

    /** Whether the files show a failure, but only the time at which it was noticed. */
    public boolean beganEarlier() {
        long began = began();
        return absences.stream().filter(absence -> absence.cause().isShown())
            .anyMatch(absence -> absence.isMissedLate() && absence.from() == began);
    }

    /** For how many milliseconds it lasted from when it {@link #began}. */
    public long lasted() {
        return began() < 0 ? 0 : Math.max(0, until.timestamp() - began());
    }

    /** The time that its records span. */
    public long milliseconds() {
        return from().timestamp() < 0 ? 0 : Math.max(0, until.timestamp() - from().timestamp());
    }

    /** Its episodes of one type. */
    public List<Episode> of(Episode.Type wanted) {
        return Episode.only(wanted, episodes);
    }

    /** The partitions of its episodes of one type. */
    public Reach reach(Episode.Type wanted) {
        return Reach.of(of(wanted), until);
    }

    /** The nodes of its episodes of one type, ascending. */
    public List<Integer> nodes(Episode.Type wanted) {
        return of(wanted).stream().map(Episode::node).filter(node -> node >= 0).distinct().sorted().toList();
    }

    /** The brokers that went down, lost a directory, fell behind or are waited for, ascending. */
    public List<Integer> brokers() {
        Set<Integer> brokers = new TreeSet<>(nodes(Episode.Type.REASSIGNMENT));
        for (Episode episode : episodes) {
            if (episode.partition().isPresent() && episode.trigger().type() != Cause.Type.UNCLEAN_ELECTION
                || episode.isOfBroker()) {
                brokers.add(episode.trigger().node());
            }
        }
        brokers.remove(-1);
        return List.copyOf(brokers);
    }

    /** How many of its partitions were in trouble, after each moment at which that changed. */
    public List<Health.Count> course() {
        record Step(Origin at, boolean offline, int more) {
        }

        List<Step> steps = new ArrayList<>();
        for (Episode episode : episodes) {
            if (episode.isOutage()) {
                steps.add(new Step(episode.from(), episode.type() == Episode.Type.OFFLINE, 1));
                episode.ended().ifPresent(end -> steps.add(new Step(end.at(), episode.type() == Episode.Type.OFFLINE, -1)));
            }
        }
        steps.sort(Comparator.comparingLong(step -> step.at().offset()));
        List<Health.Count> counts = new ArrayList<>();
        Health.Count now = new Health.Count(from(), 0, 0);
        for (Step step : steps) {
            if (!counts.isEmpty() && now.from().timestamp() == step.at().timestamp()) {
                counts.removeLast();
            }
            now = new Health.Count(step.at(), now.offline() + (step.offline() ? step.more() : 0), now.belowMinIsr()
                + (step.offline() ? 0 : step.more()));
            counts.add(now);
        }
        return counts;
    }

    /** The last record in the leader's own copy, if this is only about voters whose copies are no older than that. */
    public Optional<Cause> earlyLeader() {
        return episodes.stream().findFirst().map(Episode::trigger).filter(any -> episodes.stream()
            .allMatch(episode -> episode.type() == Episode.Type.VOTER_ENDS_EARLY && episode.trigger().node() != episode.node()));
    }

    /** That leader and those voters; otherwise empty. */
    public List<Integer> oldCopies() {
        return earlyLeader().map(leader -> Stream.concat(Stream.of(leader.node()), nodes(Episode.Type.VOTER_ENDS_EARLY).stream())
            .sorted().toList()).orElse(List.of());
    }
}
