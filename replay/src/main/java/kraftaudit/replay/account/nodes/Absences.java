package kraftaudit.replay.account.nodes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.FailedCalls;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogCoverage.Lines;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.NodeLog;

/** Explains what the metadata log noticed with the terms of the leaders and the nodes' own text logs. */
public final class Absences {
    /** How far the clocks of two nodes may differ, and how long the controller may take to miss a broker. */
    public static final long SLACK_MS = 60_000;
    /** No time zone is further behind UTC. */
    public static final long WESTERNMOST_MS = 12 * 3_600_000L;

    /** A silent broker is fenced within this time: its session of 9 s, or 18 s with Strimzi, and perhaps an election. */
    public static final long FENCED_WITHIN_MS = 25_000;
    /** A broker without partitions stops within this time, and then its controller does. */
    private static final long SHUTDOWN_MS = 5_000;

    private final Terms terms;
    private final TextLogs logs;
    /** Those of the text logs that can be held against the metadata log. */
    private final List<Ends> ends;
    private final Map<Integer, Sighting> sightings;
    /** When each retired controller was removed from the voters. */
    private final Map<Integer, Long> retired;
    /** When each controller came back whose files are all from before that. */
    private final Map<Integer, Long> renewed;
    private final Contacts contacts;
    private final Stalls stalls;
    private final Onsets onsets;
    private final List<Absence> lostLeads;
    private final List<Absence> restarts;
    private final List<WrongAddress> wrongAddresses;

    /**
     * @param terms     those of the main branch
     * @param sightings by node id
     */
    Absences(List<Term> terms, TextLogs logs, Map<Integer, Sighting> sightings) {
        this(terms, logs, sightings, Map.of(), Map.of(), List.of());
    }

    private Absences(List<Term> terms, TextLogs logs, Map<Integer, Sighting> sightings, Map<Integer, Long> retired,
        Map<Integer, Long> renewed, List<Interval> undone) {
        this.renewed = Map.copyOf(renewed);
        this.retired = Map.copyOf(retired);
        this.terms = new Terms(terms);
        this.logs = logs;
        ends = logs.nodes().stream().filter(log -> log.nodeId().isPresent() && log.last().utc().isPresent()).map(Ends::new)
            .toList();
        this.sightings = Map.copyOf(sightings);
        contacts = new Contacts(logs);
        List<Integer> voters = sightings.keySet().stream().filter(node -> !sightings.get(node).isObserver()).toList();
        stalls = new Stalls(this.terms, logs, contacts, voters, this::whySilent);
        onsets = new Onsets(this.terms, contacts, this.sightings, undone);
        lostLeads = findLostLeads(undone).stream().flatMap(this::untilOver).toList();
        restarts = dated().flatMap(this::findRestarts).flatMap(this::untilOver).toList();
        wrongAddresses = List.copyOf(WrongAddress.of(logs, contacts));
    }

    /** @param undone the times whose records a restore has taken back */
    public static Absences of(CaptureHistory history, TextLogs logs, Map<Integer, Long> retired, Map<Integer, Long> renewed,
        List<Interval> undone) {
        return new Absences(history.main().map(main -> Term.of(history, main)).orElse(List.of()), logs,
            Sighting.of(history), retired, renewed, undone);
    }

    /** An absence ends when its node is renewed, or removed for good. One that begins after a removal is none. */
    private Stream<Absence> untilOver(Absence absence) {
        if (absence.lasts() && precedesRenewal(absence)) {
            return Stream.of(absence.until(OptionalLong.of(renewed.get(absence.node()))));
        }
        if (!absence.lasts() || !isRetired(absence.node())) {
            return Stream.of(absence);
        }
        long removed = retired.get(absence.node());
        return removed <= absence.from() ? Stream.empty() : Stream.of(absence.until(OptionalLong.of(removed)));
    }

    /** When each retired controller was removed from the voters. */
    public Map<Integer, Long> removals() {
        return retired;
    }

    public boolean isRetired(int node) {
        return retired.containsKey(node);
    }

    /** Whether a controller was added or started again after the end of all its files. */
    public boolean isRenewed(int node) {
        return renewed.containsKey(node);
    }

    private boolean precedesRenewal(Absence absence) {
        return isRenewed(absence.node()) && absence.from() < renewed.get(absence.node());
    }

    /** Whether the removal of its node has ended an absence. */
    public boolean endedWithRemoval(Absence absence) {
        return isRetired(absence.node()) && absence.notice().back().equals(OptionalLong.of(retired.get(absence.node())));
    }

    /** How the retired controllers went away. */
    List<Absence> retirements() {
        return retired.keySet().stream().sorted().flatMap(node -> atEnd(node).stream()).flatMap(this::untilOver).toList();
    }

    /** Those of the main branch. */
    public List<Term> terms() {
        return terms.all();
    }

    public Absence explain(Notice notice) {
        Absence absence = withTerm(notice, lostTerm(notice));
        Optional<CauseKind> endOfTerm = absence.lostTerm().flatMap(this::lostLead).map(Absence::cause);
        boolean hadOtherCause = absence.cause() == CauseKind.CUT_OFF && endOfTerm.isPresent()
            ? endOfTerm.get() != CauseKind.CUT_OFF : absence.outlivedTerm();
        // A leader that is cut off fails to reach the other voters at once.
        boolean wasCutOffLater = absence.cause() == CauseKind.CUT_OFF && endOfTerm.isEmpty() && absence.lostTerm()
            .filter(term -> !contacts.missedVoters(notice.node(), term.last() + Contacts.SENT_AFTER_MS, term.successor()
                    .orElseThrow())).isPresent();
        return hadOtherCause || wasCutOffLater || hasFetchedSinceTerm(absence) ? withTerm(notice, Optional.empty()) : absence;
    }

    /** A process that has the records of a later leader was back after it had lost the lead. */
    private boolean hasFetchedSinceTerm(Absence absence) {
        Sighting seen = sightings.get(absence.node());
        return absence.lasts() && absence.ending().isEmpty() && seen != null
            && absence.lostTerm().filter(term -> term.epoch() < seen.last().epoch()).isPresent();
    }

    private Optional<Absence> lostLead(Term term) {
        return lostLeads.stream().filter(absence -> absence.lostTerm().equals(Optional.of(term))).findFirst();
    }

    private Absence withTerm(Notice notice, Optional<Term> lostTerm) {
        Absence open = Absence.unexplained(notice, lostTerm);
        Absence absence = told(notice).map(log -> onsets.date(explain(open, log), log)).filter(Absences::isTold).findFirst()
            .orElseGet(() -> untold(open));
        if (lacksLastLines(absence) && untold(open).cause() == CauseKind.STOPPED) {
            return untold(open);
        }
        if (notice.type() == Notice.Type.STALL && notice.pause().isPresent() && absence.reported().isEmpty()) {
            Notice.Pause pause = notice.pause().get();
            return open.as(CauseKind.FROZEN).causedBy(pause.leader()).dated(Onset.at(pause.time().from()));
        }
        // A disk is often replaced because it has failed, and then that is the cause.
        boolean halted = absence.ending().filter(Ending::isFailure).isPresent();
        return notice.newDisks() && !halted ? absence.as(CauseKind.DISK_REPLACED) : absence;
    }

    /** A text log that just ends is no sign of a kill if other files show a shutdown, because its last lines can be missing. */
    private static boolean lacksLastLines(Absence absence) {
        return absence.ending().filter(end -> end.kind() == Ending.Kind.VANISHED).isPresent() && absence.reported().isEmpty()
            && absence.failedStarts().isEmpty() && absence.cutStarts().isEmpty();
    }

    /**
     * What the files show without the node's own text log. A process that is killed cannot fence its own broker, so one that does
     * that and then hands over has shut down. The only voter has nobody to hand over to.
     */
    private Absence untold(Absence open) {
        Notice notice = open.notice();
        Optional<Term> own = terms.at(notice.time())
            .filter(term -> term.leader() == notice.node() && term.epoch() == notice.at().epoch() && term.paced());
        boolean endsTerm = own.filter(term -> term.last() - notice.time() <= SHUTDOWN_MS)
            .filter(term -> term.wasHandedOver()
                || (term.successor().isPresent() || term.last() == terms.end()) && isOnlyLeader(notice.node())).isPresent();
        if (notice.type() == Notice.Type.DOWN && notice.pause().isEmpty() && endsTerm) {
            return open.as(CauseKind.STOPPED);
        }
        return grantedShutdown(notice).map(granted -> open.reportedAs(CauseKind.STOPPED, granted))
            .orElseGet(() -> Ends.ended(open, Optional.empty(), List.of()));
    }

    /** A broker that leads no partition is fenced as soon as it asks to stop, so only the controller's text log shows that. */
    private Optional<LogEvent> grantedShutdown(Notice notice) {
        return dated().flatMap(log -> log.events().stream())
            .filter(event -> event.is("SHUTDOWN_APPROVED") && notice.type() == Notice.Type.DOWN && !event.mayBeForged())
            .filter(event -> event.peer().equals(Optional.of(Integer.toString(notice.node()))))
            .filter(event -> Stream.of(event.first(), event.last())
                .anyMatch(time -> Math.abs(time.millis() - notice.time()) <= NodeStates.SAME_MOMENT_MS)).findFirst();
    }

    private boolean isOnlyLeader(int node) {
        return terms.all().stream().allMatch(term -> term.leader() == node);
    }

    /** Why the calls of a node to the active controller failed at a time, whether or not it was fenced for that. */
    public Absence ofFailedCalls(int node, long time) {
        Notice notice = new Notice(node, Notice.Type.STALL, time, OptionalLong.empty());
        Absence open = Absence.unexplained(notice, Optional.empty());
        boolean hadLeader = terms.at(time).filter(term -> term.last() >= time - NodeStates.SAME_MOMENT_MS).isPresent();
        return stalls.byNetwork(open, time).filter(any -> hadLeader).orElse(open);
    }

    /** Whether some leader has served for long enough to miss a broker that it has not heard since a time. */
    public boolean wouldHaveFenced(long silentSince) {
        return terms.all().stream().anyMatch(term -> term.last() - Math.max(term.elected(), silentSince) > FENCED_WITHIN_MS);
    }

    /** The failed calls of a node's last start, if they go to another address than before while the quorum has a leader. */
    public Optional<LogEvent> misdirectedCall(NodeLog log) {
        return log.current().flatMap(process -> WrongAddress.changedBy(process, log))
            .filter(call -> terms.end() >= call.last().millis() - NodeStates.SAME_MOMENT_MS);
    }

    /** Whether a broker's files end just before it was fenced, and its text log shows that it had not begun to shut down. */
    public boolean lacksShutdown(Notice notice) {
        Optional<Sighting> seen = Optional.ofNullable(sightings.get(notice.node()))
            .filter(last -> last.time() < notice.time() && notice.time() - last.time() <= FENCED_WITHIN_MS);
        return seen.isPresent() && told(notice).anyMatch(log -> log.current().filter(Missing::serves)
            .filter(KafkaProcess::startSeen).map(process -> process.first().millis())
            .filter(start -> start < notice.time() && log.coverage().covers(Lines.LIFE, start, start)).isPresent());
    }

    /** What became of a node at the end, if the files show that it went away and has not served since. */
    Optional<Absence> atEnd(int node) {
        return Optional.ofNullable(sightings.get(node))
            .map(seen -> explain(new Notice(node, Notice.Type.END_OF_COPY, seen.last(), OptionalLong.empty(), false, -1,
                    Optional.empty())))
            .filter(absence -> absence.cause().isShown() && !precedesRenewal(absence))
            .or(() -> Stream.concat(lostLeads.stream(), restarts.stream())
                .filter(absence -> absence.node() == node && absence.lasts() && absence.isFault()).findFirst());
    }

    /** The leaders that froze or were cut off. Unless they are brokers too, no record says so. */
    public List<Absence> lostLeads() {
        return lostLeads;
    }

    /** The brokers that ran, but to which the others could not connect. */
    public List<WrongAddress> wrongAddresses() {
        return wrongAddresses;
    }

    /** @param undone a term also seems to break off where a restore has taken back its later records */
    private List<Absence> findLostLeads(List<Interval> undone) {
        List<Absence> found = new ArrayList<>();
        for (int i = 1; i < terms.all().size(); i++) {
            Term lost = terms.all().get(i - 1);
            Term next = terms.all().get(i);
            if (lost.brokeOff() && undone.stream().noneMatch(Interval.at(lost.last() + 1)::overlaps)) {
                Notice notice = new Notice(lost.leader(), Notice.Type.LOST_LEAD, new Origin(-1, next.epoch(), next.elected(),
                        false), OptionalLong.of(next.elected()), false, -1, Optional.empty());
                Absence open = Absence.unexplained(notice, Optional.of(lost));
                told(notice).map(log -> withReturn(stalls.ofLeader(open, log, next), log))
                    .filter(absence -> isTold(absence) || absence.calls().isPresent()).findFirst().ifPresent(found::add);
            }
        }
        lastLostLead().ifPresent(found::add);
        return found;
    }

    /** The election of its successor does not show that a leader is back. It has to wake, or to reach the others again. */
    private Absence withReturn(Absence lostLead, NodeLog log) {
        long replaced = lostLead.notice().time();
        if (lostLead.cause() != CauseKind.CUT_OFF) {
            return lostLead.until(OptionalLong.of(Math.max(replaced, lostLead.woke().orElse(replaced))));
        }
        int node = lostLead.node();
        long until = Math.min(terms.electionOf(node, replaced), contacts.timeOutUntil(node, lostLead.from(), replaced));
        boolean isOutOfTouch = until > replaced && sightings.containsKey(node) && sightings.get(node).time() < replaced
            && log.current().filter(process -> Missing.serves(process) && process.first().millis() < replaced).isPresent();
        return lostLead.until(isOutOfTouch ? OptionalLong.empty() : OptionalLong.of(until));
    }

    /** Without a successor, only the notes of {@code collect} show that the log was not copied before the leader resigned. */
    private Optional<Absence> lastLostLead() {
        if (!terms.isPaced()) {
            return Optional.empty();
        }
        Term last = terms.at(Long.MAX_VALUE).orElseThrow();
        long copied = Optional.ofNullable(sightings.get(last.leader())).map(Sighting::noted).orElse(-1L);
        return logs.ofNode(last.leader()).stream().flatMap(log -> Stalls.lateResignation(last, log).stream())
            .filter(resigned -> resigned.first().utc().orElse(copied) < copied).findFirst()
            .map(resigned -> frozen(last.leader(), last.last(), resigned, Optional.of(last)));
    }

    private CauseKind whySilent(Term lost) {
        boolean endsThere = Optional.ofNullable(sightings.get(lost.leader())).filter(seen -> seen.last().epoch() == lost.epoch())
            .isPresent();
        return lostLead(lost).or(() -> endsThere ? atEnd(lost.leader()) : Optional.empty()).filter(Absence::isUnheard)
            .map(Absence::cause).orElse(CauseKind.NOT_SHOWN);
    }

    private Stream<NodeLog> dated() {
        return ends.stream().map(Ends::log);
    }

    /** The times when a node's own text log says that it stood still. Nobody misses a controller that only follows. */
    public List<Absence> standstills() {
        return dated().flatMap(log -> log.events().stream().filter(event -> event.is(Stalls.STOOD_STILL))
            .flatMap(event -> Standstill.of(event)
                .map(still -> frozen(log.nodeId().getAsInt(), still.from(), event, Optional.empty())).stream())).toList();
    }

    /** The times when requests between a node and the quorum timed out, after which it caught up. Their cause is not known. */
    public List<Absence> lostContacts() {
        Stream<Absence> followers = dated().map(log -> log.nodeId().getAsInt()).distinct().flatMap(stalls::unanswered);
        return Stream.concat(followers, lostLeads.stream().filter(lost -> !lost.isFault() && !lost.lasts()))
            .filter(lost -> sightings.containsKey(lost.node())
                && sightings.get(lost.node()).time() > lost.notice().back().orElseThrow()).toList();
    }

    List<Absence> restarts() {
        return restarts;
    }

    /** A start that has not finished leaves one open, unless the metadata log goes on after the text log. */
    private Stream<Absence> findRestarts(NodeLog log) {
        Sighting seen = sightings.get(log.nodeId().getAsInt());
        boolean isCurrent = (seen == null ? terms.end() : seen.time()) - log.last().millis() <= SLACK_MS;
        return Ends.restarts(log).stream().filter(notice -> terms.begunBy(notice.time()) > 0)
            .filter(notice -> notice.back().isPresent() || isCurrent && isStillAway(log)).map(this::explain);
    }

    /** Otherwise, the line with which its last start finished can be missing. */
    private static boolean isStillAway(NodeLog log) {
        return log.current().filter(process -> process.ending().isEmpty() && process.startup().isEmpty()).isEmpty();
    }

    /** The times when a node alone failed to reach a leader that wrote on. Nobody misses a controller that only follows. */
    List<Absence> isolations() {
        return dated().flatMap(log -> log.failedCalls().stream()
            .flatMap(calls -> terms.during(calls.first().millis(), calls.last().millis()).stream()
                .filter(term -> Contacts.missesLeader(calls, term)).flatMap(term -> isolation(log, calls, term).stream())))
            .toList();
    }

    private Optional<Absence> isolation(NodeLog log, FailedCalls calls, Term missed) {
        int node = log.nodeId().getAsInt();
        // Before its election, that leader may have been away itself.
        long from = Math.max(calls.first().millis(), missed.elected());
        long until = Math.min(calls.last().millis(), terms.electionOf(node, from));
        boolean fetchedSince = sightings.containsKey(node) && sightings.get(node).time() > until;
        // After a signal or a fatal error, later lines can be those of the next process, whose start is missing.
        boolean served = Ends.lastServing(log, from).map(process -> process.ending().flatMap(Ending::stated).map(LogEvent::first)
            .orElse(process.last())).filter(end -> end.millis() > until).isPresent();
        // Failed calls also seem to stop where a part of the log is missing.
        boolean showsEnd = log.coverage().covers(Lines.CALLS, until,
            Math.min(until + Contacts.REPEATED_WITHIN_MS, log.last().millis()));
        if (!fetchedSince || !served || !showsEnd) {
            return Optional.empty();
        }
        // Its calls to the next leader can fail for the same reason.
        long inTouch = Math.min(terms.electionOf(node, from), sightings.get(node).time());
        long back = Math.min(inTouch, contacts.timeOutUntil(node, from, until));
        Notice notice = new Notice(node, Notice.Type.STALL, from, OptionalLong.of(back));
        return stalls.byNetwork(Absence.unexplained(notice, Optional.empty()), Contacts.lastMiss(calls, missed))
            .filter(absence -> absence.cause() == CauseKind.CUT_OFF && !absence.isCausedByLeader());
    }

    /** The times when a voter could not catch up over a slow link. One is over if the voter's copy has a later record. */
    List<Absence> slowLinks() {
        List<Absence> found = new ArrayList<>();
        for (NodeLog log : dated().toList()) {
            int node = log.nodeId().getAsInt();
            for (FailedCalls calls : contacts.slowLinks(node)) {
                long until = calls.last().millis();
                boolean caughtUp = sightings.containsKey(node) && sightings.get(node).time() > until;
                boolean goesOn = contacts.end() - until <= Contacts.SOON_MS && log.current().filter(Missing::serves).isPresent();
                if (caughtUp || goesOn) {
                    Notice notice = new Notice(node, Notice.Type.STALL, calls.first().millis(),
                        caughtUp ? OptionalLong.of(until) : OptionalLong.empty());
                    found.add(Absence.unexplained(notice, Optional.empty()).shownAs(CauseKind.SLOW_NETWORK, calls));
                }
            }
        }
        return found;
    }

    private static Absence frozen(int node, long from, LogEvent awake, Optional<Term> lostTerm) {
        Notice notice = new Notice(node, Notice.Type.STALL, from, OptionalLong.of(awake.first().millis()));
        return Absence.unexplained(notice, lostTerm).reportedAs(CauseKind.FROZEN, awake).dated(Onset.at(from));
    }

    /** Only a leader that was cut off can be out of reach once its absence is over. */
    public Reachability reach(Absence lostLead) {
        return stalls.reach(lostLead);
    }

    /** A text log whose time zone is unknown explains nothing. */
    private Stream<NodeLog> told(Notice notice) {
        return dated().filter(log -> log.nodeId().getAsInt() == notice.node() && notice.time() > 0);
    }

    private Ends endsIn(NodeLog log) {
        return ends.stream().filter(one -> one.log() == log).findFirst().orElseThrow();
    }

    private static boolean isTold(Absence absence) {
        return absence.cause().isShown() && absence.cause() != CauseKind.STOPPED || absence.ending().isPresent()
            || absence.reported().isPresent() || !absence.failedStarts().isEmpty() || absence.cutStarts().isPresent();
    }

    private Absence explain(Absence open, NodeLog log) {
        return switch (open.notice().type()) {
            case STALL, LOST_LEAD -> stalls.ofBroker(open, log);
            case DIRECTORY_FAILED -> Stalls.around(open.notice(), log, "LOG_DIR_ERROR")
                .map(event -> open.reportedAs(CauseKind.of(event), event)).orElse(open);
            case NEW_CONTROLLER -> endsIn(log).replaced(open);
            case CONTROLLED_SHUTDOWN, NEW_PROCESS -> left(open, log);
            case FAILURE, DOWN -> leftOrStalled(open, log, open.notice().time());
            case VOTER_BEHIND, END_OF_COPY -> leftOrStalled(open, log, terms.end());
        };
    }

    private Absence leftOrStalled(Absence open, NodeLog log, long missed) {
        // A process fetches records before it has finished starting, so the end of the one before does not explain the last.
        boolean cameBack = open.notice().isEndOfCopy() && log.current()
            .filter(process -> process.ending().isEmpty() && process.first().millis() < open.notice().time()).isPresent();
        Absence left = cameBack ? open : left(open, log);
        if (left.wasFencedBeforeItsEnd()) {
            return stalls.withoutBootstrapServer(open, log).orElseGet(() -> stalls.ofBroker(open, log));
        }
        return isTold(left) || !open.lasts() ? left
            : stalls.lasting(open, log, Optional.ofNullable(sightings.get(open.node())), missed);
    }

    private Absence left(Absence open, NodeLog log) {
        long earliest = open.notice().time() - SLACK_MS;
        boolean fenced = open.notice().isOfFencing() && open.notice().isLate();
        return endsIn(log).left(open, fenced
                ? Math.min(earliest, terms.earliestLeave(open.notice().time(), Absences.FENCED_WITHIN_MS)) : earliest);
    }

    /** The term that can have broken off when the node went away. */
    private Optional<Term> lostTerm(Notice notice) {
        long within = switch (notice.type()) {
            case STALL, FAILURE -> FENCED_WITHIN_MS;
            case NEW_CONTROLLER -> Ends.RESTARTED_WITHIN_MS;
            case CONTROLLED_SHUTDOWN, DOWN, DIRECTORY_FAILED, VOTER_BEHIND, LOST_LEAD, END_OF_COPY, NEW_PROCESS -> -1;
        };
        List<Term> all = terms.all();
        // The last of these terms is that of the leader who noticed it.
        for (int i = terms.begunBy(notice.time()) - 2; i >= 0 && notice.time() - all.get(i + 1).elected() <= within; i--) {
            if (all.get(i).leader() == notice.node()) {
                // The only voter has nobody to hand over to.
                boolean replaced = all.get(i + 1).leader() != notice.node();
                return Optional.of(all.get(i)).filter(term -> replaced && term.brokeOff() && term.last() >= notice.upSince());
            }
        }
        return lostLeads.stream().filter(lost -> lost.node() == notice.node() && notice.isOfFencing())
            .filter(lost -> lost.covers(notice.time())).flatMap(lost -> lost.lostTerm().stream())
            .filter(term -> term.last() >= notice.upSince()).findFirst();
    }
}
