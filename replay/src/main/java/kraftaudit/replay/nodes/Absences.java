package kraftaudit.replay.nodes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.cluster.Ending;
import kraftaudit.replay.cluster.FailedCalls;
import kraftaudit.replay.cluster.KafkaProcess;
import kraftaudit.replay.cluster.LogEvent;
import kraftaudit.replay.cluster.LogTime;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.state.Origin;

/** Explains what the metadata log noticed with the terms of the leaders and the nodes' own text logs. */
public final class Absences {
    /** How far the clocks of two nodes may differ, and how long the controller may take to miss a broker. */
    public static final long SLACK_MS = 60_000;

    /** A silent broker is fenced within this time: its session of 9 s, or 18 s with Strimzi, and perhaps an election. */
    public static final long FENCED_WITHIN_MS = 25_000;
    private static final long RESTARTED_WITHIN_MS = 10 * 60_000;
    /** A broker without partitions stops within this time, and then its controller does. */
    private static final long SHUTDOWN_MS = 5_000;

    private final List<Term> terms;
    private final TextLogs logs;
    private final Map<Integer, Sighting> sightings;
    private final Contacts contacts;
    private final Stalls stalls;
    private final Onsets onsets;
    private final List<Absence> lostLeads;
    private final List<WrongAddress> wrongAddresses;

    /**
     * @param terms     those of the main branch
     * @param sightings by node id
     */
    Absences(List<Term> terms, TextLogs logs, Map<Integer, Sighting> sightings) {
        this.terms = List.copyOf(terms);
        this.logs = logs;
        this.sightings = Map.copyOf(sightings);
        contacts = new Contacts(logs);
        stalls = new Stalls(this.terms, logs, contacts, this::whySilent);
        onsets = new Onsets(this.terms, contacts, this.sightings);
        lostLeads = List.copyOf(findLostLeads());
        wrongAddresses = List.copyOf(WrongAddress.of(logs, contacts));
    }

    public static Absences of(CaptureHistory history, TextLogs logs) {
        return new Absences(history.main().map(main -> Term.of(history, main)).orElse(List.of()), logs, Sighting.of(history));
    }

    /** Those of the main branch. */
    public List<Term> terms() {
        return terms;
    }

    public Absence explain(Notice notice) {
        Absence absence = withTerm(notice, lostTerm(notice));
        boolean cutAsLeader = absence.cause() == CauseKind.CUT_OFF && lostLeads.stream()
            .anyMatch(lost -> lost.cause() == CauseKind.CUT_OFF && lost.lostTerm().equals(absence.lostTerm()));
        return absence.outlivedTerm() && !cutAsLeader ? withTerm(notice, Optional.empty()) : absence;
    }

    private Absence withTerm(Notice notice, Optional<Term> lostTerm) {
        Absence open = Absence.unexplained(notice, lostTerm);
        Absence absence = told(notice).map(log -> onsets.date(explain(open, log), log)).filter(Absences::isTold).findFirst()
            .orElseGet(() -> untold(open));
        if (notice.type() == Notice.Type.STALL && notice.pause().isPresent() && absence.reported().isEmpty()) {
            Notice.Pause pause = notice.pause().get();
            return open.as(CauseKind.FROZEN).causedBy(pause.leader()).dated(Onset.at(pause.time().from()));
        }
        // A disk is often replaced because it has failed, and then that is the cause.
        boolean halted = absence.ending().filter(Ending::isFailure).isPresent();
        return notice.newDisks() && !halted ? absence.as(CauseKind.DISK_REPLACED) : absence;
    }

    /**
     * What the metadata log alone shows. A process that is killed cannot fence its own broker, so one that does that just before
     * its term ends has shut down.
     */
    private Absence untold(Absence open) {
        Notice notice = open.notice();
        int begun = termsBy(notice.time());
        if (notice.type() == Notice.Type.DOWN && notice.pause().isEmpty() && begun > 0) {
            Term term = terms.get(begun - 1);
            boolean ends = term.paced() && term.successor().isPresent() && term.last() - notice.time() <= SHUTDOWN_MS;
            if (term.leader() == notice.node() && term.epoch() == notice.at().epoch() && ends) {
                return open.as(CauseKind.STOPPED);
            }
        }
        return ended(open, Optional.empty(), List.of());
    }

    /** Why the calls of a node to the active controller failed at a time, whether or not it was fenced for that. */
    public Blame ofFailedCalls(int node, long time) {
        Notice notice = new Notice(node, Notice.Type.STALL, new Origin(-1, -1, time, false), OptionalLong.empty());
        Absence open = Absence.unexplained(notice, Optional.empty());
        boolean hadLeader = !terms.isEmpty() && terms.get(terms.size() - 1).last() >= time - NodeStates.SAME_MOMENT_MS;
        return stalls.byNetwork(open, time).filter(any -> hadLeader).orElse(open).blame();
    }

    /** Whether a broker's files end just before it was fenced, and its text log shows that it had not begun to shut down. */
    public boolean lacksShutdown(Notice notice) {
        Optional<Sighting> seen = Optional.ofNullable(sightings.get(notice.node()))
            .filter(last -> last.time() < notice.time() && notice.time() - last.time() <= FENCED_WITHIN_MS);
        return seen.isPresent() && told(notice).anyMatch(log -> log.current().filter(Missing::serves)
            .filter(process -> process.startSeen() && process.first().millis() < notice.time()).isPresent());
    }

    /** What became of a node at the end of its own copy, if the files show that it went away. */
    Optional<Absence> atEnd(int node) {
        return Optional.ofNullable(sightings.get(node))
            .map(seen -> explain(new Notice(node, Notice.Type.END_OF_COPY, seen.last(), OptionalLong.empty())))
            .filter(absence -> absence.cause().isShown());
    }

    /** The leaders that froze or were cut off. Unless they are brokers too, no record says so. */
    public List<Absence> lostLeads() {
        return lostLeads;
    }

    /** The brokers that ran, but to which the others could not connect. */
    public List<WrongAddress> wrongAddresses() {
        return wrongAddresses;
    }

    private List<Absence> findLostLeads() {
        List<Absence> found = new ArrayList<>();
        for (int i = 1; i < terms.size(); i++) {
            Term lost = terms.get(i - 1);
            Term next = terms.get(i);
            if (lost.brokeOff()) {
                Notice notice = new Notice(lost.leader(), Notice.Type.LOST_LEAD, new Origin(-1, next.epoch(), next.elected(),
                    false), OptionalLong.of(next.elected()));
                told(notice).map(log -> stalls.ofLeader(Absence.unexplained(notice, Optional.of(lost)), log, next))
                    .filter(Absences::isTold).findFirst().ifPresent(found::add);
            }
        }
        lastLostLead().ifPresent(found::add);
        return found;
    }

    /** Without a successor, only the notes of {@code collect} show that the log was not copied before the leader resigned. */
    private Optional<Absence> lastLostLead() {
        if (terms.isEmpty() || !terms.get(terms.size() - 1).paced()) {
            return Optional.empty();
        }
        Term last = terms.get(terms.size() - 1);
        long copied = Optional.ofNullable(sightings.get(last.leader())).map(Sighting::noted).orElse(-1L);
        return logs.ofNode(last.leader()).stream().flatMap(log -> Stalls.lateResignation(last, log).stream())
            .filter(resigned -> resigned.first().utc().orElse(copied) < copied).findFirst()
            .map(resigned -> frozen(last.leader(), last.last(), resigned, Optional.of(last)));
    }

    private CauseKind whySilent(Term lost) {
        Optional<Absence> noticed = lostLeads.stream().filter(absence -> absence.lostTerm().equals(Optional.of(lost)))
            .findFirst();
        boolean endsThere = Optional.ofNullable(sightings.get(lost.leader())).filter(seen -> seen.last().epoch() == lost.epoch())
            .isPresent();
        return noticed.or(() -> endsThere ? atEnd(lost.leader()) : Optional.empty()).filter(Absence::isUnheard)
            .map(Absence::cause).orElse(CauseKind.NOT_SHOWN);
    }

    /** The text logs that can be held against the metadata log. */
    private Stream<NodeLog> dated() {
        return logs.nodes().stream().filter(log -> log.nodeId().isPresent() && log.last().utc().isPresent());
    }

    /** The times when a node's own text log says that it stood still. Nobody misses a controller that only follows. */
    public List<Absence> standstills() {
        return dated().flatMap(log -> log.events().stream().filter(event -> event.is(Stalls.STOOD_STILL))
            .flatMap(event -> Standstill.of(event)
                .map(still -> frozen(log.nodeId().getAsInt(), still.from(), event, Optional.empty())).stream())).toList();
    }

    /** The times between two processes that served. No record shows those that passed without a quorum. */
    List<Absence> betweenProcesses() {
        List<Absence> found = new ArrayList<>();
        for (NodeLog log : dated().toList()) {
            List<KafkaProcess> served = log.processes().stream().filter(process -> process.ready().isPresent()).toList();
            for (int i = 1; i < served.size(); i++) {
                KafkaProcess next = served.get(i);
                long time = served.get(i - 1).ending().filter(end -> end.kind() != Ending.Kind.VANISHED).map(Ending::at)
                    .orElse(next.first()).millis();
                if (termsBy(time) > 0 && served.get(i - 1).line().file().equals(next.line().file())) {
                    found.add(explain(new Notice(log.nodeId()
                        .getAsInt(), Notice.Type.NEW_PROCESS, new Origin(-1, -1, time, false),
                        next.ready().orElseThrow().utc())));
                }
            }
        }
        return found;
    }

    /** The times when a node alone failed to reach a leader that wrote on. Nobody misses a controller that only follows. */
    List<Absence> isolations() {
        List<Absence> found = new ArrayList<>();
        for (NodeLog log : dated().toList()) {
            for (FailedCalls calls : log.failedCalls()) {
                long until = calls.last().millis();
                if (termsBy(until) == 0 || !Contacts.missesLeader(calls, terms.get(termsBy(until) - 1))) {
                    continue;
                }
                // Before its election, that leader may have been away itself.
                long from = Math.max(calls.first().millis(), terms.get(termsBy(until) - 1).elected());
                Notice notice = new Notice(log.nodeId().getAsInt(), Notice.Type.STALL, new Origin(-1, -1, from, false),
                    OptionalLong.of(until));
                boolean fetchedSince = sightings.containsKey(notice.node())
                    && sightings.get(notice.node()).time() > until + Contacts.REPEATED_WITHIN_MS;
                boolean served = lastServing(log.processes(), from).filter(process -> process.last().millis() > until)
                    .isPresent();
                if (fetchedSince && served) {
                    stalls.byNetwork(Absence.unexplained(notice, Optional.empty()), until)
                        .filter(absence -> absence.cause() == CauseKind.CUT_OFF && !absence.isCausedByLeader())
                        .ifPresent(found::add);
                }
            }
        }
        return found;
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
                    Notice notice = new Notice(node, Notice.Type.STALL, new Origin(-1, -1, calls.first().millis(), false),
                        caughtUp ? OptionalLong.of(until) : OptionalLong.empty());
                    found.add(Absence.unexplained(notice, Optional.empty()).shownAs(CauseKind.SLOW_NETWORK, calls));
                }
            }
        }
        return found;
    }

    private static Absence frozen(int node, long from, LogEvent awake, Optional<Term> lostTerm) {
        Notice notice = new Notice(node, Notice.Type.STALL, new Origin(-1, -1, from, false),
            OptionalLong.of(awake.first().millis()));
        return Absence.unexplained(notice, lostTerm).reportedAs(CauseKind.FROZEN, awake).dated(Onset.at(from));
    }

    /** Only a leader that was cut off can be out of reach once its absence is over. */
    public Reachability reach(Absence lostLead) {
        return stalls.reach(lostLead);
    }

    /** A text log whose time zone is unknown explains nothing. */
    private Stream<NodeLog> told(Notice notice) {
        return logs.ofNode(notice.node()).stream().filter(log -> log.last().utc().isPresent() && notice.time() > 0);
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
            case NEW_CONTROLLER -> replaced(open, log);
            case CONTROLLED_SHUTDOWN, NEW_PROCESS -> left(open, log);
            case FAILURE, DOWN -> leftOrStalled(open, log, open.notice().time());
            case VOTER_BEHIND, END_OF_COPY -> leftOrStalled(open, log, terms.isEmpty() ? 0 : terms.get(terms.size() - 1).last());
        };
    }

    private Absence leftOrStalled(Absence open, NodeLog log, long missed) {
        // A process fetches records before it has finished starting, so the end of the one before does not explain the last.
        boolean cameBack = open.notice().isEndOfCopy() && log.current()
            .filter(process -> process.ending().isEmpty() && process.first().millis() < open.notice().time()).isPresent();
        Absence left = cameBack ? open : left(open, log);
        return isTold(left) || !open.lasts() ? left
            : stalls.lasting(open, log, Optional.ofNullable(sightings.get(open.node())), missed);
    }

    // ---- leaders ----

    /** The number of terms that had begun by a time. */
    private int termsBy(long time) {
        return Sorted.first(terms.size(), i -> terms.get(i).elected() > time);
    }

    private Optional<Term> lostTerm(Notice notice) {
        long within = switch (notice.type()) {
            case STALL, FAILURE -> FENCED_WITHIN_MS;
            case NEW_CONTROLLER -> RESTARTED_WITHIN_MS;
            case CONTROLLED_SHUTDOWN, DOWN, DIRECTORY_FAILED, VOTER_BEHIND, LOST_LEAD, END_OF_COPY, NEW_PROCESS -> -1;
        };
        // The last of these terms is that of the leader who noticed it.
        for (int i = termsBy(notice.time()) - 2; i >= 0 && notice.time() - terms.get(i + 1).elected() <= within; i--) {
            if (terms.get(i).leader() == notice.node()) {
                // The only voter has nobody to hand over to.
                boolean replaced = terms.get(i + 1).leader() != notice.node();
                return Optional.of(terms.get(i)).filter(term -> replaced && term.brokeOff() && term.last() >= notice.upSince());
            }
        }
        return Optional.empty();
    }

    // ---- the process ended ----

    /** @param starts the processes that ended while the node was away */
    private static Absence ended(Absence open, Optional<Ending> ending, List<KafkaProcess> starts) {
        boolean asked = open.notice().type() == Notice.Type.CONTROLLED_SHUTDOWN;
        // A fatal error can lead to a controlled shutdown, and a missing file can hide the lines of one.
        Optional<Ending> telling = ending.filter(end -> !asked || end.stated().isPresent());
        CauseKind cause = telling.map(CauseKind::of).orElse(asked ? CauseKind.STOPPED : CauseKind.NOT_SHOWN);
        List<Ending> failed = starts.stream().flatMap(start -> start.ending().stream()).filter(Ending::isFailure).toList();
        return open.endedBy(telling, failed, CutStarts.among(starts)).as(cause);
    }

    private static Absence left(Absence open, NodeLog log) {
        Notice notice = open.notice();
        long from = notice.time();
        long until = notice.back().orElse(Long.MAX_VALUE);
        Optional<KafkaProcess> serving = lastServing(log.processes(), from);
        Optional<Ending> ending = serving.flatMap(KafkaProcess::ending).filter(end -> isFollowed(serving.get(), notice, log)
            || end.kind() != Ending.Kind.VANISHED && isIn(end, from - SLACK_MS, Math.max(until, from + SLACK_MS)));
        long away = ending.map(end -> end.at().millis()).orElse(from);
        List<KafkaProcess> others = log.processes().stream().filter(process -> process != serving.orElse(null)).toList();
        Absence left = ended(open, ending, endedIn(others, away, until));
        return ending.filter(any -> !open.lasts()).flatMap(end -> Comeback.after(end, log))
            .map(found -> left.reportedAs(found.cause(), found.shownBy())).orElse(left);
    }

    /** Its last line can be long before its end, but its successor has to be the process with which the node came back. */
    private static boolean isFollowed(KafkaProcess process, Notice notice, NodeLog log) {
        long latest = notice.back().isPresent() ? notice.back().getAsLong() + SLACK_MS : Long.MAX_VALUE;
        // Without a quorum, a process can go on for long after its last record, and the next one never finishes starting.
        boolean servedLast = notice.isEndOfCopy() && lastServing(log.processes(), Long.MAX_VALUE).equals(Optional.of(process));
        boolean isInTime = servedLast || process.last().millis() <= notice.time() + SLACK_MS;
        return isInTime && log.processes().stream().map(KafkaProcess::first)
            .anyMatch(start -> start.compareTo(process.last()) >= 0 && start.millis() <= latest
                && start.millis() >= notice.time() - RESTARTED_WITHIN_MS);
    }

    /** A controller is not missed. It is only noticed when its next process registers. */
    private static Absence replaced(Absence open, NodeLog log) {
        Notice notice = open.notice();
        List<KafkaProcess> begun = log.processes().stream().filter(process -> process.first().millis() <= notice.time()).toList();
        if (begun.isEmpty() || notice.time() - begun.get(begun.size() - 1).first().millis() > RESTARTED_WITHIN_MS) {
            return ended(open, Optional.empty(), List.of());
        }
        List<KafkaProcess> earlier = begun.subList(0, begun.size() - 1);
        Optional<KafkaProcess> serving = lastServing(earlier, notice.time());
        List<KafkaProcess> between = earlier.subList(serving.map(earlier::indexOf).orElse(-1) + 1, earlier.size());
        return ended(open, serving.flatMap(KafkaProcess::ending), endedIn(between, 0, notice.time()));
    }

    private static Optional<KafkaProcess> lastServing(List<KafkaProcess> processes, long time) {
        return processes.stream().filter(process -> {
            Optional<LogTime> since = process.startSeen() ? process.ready() : Optional.of(process.first());
            return since.filter(ready -> ready.millis() <= time).isPresent();
        }).reduce((earlier, later) -> later);
    }

    private static List<KafkaProcess> endedIn(List<KafkaProcess> processes, long from, long until) {
        return processes.stream().filter(process -> process.ending().filter(ending -> isIn(ending, from, until)).isPresent())
            .toList();
    }

    private static boolean isIn(Ending ending, long from, long until) {
        return ending.at().millis() >= from && ending.at().millis() <= until;
    }
}
