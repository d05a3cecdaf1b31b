package kraftaudit.audit.logs.trouble;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.Severity;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.history.Histories;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.cluster.Ending;
import kraftaudit.replay.cluster.Field;
import kraftaudit.replay.cluster.KafkaProcess;
import kraftaudit.replay.cluster.LogEvent;
import kraftaudit.replay.cluster.LogLevel;
import kraftaudit.replay.cluster.LogTime;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.cluster.Role;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.EpochSpan;
import kraftaudit.replay.nodes.Absence;
import kraftaudit.replay.nodes.Absences;
import kraftaudit.replay.nodes.Blame;
import kraftaudit.replay.nodes.CauseKind;
import kraftaudit.replay.nodes.Comeback;
import kraftaudit.replay.nodes.CutStarts;
import kraftaudit.replay.nodes.Meaning.Trait;
import kraftaudit.replay.nodes.Missing;
import kraftaudit.replay.nodes.Remedies;
import kraftaudit.replay.nodes.Remedy;
import kraftaudit.replay.nodes.Standstill;
import kraftaudit.replay.nodes.Unanswered;
import kraftaudit.replay.nodes.WrongAddress;

/**
 * Something in a node's text logs that an operator has to know. The headline of {@code logs} and the rules of the audit both
 * come from here.
 *
 * @param endings of consecutive processes, if it is about how they ended
 * @param events  if it is about what a running process reported; of one kind, unless they are not recognised
 * @param blame   its cause, as far as the text logs show it
 * @param ended   what has ended an error that kept a process from working
 * @param missing if it is about a node that does not serve at the end, although no line reports an error
 */
public record LogTrouble(Kind kind, NodeLog node, List<Ending> endings, List<LogEvent> events, Blame blame,
                         Optional<Remedy> ended, Optional<Missing> missing) {
    private static final long LONG_RUN = Duration.ofMinutes(10).toMillis();
    /** No time zone is further behind UTC. */
    private static final long WESTERNMOST = Duration.ofHours(12).toMillis();

    public LogTrouble {
        endings = List.copyOf(endings);
        events = List.copyOf(events);
    }

    /** Trouble whose own lines show its cause, if anything does. */
    public LogTrouble(Kind kind, NodeLog node, List<Ending> endings, List<LogEvent> events) {
        this(kind, node, endings, events, at(node, cause(endings, events).map(CauseKind::of)
            .orElseGet(() -> CauseKind.of(endings.get(0)))), Optional.empty(), Optional.empty());
    }

    private static Blame at(NodeLog node, CauseKind cause) {
        return new Blame(cause, node.nodeId().stream().boxed().toList());
    }

    private LogTrouble blaming(Blame other) {
        return new LogTrouble(kind, node, endings, events, other, ended, missing);
    }

    private LogTrouble endedBy(Optional<Remedy> remedy) {
        return new LogTrouble(kind, node, endings, events, blame, remedy, missing);
    }

    /** The kinds of trouble, the most urgent first. */
    public enum Kind {
        /** The node's last process ended with a fatal error. */
        DOWN(Severity.IRREGULAR),
        /** The process is running, but something keeps it or its clients from working when the log ends. */
        BLOCKED(Severity.IRREGULAR),
        /** Replicas were truncated below their high watermarks. */
        TRUNCATED(Severity.VIOLATION),
        /** The process works, but is still repeating an error when the log ends; or the node is {@link Missing}. */
        ONGOING(Severity.NOTE),
        /** Processes ended with a fatal error, and a later one has started. */
        FAILED_EARLIER(Severity.NOTE),
        /** A serious error that did not end the process, or a start on an older copy of the disk. */
        SURVIVED(Severity.NOTE),
        /** Recent errors of the running process that the catalogue does not know. */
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

    /** The trouble of all nodes, the most urgent first. A missing node stands before the errors that it causes. */
    public static List<LogTrouble> of(TextLogs logs) {
        return of(logs, List.of());
    }

    /** @param clusters their chronicles have the faults that no line states, and their metadata shows what has ended an error */
    public static List<LogTrouble> of(TextLogs logs, List<Analysis> clusters) {
        Remedies alone = new Remedies(logs, OptionalLong.empty());
        List<LogTrouble> all = new ArrayList<>();
        for (NodeLog node : logs.nodes()) {
            Optional<Analysis> cluster = clusters.stream().filter(one -> one.textLogs().nodes().contains(node)).findFirst();
            List<Absence> faults = cluster.map(one -> faultsIn(node, one)).orElse(List.of());
            List<LogTrouble> logged = of(node, cluster.map(one -> Histories.of(one).remedies()).orElse(alone), faults).stream()
                .flatMap(trouble -> goesOnElsewhere(node, logs) ? trouble.asPast().stream() : Stream.of(trouble)).toList();
            all.addAll(logged);
            unstated(node, logged, faults, logs).stream()
                .filter(missing -> cluster.isEmpty() || isBorneOut(missing, node.nodeId().orElseThrow(), cluster.get()))
                .forEach(missing -> all.add(of(node, missing)));
        }
        if (all.stream().noneMatch(LogTrouble::lasts)) {
            for (NodeLog node : logs.nodes()) {
                byKind(Blockers.failedPreVotes(node))
                    .forEach(same -> all.add(new LogTrouble(Kind.BLOCKED, node, List.of(), same)));
            }
        }
        return all.stream()
            .map(trouble -> trouble.kind == Kind.VANISHED ? trouble.withSharedCause(logs) : trouble)
            .sorted(Comparator.comparing(LogTrouble::isPast).thenComparing(LogTrouble::kind)
                .thenComparing(trouble -> trouble.missing.isEmpty())).toList();
    }

    /** The metadata log can show that a node ran on after the calls to it had failed, or lost the lead for another reason. */
    private static boolean isBorneOut(Missing missing, int node, Analysis cluster) {
        Histories histories = Histories.of(cluster);
        if (missing instanceof Missing.FormerLeader && missing.since().millis() < cluster.last().timestamp()) {
            return histories.chronicle().faults().stream()
                .anyMatch(fault -> fault.node() == node && fault.cause() == CauseKind.CUT_OFF);
        }
        return !(missing instanceof Unanswered) || histories.node(node).unanswered().isPresent();
    }

    /** Without those after the end of a text log that is out of date. */
    private static List<Absence> faultsIn(NodeLog node, Analysis cluster) {
        long until = isOutdated(cluster.cluster(), node) ? node.last().millis() + Absences.SLACK_MS : Long.MAX_VALUE;
        return Histories.of(cluster).chronicle().faults().stream()
            .filter(fault -> node.nodeId().equals(OptionalInt.of(fault.node())) && fault.workedUntil() <= until).toList();
    }

    /** Whether the same file goes on with the same node in another cluster, because somebody formatted it again. */
    private static boolean goesOnElsewhere(NodeLog log, TextLogs logs) {
        return log.nodeId().stream().boxed().flatMap(id -> logs.ofNode(id).stream())
            .anyMatch(other -> other.last().compareTo(log.last()) > 0 && !Collections.disjoint(other.files(), log.files()));
    }

    private Optional<LogTrouble> asPast() {
        if (kind == Kind.DOWN) {
            return Optional.of(new LogTrouble(Kind.FAILED_EARLIER, node, endings, events, blame, ended, missing));
        }
        return lasts() ? Optional.empty() : Optional.of(this);
    }

    /** Lost messages stay lost, and only a start shows that a failed log directory works again. */
    private boolean isPast() {
        boolean diskInDoubt = node.current().stream().anyMatch(last -> events.stream()
            .anyMatch(event -> event.is("LOG_DIR_ERROR") && event.last().compareTo(last.first()) >= 0));
        return !lasts() && kind != Kind.TRUNCATED && !diskInDoubt;
    }

    /** What happened to a node beyond the trouble that its own lines state. */
    private static List<Missing> unstated(NodeLog node, List<LogTrouble> logged, List<Absence> faults, TextLogs logs) {
        List<Missing> found = faults.stream()
            .filter(fault -> !fault.isStated() && logged.stream().noneMatch(trouble -> trouble.tells(fault)))
            .map(fault -> told(fault, node)).collect(Collectors.toList());
        found.addAll(WrongAddress.in(node, logs));
        boolean isExplained = faults.stream().anyMatch(Absence::lasts) || found.stream().anyMatch(Missing::lasts)
            || logged.stream().anyMatch(trouble -> trouble.kind == Kind.DOWN || trouble.kind == Kind.BLOCKED);
        if (!isExplained) {
            Missing.of(node, logs).ifPresent(found::add);
        }
        return found;
    }

    /** While starts keep being ended, that matters more than how the node went down. */
    private static Missing told(Absence fault, NodeLog node) {
        Optional<CutStarts> cut = fault.lasts() ? CutStarts.of(node) : Optional.empty();
        return cut.isPresent() ? cut.get() : new Missing.Explained(fault);
    }

    private static LogTrouble of(NodeLog node, Missing missing) {
        return new LogTrouble(missing.lasts() ? Kind.ONGOING : Kind.SURVIVED, node, List.of(), List.of(),
            missing.blame(node.nodeId().orElseThrow()), Optional.empty(), Optional.of(missing));
    }

    /** Whether its lines show a fault. */
    public boolean tells(Absence fault) {
        if (!node.nodeId().equals(OptionalInt.of(fault.node()))) {
            return false;
        }
        return endings.stream().anyMatch(fault::includes) || fault.reported().filter(events::contains).isPresent()
            || fault.cause() == CauseKind.FROZEN && standstills().stream().anyMatch(still -> still.explains(fault.from()));
    }

    /** The starts that found another disk than a complete shutdown had left. */
    private static List<LogTrouble> restoredDisks(NodeLog node) {
        return node.processes().stream().flatMap(process -> process.ending().stream())
            .filter(ending -> ending.kind() == Ending.Kind.STOPPED)
            .flatMap(ending -> Comeback.after(ending, node).stream().map(found -> new LogTrouble(Kind.SURVIVED, node,
                List.of(ending), List.of(found.shownBy()), at(node, found.cause()), Optional.empty(), Optional.empty())))
            .toList();
    }

    /** Whether a node came back with an older copy of its disk. */
    public boolean isRestoredDisk() {
        return blame.kind() == CauseKind.DISK_RESTORED;
    }

    /** Processes that vanish together have one cause. The next start can show that it was a power loss. */
    private LogTrouble withSharedCause(TextLogs logs) {
        List<Integer> together = logs.nodes().stream()
            .filter(other -> other == node || other.clusterId().equals(node.clusterId()) && vanishedMeanwhile(other))
            .flatMap(other -> other.nodeId().stream().boxed()).toList();
        CauseKind cause = Comeback.after(endings.get(endings.size() - 1), node).map(Comeback::cause).orElse(blame.kind());
        return blaming(new Blame(cause, together));
    }

    /** Whether a process of another node had vanished too, and neither node had started again. */
    private boolean vanishedMeanwhile(NodeLog other) {
        LogTime gone = endings.get(endings.size() - 1).at();
        return gone.utc().isPresent() && other.processes().stream().flatMap(process -> process.ending().stream())
            .filter(ending -> ending.kind() == Ending.Kind.VANISHED && ending.at().utc().isPresent())
            .anyMatch(ending -> ending.at().millis() < nextStart(node, gone) && gone.millis() < nextStart(other, ending.at()));
    }

    private static long nextStart(NodeLog log, LogTime after) {
        return log.processes().stream().map(KafkaProcess::first).filter(start -> start.compareTo(after) > 0)
            .mapToLong(LogTime::millis).min().orElse(after.millis());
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

    private static List<LogTrouble> of(NodeLog node, Remedies remedies, List<Absence> faults) {
        List<LogTrouble> found = new ArrayList<>(failures(node));
        found.addAll(misdirectedStarts(node));
        found.addAll(restoredDisks(node));
        List<LogEvent> blockers = node.current().filter(process -> process.ending().isEmpty())
            .map(process -> Blockers.of(node, process, remedies)).orElse(List.of());
        byKind(withoutSymptoms(blockers)).forEach(same -> found.add(new LogTrouble(Kind.BLOCKED, node, List.of(), same)));
        List<LogEvent> truncations = node.events().stream().filter(event -> event.is("TRUNCATED_BELOW_HIGH_WATERMARK")).toList();
        if (!truncations.isEmpty()) {
            found.add(new LogTrouble(Kind.TRUNCATED, node, List.of(), truncations));
        }
        List<LogEvent> tails = node.events().stream().filter(event -> event.is("TAIL_CUT") && !event.fields().isEmpty())
            .filter(event -> !isOfCoordinator(event))
            .filter(event -> truncations.stream().noneMatch(loss -> isSameCut(loss, event))).toList();
        if (!tails.isEmpty()) {
            found.add(new LogTrouble(Kind.TAILS_CUT, node, List.of(), tails));
        }
        List<LogEvent> survived = node.events().stream()
            .filter(event -> isSerious(event) || event.role().isFatal() && node.processes().isEmpty())
            .filter(event -> !blockers.contains(event) && !belongsToFailure(node, event))
            .sorted(Comparator.comparingInt(Trait.SERIOUS::rank)).toList();
        byKind(survived).forEach(same -> found.add(new LogTrouble(Kind.SURVIVED, node, List.of(), same)
            .endedBy(remedies.of(node, same.get(same.size() - 1)))));
        if (blockers.isEmpty()) {
            found.addAll(recent(node, remedies));
        }
        List<Ending> vanished = node.processes().stream().flatMap(process -> process.ending().stream())
            .filter(ending -> ending.kind() == Ending.Kind.VANISHED && !isPartOfLasting(ending, node, faults)).toList();
        if (!vanished.isEmpty()) {
            found.add(new LogTrouble(Kind.VANISHED, node, vanished, List.of()));
        }
        return found;
    }

    /** Whether a process ended in trouble from which the node has not come back. That is not over, and is told as a whole. */
    private static boolean isPartOfLasting(Ending ending, NodeLog node, List<Absence> faults) {
        return CutStarts.of(node).filter(cut -> cut.include(ending)).isPresent()
            || faults.stream().anyMatch(fault -> fault.lasts() && fault.includes(ending));
    }

    /** Kafka's own topics are always written with acks=all. */
    private static boolean isOfCoordinator(LogEvent event) {
        return event.field(Field.PARTITION)
            .filter(name -> name.matches("__(consumer_offsets|transaction_state|share_group_state)-[0-9]+")).isPresent();
    }

    private static boolean isSameCut(LogEvent one, LogEvent other) {
        return Stream.of(Field.PARTITION, Field.OFFSET).allMatch(field -> one.field(field).equals(other.field(field)));
    }

    /**
     * Whether a text log does not show the present: the node's own metadata log goes on after it, or it names no cluster and
     * every metadata log begins after it.
     */
    public static boolean isOutdated(CaptureHistory cluster, NodeLog log) {
        LogTime last = log.last();
        long end = last.utc().orElse(last.written() + WESTERNMOST) + Absences.SLACK_MS;
        List<EpochSpan> own = cluster.copies().stream()
            .filter(copy -> log.nodeId().isPresent() && copy.id().nodeId().equals(log.nodeId()))
            .flatMap(copy -> copy.epochs().stream()).toList();
        List<EpochSpan> all = cluster.copies().stream().flatMap(copy -> copy.epochs().stream()).toList();
        boolean beforeCluster = log.clusterId().isEmpty() && !all.isEmpty()
            && all.stream().allMatch(epoch -> epoch.firstTimestamp() > end);
        return last.isKnown() && (beforeCluster || own.stream().anyMatch(epoch -> epoch.lastTimestamp() > end));
    }

    /** The line that says most about it; empty if no line states it, as for processes that vanished. */
    public Optional<LogEvent> cause() {
        return missing.isPresent() || isRestoredDisk() ? Optional.empty() : cause(endings, events);
    }

    private static Optional<LogEvent> cause(List<Ending> endings, List<LogEvent> events) {
        if (endings.isEmpty()) {
            return Optional.of(longest(events));
        }
        // A start that fails after a crash may only show a symptom of what the crash named.
        LogEvent latest = endings.get(endings.size() - 1).cause().orElse(null);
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
        LogTime failed = endings.get(endings.size() - 1).at();
        return failed.isKnown() && node.processes().stream()
            .anyMatch(process -> process.first().compareTo(failed) > 0 && process.ready().isPresent());
    }

    /** The times for which the process stood still; empty unless that is what it reports, and each has a line of its own. */
    public List<Standstill> standstills() {
        List<Standstill> all = events.stream().filter(event -> event.is("STOOD_STILL"))
            .flatMap(event -> Standstill.of(event).stream()).toList();
        return all.size() == events.size() ? all : List.of();
    }

    /** Whether the node stands for election again and again. */
    public boolean isCampaign() {
        return kind == Kind.BLOCKED && (events.get(0).is("ELECTION") || events.get(0).is("PRE_VOTE_FAILED"));
    }

    /** Whether a client could have written all the lines that show it. */
    public boolean mayBeForged() {
        List<LogEvent> lines = endings.isEmpty() ? events : endings.stream().flatMap(ending -> ending.stated().stream()).toList();
        return !lines.isEmpty() && lines.stream().allMatch(LogEvent::mayBeForged);
    }

    private static List<LogTrouble> recent(NodeLog node, Remedies remedies) {
        RecentErrors recent = RecentErrors.of(node);
        List<LogTrouble> found = new ArrayList<>();
        recent.ongoing(node, remedies).stream().filter(same -> !isSerious(same.get(0)))
            .forEach(same -> found.add(new LogTrouble(Kind.ONGOING, node, List.of(), same)));
        List<LogEvent> unrecognized = recent.unrecognized();
        if (!unrecognized.isEmpty()) {
            found.add(new LogTrouble(Kind.UNRECOGNIZED, node, List.of(), unrecognized));
        }
        return found;
    }

    /** Without the events that another of them explains. */
    private static List<LogEvent> withoutSymptoms(List<LogEvent> events) {
        Set<String> kinds = events.stream().map(LogEvent::kind).collect(Collectors.toSet());
        return events.stream().filter(event -> event.known().orElseThrow().after().stream().noneMatch(kinds::contains)).toList();
    }

    /** Each series of processes that failed one after the other. */
    private static List<LogTrouble> failures(NodeLog node) {
        List<LogTrouble> found = new ArrayList<>();
        List<Ending> series = new ArrayList<>();
        for (KafkaProcess process : node.processes()) {
            boolean failed = process.ending().filter(Ending::isFailure).isPresent();
            // A process can outlive one that started later.
            boolean inOrder = failed && !series.isEmpty()
                && series.get(series.size() - 1).at().compareTo(process.ending().orElseThrow().at()) <= 0;
            if (!series.isEmpty() && (!inOrder || ranForLong(process) || gotPast(series.get(series.size() - 1), process))) {
                found.add(new LogTrouble(Kind.FAILED_EARLIER, node, series, List.of()));
                series.clear();
            }
            if (failed) {
                series.add(process.ending().orElseThrow());
            }
        }
        if (!series.isEmpty()) {
            boolean down = node.current().flatMap(KafkaProcess::ending).filter(Ending::isFailure).isPresent();
            found.add(new LogTrouble(down ? Kind.DOWN : Kind.FAILED_EARLIER, node, series, List.of()));
        }
        return found.stream().map(trouble -> trouble.wasMisdirected() ? trouble.blaming(at(node, CauseKind.SETTING)) : trouble)
            .toList();
    }

    private boolean wasMisdirected() {
        return !blame.kind().isShown() && node.processes().stream()
            .filter(process -> process.ending().filter(endings::contains).isPresent())
            .anyMatch(process -> WrongAddress.calledBy(process, node).isPresent());
    }

    /** Starts that waited for the controllers at a wrong address until somebody ended them. */
    private static List<LogTrouble> misdirectedStarts(NodeLog node) {
        List<LogEvent> calls = node.processes().stream().filter(process -> process.ending().filter(Ending::isFailure).isEmpty())
            .flatMap(process -> WrongAddress.calledBy(process, node).stream()).toList();
        return calls.isEmpty() ? List.of()
            : List.of(new LogTrouble(Kind.SURVIVED, node, List.of(), calls, at(node, CauseKind.SETTING),
                Optional.of(Remedy.ADDRESS_CORRECTED), Optional.empty()));
    }

    /** Whether a process finished starting, and then failed for another reason than the one before it. */
    private static boolean gotPast(Ending earlier, KafkaProcess failed) {
        return failed.ready().isPresent()
            && !failed.ending().flatMap(Ending::cause).map(LogEvent::kind).equals(earlier.cause().map(LogEvent::kind));
    }

    private static boolean ranForLong(KafkaProcess process) {
        return process.ready().filter(ready -> process.last().millis() - ready.millis() > LONG_RUN).isPresent();
    }

    private static boolean isSerious(LogEvent event) {
        boolean unknownFatal = event.known().isEmpty() && event.level() == LogLevel.FATAL;
        return unknownFatal || event.role() == Role.BLOCKER || Trait.SERIOUS.isIn(event);
    }

    /** Whether an event is, or is of the same kind as, the cause with which its process ended. */
    private static boolean belongsToFailure(NodeLog node, LogEvent event) {
        return node.processes().stream().filter(process -> process.last().compareTo(event.first()) >= 0)
            .filter(process -> process.first().compareTo(event.last()) <= 0).flatMap(process -> process.ending().stream())
            .flatMap(ending -> ending.cause().stream()).anyMatch(cause -> cause.kind().equals(event.kind()));
    }

    static List<List<LogEvent>> byKind(List<LogEvent> events) {
        Map<String, List<LogEvent>> groups = new LinkedHashMap<>();
        events.forEach(event -> groups.computeIfAbsent(event.kind(), kind -> new ArrayList<>()).add(event));
        return List.copyOf(groups.values());
    }
}
