package kraftaudit.replay.account.nodes;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.textlog.FailedCalls;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogCoverage.Lines;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.NodeLog;

/**
 * Explains why a node was not heard although its text log shows no end of its process.
 *
 * @param voters the nodes that were copied and may have a vote
 * @param whySilent says why the leader of a term that broke off was no longer heard
 */
record Stalls(Terms terms, TextLogs logs, Contacts contacts, List<Integer> voters, Function<Term, CauseKind> whySilent) {
    static final String LOST_LEAD = "LOST_LEAD";
    static final String STOOD_STILL = "STOOD_STILL";

    /** Nodes fetch the metadata log twice a second. A copy that ends this much earlier has stopped following. */
    static final long BEHIND_MS = 5_000;
    /** A leader that wakes up logs within this time what it has missed. */
    private static final long WAKING_MS = 3_000;
    private static final long AT_ONCE_MS = 500;
    private static final long STRUGGLE_MS = 30_000;
    /** Kafka logs no answer. After a last timeout, the next would have come within about 4 s, so this is the middle. */
    private static final long ANSWERED_AFTER_MS = 2_000;
    /** From Kafka 3.7 on, which is Confluent's 7.7, a leader that is cut off resigns by itself. */
    private static final Pattern NEVER_RESIGNS = Pattern.compile("[37]\\.[0-6]\\..*");

    /** A broker was fenced, and the same process came back. */
    Absence ofBroker(Absence open, NodeLog log) {
        Notice notice = open.notice();
        return around(notice, log, "GC_PAUSE", "OUT_OF_MEMORY").map(event -> open.reportedAs(CauseKind.of(event), event))
            .or(() -> lateResignation(open, log).filter(frozen -> frozen.wasFrozenAt(notice.time())))
            .or(() -> throughout(open, notice.time())).or(() -> lateResignation(open, log))
            .or(() -> silentThroughout(open, log)).orElse(open);
    }

    /**
     * A broker was fenced while its bootstrap servers refused connections, and it came back with other ones. Without its
     * settings, those refusals show no cause.
     */
    Optional<Absence> withoutBootstrapServer(Absence open, NodeLog log) {
        long fenced = open.notice().time();
        long lists = Stream.of(fenced, open.notice().back().orElseThrow() + WAKING_MS)
            .flatMap(time -> Ends.lastServing(log, time).flatMap(KafkaProcess::settings).stream())
            .map(settings -> settings.list("controller.quorum.bootstrap.servers")).distinct().count();
        return log.failedCalls().stream().filter(calls -> lists != 1 && calls.peer() < 0 && !calls.timedOut())
            .filter(calls -> calls.first().millis() < fenced && fenced < calls.last().millis()).findFirst()
            .map(calls -> lists == 0 ? open : open.shownAs(CauseKind.SETTING, calls));
    }

    /** The term of a leader broke off, and the same process noticed that. */
    Absence ofLeader(Absence open, NodeLog log, Term successor) {
        Optional<FailedCalls> timeouts = resignation(open.lostTerm().orElseThrow(), log)
            .filter(event -> successor.leader() != open.node() && !isStruggle(event.first().millis()))
            .flatMap(event -> contacts.timeoutsAround(open.node(), successor, event.first().millis()));
        CauseKind cause = mayHaveFrozen(open.lostTerm().orElseThrow(), log) ? CauseKind.NOT_SHOWN : CauseKind.CUT_OFF;
        return lateResignation(open, log).or(() -> timeouts.map(calls -> open.shownAs(cause, calls))).orElse(open);
    }

    /** A leader that logs no failed call, and follows its successor as soon as it resigns, can as well have just woken up. */
    private static boolean mayHaveFrozen(Term term, NodeLog log) {
        long resigned = resignation(term, log).map(event -> event.first().millis()).orElse(term.last());
        boolean followedAtOnce = log.events().stream().filter(event -> event.is("FOUND_LEADER"))
            .flatMap(event -> Stream.of(event.first(), event.last()))
            .anyMatch(found -> Math.abs(found.millis() - resigned) <= AT_ONCE_MS);
        boolean mayBeLate = log.release().isEmpty() && resignationAfterPatience(term, log).isPresent();
        return mayBeLate || followedAtOnce && log.failedCalls().stream().noneMatch(calls -> calls.last().millis() > term.last()
            && calls.first().millis() < resigned + WAKING_MS);
    }

    Reachability reach(Absence lostLead) {
        return Reachability.of(lostLead, terms.all(), logs, contacts);
    }

    /**
     * The node is still away when the metadata log ends.
     *
     * @param missed a time at which the leader of the quorum did not hear from it
     */
    Absence lasting(Absence open, NodeLog log, Optional<Sighting> sighting, long missed) {
        boolean stopped = sighting.filter(seen -> seen.process() == CopyNotes.Kafka.STOPPED).isPresent();
        if (log.current().filter(process -> process.ending().isEmpty()).isEmpty()) {
            return open;
        }
        boolean fenced = open.notice().type() == Notice.Type.FAILURE || open.notice().type() == Notice.Type.DOWN;
        boolean behind = sighting.filter(seen -> missed - seen.time() >= BEHIND_MS).isPresent();
        return throughout(open, missed).filter(any -> !stopped && (fenced || behind))
            .or(() -> sighting.filter(seen -> reaches(log, seen, Lines.LIFE)).flatMap(seen -> byProcess(open, log, seen)))
            .or(() -> around(open.notice(), log, STOOD_STILL).map(event -> open.reportedAs(CauseKind.FROZEN, event))
                .or(() -> lateResignation(open, log)).filter(frozen -> fenced && frozen.hasWoken())).orElse(open);
    }

    private Optional<Absence> byProcess(Absence open, NodeLog log, Sighting seen) {
        boolean silentSince = log.last().millis() - seen.time() <= NodeStates.SAME_MOMENT_MS;
        // Without a quorum the metadata log stands still too, but a node that runs complains of that, as the others do.
        long othersWentOn = Math.max(terms.end(), terms.isPaced() ? contacts.end() - Contacts.SOON_MS : 0);
        boolean leftBehind = silentSince && Math.min(seen.noted(), othersWentOn) - seen.time() >= BEHIND_MS;
        long lastSign = Math.max(seen.time(), log.last().millis());
        // The timeouts also stop when their caller goes down. Then the node's own long silence has to show it.
        boolean longSilent = terms.isPaced() && silentSince && seen.noted() - lastSign >= STRUGGLE_MS;
        boolean unanswered = contacts.lastTimeoutTo(open.node(), lastSign, seen.noted()).stream()
            .anyMatch(timeout -> longSilent || Math.min(seen.noted(), timeout) - lastSign >= BEHIND_MS);
        Optional<FailedCalls> refusals = contacts.refusals(open.node(), seen.time());
        // A process that closed its log was not killed, so its text log lacks the last lines.
        if (seen.wasClosed() && !Ends.startsBetween(log, seen.time(), Long.MAX_VALUE)) {
            return Optional.empty();
        }
        return switch (seen.process()) {
            case STOPPED -> Optional.of(open.as(CauseKind.KILLED));
            // A frozen process keeps its ports open.
            case RUNNING -> Optional.of(open.as(CauseKind.FROZEN))
                .filter(any -> (leftBehind || unanswered) && refusals.isEmpty() && reaches(log, seen, Lines.CALLS));
            case UNKNOWN -> contacts.newRefusals(open.node(), seen.time()).filter(any -> silentSince)
                .map(calls -> open.shownAs(CauseKind.KILLED, calls));
        };
    }

    /** Whether a text log would show some lines from the end of the node's copy on. An idle node can log nothing for a while. */
    private static boolean reaches(NodeLog log, Sighting seen, Lines lines) {
        long last = log.last().millis();
        return seen.time() - last <= Absences.SLACK_MS
            && log.coverage().covers(lines, Math.min(seen.time(), last), last - Absences.SLACK_MS);
    }

    /** A broker that was missed because of a failed leader has a fault of its own if it does not reach the next one either. */
    private Optional<Absence> throughout(Absence open, long missed) {
        return byNetwork(open, missed).map(first -> !first.isCausedByLeader() ? first
            : byNetwork(open, open.notice().back().orElse(terms.end()))
                .filter(last -> last.cause() == CauseKind.CUT_OFF && !last.isCausedByLeader()).orElse(first));
    }

    /** A controller that is too busy to answer looks like a broken network to its callers. */
    Optional<Absence> byNetwork(Absence open, long time) {
        Term term = terms.at(time).orElse(null);
        if (term == null || wasBusy(term, time) && !contacts.failsToGreet(open.node(), time)) {
            return Optional.empty();
        }
        int leader = term.leader();
        return contacts.oneWay(open.node(), leader, term.elected(), time)
            .map(calls -> open.shownAs(CauseKind.CUT_OFF, calls).causedBy(leader))
            .or(() -> contacts.slowLink(open.node(), time).map(calls -> open.shownAs(CauseKind.SLOW_NETWORK, calls)))
            .or(() -> contacts.delay(open.node(), leader, time, isStruggle(time) && !hasFollower(leader, time))
                .map(calls -> open.shownAs(CauseKind.SLOW_NETWORK, calls)))
            .or(() -> terms.at(term.elected() - 1).flatMap(former -> stranded(open, former, leader, time)))
            .or(() -> contacts.isolation(open.node(), term, time).filter(calls -> keptRunning(open, calls, time))
                .map(calls -> open.shownAs(mayBeSlow(open.node(), calls) ? CauseKind.NOT_SHOWN : CauseKind.CUT_OFF, calls)));
    }

    /** Only the lines of its Raft client show whether a voter's small requests were still answered. */
    private boolean mayBeSlow(int node, FailedCalls calls) {
        long first = calls.first().millis();
        return calls.timedOut() && voters.contains(node)
            && logs.ofNode(node).stream().noneMatch(log -> log.coverage().covers(Lines.QUORUM, first, first));
    }

    /** The calls of a node that is starting fail too, and it can have been restarted since it was missed. */
    private boolean keptRunning(Absence open, FailedCalls calls, long time) {
        long shown = Math.min(time, calls.last().millis());
        long missed = Math.min(open.notice().time(), shown);
        return logs.ofNode(open.node()).stream()
            .anyMatch(log -> log.coverage().covers(Lines.LIFE, missed, shown) && !Ends.startsBetween(log, missed, shown));
    }

    /** A broker can take longer than its session to give up a leader that has fallen silent. The cause is then that leader's. */
    private Optional<Absence> stranded(Absence open, Term former, int leader, long time) {
        boolean justReplaced = former.brokeOff() && former.leader() != leader && time - former.last() <= STRUGGLE_MS;
        if (!justReplaced || former.leader() == open.node()) {
            return Optional.empty();
        }
        return contacts.waitFor(former, open.node(), time)
            .map(calls -> open.shownAs(whySilent.apply(former), calls).causedBy(former.leader()));
    }

    /** A leader that has lost the lead logs its last events as slow, so only a line within the term counts. */
    private boolean wasBusy(Term term, long time) {
        return logs.events(term.leader()).filter(event -> event.is("CONTROLLER_SLOW") || event.is("CONTROLLER_OVERLOADED"))
            .filter(event -> event.last().millis() > term.elected() && event.first().millis() <= term.last())
            .anyMatch(event -> event.first().millis() <= time + Absences.SLACK_MS && event.last().millis() >= time - BEHIND_MS);
    }

    /** Whether some voter has a text log that goes on after a time, and had no complaint then. */
    private boolean hasFollower(int leader, long time) {
        return voters.stream().filter(voter -> voter != leader && !contacts.complains(voter, time))
            .flatMap(voter -> logs.ofNode(voter).stream()).anyMatch(log -> log.coverage().covers(Lines.CALLS, time, time));
    }

    /** Whether several leaders were elected at about a time, and each lost the lead at once. */
    private boolean isStruggle(long time) {
        return terms.all().stream().filter(term -> Math.abs(term.elected() - time) <= STRUGGLE_MS)
            .filter(term -> term.isShort() && term.brokeOff()).count() > 1;
    }

    /** A broker that runs logs the heartbeats that fail. One that logs them only when it is back has stood still. */
    private Optional<Absence> silentThroughout(Absence open, NodeLog log) {
        long fenced = open.notice().time();
        long back = open.notice().back().orElse(fenced);
        Optional<LogEvent> stated = around(open.notice(), log, STOOD_STILL);
        // A leader that fences its own broker is running at that moment.
        boolean fencedItself = terms.at(fenced).filter(term -> term.leader() == open.node()).isPresent();
        boolean loggedOnWaking = !fencedItself && log.failedCalls().stream().map(calls -> calls.first().millis())
            .anyMatch(first -> first >= fenced && first <= back + WAKING_MS);
        boolean missedHeartbeats = log.events().stream().filter(event -> event.is("HEARTBEAT_FAILED"))
            .anyMatch(event -> fenced - STRUGGLE_MS < event.first().millis() && event.first().millis() < fenced
                && event.last().millis() > fenced);
        boolean wasSilent = !missedHeartbeats && log.coverage().covers(Lines.CALLS, fenced - BEHIND_MS, fenced);
        if (contacts.complains(open.node(), fenced) || stated.isEmpty() && !(wasSilent && loggedOnWaking)) {
            return Optional.empty();
        }
        return Optional.of(stated.map(event -> open.reportedAs(CauseKind.FROZEN, event)).orElse(open.as(CauseKind.FROZEN)));
    }

    /** The event of some kinds that is closest to the time for which a node was missed. */
    static Optional<LogEvent> around(Notice notice, NodeLog log, String... ids) {
        return log.events().stream().filter(event -> Stream.of(ids).anyMatch(event::is))
            .filter(event -> distance(event, notice.time()) <= Absences.SLACK_MS && isSameProcess(event, notice.time(), log))
            .min(Comparator.comparingLong(event -> distance(event, notice.time())));
    }

    private static boolean isSameProcess(LogEvent event, long time, NodeLog log) {
        long from = Math.min(time, event.last().millis());
        long until = Math.max(time, event.first().millis());
        return !Ends.startsBetween(log, from, until);
    }

    /** A standstill is logged at its end. */
    private static long distance(LogEvent event, long time) {
        long from = Standstill.of(event).map(Standstill::from).orElse(event.first().millis());
        return Math.max(0, Math.max(from - time, time - event.last().millis()));
    }

    /** A node that comes back with an empty disk can lead an epoch of the same number again. */
    private static Optional<LogEvent> resignation(Term term, NodeLog log) {
        return log.events().stream().filter(event -> event.is(LOST_LEAD) && isSameProcess(event, term.last(), log))
            .filter(event -> event.field(Field.EPOCH).equals(Optional.of(Integer.toString(term.epoch())))).findFirst();
    }

    private static Optional<Absence> lateResignation(Absence open, NodeLog log) {
        return open.lostTerm().flatMap(term -> lateResignation(term, log).filter(event -> !frozeLater(term, event, log)))
            .map(event -> open.reportedAs(CauseKind.FROZEN, event));
    }

    /** A leader that went on running after its last kept record had lost its followers first. Its freeze is a separate fault. */
    private static boolean frozeLater(Term term, LogEvent resignation, NodeLog log) {
        long woke = resignation.first().millis();
        return log.events().stream().flatMap(event -> Standstill.of(event).stream())
            .anyMatch(still -> still.explains(woke) && still.from() - term.last() >= BEHIND_MS)
            && log.failedCalls().stream().map(calls -> calls.first().millis())
                .anyMatch(logged -> logged - term.last() > WAKING_MS && woke - logged > WAKING_MS);
    }

    /**
     * A leader that runs resigns after the time that it logs, which is 1.5 times the timeout for which its followers wait. One
     * that took much longer stood still.
     */
    static Optional<LogEvent> lateResignation(Term term, NodeLog log) {
        boolean resigns = log.release().filter(release -> !NEVER_RESIGNS.matcher(release).matches()).isPresent();
        return resigns ? resignationAfterPatience(term, log) : Optional.empty();
    }

    private static Optional<LogEvent> resignationAfterPatience(Term term, NodeLog log) {
        Optional<Long> patience = log.events().stream().filter(event -> event.is("LEADER_RESIGNED"))
            .flatMap(event -> event.field(Field.MILLIS).stream()).map(Long::valueOf).max(Long::compare)
            .or(() -> term.successor().stream().mapToObj(next -> next - term.last()).findFirst());
        return resignation(term, log)
            .filter(event -> patience.isPresent() && event.first().millis() > term.last() + 2 * patience.get());
    }

    /** The times when a node got no answer from a leader that wrote on. It can have been frozen or cut off. */
    Stream<Absence> unanswered(int node) {
        // A link on which votes were answered meanwhile was only slow.
        Predicate<List<FailedCalls>> isSilent = row -> row.stream().allMatch(calls -> calls.answers() == 0);
        return contacts.timeoutRows(node).stream().filter(isSilent).flatMap(row -> {
            Notice notice = new Notice(node, Notice.Type.STALL, row.get(0).unansweredSince(),
                row.stream().mapToLong(calls -> calls.last().millis() + ANSWERED_AFTER_MS).max());
            return row.stream().limit(1).filter(calls -> calls.waited() > 0 && missedWorkingLeader(node, calls)).map(calls ->
                Absence.unexplained(notice, Optional.empty()).shownAs(CauseKind.NOT_SHOWN, calls).at(Onset.at(notice.time())));
        });
    }

    /** If the other nodes miss the leader too, it is the one that was away, unless some voter still follows it. */
    private boolean missedWorkingLeader(int node, FailedCalls calls) {
        long settled = calls.first().millis() + Contacts.SENT_AFTER_MS;
        return terms.at(calls.unansweredSince())
            .filter(term -> term.leader() == calls.peer() && term.last() >= calls.unansweredSince() + Contacts.SENT_AFTER_MS)
            .filter(term -> !contacts.othersMiss(term.leader(), node, settled) || hasFollower(term.leader(), settled))
            .isPresent();
    }
}
