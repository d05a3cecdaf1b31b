package kraftaudit.audit.rules.controllers;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.Histories;
import kraftaudit.audit.facts.nodes.ClusterEnd;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.rules.controllers.Outage.Type;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.account.nodes.NodeEnd.State;
import kraftaudit.replay.account.nodes.NodeHistory;
import kraftaudit.replay.account.nodes.NodeSigns;
import kraftaudit.replay.account.nodes.Notice;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.plan.crash.Liveness;
import kraftaudit.replay.plan.members.Member;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.FailedCalls;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogLine;

/** Collects the outages of one controller from its processes, its faults and its state at the end. They can overlap. */
final class Outages {
    /** How far the clock of a text log and that of a leader may differ before they contradict each other. */
    private static final long SKEW_MS = 2_500;
    private static final long COPYING_MS = 30_000;
    private static final Set<State> ENDED = EnumSet.of(State.DOWN, State.HALTED, State.FAILED_START);
    private static final Set<NodeEnd.Vote> RUNS_WITHOUT_VOTE = EnumSet.of(NodeEnd.Vote.OTHER_SIDE, NodeEnd.Vote.OTHER_DISK);
    private static final Set<Notice.Type> BROKER_STOPS = EnumSet.of(Notice.Type.CONTROLLED_SHUTDOWN, Notice.Type.FAILURE,
        Notice.Type.DOWN);

    private final Analysis analysis;
    private final int node;
    private final NavigableSet<Long> alive;
    private final List<KafkaProcess> processes;
    private final List<Absence> faults;
    private final Map<Ending, Absence> byEnding = new HashMap<>();
    private final List<Outage> found = new ArrayList<>();

    /** @param alive the times at which the metadata log shows it at work */
    Outages(Analysis analysis, int node, NavigableSet<Long> alive) {
        this.analysis = analysis;
        this.node = node;
        this.alive = alive;
        processes = analysis.textLogs().processes(node)
            .filter(process -> process.first().utc().isPresent() && process.last().utc().isPresent())
            .sorted(Comparator.comparing(KafkaProcess::first)).toList();
        faults = Histories.of(analysis).chronicle().faults().stream().filter(fault -> fault.node() == node).toList();
        faults.forEach(fault -> fault.ending().ifPresent(ending -> byEnding.putIfAbsent(ending, fault)));
    }

    /** @param end the time at which the files end */
    List<Outage> until(long end) {
        betweenProcesses();
        faults.forEach(this::unreachable);
        LostRecords.of(analysis).tails().stream().filter(tail -> tail.isLong() && tail.missedBy().contains(node))
            .forEach(tail -> add(Type.NOT_FOLLOWING, tail.firstLost(), tail.elected(), CauseKind.NOT_SHOWN, Optional.empty()));
        Histories.of(analysis).node(node).absences().forEach(this::withoutTextLog);
        ClusterEnd.of(analysis).nodes().stream().filter(state -> state.id() == node).forEach(state -> atEnd(state, end));
        Optional.ofNullable(analysis.absences().removals().get(node)).ifPresent(this::retired);
        return found;
    }

    /** An outage as a voter ends with the removal. What became of the machine afterwards is unknown, unless it logged that. */
    private void retired(long removed) {
        long lastSign = processes.stream().mapToLong(process -> process.last().millis()).reduce(aliveBefore(Outage.OPEN),
            Math::max);
        Optional<Ending> ending = processes.stream().reduce((earlier, later) -> later).flatMap(KafkaProcess::ending);
        Optional<Absence> fault = faults.stream().filter(analysis.absences()::endedWithRemoval).findFirst();
        if (lastSign < removed && ending.isPresent()) {
            down(lastSign, lastSign, removed, CauseKind.of(ending.get()), ending.map(Ending::line));
        } else if (fault.isPresent()) {
            Type type = fault.get().cause() == CauseKind.KILLED ? Type.DOWN : Type.UNREACHABLE;
            add(type, Math.max(lastSign, fault.get().from()), removed, fault.get().cause(), line(fault.get()));
        }
        Optional<Ending> later = ending.filter(known -> lastSign >= removed && isLogged(known));
        if (later.isPresent()) {
            down(lastSign, lastSign, Outage.OPEN, CauseKind.of(later.get()), later.map(Ending::line));
        } else {
            add(Type.UNKNOWN, lastSign, Outage.OPEN, CauseKind.NOT_SHOWN, Optional.empty());
        }
    }

    private static boolean isLogged(Ending ending) {
        return ending.isLogged() && ending.kind() != Ending.Kind.SHUTDOWN_UNFINISHED;
    }

    private void betweenProcesses() {
        KafkaProcess latest = null;
        for (KafkaProcess next : processes) {
            if (latest != null && latest.ending().isPresent() && latest.last().compareTo(next.first()) < 0) {
                between(latest, next);
            }
            // A start can fail beside a process that keeps running.
            boolean failedBeside = latest != null && latest.ending().isEmpty() && next.ending().isPresent()
                && next.ready().isEmpty();
            if (latest == null || !failedBeside && latest.last().compareTo(next.last()) < 0) {
                latest = next;
            }
        }
    }

    private void between(KafkaProcess ended, KafkaProcess next) {
        Ending ending = ended.ending().orElseThrow();
        long start = next.first().millis();
        long lastLine = ended.last().millis();
        Optional<Absence> fault = Optional.ofNullable(byEnding.get(ending));
        boolean isLogged = isLogged(ending);
        long gone = isLogged ? lastLine : fault.map(Absence::from).orElse(start);
        long lastSign = Math.max(lastLine, aliveBefore(start));
        CauseKind cause = fault.map(Absence::cause).orElse(isLogged ? CauseKind.of(ending) : CauseKind.NOT_SHOWN);
        if (!next.startSeen()) {
            add(Type.UNKNOWN, lastSign, start, CauseKind.NOT_SHOWN, Optional.of(ending.line()));
        } else if (lastSign - Math.max(gone, lastLine) > SKEW_MS) {
            // It worked in between, so the lines of a whole process are missing.
            down(lastSign, start, start, CauseKind.NOT_SHOWN, Optional.of(next.line()));
        } else {
            down(lastSign, Math.min(gone, start), start, cause, Optional.of(ending.line()));
        }
    }

    private void unreachable(Absence fault) {
        if (fault.cause() == CauseKind.FROZEN || fault.cause() == CauseKind.CUT_OFF) {
            long until = fault.frozenFor().isPresent() ? fault.from() + fault.frozenFor().getAsLong()
                : fault.notice().back().orElse(Outage.OPEN);
            add(Type.UNREACHABLE, fault.from(), until, fault.cause(), line(fault));
        } else if (fault.isHeldBack()) {
            add(Type.NOT_FOLLOWING, fault.from(), fault.notice().back().orElse(Outage.OPEN), fault.cause(), line(fault));
        }
    }

    /** The metadata log shows that a process was replaced or a broker fenced, but not for how long the controller was down. */
    private void withoutTextLog(Absence absence) {
        long noticed = absence.notice().at().timestamp();
        boolean isLogged = absence.ending().isPresent()
            || processes.stream().anyMatch(process -> process.first().millis() <= absence.workedUntil()
                && absence.notice().back().orElse(noticed) <= process.last().millis());
        if (isLogged || absence.lasts()) {
            return;
        }
        long back = absence.notice().back().orElseThrow();
        if (absence.notice().type() == Notice.Type.NEW_CONTROLLER) {
            add(Type.RESTARTED, absence.workedUntil(), back, CauseKind.NOT_SHOWN, Optional.empty());
            return;
        }
        if (absence.lostTerm().isPresent()) {
            // It can vote before it has registered again.
            back = Math.min(back, Objects.requireNonNullElse(alive.higher(absence.from()), back));
        }
        if (BROKER_STOPS.contains(absence.notice().type())) {
            add(Type.UNKNOWN, absence.workedUntil(), back, CauseKind.NOT_SHOWN, Optional.empty());
        }
    }

    private void atEnd(NodeEnd state, long end) {
        long lastLine = processes.stream().mapToLong(process -> process.last().millis()).max().orElse(-1);
        long lastSign = Math.max(lastLine, aliveBefore(Outage.OPEN));
        long since = state.since() < 0 ? end : Math.min(state.since(), end);
        Optional<LogLine> line = Histories.of(analysis).node(node).last().flatMap(Outages::line);
        // Kafka fences a broker that it does not hear, whether or not its process has ended.
        boolean isOnlyFenced = state.state() == State.DOWN && state.broker() == Broker.Phase.FENCED && !state.cause().isShown();
        if (ENDED.contains(state.state()) && !isOnlyFenced) {
            down(Math.min(lastSign, end), since, Outage.OPEN, state.cause(), line);
        } else if (state.vote() == NodeEnd.Vote.STUCK) {
            NodeSigns copy = analysis.replicas().states().signs(node).orElseThrow();
            add(Type.NOT_FOLLOWING, Math.max(copy.lastRecord(), copy.lastStart()), Outage.OPEN, CauseKind.NOT_SHOWN, line);
        } else if (isOnlyFenced || state.state() == State.UNHEARD || state.state() == State.UNANSWERED || isSilent(state)) {
            Optional<FailedCalls> calls = lastFailedCalls()
                .filter(failed -> state.since() < 0 && failed.last().millis() > lastSign);
            long missed = calls.map(failed -> Math.min(end, Math.max(lastSign, failed.first().millis()))).orElse(since);
            add(Type.UNKNOWN, lastSign, missed, CauseKind.NOT_SHOWN, line);
            add(Type.UNREACHABLE, missed, Outage.OPEN, state.cause(), line.or(() -> calls.map(FailedCalls::line)));
        } else if (endsEarly(state, lastSign) || state.isLostVote() && !RUNS_WITHOUT_VOTE.contains(state.vote())) {
            add(Type.UNKNOWN, Math.min(lastSign, end), Outage.OPEN, CauseKind.NOT_SHOWN, line);
        }
    }

    /** Running nodes are copied one after the other. For a voter, the incidents have decided whether that explains its end. */
    private boolean endsEarly(NodeEnd state, long lastSign) {
        NodeHistory history = Histories.of(analysis).node(node);
        if (state.vote() != NodeEnd.Vote.NONE) {
            return history.absences().stream().anyMatch(one -> one.lasts() && one.notice().type() == Notice.Type.VOTER_BEHIND);
        }
        return state.state() != State.NOT_SHOWN && history.liveness() != Liveness.RUNNING
            && analysis.last().timestamp() - lastSign > COPYING_MS;
    }

    /** Only the model of the members knows that a voter which was not copied does not answer. */
    private boolean isSilent(NodeEnd state) {
        return state.vote() != NodeEnd.Vote.NONE && Members.of(analysis).quorum().flatMap(quorum -> quorum.find(node))
            .filter(member -> member.process() == Member.Process.SILENT).isPresent();
    }

    private Optional<FailedCalls> lastFailedCalls() {
        return analysis.textLogs().nodes().stream().flatMap(log -> log.failedCalls().stream())
            .filter(calls -> calls.peer() == node && calls.first().utc().isPresent())
            .max(Comparator.comparing(FailedCalls::last));
    }

    /** @param gone the first time at which it is known to have been down */
    private void down(long lastSign, long gone, long back, CauseKind cause, Optional<LogLine> line) {
        add(Type.WENT_DOWN, lastSign, gone, cause, line);
        found.add(new Outage(Type.DOWN, Math.max(lastSign, gone), back, cause, line));
    }

    private void add(Type type, long from, long until, CauseKind cause, Optional<LogLine> line) {
        if (from < until) {
            found.add(new Outage(type, from, until, cause, line));
        }
    }

    private long aliveBefore(long time) {
        return Objects.requireNonNullElse(alive.lower(time), -1L);
    }

    private static Optional<LogLine> line(Absence fault) {
        return fault.ending().map(Ending::line).or(() -> fault.reported().map(LogEvent::line))
            .or(() -> fault.calls().map(FailedCalls::line));
    }
}
