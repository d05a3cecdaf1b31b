package kraftaudit.replay.account.nodes;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.FailedCalls;
import kraftaudit.replay.textlog.NodeLog;

/**
 * Dates an absence whose cause is known. The metadata log only shows when the node was missed, or when it came back.
 *
 * @param sightings by node id
 * @param undone the times whose records a restore has taken back
 */
record Onsets(Terms terms, Contacts contacts, Map<Integer, Sighting> sightings, List<Interval> undone) {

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
            return apartFromQuorum(dated.at(dated.onset().notBefore(lastContact(absence))));
        }
        boolean fellSilent = absence.cause() == CauseKind.KILLED && !absence.isKilledInShutdown()
            || absence.cause() == CauseKind.FROZEN && absence.lasts() && absence.isSilent() && !absence.isCausedByLeader();
        boolean onlyFetches = sightings.containsKey(absence.node()) && sightings.get(absence.node()).isObserver();
        if (fellSilent && absence.cause() == CauseKind.FROZEN && onlyFetches) {
            // It cannot have cost the quorum its leader.
            dated = apartFromQuorum(dated);
        }
        if (!fellSilent) {
            return dated;
        }
        Onset silence = dated.onset().notBefore(lastLine(absence, log));
        if (onlyFetches && absence.notice().isEndOfCopy() && isLossOfQuorum(silence.time())) {
            // Its copy ends there in any case, and it would only have complained some seconds later.
            return dated.at(Onset.by(silence.time() + Contacts.REPEATED_WITHIN_MS).notBefore(silence.time()));
        }
        return dated.at(silence);
    }

    /** Whether the last leader's records end at a time, while some node ran on. */
    private boolean isLossOfQuorum(long time) {
        return terms.isPaced() && Math.abs(terms.end() - time) <= NodeStates.SAME_MOMENT_MS
            && contacts.end() - time > Contacts.SOON_MS;
    }

    /** Without a leader, all nodes fail to call and all logs stand still. Only the next election shows who is missing. */
    private Absence apartFromQuorum(Absence cut) {
        Optional<Long> elected = terms.nextElection(cut.from());
        boolean fencedBefore = cut.notice().isOfFencing() && cut.notice().time() < elected.orElse(0L);
        return elected.isEmpty() || fencedBefore ? cut : cut.at(Onset.by(elected.get()));
    }

    /** Its calls can have failed earlier, because the node that it called was away. */
    private long lastContact(Absence cut) {
        long missed = cut.notice().time();
        long recorded = terms.all().stream().filter(term -> term.leader() == cut.node() && term.last() <= missed)
            .mapToLong(Term::last).reduce(cut.notice().upSince(), Math::max);
        Sighting seen = sightings.get(cut.node());
        return seen != null && seen.time() <= missed ? Math.max(recorded, seen.time()) : recorded;
    }

    private static long lastLine(Absence absence, NodeLog log) {
        return absence.ending().map(Ending::at).orElseGet(log::last).millis();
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
        long gone = Math.min(absence.notice().time(), Ends.nextStart(log, alive).orElse(Long.MAX_VALUE));
        Optional<FailedCalls> refused = contacts.firstRefusal(absence.node(), alive, gone)
            .filter(calls -> isInLastSession(calls.first().millis(), absence));
        if (refused.isEmpty()) {
            return gone - alive <= NodeStates.SAME_MOMENT_MS ? Onset.at(alive) : Onset.by(Math.min(gone, wouldComplain(alive)));
        }
        long time = refused.get().first().millis();
        // Followers always have a fetch open, so they lose their connection at once.
        boolean fetching = refused.get().purpose() == FailedCalls.Purpose.REPLICATION
            && contacts.callerRanAt(refused.get(), alive);
        return Onset.of(time, fetching || time - alive <= NodeStates.SAME_MOMENT_MS);
    }

    /** The time by which a node that lived on after a line would have logged that the quorum has no leader. */
    private long wouldComplain(long line) {
        for (Term term : terms.all()) {
            long due = Math.max(line, term.last()) + Contacts.REPEATED_WITHIN_MS;
            // A restored log only looks as if its quorum had lost its leader, and the text log can be from the backup too.
            boolean isRestored = undone.stream().anyMatch(time -> time.overlaps(new Interval(due, due)));
            if (term.brokeOff() && !isRestored && due < term.successor().orElseThrow()) {
                return due;
            }
        }
        return Long.MAX_VALUE;
    }

    /** The end of the files of a node that has not come back. */
    private long lastSign(Absence absence, NodeLog log) {
        Sighting seen = sightings.get(absence.node());
        return seen == null ? log.last().millis() : Math.max(seen.time(), log.last().millis());
    }

    /** A broker that had failed any earlier would have been fenced earlier. A controller never is. */
    private boolean isInLastSession(long time, Absence absence) {
        return !absence.notice().isOfFencing() || time >= terms.earliestLeave(absence.notice().time(), Absences.FENCED_WITHIN_MS);
    }
}
