package kraftaudit.audit.facts.trouble;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BinaryOperator;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Severity;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.Absences;
import kraftaudit.replay.account.nodes.Blame;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.Meaning.Trait;
import kraftaudit.replay.account.nodes.Missing;
import kraftaudit.replay.account.nodes.Remedy;
import kraftaudit.replay.account.nodes.Standstill;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.FailedCalls;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.NodeLog;

/**
 * Something in a node's text logs that an operator has to know. The headline of {@code logs} and the rules of the audit both
 * come from here.
 *
 * @param endings of consecutive processes in the order of time, if it is about how they ended
 * @param events  if it is about what a running process reported; of one kind, unless they are not recognised
 * @param blame   its cause, as far as the text logs show it
 * @param ended   what has ended an error that kept a process from working
 * @param missing if it is about a node that does not serve at the end, although no line reports an error
 * @param calls   the failed calls that show its cause
 */
public record LogTrouble(Kind kind, NodeLog node, List<Ending> endings, List<LogEvent> events, Blame blame,
                         Optional<Remedy> ended, Optional<Missing> missing, Optional<FailedCalls> calls) {
    public LogTrouble {
        endings = List.copyOf(endings);
        events = List.copyOf(events);
    }

    /** Trouble whose own lines show its cause, if anything does. */
    public LogTrouble(Kind kind, NodeLog node, List<Ending> endings, List<LogEvent> events) {
        this(kind, node, endings, events, at(node, shownCause(endings, events)), Optional.empty(), Optional.empty(),
            Optional.empty());
    }

    /** The halt can show a cause although the failed start after it does not. */
    private static CauseKind shownCause(List<Ending> endings, List<LogEvent> events) {
        CauseKind latest = cause(endings, events).map(CauseKind::of).orElseGet(() -> CauseKind.of(endings.getFirst()));
        return latest.isShown() ? latest : endings.stream().limit(1).filter(first -> first.kind() == Ending.Kind.HALTED)
            .map(CauseKind::of).findFirst().orElse(latest);
    }

    private static Blame at(NodeLog node, CauseKind cause) {
        return new Blame(cause, node.nodeId().stream().boxed().toList());
    }

    LogTrouble blaming(Blame other) {
        return new LogTrouble(kind, node, endings, events, other, ended, missing, calls);
    }

    LogTrouble blaming(CauseKind cause) {
        return blaming(at(node, cause));
    }

    LogTrouble explainedBy(Absence absence) {
        return new LogTrouble(kind, node, endings, events, absence.blame(), ended, missing, absence.calls());
    }

    LogTrouble endedBy(Optional<Remedy> remedy) {
        return new LogTrouble(kind, node, endings, events, blame, remedy, missing, calls);
    }

    /** The kinds of trouble, the most urgent first. */
    public enum Kind {
        /** The node's last process ended with a fatal error. */
        DOWN(Severity.IRREGULAR),
        /** The process is running, but something keeps it or its clients from working when the log ends. */
        BLOCKED(Severity.IRREGULAR),
        /** Replicas were truncated below their high watermarks. */
        TRUNCATED(Severity.VIOLATION),
        /** The node ran with another cluster id before. The endings are those of its last process under each earlier id. */
        FORMATTED(Severity.NOTE),
        /** The process works, but is still repeating an error when the log ends; or the node is {@link Missing}. */
        ONGOING(Severity.NOTE),
        /** Processes ended with a fatal error, and a later one has started. */
        FAILED_EARLIER(Severity.NOTE),
        /** A serious or unresolved error that did not end the process, or a start on an older copy of the disk. */
        SURVIVED(Severity.NOTE),
        /** Errors of the running process that the catalogue does not know. */
        UNRECOGNIZED(Severity.NOTE),
        /** Processes ended without a line that says why. */
        VANISHED(Severity.NOTE),
        /** Replicas dropped messages that a new leader lacked, and nothing says that those were committed. */
        TAILS_CUT(Severity.NOTE);

        private final Severity severity;

        Kind(Severity severity) {
            this.severity = severity;
        }

        public Severity severity() {
            return severity;
        }
    }

    /** Returns the trouble that the text logs show without the help of a metadata log. */
    public static List<LogTrouble> of(TextLogs logs) {
        return Troubles.of(logs, List.of());
    }

    /** Lost messages stay lost, and only a start shows that a failed log directory works again. */
    boolean isPast() {
        boolean diskInDoubt = node.current().stream().anyMatch(last -> events.stream()
            .anyMatch(event -> event.is("LOG_DIR_ERROR") && event.last().compareTo(last.first()) >= 0));
        return !lasts() && kind != Kind.TRUNCATED && kind != Kind.FORMATTED && !diskInDoubt && !isFormattedAgain();
    }

    static LogTrouble of(NodeLog node, Missing missing) {
        return new LogTrouble(missing.lasts() ? Kind.ONGOING : Kind.SURVIVED, node, List.of(), List.of(),
            missing.blame(node.nodeId().orElseThrow()), Optional.empty(), Optional.of(missing), Optional.empty());
    }

    /** Whether its lines show a fault. */
    public boolean tells(Absence fault) {
        if (!node.nodeId().equals(OptionalInt.of(fault.node()))) {
            return false;
        }
        return fault.endings().anyMatch(this::has) || fault.reported().filter(events::contains).isPresent()
            || fault.cause() == CauseKind.FROZEN && standstills().stream().anyMatch(still -> still.explains(fault.from()));
    }

    private boolean has(Ending ending) {
        int from = Sorted.first(endings.size(), i -> endings.get(i).at().compareTo(ending.at()) >= 0);
        int until = Sorted.first(endings.size(), i -> endings.get(i).at().compareTo(ending.at()) > 0);
        return endings.subList(from, until).contains(ending);
    }

    /** Whether a node came back with an older copy of its disk. */
    public boolean isRestoredDisk() {
        return blame.kind() == CauseKind.DISK_RESTORED;
    }

    /** Whether a node came back in another cluster, and set its partition folders aside. */
    boolean isFormattedAgain() {
        return kind == Kind.SURVIVED && events.stream().anyMatch(event -> event.is("STRAY_FOLDER"));
    }

    /** An event can fold the lines of an earlier process, or of an earlier row of failed calls. */
    public LogTime began() {
        if (missing.isPresent() || !endings.isEmpty()) {
            return missing.map(Missing::since).orElseGet(() -> endings.getFirst().at());
        }
        Stream<LogTime> start = node.current().filter(any -> kind == Kind.BLOCKED).map(KafkaProcess::first).stream();
        return Stream.concat(start, calls.map(FailedCalls::first).stream())
            .reduce(events.getFirst().first(), BinaryOperator.maxBy(Comparator.naturalOrder()));
    }

    /** That of its kind, unless it goes on destroying messages. */
    public Severity severity() {
        return isDestructive() ? Severity.IRREGULAR : kind.severity();
    }

    /** Whether a process that survived it is still deleting acknowledged messages. */
    public boolean isDestructive() {
        return kind == Kind.SURVIVED && lasts() && events.stream().anyMatch(Trait.DESTRUCTIVE::isIn);
    }

    /** Whether it still stands when the node's log ends. */
    public boolean lasts() {
        if (kind != Kind.SURVIVED) {
            return kind == Kind.DOWN || kind == Kind.BLOCKED || kind == Kind.ONGOING;
        }
        return node.current().filter(process -> process.ending().isEmpty()).filter(process -> events.stream()
            .anyMatch(event -> Trait.LASTING.isIn(event) && event.last().compareTo(process.first()) >= 0)).isPresent();
    }

    /** The trouble of one node, as far as its own log shows it. */
    public static List<LogTrouble> of(NodeLog node) {
        return of(new TextLogs(List.of(node), List.of()));
    }

    /**
     * Whether a text log does not show the present: the node's own metadata log goes on after it, the node registered
     * again, or it names no cluster and every metadata log begins after it.
     */
    public static boolean isOutdated(CaptureHistory cluster, NodeLog log) {
        LogTime last = log.last();
        long end = last.utc().orElse(last.written() + Absences.WESTERNMOST_MS) + Absences.SLACK_MS;
        List<EpochSpan> own = cluster.copies().stream()
            .filter(copy -> log.nodeId().isPresent() && copy.id().nodeId().equals(log.nodeId()))
            .flatMap(copy -> copy.epochs().stream()).toList();
        List<EpochSpan> all = cluster.copies().stream().flatMap(copy -> copy.epochs().stream()).toList();
        boolean beforeCluster = log.clusterId().isEmpty() && !all.isEmpty()
            && all.stream().allMatch(epoch -> epoch.firstTimestamp() > end);
        // A time without a zone is in UTC if the node's own copy ends just after it.
        long logged = last.utc().isEmpty() && log.coverage().wentOnAfter(last) ? last.written() : end;
        boolean startedAgain = log.nodeId().stream().anyMatch(node -> registeredAfter(logged, node, cluster));
        boolean wentOn = own.stream().anyMatch(epoch -> epoch.lastTimestamp() > end)
            || last.utc().isEmpty() && log.coverage().ranOnAfter(last) > Absences.SLACK_MS;
        return last.isKnown() && (beforeCluster || startedAgain || wentOn);
    }

    private static boolean registeredAfter(long time, int node, CaptureHistory cluster) {
        return cluster.main().stream().map(main -> main.state().events()).flatMap(events -> Stream.<Event>concat(
                events.only(Event.RegisterController.class).filter(controller -> controller.controllerId() == node),
                events.only(Event.RegisterBroker.class).filter(broker -> broker.brokerId() == node)))
            .anyMatch(registration -> registration.at().timestamp() > time);
    }

    /** The line that says most about it; empty if no line states it, as for processes that vanished. */
    public Optional<LogEvent> cause() {
        return missing.isPresent() || isRestoredDisk() || kind == Kind.FORMATTED ? Optional.empty() : cause(endings, events);
    }

    private static Optional<LogEvent> cause(List<Ending> endings, List<LogEvent> events) {
        if (endings.isEmpty()) {
            return Optional.of(longest(events));
        }
        // A start that fails after a crash may only show a symptom of what the crash named.
        LogEvent latest = endings.getLast().cause().orElse(null);
        List<String> roots = latest == null ? List.of() : latest.known().orElseThrow().after();
        return endings.stream().flatMap(ending -> ending.cause().stream()).filter(event -> roots.contains(event.kind()))
            .findFirst().or(() -> Optional.ofNullable(latest));
    }

    /** The first of some events, or the longest if they have durations. */
    public static LogEvent longest(List<LogEvent> events) {
        ToLongFunction<LogEvent> millis = event -> event.field(Field.MILLIS).map(Long::parseLong).orElse(0L);
        return events.stream().reduce((kept, next) -> millis.applyAsLong(next) > millis.applyAsLong(kept) ? next : kept)
            .orElseThrow();
    }

    /** Whether a process finished starting after the last of its endings. */
    public boolean isRestarted() {
        LogTime failed = endings.getLast().at();
        return failed.isKnown() && Stream.concat(Stream.of(node), node.continuedIn().stream())
            .flatMap(part -> part.processes().stream())
            .anyMatch(process -> process.first().compareTo(failed) > 0 && process.ready().isPresent());
    }

    /** Whether processes failed, and a later one has started successfully. */
    public boolean isOvercome() {
        return kind == Kind.FAILED_EARLIER && isRestarted();
    }

    /** Whether a start found no formatted directory, and the node has since run with its data below /tmp. */
    public boolean lostTemporaryDirectory() {
        return isOvercome() && cause().filter(event -> event.is("NOT_FORMATTED")).isPresent()
            && node.continuedIn().orElse(node).settings().stream().flatMap(settings -> settings.directories().stream())
                .anyMatch(directory -> directory.startsWith("/tmp/"));
    }

    /** The times for which the process stood still; empty unless that is what it reports, and each has a line of its own. */
    public List<Standstill> standstills() {
        List<Standstill> all = events.stream().filter(event -> event.is("STOOD_STILL"))
            .flatMap(event -> Standstill.of(event).stream()).toList();
        return all.size() == events.size() ? all : List.of();
    }

    /** Whether the node stands for election again and again. */
    public boolean isCampaign() {
        return kind == Kind.BLOCKED && (events.getFirst().is("ELECTION") || events.getFirst().is("PRE_VOTE_FAILED"));
    }

    /** Whether a client could have written all the lines that show it. */
    public boolean mayBeForged() {
        List<LogEvent> lines = endings.isEmpty() ? events : endings.stream().flatMap(ending -> ending.stated().stream()).toList();
        return !lines.isEmpty() && lines.stream().allMatch(LogEvent::mayBeForged);
    }
}
