package kraftaudit.replay.account.faults;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.replay.account.facts.Evidence;
import kraftaudit.replay.account.facts.Fault;
import kraftaudit.replay.account.facts.Inference;
import kraftaudit.replay.account.facts.NodeState;
import kraftaudit.replay.account.facts.Span;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.nodes.Absences;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.Interval;
import kraftaudit.replay.account.nodes.Standstill;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.Delay;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.RaftState;

/** The faults that a node's own text log shows: the times between its processes, its standstills and its slow writes. */
final class LoggedFaults {
    /** A request is open for this long at most before the process stops, and a fatal error takes no longer to be logged. */
    private static final long MOMENT_MS = 1_000;
    /** A process that had run on would have given the request up by then. */
    private static final long REQUEST_TIMEOUT_MS = 2_500;
    /** Slow writes with shorter pauses are one fault. */
    private static final long SLOW_SERIES_MS = 60_000;

    private final NodeLog log;
    private final int node;
    private final Signs signs;
    private final RecordClock times;
    /** When it became the leader of the quorum before the first start that finished; empty if none did. */
    private final NavigableSet<Long> earlyLeads;

    private LoggedFaults(NodeLog log, Signs signs, RecordClock times) {
        this.times = times;
        this.log = log;
        this.signs = signs;
        node = log.nodeId().getAsInt();
        long served = log.processes().stream().filter(LoggedFaults::hasServed).mapToLong(process -> process.first().millis())
            .findFirst().orElse(When.LONG_AGO);
        earlyLeads = log.raftLines().stream().takeWhile(line -> line.time().millis() < served).filter(line -> !line.mayBeForged())
            .filter(line -> line.message() instanceof RaftMessage.Entered entered && entered.leads())
            .map(line -> line.time().millis()).collect(Collectors.toCollection(TreeSet::new));
    }

    static List<Fault> of(NodeLog log, Signs signs, RecordClock times) {
        LoggedFaults own = new LoggedFaults(log, signs, times);
        return Stream.of(own.betweenProcesses(), own.standstills(), own.slowWrites()).flatMap(List::stream).toList();
    }

    /** Until the first start in a log has finished, nobody can reach the node, and that is no fault. */
    static Optional<Interval> firstStart(NodeLog log) {
        return log.processes().stream().findFirst().filter(KafkaProcess::startSeen)
            .map(_ -> new Interval(When.LONG_AGO, log.processes().stream().filter(LoggedFaults::hasServed).findFirst()
                .map(process -> process.ready().orElse(process.first()).millis()).orElse(When.NEVER)));
    }

    private static boolean hasServed(KafkaProcess process) {
        return process.ready().isPresent() || process.startup().isEmpty()
            && process.ending().filter(ending -> ending.kind() == Ending.Kind.FAILED_START).isEmpty();
    }

    private List<Fault> betweenProcesses() {
        List<Fault> faults = new ArrayList<>();
        List<KafkaProcess> all = log.processes();
        for (int i = 0; i < all.size(); i++) {
            if (hasWorked(all.get(i)) && all.get(i).ending().isPresent()) {
                faults.add(ended(all.get(i), all.subList(i + 1, all.size())));
            }
        }
        return faults;
    }

    /**
     * The controller of a combined node can lead the quorum before its broker fails to start. Once a process has served, later
     * failed starts are a part of the fault with which that one ended.
     */
    private boolean hasWorked(KafkaProcess process) {
        Long led = earlyLeads.ceiling(process.first().millis());
        return hasServed(process) || led != null && led <= process.last().millis()
            && process.ending().filter(ending -> ending.kind() == Ending.Kind.FAILED_START).isPresent();
    }

    private Fault ended(KafkaProcess process, List<KafkaProcess> later) {
        Ending ending = process.ending().orElseThrow();
        long last = ending.at().millis();
        Evidence line = Evidence.logged(ending.stated().map(LogEvent::line).orElse(ending.line()));
        long stated = ending.stated().map(LogEvent::first).orElse(ending.at()).millis();
        long nextStart =
            later.stream().mapToLong(next -> next.first().millis()).filter(start -> start >= last).findFirst().orElse(When.NEVER);
        Optional<KafkaProcess> back = later.stream().filter(next -> hasWorked(next) && next.first().millis() >= last).findFirst();
        Optional<When> until = back.map(next -> new When(next.first().millis(), next.ready().orElse(next.last()).millis()));
        Optional<Evidence> started = back.map(next -> Evidence.logged(next.line()));
        if (back.isEmpty() && signs.nextHeard(node, log.last().millis() + Absences.SLACK_MS).isPresent()) {
            // The text log is older than the other files.
            until = Optional.of(new When(last, signs.nextHeard(node, log.last().millis()).orElseThrow().getKey()));
        }
        if (until.isEmpty() && !later.isEmpty() && later.getLast().ending().isEmpty()) {
            // A controller can vote long before its start has finished.
            until = Optional.of(When.after(later.getLast().first().millis()));
        }
        Span silent = new Span(ending.isLogged() ? new When(last, nextStart) : afterLastRecord(new When(last, nextStart)), until);
        Span stopping = silent.beginning(new When(stated, last));
        Span unfinished = silent.beginning(new When(stated, Math.min(nextStart, last + MOMENT_MS)));
        Span halting = silent.beginning(new When(stated - MOMENT_MS, last));
        Set<NodeState> either = Set.of(NodeState.STOPPED, NodeState.DEAD);
        return switch (ending.kind()) {
            case STOPPED -> Fault.of(node, Set.of(NodeState.STOPPED), stopping, line, started);
            case SHUTDOWN_UNFINISHED -> Fault.of(node, Set.of(NodeState.STOPPED), unfinished, line, started);
            case HALTED, FAILED_START -> Fault.of(node, Set.of(NodeState.DEAD), halting, line, started)
                .because(CauseKind.of(ending));
            case VANISHED -> Fault.of(node, Set.of(NodeState.DEAD), silent, line.by(Inference.NO_SHUTDOWN), started);
            case NOT_SHOWN -> Fault.of(node, either, silent, line.by(Inference.NEW_PROCESS), started);
        };
    }

    /** The next start logs where the metadata log ends, and the process ran until it had that record. */
    private When afterLastRecord(When ended) {
        List<NodeLog.RaftLine> lines = log.raftLines();
        int first = Sorted.first(lines.size(), i -> lines.get(i).time().millis() >= ended.latest());
        OptionalLong end = lines.subList(first, lines.size()).stream()
            .takeWhile(line -> !(line.message() instanceof RaftMessage.Initialized)).filter(line -> !line.mayBeForged())
            .flatMapToLong(
                line -> line.message() instanceof RaftMessage.Loads loads ? LongStream.of(loads.endOffset()) : LongStream.empty())
            .max();
        RaftState before =
            lines.subList(0, first).reversed().stream().filter(line -> !(line.message() instanceof RaftMessage.Break)).findFirst()
                .map(NodeLog.RaftLine::state).orElse(RaftState.UNKNOWN);
        // A leader can have had other records at those offsets.
        if (end.isEmpty() || before.role() != RaftState.Role.FOLLOWER) {
            return ended;
        }
        When later = ended.notBefore(times.timeIn(before.epoch(), end.getAsLong() - 1).orElse(When.LONG_AGO));
        // Only a voter writes each record to its disk before it fetches the next one.
        long missed = times.timeIn(before.epoch(), end.getAsLong()).orElse(When.NEVER) + REQUEST_TIMEOUT_MS;
        return before.voters().contains(node) && missed >= ended.earliest() ? later.notAfter(missed) : later;
    }

    private List<Fault> standstills() {
        List<Fault> faults = new ArrayList<>();
        for (LogEvent event : log.events()) {
            Standstill.of(event).filter(still -> !event.mayBeForged() && still.millis() > REQUEST_TIMEOUT_MS).ifPresent(still -> {
                long woke = still.from() + still.millis();
                Evidence line = Evidence.logged(event.line());
                boolean isMeasured = event.is("GC_PAUSE");
                When from = new When(still.from(), still.from() + (isMeasured ? 0 : REQUEST_TIMEOUT_MS));
                Fault frozen = Fault.of(node, Set.of(NodeState.FROZEN), Span.of(from, new When(woke - MOMENT_MS, woke)),
                    isMeasured ? line : line.by(Inference.STOOD_STILL), Optional.of(line));
                if (faults.isEmpty() || !faults.getLast().span().core().overlaps(frozen.span().core())) {
                    faults.add(frozen);
                }
            });
        }
        return faults;
    }

    /** Only a change of the Raft client's state shows it, so the disk can have been slow for longer. */
    private List<Fault> slowWrites() {
        List<Fault> faults = new ArrayList<>();
        for (Delay delay : log.delays()) {
            if (delay instanceof Delay.OfDisk(long millis, LogTime time, LogLine line)) {
                Span span = Span.of(When.by(time.millis() - millis), When.after(time.millis() - millis));
                boolean goesOn =
                    !faults.isEmpty() && span.from().latest() - faults.getLast().span().end().earliest() <= SLOW_SERIES_MS;
                Fault fault = goesOn ? faults.removeLast()
                    : Fault.of(node, Set.of(NodeState.SLOW_DISK), span, Evidence.logged(line), Optional.empty());
                faults.add(fault.during(Span.of(fault.span().from(), When.after(time.millis()))));
            }
        }
        // One slow write can also be a pause of the whole process.
        return faults.stream().filter(fault -> log.delays().stream().filter(Delay.OfDisk.class::isInstance)
            .filter(delay -> fault.span().core().overlaps(Interval.at(delay.time().millis()))).count() > 1).toList();
    }
}
