package kraftaudit.replay.health;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.Absences;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.Notice;
import kraftaudit.replay.account.nodes.TimeIndex;

/** Hands the episodes of nodes to the history of nodes, which explains them. */
final class Notices {
    /** Without a quorum, the records of one fault can be this far apart. */
    private static final long SAME_FAULT_MS = 10 * 60_000;

    private final Absences absences;
    private final Pauses pauses;
    /** The times when each broker was down, by their first offset. */
    private final Map<Integer, TreeMap<Long, Episode>> downs = new HashMap<>();
    private final TimeIndex<Episode> downsByTime = new TimeIndex<>();
    /** The phases in which brokers had none of the log directories of the phase before. */
    private final List<Health.BrokerPhase> newDisks = new ArrayList<>();
    private final Map<Episode, Optional<Absence>> explained = new IdentityHashMap<>();
    /** See {@link Notice#upSince}. */
    private final Map<Episode, Long> upSince = new IdentityHashMap<>();
    private final List<Episode> silences;
    private final List<Absence> standstills;

    /** @param quorum see {@link QuorumHealth} */
    Notices(Absences absences, Pauses pauses, Health health, List<Episode> quorum) {
        this.pauses = pauses;
        this.absences = absences;
        silences = Episode.only(Episode.Type.NO_QUORUM_LEADER, quorum);
        standstills = silences.isEmpty() ? List.of()
            : Stream.concat(absences.lostLeads().stream(), absences.standstills().stream())
            .filter(stall -> stall.cause() == CauseKind.FROZEN).toList();
        noteReturns(Episode.only(Episode.Type.BROKER_DOWN, health.episodes()));
        noteReturns(Episode.only(Episode.Type.CONTROLLER_RESTART, quorum));
        for (Episode down : Episode.only(Episode.Type.BROKER_DOWN, health.episodes())) {
            downs.computeIfAbsent(down.node(), broker -> new TreeMap<>()).put(down.from().offset(), down);
            downsByTime.add(down, down.began().time(), down.ended().map(Cause::time).orElse(Long.MAX_VALUE));
        }
        Map<Integer, List<String>> directories = new HashMap<>();
        for (Health.BrokerPhase phase : health.brokers()) {
            List<String> before = Objects.requireNonNullElse(directories.put(phase.broker(), phase.directories()), List.of());
            if (!before.isEmpty() && !phase.directories().isEmpty() && Collections.disjoint(before, phase.directories())) {
                newDisks.add(phase);
            }
        }
    }

    /** @param episodes of one type, in the order of the log */
    private void noteReturns(List<Episode> episodes) {
        Map<Integer, Long> back = new HashMap<>();
        for (Episode episode : episodes) {
            upSince.put(episode, back.getOrDefault(episode.node(), -1L));
            episode.ended().ifPresent(end -> back.put(episode.node(), end.time()));
        }
    }

    private boolean endsWithNewDisks(Episode episode) {
        return episode.type() == Episode.Type.BROKER_DOWN && episode.wasEndedBy(Cause.Type.UNFENCED) && newDisks.stream()
            .anyMatch(phase -> phase.broker() == episode.node() && phase.from().offset() >= episode.from().offset()
                && phase.from().offset() <= episode.ended().orElseThrow().at().offset());
    }

    /** Empty unless the episode is about a node that was away. */
    Optional<Absence> absence(Episode episode) {
        Optional<Notice.Type> type = type(episode);
        if (type.isEmpty() || episode.node() < 0) {
            return Optional.empty();
        }
        OptionalLong back = episode.ended().stream().mapToLong(Cause::time).findFirst();
        return explained.computeIfAbsent(episode, any -> Optional.of(absences.explain(
            new Notice(episode.node(), type.get(), episode.from(), back, endsWithNewDisks(episode),
                upSince.getOrDefault(episode, -1L), episode.isFailure() ? pauses.before(episode.from()) : Optional.empty()))));
    }

    /** When the quorum next lost a leader that had served for long enough to miss every broker that was down at a time. */
    long nextSilence(long time) {
        return silences.stream().mapToLong(silence -> silence.began().time()).filter(began -> began >= time).limit(1)
            .filter(began -> began - time > Thresholds.LONGEST_SESSION).findFirst().orElse(Long.MAX_VALUE);
    }

    /** Whether a replica cannot catch up, because it cannot connect to its leader. */
    boolean isBlocked(Episode outOfSync) {
        return outOfSync.lasts()
            && absences.wrongAddresses().stream().anyMatch(wrong -> wrong.blocks(outOfSync.state().leader()));
    }

    /** See {@link Absences#lacksShutdown}. */
    boolean lacksShutdown(Episode down) {
        return down.isFailure() && absence(down).map(Absence::notice).filter(absences::lacksShutdown).isPresent();
    }

    /** The history of a voter can show that it is gone, where its copy alone could also be an early one. */
    Episode decided(Episode episode) {
        if (episode.type() == Episode.Type.VOTER_ENDS_EARLY && absence(episode).filter(Absence::isSilent).isPresent()) {
            return Episode.ofNode(Episode.Type.VOTER_DOWN, episode.node(), episode.amount(), episode.began(), episode.ended());
        }
        return episode;
    }

    /** A node that is both broker and controller is noticed twice. Its broker tells more. */
    List<Absence> absences(List<Episode> episodes) {
        List<Episode> ofNodes = episodes.stream().filter(episode -> episode.partition().isEmpty()).toList();
        Set<Episode> given = Collections.newSetFromMap(new IdentityHashMap<>());
        given.addAll(ofNodes);
        List<Absence> noticed = ofNodes.stream()
            .filter(episode -> !isOfController(episode) || brokersOf(episode).noneMatch(given::contains))
            .flatMap(episode -> absence(episode).stream()).toList();
        List<Absence> all = new ArrayList<>(noticed);
        for (Absence still : standstills) {
            Stream<Absence> known = Stream.concat(all.stream(), downs.getOrDefault(still.node(), new TreeMap<>()).values()
                .stream().flatMap(down -> absence(down).stream()));
            if (ofNodes.stream().anyMatch(episode -> haltedQuorum(still, episode)) && known.noneMatch(still::isSameAs)) {
                all.add(still);
            }
        }
        return Absence.withPowerLoss(all);
    }

    /** Only for such an episode can {@link #isBrokerOf} hold. */
    static boolean isOfController(Episode episode) {
        return !episode.isOfBroker() && type(episode).isPresent();
    }

    /** Whether the quorum had no leader from the moment when a node stood still. No record can name that node. */
    private static boolean haltedQuorum(Absence still, Episode episode) {
        return episode.type() == Episode.Type.NO_QUORUM_LEADER && !episode.lasts()
            && still.covers(episode.began().time()) && episode.began().time() - still.from() <= Thresholds.ELECTION
            && still.notice().back().orElseThrow() >= episode.ended().orElseThrow().time() - Thresholds.ELECTION;
    }

    /** The episodes for which {@link #isBrokerOf} holds. */
    Stream<Episode> brokersOf(Episode ofController) {
        Interval times = timesOfBroker(ofController);
        return downsByTime.near(times.first(), times.last()).filter(down -> isBrokerOf(down, ofController));
    }

    /** When a broker has to be down to be that of a controller's episode. The end of a copy dates nothing. */
    Interval timesOfBroker(Episode ofController) {
        if (ofController.type() != Episode.Type.CONTROLLER_RESTART) {
            return Interval.ALWAYS;
        }
        long time = ofController.began().time();
        return absence(ofController).filter(Absence::isFault)
            .map(fault -> new Interval(Math.min(fault.workedUntil(), time) - SAME_FAULT_MS, time + SAME_FAULT_MS))
            .orElse(new Interval(time - Thresholds.AFTERMATH, time + Thresholds.AFTERMATH));
    }

    /** Whether a broker was down for the same event that an episode shows of the controller in its process. */
    boolean isBrokerOf(Episode down, Episode ofController) {
        if (down.type() != Episode.Type.BROKER_DOWN || down.node() != ofController.node()) {
            return false;
        }
        Optional<Absence> fault = isOfController(ofController) ? absence(ofController).filter(Absence::isFault)
            : Optional.empty();
        if (fault.isPresent() && absence(down).filter(Absence::isFault).isPresent()) {
            return absence(down).get().isSameAs(fault.get());
        }
        long time = ofController.began().time();
        long missedAfter = down.began().time() - time;
        if (ofController.type() == Episode.Type.VOTER_DOWN) {
            // A copy is old, and does not date the failure, if its broker was still heard well after its end.
            return down.lasts() && missedAfter <= (down.isFailure() ? Absences.FENCED_WITHIN_MS : 0);
        }
        if (ofController.type() != Episode.Type.CONTROLLER_RESTART || down.isStall() || missedAfter > Thresholds.AFTERMATH) {
            return false;
        }
        // If the broker was down when its controller registered, the restart belongs to that absence and to no other.
        Optional<Episode> meanwhile = downAt(down.node(), ofController.from().offset());
        long back = down.ended().map(Cause::time).orElse(time);
        return meanwhile.orElse(down).equals(down) && time - back <= Thresholds.AFTERMATH;
    }

    /** Whether a broker was fenced as its session ran out after a time without a leader, and nothing shows a shutdown. */
    boolean wasMissedAfterSilence(Episode down) {
        return absence(down).filter(absence -> !absence.cause().isShown()).isPresent() && silences.stream()
            .flatMap(silence -> silence.ended().stream()).mapToLong(elected -> down.began().time() - elected.time())
            .anyMatch(later -> later >= 0 && later <= Absences.FENCED_WITHIN_MS);
    }

    /** The first episode in which a broker goes down from an offset on. */
    Optional<Episode> nextDown(int broker, long offset) {
        return Optional.ofNullable(downs.get(broker)).map(own -> own.ceilingEntry(offset)).map(Map.Entry::getValue);
    }

    /** The episode in which a broker is down at an offset. */
    Optional<Episode> downAt(int broker, long offset) {
        return Optional.ofNullable(downs.get(broker)).map(own -> own.floorEntry(offset)).map(Map.Entry::getValue)
            .filter(down -> down.lasts() || down.ended().orElseThrow().at().offset() > offset);
    }

    private static Optional<Notice.Type> type(Episode episode) {
        return Optional.ofNullable(switch (episode.type()) {
            // A broker that joins the cluster has not been away.
            case BROKER_DOWN -> episode.began().type() == Cause.Type.REGISTERED && !episode.lasts() ? null : ofBroker(episode);
            case DIRECTORY_FAILED -> Notice.Type.DIRECTORY_FAILED;
            case CONTROLLER_RESTART -> Notice.Type.NEW_CONTROLLER;
            case VOTER_DOWN, VOTER_ENDS_EARLY -> Notice.Type.VOTER_BEHIND;
            default -> null;
        });
    }

    private static Notice.Type ofBroker(Episode down) {
        if (down.isStall()) {
            return Notice.Type.STALL;
        }
        return switch (down.began().type()) {
            case CONTROLLED_SHUTDOWN -> Notice.Type.CONTROLLED_SHUTDOWN;
            case FENCED, RESTARTED -> Notice.Type.FAILURE;
            default -> Notice.Type.DOWN;
        };
    }
}
