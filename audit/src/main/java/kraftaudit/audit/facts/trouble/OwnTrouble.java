package kraftaudit.audit.facts.trouble;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.trouble.LogTrouble.Kind;
import kraftaudit.replay.account.nodes.Absence;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.Comeback;
import kraftaudit.replay.account.nodes.CutStarts;
import kraftaudit.replay.account.nodes.Meaning.Trait;
import kraftaudit.replay.account.nodes.Remedies;
import kraftaudit.replay.account.nodes.Remedy;
import kraftaudit.replay.account.nodes.TimeIndex;
import kraftaudit.replay.account.nodes.WrongAddress;
import kraftaudit.replay.textlog.Ending;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogLevel;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.Role;

/** Finds the trouble that the lines of one node state. */
final class OwnTrouble {
    private static final long LONG_RUN = Duration.ofMinutes(10).toMillis();

    private OwnTrouble() {
    }

    static List<LogTrouble> of(NodeLog node, Remedies remedies, List<Absence> faults) {
        Map<Ending, LogEvent> misdirected = WrongAddress.calledByStarts(node);
        List<LogTrouble> found = new ArrayList<>(failures(node, misdirected.keySet()));
        found.addAll(misdirectedStarts(node, misdirected));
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
        List<LogTrouble> recent = blockers.isEmpty() ? recent(node, remedies) : List.of();
        TimeIndex<KafkaProcess> processes = new TimeIndex<>();
        node.processes().forEach(process -> processes.add(process, process.first().millis(), process.last().millis()));
        RecentErrors errors = RecentErrors.of(node);
        List<LogEvent> survived = node.events().stream()
            .filter(event -> isSerious(event) || event.role().isFatal() && node.processes().isEmpty()
                || blockers.isEmpty() && errors.isUnresolved(event, node, remedies))
            .filter(event -> recent.stream().noneMatch(trouble -> trouble.events().contains(event)))
            .filter(event -> !blockers.contains(event) && !belongsToFailure(processes, event))
            .sorted(Comparator.comparingInt(Trait.SERIOUS::rank)).toList();
        byKind(survived).forEach(same -> found.add(new LogTrouble(Kind.SURVIVED, node, List.of(), same)
            .endedBy(remedies.of(node, same.getLast()))));
        found.addAll(recent);
        Optional<CutStarts> cutStarts = CutStarts.of(node);
        // A stack trace on the console has no timestamp. It must not count as a process that vanished.
        List<Absence> lasting = faults.stream().filter(Absence::lasts).toList();
        List<Ending> vanished = node.processes().stream().filter(process -> process.startSeen() || process.first().isKnown())
            .flatMap(process -> process.ending().stream())
            .filter(ending -> ending.kind() == Ending.Kind.VANISHED && !isPartOfLasting(ending, cutStarts, lasting))
            .sorted(Comparator.comparing(Ending::at)).toList();
        if (!vanished.isEmpty()) {
            found.add(new LogTrouble(Kind.VANISHED, node, vanished, List.of()));
        }
        return found;
    }

    /** The starts that found another disk than a complete shutdown had left. */
    private static List<LogTrouble> restoredDisks(NodeLog node) {
        Map<Ending, Comeback> comebacks = Comeback.in(node);
        return node.processes().stream().flatMap(process -> process.ending().stream())
            .filter(ending -> ending.kind() == Ending.Kind.STOPPED)
            .flatMap(ending -> Stream.ofNullable(comebacks.get(ending)).map(found -> new LogTrouble(Kind.SURVIVED, node,
                List.of(ending), List.of(found.shownBy())).blaming(found.cause()))).toList();
    }

    /** Whether a process ended in trouble from which the node has not come back. That is not over, and is told as a whole. */
    private static boolean isPartOfLasting(Ending ending, Optional<CutStarts> cutStarts, List<Absence> lasting) {
        return cutStarts.filter(cut -> cut.include(ending)).isPresent()
            || lasting.stream().anyMatch(fault -> fault.includes(ending));
    }

    /** Kafka's own topics are always written with acks=all. */
    private static boolean isOfCoordinator(LogEvent event) {
        return event.field(Field.PARTITION)
            .filter(name -> name.matches("__(consumer_offsets|transaction_state|share_group_state)-[0-9]+")).isPresent();
    }

    private static boolean isSameCut(LogEvent one, LogEvent other) {
        return Stream.of(Field.PARTITION, Field.OFFSET).allMatch(field -> one.field(field).equals(other.field(field)));
    }

    private static List<LogTrouble> recent(NodeLog node, Remedies remedies) {
        RecentErrors recent = RecentErrors.of(node);
        List<LogTrouble> found = new ArrayList<>();
        recent.ongoing(node, remedies).stream().filter(same -> !isSerious(same.get(0)) || Trait.UNRELATED.isIn(same.get(0)))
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
    private static List<LogTrouble> failures(NodeLog node, Set<Ending> misdirected) {
        List<LogTrouble> found = new ArrayList<>();
        List<Ending> series = new ArrayList<>();
        for (KafkaProcess process : node.processes()) {
            boolean failed = process.ending().filter(Ending::isFailure).isPresent();
            // A process can outlive one that started later.
            boolean inOrder = failed && !series.isEmpty()
                && series.getLast().at().compareTo(process.ending().orElseThrow().at()) <= 0;
            if (!series.isEmpty() && (!inOrder || ranForLong(process) || gotPast(series.getLast(), process))) {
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
        return found.stream().map(trouble -> wasMisdirected(trouble, misdirected) ? trouble.blaming(CauseKind.SETTING) : trouble)
            .toList();
    }

    private static boolean wasMisdirected(LogTrouble trouble, Set<Ending> misdirected) {
        return !trouble.blame().kind().isShown() && trouble.endings().stream().anyMatch(misdirected::contains);
    }

    /** Starts that waited for the controllers at a wrong address until somebody ended them. */
    private static List<LogTrouble> misdirectedStarts(NodeLog node, Map<Ending, LogEvent> misdirected) {
        List<LogEvent> calls = misdirected.keySet().stream().filter(ending -> !ending.isFailure()).map(misdirected::get).toList();
        return calls.isEmpty() ? List.of()
            : List.of(new LogTrouble(Kind.SURVIVED, node, List.of(), calls).blaming(CauseKind.SETTING)
                .endedBy(Optional.of(Remedy.ADDRESS_CORRECTED)));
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
    private static boolean belongsToFailure(TimeIndex<KafkaProcess> processes, LogEvent event) {
        return processes.near(event.first().millis(), event.last().millis())
            .filter(process -> process.last().compareTo(event.first()) >= 0)
            .filter(process -> process.first().compareTo(event.last()) <= 0).flatMap(process -> process.ending().stream())
            .flatMap(ending -> ending.cause().stream()).anyMatch(cause -> cause.kind().equals(event.kind()));
    }

    static List<List<LogEvent>> byKind(List<LogEvent> events) {
        Map<String, List<LogEvent>> groups = new LinkedHashMap<>();
        events.forEach(event -> groups.computeIfAbsent(event.kind(), kind -> new ArrayList<>()).add(event));
        return List.copyOf(groups.values());
    }
}
