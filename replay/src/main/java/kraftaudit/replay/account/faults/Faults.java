package kraftaudit.replay.account.faults;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.account.facts.Evidence;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.Inference;
import kraftaudit.replay.account.facts.NodeState;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.Absences;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.account.nodes.Notice;
import kraftaudit.replay.account.nodes.Sighting;
import kraftaudit.replay.account.nodes.Term;
import kraftaudit.replay.account.nodes.TimeIndex;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.health.Episode;
import kraftaudit.replay.health.Health;
import kraftaudit.replay.textlog.LogCoverage.Lines;
import kraftaudit.replay.textlog.NodeLog;

/** Puts the traces of all sources together into one list of faults. */
public final class Faults {
    private static final Set<CauseKind> STATES = EnumSet.of(CauseKind.KILLED, CauseKind.FROZEN, CauseKind.CUT_OFF,
        CauseKind.SLOW_NETWORK, CauseKind.STOPPED, CauseKind.NOT_SHOWN);
    private static final Set<NodeEnd.State> GONE =
        EnumSet.of(NodeEnd.State.DOWN, NodeEnd.State.HALTED, NodeEnd.State.FAILED_START);
    /** A node fetches twice a second. */
    private static final long FETCH_MS = 1_500;

    private final Map<Integer, Sighting> sightings;
    private final Leadership leadership;
    private final Signs signs;
    private final List<LoggedSilences> logs;
    private final long filesEnd;
    private final List<Suspect> known = new ArrayList<>();
    private final Map<Integer, TimeIndex<Suspect>> byNode = new HashMap<>();
    private final List<Silence> silences = new ArrayList<>();
    private final Map<Integer, Interval> firstStarts = new HashMap<>();

    /** Takes what the text logs show. A log whose time zone is unknown shows nothing. */
    public Faults(CaptureHistory cluster, Leadership leadership, TextLogs textLogs, RecordClock times, long filesEnd) {
        List<NodeLog> dated = dated(textLogs);
        sightings = Sighting.of(cluster);
        this.leadership = leadership;
        this.filesEnd = filesEnd;
        signs = new Signs(cluster, leadership, dated);
        logs = dated.stream().map(log -> new LoggedSilences(log, leadership, filesEnd)).toList();
        for (NodeLog log : dated) {
            LoggedFaults.of(log, signs, times).forEach(this::add);
            LoggedFaults.firstStart(log)
                .filter(
                    start -> !When.isKnown(signs.lastHeard(log.nodeId().getAsInt(), log.processes().getFirst().first().millis())))
                .ifPresent(start -> firstStarts.put(log.nodeId().getAsInt(), start));
        }
        List<Silence> logged = logs.stream().flatMap(log -> log.all().stream()).toList();
        TimeIndex<Silence> timeouts = new TimeIndex<>();
        logged.stream().filter(one -> one.sign() == Silence.Sign.TIMED_OUT).forEach(one -> timeouts.add(one, one.seen()));
        logged.forEach(one -> silences.add(mayBeLate(one, timeouts) ? one.noticedLate() : one));
    }

    /** A node that has not answered since its last sign of life may have stood still, and meets a closed port when it goes on. */
    private boolean mayBeLate(Silence refusal, TimeIndex<Silence> timeouts) {
        long first = refusal.seen().first();
        long alive = Math.max(signs.lastAlive(refusal.node(), first - FETCH_MS), first - Absences.SLACK_MS);
        return refusal.sign() == Silence.Sign.REFUSED && timeouts.near(alive, first)
            .anyMatch(call -> call.peer() == refusal.node() && call.seen().overlaps(new Interval(alive, first)));
    }

    public static List<NodeLog> dated(TextLogs logs) {
        return logs.nodes().stream().filter(log -> log.nodeId().isPresent() && log.last().utc().isPresent()).toList();
    }

    private void add(Fault fault) {
        Suspect suspect = new Suspect(fault);
        known.add(suspect);
        byNode.computeIfAbsent(suspect.node(), _ -> new TimeIndex<>()).add(suspect, suspect.reach());
    }

    private Stream<Suspect> near(int node, Interval time) {
        return Stream.ofNullable(byNode.get(node)).flatMap(index -> index.near(time))
            .filter(suspect -> suspect.reach().overlaps(time));
    }

    /** Unless another source has shown the same fault. */
    private void addIfNew(Fault fault) {
        if (near(fault.nodes().getFirst(), fault.span().core()).map(suspect -> suspect.known.orElseThrow())
            .noneMatch(other -> other.hasEnded() == fault.hasEnded() && other.isDown() == fault.isDown())) {
            add(fault);
        }
    }

    /** What the text logs alone show, which is known before the metadata has been replayed. */
    public List<Fault> logged() {
        return explained(Optional.empty());
    }

    /**
     * @param restarts the registrations of controllers' new processes
     * @param absences add what a line or a disk states as the reason
     * @param ends     how each node is when the files end
     */
    public List<Fault> all(Health health, Timeouts timeouts, List<Episode> restarts, List<Absence> absences, List<NodeEnd> ends) {
        RecordedTraces records = new RecordedTraces(health, leadership, timeouts, signs);
        records.faults().forEach(this::addIfNew);
        absences.stream().flatMap(absence -> absence.notice().pause().map(pause -> paused(pause, absence)).stream())
            .forEach(this::addIfNew);
        silences.addAll(records.silences());
        ends.stream().filter(end -> sightings.containsKey(end.id())).forEach(end -> addEnd(end, sightings.get(end.id())));
        List<Fault> faults = new ArrayList<>(explained(Optional.of(records)));
        TimeIndex<Fault> byTime = new TimeIndex<>();
        faults.forEach(fault -> byTime.add(fault, fault.span().core()));
        for (Episode restart : restarts) {
            Interval registered = new Interval(restart.began().time() - Absences.SLACK_MS, restart.began().time());
            if (byTime.near(registered).noneMatch(fault -> fault.isOf(restart.node()) && fault.span().core().overlaps(registered)
                && (fault.states().contains(NodeState.DEAD) || fault.states().contains(NodeState.STOPPED)))) {
                faults.add(records.restart(restart));
            }
        }
        TimeIndex<Absence> stated = new TimeIndex<>();
        absences.stream().filter(absence -> !STATES.contains(absence.blame().kind()))
            .forEach(absence -> stated.add(absence, absence.extent()));
        faults.sort(Comparator.comparingLong((Fault fault) -> fault.span().from().latest())
            .thenComparing(fault -> fault.nodes().getFirst()));
        Set<Notice> explained = new HashSet<>();
        faults.replaceAll(fault -> withReason(fault, stated, explained));
        return List.copyOf(faults);
    }

    private static Fault paused(Notice.Pause pause, Absence fenced) {
        long woke = pause.time().from() + pause.time().millis();
        return Fault.of(pause.leader(), Set.of(NodeState.FROZEN),
            Span.of(new When(pause.time().from(), pause.time().from() + FETCH_MS), new When(woke - FETCH_MS, woke)),
            Evidence.proven(fenced.notice().at().offset()).by(Inference.STOOD_STILL), Optional.empty());
    }

    /** A reason belongs to the first fault of an absence, and not to the stop with which somebody repaired that. */
    private static Fault withReason(Fault fault, TimeIndex<Absence> stated, Set<Notice> explained) {
        Interval time = fault.span().core();
        return stated.near(time).filter(absence -> fault.isOf(absence.node()) && !absence.isCausedByLeader())
            .filter(absence -> new Interval(absence.from(), absence.notice().back().orElse(When.NEVER)).overlaps(time))
            .findFirst().filter(absence -> explained.add(absence.notice()) || !fault.mayBeOrderly())
            .map(absence -> fault.because(absence.blame().kind())).orElse(fault);
    }

    /** A node that is away at the end went away after the last record that it fetched. */
    private void addEnd(NodeEnd end, Sighting seen) {
        int node = end.id();
        if (signs.nextHeard(node, Math.max(seen.last().timestamp(), seen.noted()) + Absences.SLACK_MS).isPresent()) {
            // Its copy is older than its return.
            return;
        }
        boolean isGone = seen.process() == CopyNotes.Kafka.STOPPED || GONE.contains(end.state());
        Evidence copy = Evidence.ofCopy(node, Inference.END_OF_COPY);
        if (isGone && near(node, Interval.at(When.NEVER)).noneMatch(other -> other.known.orElseThrow().hasEnded())) {
            Set<NodeState> states = wasKilled(end, seen) ? Set.of(NodeState.DEAD) : Set.of(NodeState.STOPPED, NodeState.DEAD);
            add(Fault.of(node, states, Span.since(new When(signs.lastAlive(node, When.NEVER), filesEnd)), copy,
                Optional.empty()));
        }
        if (isGone || end.state() == NodeEnd.State.UNHEARD || end.state() == NodeEnd.State.BEHIND) {
            endOfCopy(node, seen.last().timestamp(), copy).ifPresent(silences::add);
        }
    }

    /** If {@code collect} found its process gone, its text log is complete, and would show a shutdown. */
    private boolean wasKilled(NodeEnd end, Sighting seen) {
        boolean lacksShutdown = logs.stream().map(LoggedSilences::log).filter(log -> log.nodeId().getAsInt() == end.id())
            .filter(log -> Narrowing.coversEnd(log, Lines.LIFE)).flatMap(log -> log.current().stream())
            .anyMatch(process -> process.ending().isEmpty());
        return end.cause() == CauseKind.KILLED || end.cause() == CauseKind.POWER_LOSS
            || seen.process() == CopyNotes.Kafka.STOPPED && lacksShutdown;
    }

    /** Empty unless a leader wrote on. Without one, all copies stand still until the next election. */
    private Optional<Silence> endOfCopy(int node, long last, Evidence copy) {
        Optional<Term> own = leadership.at(last);
        boolean hadLeader = leadership.isSteady(last, last + FETCH_MS) || own.filter(term -> term.leader() == node).isPresent();
        long elected = own.stream().flatMapToLong(term -> term.successor().stream()).findFirst().orElse(last);
        Span span = Span.since(new When(last, hadLeader ? last + 2 * FETCH_MS : elected + Leadership.PATIENCE_MS));
        return leadership.at(When.NEVER).filter(term -> term.paced() && term.last() - last > Leadership.PATIENCE_MS)
            .map(term -> new Silence(node, term.leader() == node ? -1 : term.leader(), Silence.Channel.QUORUM,
                Silence.Sign.COPY_ENDS, span, new Interval(last, When.NEVER), copy, Optional.empty()));
    }

    private List<Fault> explained(Optional<RecordedTraces> records) {
        List<Silence> open = new ArrayList<>();
        for (Silence silence : silences) {
            Interval time = silence.seen().with(Interval.at(silence.span().from().latest()));
            List<Suspect> explaining = Stream.of(silence.node(), silence.peer()).flatMap(node -> near(node, time))
                .filter(suspect -> suspect.explains(silence) && (suspect.node() == silence.node() || !isAboutOneNode(silence)))
                .toList();
            if (explaining.size() == 1) {
                explaining.getFirst().silences.add(silence);
            } else if (explaining.isEmpty() && !isAtFirstStart(silence) && !isOfPausedLeader(silence)) {
                open.add(silence);
            }
        }
        Narrowing narrowing = new Narrowing(leadership, signs, logs, sightings, records, filesEnd);
        return Stream.concat(known.stream(), new Blaming(leadership, signs, narrowing).of(open).stream()).map(narrowing::of)
            .toList();
    }

    private static boolean isAboutOneNode(Silence silence) {
        return silence.sign().isFencing() || silence.sign() == Silence.Sign.COPY_ENDS;
    }

    /** A leader that wakes up finds the sessions of its brokers expired. */
    private boolean isOfPausedLeader(Silence silence) {
        When from = silence.span().from();
        return silence.sign() == Silence.Sign.FENCED && leadership.at(from.latest()).stream()
            .flatMap(term -> near(term.leader(), new Interval(from.earliest(), from.latest())))
            .anyMatch(suspect -> !suspect.known.orElseThrow().hasEnded());
    }

    /** Nodes call each other before all of them have started for the first time. */
    private boolean isAtFirstStart(Silence silence) {
        long began = silence.seen().first();
        return !silence.sign().isFencing() && Stream.of(silence.node(), silence.peer()).filter(node -> node >= 0)
            .anyMatch(node -> firstStarts.containsKey(node) ? began <= firstStarts.get(node).last() + Suspect.SLACK_MS
                : silence.sign() == Silence.Sign.REFUSED && !When.isKnown(signs.lastAlive(node, began)));
    }
}
