package kraftaudit.replay.health;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogPieces;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.Term;

/** Looks for signs that somebody wanted a restart. Without one, it is not called planned. */
final class Intent {
    private final CaptureHistory history;
    private final List<Episode> upgrades;
    private final List<Event.LeaderChange> leaders;
    private final Set<Integer> voters;
    private final List<Term> terms;
    private final Notices notices;
    /** Whether leaders write so often that a pause of two seconds means something. */
    private final boolean showsShortPauses;

    /** @param quorum see {@link QuorumHealth} */
    Intent(CaptureHistory history, List<Episode> quorum, List<Term> terms, Notices notices) {
        this.history = history;
        this.notices = notices;
        upgrades = Episode.only(Episode.Type.UPGRADE, quorum);
        leaders = history.main().map(main -> main.state().elections().toList()).orElse(List.of());
        voters = leaders.stream().flatMap(change -> change.voters().stream()).map(voter -> voter.id())
            .collect(Collectors.toSet());
        this.terms = List.copyOf(terms);
        List<Run> runs = history.main().stream().flatMap(main -> LogPieces.of(history, main).stream()).map(LogPieces.Piece::run)
            .toList();
        long busy = runs.stream().mapToLong(run -> run.lastTimestamp() - run.firstBatch().timestamp() - run.silenceMs()).sum();
        showsShortPauses = busy <= runs.stream().mapToLong(Run::batches).sum() * Thresholds.SECOND;
    }

    private Optional<Event.LeaderChange> leaderOf(int epoch) {
        int index = Sorted.first(leaders.size(), i -> leaders.get(i).at().epoch() >= epoch);
        return index < leaders.size() && leaders.get(index).at().epoch() == epoch ? Optional.of(leaders.get(index))
            : Optional.empty();
    }

    /** All that have ever voted. */
    Set<Integer> voters() {
        return voters;
    }

    /** The node that ended a time without a leader, if it is the only voter. */
    OptionalInt onlyVoter(Episode silence) {
        return silence.ended().flatMap(end -> leaderOf(end.at().epoch())).filter(change -> change.voters().size() == 1)
            .stream().mapToInt(Event.LeaderChange::leaderId).findFirst();
    }

    /** Whether some stops and restarts that belong together were wanted. */
    boolean explains(EpisodeGroup group) {
        List<Episode> stops = group.episodes().stream()
            .filter(episode -> episode.type() == Episode.Type.BROKER_DOWN || episode.type() == Episode.Type.CONTROLLER_RESTART)
            .toList();
        return leadsToUpgrade(group) || isOneAfterAnother(stops) || stops.stream().anyMatch(this::isOrderly);
    }

    private boolean leadsToUpgrade(EpisodeGroup group) {
        return upgrades.stream().anyMatch(raised -> raised.began().time() >= group.from()
            && raised.began().time() - group.until() <= Thresholds.SERIES);
    }

    /** Whether only one of several controllers restarts. That other brokers stop at about that time shows no intent. */
    private boolean hasLoneController(EpisodeGroup group) {
        Set<Integer> controllers = nodes(Episode.Type.CONTROLLER_RESTART, group);
        Set<Integer> brokers = nodes(Episode.Type.BROKER_DOWN, group);
        return controllers.size() == 1 && voters.size() > 1 && !brokers.isEmpty() && !brokers.containsAll(controllers)
            && !leadsToUpgrade(group);
    }

    private static Set<Integer> nodes(Episode.Type type, EpisodeGroup group) {
        return Episode.only(type, group.episodes()).stream().map(Episode::node).collect(Collectors.toSet());
    }

    /** Finds the stops in a group that were not planned. Each comes with the episodes that it caused. */
    List<EpisodeGroup> abruptIn(EpisodeGroup group) {
        // With rare NoOps, every handover looks slow. In a rolling restart, only a text log can then show that it was none.
        boolean needsTextLog = !showsShortPauses
            && isOneAfterAnother(Episode.only(Episode.Type.CONTROLLER_RESTART, group.episodes()));
        List<Absence> abrupt = notices.absences(group.episodes()).stream()
            .filter(absence -> absence.isAbrupt() && (absence.ending().isPresent() || !needsTextLog)).toList();
        boolean hasLoneController = hasLoneController(group);
        List<Episode> stops = group.episodes().stream()
            .filter(episode -> notices.absence(episode).filter(abrupt::contains).isPresent()
                || hasLoneController && episode.type() == Episode.Type.CONTROLLER_RESTART && !isOrderly(episode)).toList();
        Function<Episode, Optional<Episode>> stopOf = episode -> stops.stream()
            .filter(stop -> follows(episode, stop) || notices.isBrokerOf(stop, episode)).findFirst();
        return stops.stream().map(stop -> group.only(episode -> stopOf.apply(episode).orElse(null) == stop))
            .filter(part -> !part.episodes().isEmpty()).toList();
    }

    private static boolean follows(Episode episode, Episode stop) {
        return episode.trigger().node() == stop.node() && episode.trigger().at().equals(stop.from());
    }

    /** The fencing of a broker that leads nothing looks like a shutdown, even if the broker was killed, froze or was cut off. */
    boolean isStillGone(Episode down) {
        return down.lasts() && (notices.absence(down).filter(Absence::isSilent).isPresent() || notices.lacksShutdown(down));
    }

    /** A restart may have been wanted, but a halt or a start that fails or is cut off never is. */
    boolean wentWrong(Episode down) {
        return notices.absence(down).filter(absence -> absence.isStated() && absence.ending().isPresent()
            || absence.isFailedRestart() || absence.isCutRestart()).isPresent();
    }

    /** Whether a broker went down, and neither the metadata log nor its text log shows a shutdown. */
    boolean isFailure(Episode down) {
        return down.isFailure() && notices.absence(down).filter(absence -> absence.cause() == CauseKind.STOPPED).isEmpty();
    }

    /** Several nodes, each back before the next one left. */
    private static boolean isOneAfterAnother(List<Episode> stops) {
        for (int i = 1; i < stops.size(); i++) {
            Episode earlier = stops.get(i - 1);
            Episode later = stops.get(i);
            if (earlier.node() != later.node() && !earlier.lasts()
                && later.began().time() - earlier.ended().orElseThrow().time() > Thresholds.SECOND) {
                return true;
            }
        }
        return false;
    }

    private boolean isOrderly(Episode stop) {
        if (notices.absence(stop).filter(absence -> absence.cause() == CauseKind.STOPPED).isPresent()) {
            return true;
        }
        if (stop.type() == Episode.Type.CONTROLLER_RESTART) {
            return terms.stream().anyMatch(term -> isHandoverFor(stop, term));
        }
        // Kafka writes no controlled shutdown for a broker that leads nothing, but the broker leaves a file.
        return stop.began().type() != Cause.Type.STOPPED || stop.lasts() && hasCleanShutdownFile(stop.node());
    }

    /** Whether a controller handed over the lead shortly before its next process registered. */
    static boolean isHandoverFor(Episode restart, Term term) {
        long later = restart.began().time() - term.last();
        return term.leader() == restart.node() && term.wasHandedOver() && later >= 0 && later <= Thresholds.GRACE;
    }

    private boolean hasCleanShutdownFile(int node) {
        return history.series().current().stream().filter(copy -> copy.id().nodeId().equals(OptionalInt.of(node)))
            .anyMatch(copy -> !copy.scan().directory().all(FileKind.CLEAN_SHUTDOWN).isEmpty())
            || history.others().stream().filter(other -> other.id().nodeId().equals(OptionalInt.of(node)))
                .anyMatch(other -> !other.scan().directory().all(FileKind.CLEAN_SHUTDOWN).isEmpty());
    }
}
