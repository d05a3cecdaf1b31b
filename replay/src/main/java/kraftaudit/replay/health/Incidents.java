package kraftaudit.replay.health;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.Absences;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.TimeIndex;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.LoggedProgress;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.Origin;

/** Joins episodes into incidents and routine, and ranks them. */
public final class Incidents {
    /** In the order of the log. */
    static final Comparator<Episode> BY_START = (one, other) -> Long.compare(one.from().offset(), other.from().offset());

    /** A possible loss of data, then partitions times the time offline, then the same below min ISR. */
    private static final Comparator<Incident> WORST_FIRST = Comparator.comparing((Incident incident) ->
        incident.type() != Incident.Type.SPLIT)
        .thenComparing(incident -> !incident.mayLoseData()).thenComparing(incident -> incident.offline().isEmpty())
        .thenComparingLong(incident -> -incident.offline().milliseconds())
        .thenComparing(incident -> incident.belowMinIsr().isEmpty())
        .thenComparingLong(incident -> -incident.belowMinIsr().milliseconds())
        .thenComparing(Incident::type).thenComparing(incident -> !incident.lasts()).thenComparingLong(incident ->
        -incident.milliseconds());

    private final Origin end;
    private final IncidentFacts facts;
    private final Intent intent;
    private final Notices notices;
    /** The times without a leader that began because a voter change had stalled. */
    private final List<Episode> afterStalls;
    private final List<Incident> found = new ArrayList<>();
    /** Trouble of brokers and partitions. */
    private final List<EpisodeGroup> troubles = new ArrayList<>();
    private final Set<EpisodeGroup> flaps = new HashSet<>();
    /** Everything else, by what it will be. */
    private final Map<Incident.Type, List<EpisodeGroup>> others = new EnumMap<>(Incident.Type.class);
    /** The groups that an episode of the quorum can join. */
    private final TimeIndex<EpisodeGroup> troublesByTime = new TimeIndex<>();
    private final TimeIndex<EpisodeGroup> restartsByTime = new TimeIndex<>();
    private final TimeIndex<EpisodeGroup> silencesByTime = new TimeIndex<>();

    private Incidents(Origin end, IncidentFacts facts, Intent intent, Notices notices, List<Episode> afterStalls) {
        this.afterStalls = afterStalls;
        this.notices = notices;
        this.intent = intent;
        this.end = end;
        this.facts = facts;
    }

    /** The same, for a caller that has already examined the text logs. */
    @SuppressWarnings("exports")
    public static List<Incident> of(CaptureHistory history, Health health, List<Episode> quorum, List<Change> changes, Origin end,
                                    Absences absences) {
        Notices notices = new Notices(absences, new Pauses(history), health, quorum);
        Incidents incidents = new Incidents(end, new IncidentFacts(history, changes, end, notices),
            new Intent(history, quorum, absences.terms(), notices), notices, afterStalls(history, quorum));
        incidents.brokersAndPartitions(health);
        quorum.stream().map(notices::decided).forEach(incidents::ofQuorum);
        return incidents.ranked();
    }

    private static List<Episode> afterStalls(CaptureHistory history, List<Episode> quorum) {
        return Episode.only(Episode.Type.NO_QUORUM_LEADER, quorum).stream().filter(silence -> {
            Step<VoterSet> last = history.main().orElseThrow().state().voters().at(silence.from().offset());
            return last.cause().epoch() == silence.from().epoch() && history.loggedProgress(last.cause()).heldUp()
                .filter(LoggedProgress.HeldUp::steppedDown).isPresent();
        }).toList();
    }

    /** Whether the quorum lost its leader to a stall while some brokers were down. That is no shutdown of the whole cluster. */
    private boolean hasStall(List<EpisodeGroup> downs) {
        return afterStalls.stream().anyMatch(silence -> downs.stream().map(EpisodeGroup::down).allMatch(down ->
            down.from().offset() <= silence.from().offset() && silence.from().offset() <= down.until(end).offset()));
    }

    private void brokersAndPartitions(Health health) {
        Map<Cause, EpisodeGroup> byTrigger = new IdentityHashMap<>();
        List<EpisodeGroup> downs = new ArrayList<>();
        for (Episode episode : health.episodes()) {
            if (episode.type() == Episode.Type.BROKER_DOWN) {
                downs.add(new EpisodeGroup(end).add(episode));
                byTrigger.put(episode.trigger(), downs.getLast());
            }
        }
        for (Episode episode : health.episodes()) {
            if (episode.type() == Episode.Type.REASSIGNMENT) {
                put(isStuck(episode) ? Incident.Type.STUCK_REASSIGNMENT : Incident.Type.REASSIGNMENT, episode);
            } else if (episode.type() == Episode.Type.OUT_OF_SYNC && episode.trigger().type() != Cause.Type.DIRECTORY_FAILED) {
                boolean stuck = episode.milliseconds(end) > Thresholds.GRACE || notices.isBlocked(episode);
                put(stuck ? Incident.Type.REPLICAS_OUT_OF_SYNC : Incident.Type.CATCH_UP, episode);
            } else if (episode.type() != Episode.Type.BROKER_DOWN) {
                byTrigger.computeIfAbsent(startBehind(episode).orElse(triggerOf(episode)), any -> newTrouble()).add(episode);
            }
        }
        Set<EpisodeGroup> inShutdown = new HashSet<>();
        for (List<EpisodeGroup> members : Routine.fullShutdowns(health.brokers(), downs, end)) {
            if (!hasStall(members)) {
                fullShutdown(members);
                inShutdown.addAll(members);
            }
        }
        downs.removeIf(inShutdown::contains);
        restarts(downs);
        troubles.forEach(group -> troublesByTime.add(group, group.from(), group.until()));
        groups(Incident.Type.RESTART).forEach(group -> restartsByTime.add(group, group.from(), group.until()));
    }

    /** If the log begins with the start of a broker, the partitions that waited for it belong to that start. */
    private Optional<Cause> startBehind(Episode episode) {
        if (episode.trigger().type() != Cause.Type.BEFORE_LOG || episode.trigger().node() >= 0
            || !episode.wasEndedBy(Cause.Type.UNFENCED) || episode.milliseconds(end) > Thresholds.GRACE) {
            return Optional.empty();
        }
        return notices.nextDown(episode.ended().orElseThrow().node(), episode.from().offset()).map(Episode::trigger)
            .filter(start -> start.type() == Cause.Type.REGISTERED);
    }

    /** Before metadata.version 3.3-IV3, a controlled shutdown has no record: the broker loses its partitions, and is fenced. */
    private Cause triggerOf(Episode episode) {
        if (episode.trigger().type() != Cause.Type.LEADER_LOST || episode.state().isrCount() != 1) {
            return episode.trigger();
        }
        return notices.nextDown(episode.state().isr().get(0), episode.from().offset()).map(Episode::trigger)
            .filter(stop -> stop.type() == Cause.Type.STOPPED && stop.time() - episode.began().time() <= Thresholds.AFTERMATH)
            .orElse(episode.trigger());
    }

    private boolean isStuck(Episode move) {
        return move.lasts() && (move.milliseconds(end) > Thresholds.LONG_MOVE || notices.downAt(move.node(), end.offset())
            .filter(down -> down.isFailure() || down.milliseconds(end) > Thresholds.GRACE
                || down.from().offset() < move.from().offset()).isPresent());
    }

    private EpisodeGroup newTrouble() {
        troubles.add(new EpisodeGroup(end));
        return troubles.getLast();
    }

    private List<EpisodeGroup> groups(Incident.Type type) {
        return others.computeIfAbsent(type, key -> new ArrayList<>());
    }

    private EpisodeGroup put(Incident.Type type, Episode episode) {
        EpisodeGroup group = new EpisodeGroup(end).add(episode);
        groups(type).add(group);
        return group;
    }

    private void fullShutdown(List<EpisodeGroup> members) {
        Predicate<Episode> excused = Routine.excusedBy(members, end);
        EpisodeGroup shutdown = new EpisodeGroup(end);
        EpisodeGroup rest = new EpisodeGroup(end);
        Predicate<EpisodeGroup> killed = member -> notices.absence(member.down()).filter(Absence::endedWithoutShutdown)
            .isPresent();
        boolean anyKilled = members.stream().anyMatch(killed);
        for (EpisodeGroup member : members) {
            boolean failed = intent.isStillGone(member.down()) || killed.test(member)
                || anyKilled && notices.wasMissedAfterSilence(member.down());
            member.episodes().forEach(episode -> (excused.test(episode) && !failed ? shutdown : rest).add(episode));
        }
        if (shutdown.down() != null) {
            groups(Incident.Type.FULL_SHUTDOWN).add(shutdown);
        } else {
            rest.addAll(shutdown);
        }
        if (!rest.episodes().isEmpty()) {
            troubles.add(rest);
        }
    }

    /** A harmless restart is part of an incident if the partitions of that incident lacked this broker too. */
    private void restarts(List<EpisodeGroup> downs) {
        List<EpisodeGroup> harmless = new ArrayList<>();
        flaps.addAll(flaps(downs));
        List<EpisodeGroup> lagging = new ArrayList<>();
        for (EpisodeGroup group : downs) {
            if (intent.isStillGone(group.down()) || intent.wentWrong(group.down())) {
                troubles.add(group);
            } else if (Routine.isHarmless(group, end) && !flaps.contains(group)) {
                harmless.add(group);
            } else if (metLaggingFollower(group)) {
                lagging.add(group.only(Routine::lacksTwo));
                harmless.add(group.only(Predicate.not(Routine::lacksTwo)));
            } else {
                troubles.add(group);
            }
        }
        Set<Episode> involved = Collections.newSetFromMap(new IdentityHashMap<>());
        for (EpisodeGroup trouble : troubles) {
            for (int broker : trouble.replicas()) {
                notices.downAt(broker, trouble.episodes().getFirst().from().offset())
                    .filter(down -> trouble.from() - down.began().time() <= Thresholds.TOGETHER).ifPresent(involved::add);
            }
        }
        troubles.addAll(lagging);
        for (EpisodeGroup group : harmless) {
            Episode down = group.down();
            boolean isNew = down.began().type() == Cause.Type.REGISTERED && !group.any(one -> startBehind(one).isPresent());
            Incident.Type type = down.wasEndedBy(Cause.Type.UNREGISTERED) ? Incident.Type.BROKER_REMOVED
                : isNew ? Incident.Type.BROKER_ADDED : Incident.Type.RESTART;
            (involved.contains(down) ? troubles : groups(type)).add(group);
        }
    }

    /** Then the incident is only what fell below min ISR. The partitions with one replica are offline in every restart. */
    private boolean metLaggingFollower(EpisodeGroup restart) {
        Episode down = restart.down();
        return restart.has(Episode.Type.OFFLINE) && !flaps.contains(restart)
            && Routine.isHarmless(restart.only(Predicate.not(Routine::lacksTwo)), end)
            && restart.replicas().stream()
                .allMatch(id -> id == down.node() || notices.downAt(id, down.from().offset()).isEmpty());
    }

    private void ofQuorum(Episode episode) {
        Incident.Type type = switch (episode.type()) {
            case CONTROLLER_RESTART -> Incident.Type.RESTART;
            case VOTER_DOWN, VOTER_ENDS_EARLY -> Incident.Type.VOTERS_BEHIND;
            case NO_QUORUM_LEADER -> Incident.Type.NO_QUORUM_LEADER;
            case ELECTION_STORM -> Incident.Type.ELECTION_STORM;
            case LOST_CHANGES -> Incident.Type.LOST_CHANGES;
            case SPLIT -> Incident.Type.SPLIT;
            case UPGRADE -> Incident.Type.UPGRADE;
            default -> throw new IllegalArgumentException("not an episode of the quorum: " + episode.type());
        };
        // Controllers are stopped too when the whole cluster is.
        List<EpisodeGroup> shutdowns = groups(Incident.Type.FULL_SHUTDOWN);
        int last = Sorted.first(shutdowns.size(), i -> shutdowns.get(i).down().from().offset() > episode.from().offset()) - 1;
        if (last >= 0 && (type == Incident.Type.RESTART || type == Incident.Type.NO_QUORUM_LEADER
            || type == Incident.Type.VOTERS_BEHIND)
            && episode.from().offset() <= shutdowns.get(last).down().until(end).offset()) {
            shutdowns.get(last).add(episode);
        } else {
            causeOf(episode).ifPresentOrElse(group -> join(group, episode), () -> putAlone(type, episode));
        }
    }

    private void join(EpisodeGroup group, Episode episode) {
        group.add(episode);
        Stream.of(troublesByTime, restartsByTime, silencesByTime).filter(index -> index.has(group))
            .forEach(index -> index.add(group, episode.began().time(), episode.until(end).timestamp()));
    }

    private void putAlone(Incident.Type type, Episode episode) {
        EpisodeGroup group = put(type, episode);
        if (type == Incident.Type.RESTART || type == Incident.Type.NO_QUORUM_LEADER) {
            (type == Incident.Type.RESTART ? restartsByTime : silencesByTime).add(group, group.from(), group.until());
        }
    }

    /** What an episode of the quorum is part of. So one power loss is one incident, and so is one failure of a combined node. */
    private Optional<EpisodeGroup> causeOf(Episode episode) {
        long from = episode.began().time();
        long until = episode.until(end).timestamp();
        if (episode.type() == Episode.Type.NO_QUORUM_LEADER) {
            long missedBy = Math.min(until + Thresholds.AFTERMATH, notices.nextSilence(until));
            int onlyVoter = intent.onlyVoter(episode).orElse(-1);
            return first(troublesByTime.near(until, missedBy), down -> down.isFailure() && down.began().time() >= until
                    && down.began().time() <= missedBy
                    && notices.absence(down).filter(fault -> fault.isFault() && fault.workedUntil() > until).isEmpty())
                .or(() -> first(restartsByTime.near(from, until), down -> down.node() == onlyVoter
                    && down.began().time() <= from && down.until(end).timestamp() >= until));
        }
        if (!Notices.isOfController(episode)) {
            return Optional.empty();
        }
        Predicate<Episode> ownBroker = down -> notices.isBrokerOf(down, episode);
        Predicate<Episode> ownFault = ownBroker.and(down -> notices.absence(down).filter(Absence::isFault).isPresent());
        Interval times = notices.timesOfBroker(episode);
        List<EpisodeGroup> near = troublesByTime.near(times.first(), times.last()).toList();
        Optional<EpisodeGroup> same = first(near.stream(), ownFault)
            .or(() -> first(restartsByTime.near(times.first(), times.last()), ownFault));
        if (episode.type() != Episode.Type.CONTROLLER_RESTART) {
            return same.or(() -> first(near.stream(), ownBroker));
        }
        long left = notices.absence(episode).flatMap(Absence::ending).map(ending -> ending.at().millis()).orElse(0L);
        Predicate<Episode> silence = pause -> pause.type() == Episode.Type.NO_QUORUM_LEADER && from >= pause.began().time()
            && left <= pause.until(end).timestamp()
            && from - pause.until(end).timestamp() <= Thresholds.AFTERMATH;
        return same.or(() -> first(near.stream(), ownBroker.and(Episode::isFailure))).or(() -> first(near.stream(), silence))
            .or(() -> first(silencesByTime.near(times.first(), times.last()), silence));
    }

    private static Optional<EpisodeGroup> first(Stream<EpisodeGroup> groups, Predicate<Episode> having) {
        return groups.filter(group -> group.any(having)).findFirst();
    }

    private List<Incident> ranked() {
        joined().forEach(group -> parts(group).forEach(part -> found.add(facts.incident(typeOf(part), part))));
        others.forEach((type, groups) -> {
            List<EpisodeGroup> together = switch (type) {
                case FULL_SHUTDOWN, SPLIT, LOST_CHANGES, ELECTION_STORM, UPGRADE -> groups;
                case VOTERS_BEHIND, CATCH_UP -> EpisodeGroup.series(groups, Long.MAX_VALUE);
                default -> EpisodeGroup.series(groups, Thresholds.SERIES);
            };
            for (EpisodeGroup group : together) {
                if (type == Incident.Type.NO_QUORUM_LEADER || type == Incident.Type.VOTERS_BEHIND) {
                    parts(group).forEach(part -> found.add(facts.incident(typeOf(part), part)));
                } else {
                    addWithIntent(type, group);
                }
            }
        });
        found.sort(Comparator.comparingLong(incident -> incident.from().offset()));
        return Stream.concat(found.stream().filter(incident -> !incident.planned()).sorted(WORST_FIRST),
            found.stream().filter(Incident::planned)).toList();
    }

    private List<EpisodeGroup> parts(EpisodeGroup group) {
        return new Parts(group, notices, intent.voters(), end).of(group);
    }

    /** A node that was killed during planned work is no part of it. */
    private void addWithIntent(Incident.Type type, EpisodeGroup group) {
        boolean hasStops = type == Incident.Type.RESTART || type == Incident.Type.BROKER_REMOVED;
        List<EpisodeGroup> abrupt = hasStops ? EpisodeGroup.series(intent.abruptIn(group), Thresholds.SECOND) : List.of();
        abrupt.stream().flatMap(together -> parts(together).stream())
            .forEach(failure -> found.add(facts.incident(Incident.Type.UNEXPLAINED_RESTART, failure)));
        EpisodeGroup rest = abrupt.isEmpty() ? group
            : group.only(episode -> abrupt.stream().noneMatch(failure -> failure.any(own -> own == episode)));
        if (rest.episodes().isEmpty()) {
            return;
        }
        Incident.Type meant = withIntent(type, rest);
        for (EpisodeGroup part : meant == Incident.Type.UNEXPLAINED_RESTART ? parts(rest) : List.of(rest)) {
            found.add(facts.incident(meant, part));
        }
    }

    private Incident.Type withIntent(Incident.Type type, EpisodeGroup group) {
        if ((type == Incident.Type.RESTART || type == Incident.Type.FULL_SHUTDOWN) && !intent.explains(group)) {
            return Incident.Type.UNEXPLAINED_RESTART;
        }
        boolean rolling = type == Incident.Type.RESTART
            && group.any(episode -> episode.partition().isEmpty() && episode.node() != group.episodes().getFirst().node());
        return rolling ? Incident.Type.ROLLING_RESTART : type;
    }

    /**
     * Trouble joins the incident that is under way, or the last one of the same broker if that broker keeps failing or falling
     * behind.
     */
    private List<EpisodeGroup> joined() {
        List<EpisodeGroup> incidents = new ArrayList<>();
        Map<Integer, EpisodeGroup> lastOfBroker = new HashMap<>();
        EpisodeGroup last = null;
        for (EpisodeGroup group : EpisodeGroup.byTime(troubles)) {
            int broker = group.episodes().getFirst().trigger().node();
            EpisodeGroup same = lastOfBroker.get(broker);
            boolean failsAgain = flaps.contains(group) && same != null && same.any(intent::isFailure);
            Predicate<Episode> lagging = episode -> episode.trigger().type() == Cause.Type.ISR_SHRANK;
            boolean lagsAgain = lagging.test(group.episodes().getFirst()) && same != null && same.any(lagging);
            if ((failsAgain || lagsAgain) && group.from() - same.latestStart() <= Thresholds.SERIES) {
                last = same;
                last.addAll(group);
            } else if (last != null && group.from() <= last.until() + Thresholds.SECOND
                && group.from() - last.latestStart() <= Thresholds.TOGETHER) {
                last.addAll(group);
            } else {
                last = group;
                incidents.add(group);
            }
            lastOfBroker.put(broker, last);
        }
        return incidents;
    }

    /** The failures that are part of a series of one broker and one kind. */
    private Set<EpisodeGroup> flaps(List<EpisodeGroup> downs) {
        Set<EpisodeGroup> flaps = new HashSet<>();
        Map<List<Object>, List<EpisodeGroup>> series = new HashMap<>();
        for (EpisodeGroup group : downs) {
            if (intent.isFailure(group.down())) {
                CauseKind kind = notices.absence(group.down()).map(Absence::family).orElse(CauseKind.NOT_SHOWN);
                List<EpisodeGroup> own = series.computeIfAbsent(List.of(group.down().node(), kind), any -> new ArrayList<>());
                if (!own.isEmpty() && group.from() - own.getLast().from() > Thresholds.SERIES) {
                    own.clear();
                }
                own.add(group);
                if (own.size() >= Thresholds.FLAPS) {
                    flaps.addAll(own.subList(own.size() - Thresholds.FLAPS, own.size()));
                }
            }
        }
        return flaps;
    }

    private Incident.Type typeOf(EpisodeGroup group) {
        Map<Integer, Integer> failures = new HashMap<>();
        if (group.has(Episode.Type.UNCLEAN_ELECTION)) {
            return Incident.Type.UNCLEAN_ELECTION;
        } else if (group.any(episode -> episode.trigger().type() == Cause.Type.DIRECTORY_FAILED)) {
            return Incident.Type.LOG_DIRECTORY_FAILED;
        } else if (group.any(episode -> intent.isFailure(episode) && failures.merge(episode.node(), 1,
            Integer::sum) >= Thresholds.FLAPS)) {
            return Incident.Type.BROKER_FLAPPING;
        } else if (group.has(Episode.Type.OFFLINE)) {
            return Incident.Type.PARTITIONS_OFFLINE;
        } else if (group.has(Episode.Type.BELOW_MIN_ISR)) {
            return Incident.Type.BELOW_MIN_ISR;
        } else if (group.any(episode -> episode.isOfBroker() || episode.partition().isPresent())) {
            return Incident.Type.BROKERS_DOWN;
        } else if (group.has(Episode.Type.NO_QUORUM_LEADER)) {
            return Incident.Type.NO_QUORUM_LEADER;
        }
        List<Absence> away = notices.absences(group.episodes());
        boolean wasShutDown = !away.isEmpty() && away.stream().allMatch(one -> one.cause() == CauseKind.STOPPED
                && !one.isFault());
        return group.lasts() ? Incident.Type.VOTERS_BEHIND : wasShutDown ? Incident.Type.RESTART
            : Incident.Type.UNEXPLAINED_RESTART;
    }
}
