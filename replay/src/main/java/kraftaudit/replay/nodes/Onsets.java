package kraftaudit.replay.nodes;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.replay.cluster.Ending;
import kraftaudit.replay.cluster.FailedCalls;
import kraftaudit.replay.cluster.NodeLog;

/** Dates an absence whose cause is known. The metadata log only shows when the node was missed, or when it came back. */
final class Onsets {
    private final List<Term> terms;
    private final Contacts contacts;
    private final Map<Integer, Sighting> sightings;

    /** @param sightings by node id */
    Onsets(List<Term> terms, Contacts contacts, Map<Integer, Sighting> sightings) {
        this.terms = terms;
        this.contacts = contacts;
        this.sightings = sightings;
    }

    /** @param log the text log that shows its cause */
    Absence date(Absence absence, NodeLog log) {
        Optional<Onset> onset = switch (absence.cause()) {
            case KILLED, POWER_LOSS -> Optional.of(ofEnd(absence, log));
            case FROZEN -> absence.isCausedByLeader() ? ofCalls(absence) : ofFreeze(absence, log);
            case CUT_OFF, SLOW_NETWORK -> ofCalls(absence);
            default -> Optional.empty();
        };
        Absence dated = onset.map(absence::dated).orElse(absence);
        if (absence.cause() == CauseKind.CUT_OFF && !absence.isCausedByLeader() && absence.lostTerm().isEmpty()) {
            return apartFromQuorum(dated);
        }
        boolean fellSilent = absence.cause() == CauseKind.KILLED && !absence.isKilledInShutdown()
            || absence.cause() == CauseKind.FROZEN && absence.lasts() && absence.isSilent() && !absence.isCausedByLeader();
        boolean onlyFetches = sightings.containsKey(absence.node()) && sightings.get(absence.node()).isObserver();
        if (fellSilent && absence.cause() == CauseKind.FROZEN && onlyFetches) {
            // It cannot have cost the quorum its leader.
            dated = apartFromQuorum(dated);
        }
        return fellSilent ? dated.notBefore(lastLine(absence, log)) : dated;
    }

    /** Without a leader, all nodes fail to call and all logs stand still. Only the next election shows who is missing. */
    private Absence apartFromQuorum(Absence cut) {
        Optional<Long> elected = nextElection(cut.from());
        boolean fencedBefore = cut.notice().isOfFencing() && cut.notice().time() < elected.orElse(0L);
        return elected.isEmpty() || fencedBefore ? cut : cut.at(Onset.by(elected.get()));
    }

    /** The end of a time without a leader, if a moment is in that time or just before it. */
    private Optional<Long> nextElection(long time) {
        int begun = Sorted.first(terms.size(), i -> terms.get(i).elected() > time);
        return begun == 0 ? Optional.empty() : Optional.of(terms.get(begun - 1))
            .filter(term -> term.brokeOff() && term.last() - time <= NodeStates.SAME_MOMENT_MS)
            .map(term -> term.successor().orElseThrow());
    }

    private static long lastLine(Absence absence, NodeLog log) {
        return absence.ending().map(Ending::at).orElse(log.last()).millis();
    }

    private Optional<Onset> ofCalls(Absence absence) {
        return absence.calls().map(calls -> Onset.by(calls.first().millis()))
            .filter(first -> isInLastSession(first.time(), absence));
    }

    private Optional<Onset> ofFreeze(Absence absence, NodeLog log) {
        if (!absence.lasts() || absence.hasWoken()) {
            return absence.standstill().map(still -> Onset.at(still.from()));
        }
        return Optional.of(Onset.at(lastSign(absence, log))).filter(last -> isInLastSession(last.time(), absence));
    }

    private Onset ofEnd(Absence absence, NodeLog log) {
        long alive = absence.ending().map(ending -> ending.at().millis()).orElseGet(() -> lastSign(absence, log));
        long gone = log.processes().stream().mapToLong(process -> process.first().millis()).filter(start -> start > alive)
            .reduce(absence.notice().time(), Math::min);
        Optional<FailedCalls> refused = contacts.firstRefusal(absence.node(), alive, gone)
            .filter(calls -> isInLastSession(calls.first().millis(), absence));
        if (refused.isEmpty()) {
            return gone - alive <= NodeStates.SAME_MOMENT_MS ? Onset.at(alive) : Onset.by(gone);
        }
        long time = refused.get().first().millis();
        // Followers always have a fetch open, so they lose their connection at once.
        boolean fetching = refused.get().purpose() == FailedCalls.Purpose.REPLICATION
            && contacts.callerRanAt(refused.get(), alive);
        return new Onset(time, fetching || time - alive <= NodeStates.SAME_MOMENT_MS);
    }

    /** The end of the files of a node that has not come back. */
    private long lastSign(Absence absence, NodeLog log) {
        Sighting seen = sightings.get(absence.node());
        return seen == null ? log.last().millis() : Math.max(seen.time(), log.last().millis());
    }

    /** A broker that had failed any earlier would have been fenced earlier, if there was a leader. A controller never is. */
    private boolean isInLastSession(long time, Absence absence) {
        long watched = nextElection(time).orElse(time);
        return !absence.notice().isOfFencing() || absence.notice().time() - watched <= Absences.FENCED_WITHIN_MS;
    }
}
