package kraftaudit.replay.lineage;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.Step;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.order.CopyDates;
import kraftaudit.replay.copy.traces.EmptiedVoters;

/** Decides whether a copy or a node still has a part in a generation at its end. */
public final class Standings {
    /** A running node fetches twice a second, and running nodes are copied one after another. */
    private static final long STILL_FETCHING_MS = 30_000;

    private Standings() {
    }

    public enum Standing {
        CURRENT,
        /** Its node, or the rest of its capture, was copied again later. */
        EARLIER,
        /** It ends before another disk took the place of its own. */
        FORMER_DISK,
        /** Its node was removed from the voters, and is not shown to run. */
        RETIRED;

        /** Whether the copy is evidence about its own time only. */
        public boolean isOver() {
            return this != CURRENT;
        }
    }

    public static Standing of(CaptureHistory history, CopyHistory copy) {
        int node = copy.id().nodeId().orElse(-1);
        if (isOfFormerDisk(history, copy)) {
            return Standing.FORMER_DISK;
        }
        if (!history.series().isCurrent(copy.id().name())) {
            return Standing.EARLIER;
        }
        return retiredAt(history, node).isPresent() ? Standing.RETIRED : Standing.CURRENT;
    }

    /**
     * When each retired controller was removed, in milliseconds since 1970. One that {@code collect} or the operator saw running
     * is not retired, and neither is one whose text log goes on.
     */
    public static Map<Integer, Long> retirements(CaptureHistory history, TextLogs logs) {
        Map<Integer, Long> removed = new TreeMap<>();
        Set<Integer> nodes = new TreeSet<>();
        history.copies().forEach(copy -> copy.id().nodeId().ifPresent(nodes::add));
        logs.nodes().forEach(log -> log.nodeId().ifPresent(nodes::add));
        for (int node : nodes) {
            retiredAt(history, node).ifPresent(span -> {
                LogPlaces log = new LogPlaces(history);
                long time = Math.max(log.timeOf(span.from() - 1), log.timeOf(span.from()));
                boolean logsOn = logs.lastProcesses(node).anyMatch(process ->
                    process.ending().isEmpty() && process.last().millis() > recentFrom(time, log.end()));
                if (!logsOn || isSeenStopped(history, node)) {
                    removed.put(node, span.record().map(Cause::timestamp).orElse(time));
                }
            });
        }
        return removed;
    }

    /**
     * When each dedicated controller was last added with a new disk or started again, if all its files are from before that.
     * Those files do not show how it is now.
     */
    public static Map<Integer, Long> renewals(CaptureHistory history, TextLogs logs) {
        Map<Integer, Long> renewed = new TreeMap<>();
        history.main().map(Branch::state).ifPresent(log -> {
            additions(log).forEach((voter, time) -> renewed.put(voter.id(), time));
            renewed.keySet().removeIf(id -> !history.series().of(id).stream().allMatch(copy -> isOfFormerDisk(history, copy)));
            log.events().only(Event.RegisterController.class).filter(start -> followsCopies(start, history, logs))
                .forEach(start -> renewed.merge(start.controllerId(), start.at().timestamp(), Math::max));
        });
        renewed.keySet().removeIf(node -> history.options().wasStopped(node)
            || history.others().stream().anyMatch(other -> other.id().nodeId().equals(OptionalInt.of(node)))
            || logs.ofNode(node).stream().anyMatch(log -> log.last().utc().orElse(Long.MAX_VALUE) >= renewed.get(node))
            || isBroker(history, node));
        return renewed;
    }

    /** A restored disk also lacks the record, so a note of {@code collect} or a text log has to date the copy. */
    private static boolean followsCopies(Event.RegisterController start, CaptureHistory history, TextLogs logs) {
        List<CopyHistory> own = history.series().of(start.controllerId());
        boolean hasTextLog = !logs.ofNode(start.controllerId()).isEmpty();
        return !own.isEmpty() && own.stream().allMatch(copy -> !copy.held().isEmpty()
            && copy.held().endOffset() <= start.at().offset()
            && CopyDates.of(copy).noted().map(noted -> noted.toEpochMilli() < start.at().timestamp()).orElse(hasTextLog));
    }

    /** When a log added each voter whose node had no vote before, in that order. */
    static Map<Voter, Long> additions(LogState log) {
        Map<Voter, Long> added = new LinkedHashMap<>();
        Optional<VoterSet> before = Optional.empty();
        for (Step<VoterSet> step : log.voters().steps()) {
            before.ifPresent(earlier -> step.value().stream().flatMap(set -> set.voters().stream())
                .filter(voter -> !earlier.hasId(voter.id())).forEach(voter -> added.put(voter, step.cause().timestamp())));
            before = step.value();
        }
        return added;
    }

    /** The first span without a dedicated controller that was removed for good, unless a copy shows that it still fetches. */
    private static Optional<VoterSpan> retiredAt(CaptureHistory history, int node) {
        if (history.main().isEmpty() || history.conflict() || node < 0) {
            return Optional.empty();
        }
        Branch main = history.main().get();
        List<CopyHistory> own = history.series().of(node);
        // Retention can have deleted every election that lists a static voter.
        boolean voted = own.stream().flatMap(copy -> copy.quorumState().stream())
            .anyMatch(state -> state.currentVoters().contains(node) && state.leaderEpoch() < main.held().lastEpoch().orElse(0)
                && state.leaderId().isPresent());
        Optional<VoterSpan> without = Optional.empty();
        for (VoterSpan span : main.spans()) {
            if (span.voters().filter(set -> set.hasId(node)).isPresent()) {
                voted = true;
                without = Optional.empty();
            } else if (without.isEmpty() && span.voters().isPresent() && isCommitted(main, span)) {
                without = Optional.of(span);
            }
        }
        if (!voted || without.isEmpty() || isBroker(history, node)) {
            return Optional.empty();
        }
        long removal = without.get().from();
        long end = history.series().current().stream().flatMapToLong(copy -> CopyDates.lastWritten(copy).stream()).max()
            .orElse(0);
        long recent = recentFrom(without.get().record().map(Cause::timestamp).orElse(0L), end);
        boolean fetches = !isSeenStopped(history, node) && own.stream()
            .anyMatch(copy -> copy.held().sharedEnd(main.held()) > removal
                && CopyDates.lastWritten(copy).orElse(0) > end - STILL_FETCHING_MS);
        boolean seenRunning = history.options().runningNodes().contains(node) || own.stream()
            .flatMap(copy -> CopyDates.of(copy).notes().stream()).anyMatch(notes -> notes.kafka() == CopyNotes.Kafka.RUNNING
                && notes.from().toEpochMilli() > recent);
        return fetches || seenRunning ? Optional.empty() : without;
    }

    /** A process also lives for a moment after its removal, so a sign of it has to be nearer to the end than to that. */
    private static long recentFrom(long removed, long end) {
        return Math.max(end - STILL_FETCHING_MS, removed + (end - removed) / 2);
    }

    /** By {@code collect} or by the operator. */
    private static boolean isSeenStopped(CaptureHistory history, int node) {
        return history.options().stoppedNodes().contains(node) || history.series().of(node).stream()
            .reduce((earlier, later) -> later).flatMap(last -> CopyDates.of(last).notes())
            .filter(notes -> notes.kafka() == CopyNotes.Kafka.STOPPED).isPresent();
    }

    /** A static list has no record of its own. It counts once the election that shows it is committed. */
    private static boolean isCommitted(Branch main, VoterSpan span) {
        return span.status().map(Status.PROVEN::equals).orElse(span.from() <= main.provenEnd());
    }

    private static boolean isBroker(CaptureHistory history, int node) {
        return history.series().current().stream().flatMap(copy -> copy.scan().scans().stream())
            .flatMap(scan -> scan.events().stream())
            .anyMatch(event -> event instanceof Event.RegisterBroker broker && broker.brokerId() == node);
    }

    /** Either the voters list another disk now, or the node was formatted after this copy's last record and has gone further. */
    private static boolean isOfFormerDisk(CaptureHistory history, CopyHistory copy) {
        if (history.main().isEmpty() || copy.held().isEmpty()) {
            return false;
        }
        long lastWritten = CopyDates.lastWritten(copy).orElse(Long.MAX_VALUE);
        return isNoLongerListed(history.main().get(), copy) || copy.id().nodeId().stream().mapToObj(history.series()::of)
            .flatMap(List::stream).filter(other -> history.series().isCurrent(other.id().name()))
            .anyMatch(other -> EmptiedVoters.formatted(other) > lastWritten
                && other.held().endOffset() > copy.held().endOffset());
    }

    private static boolean isNoLongerListed(Branch main, CopyHistory copy) {
        if (copy.id().directoryId().isEmpty()) {
            return false;
        }
        Function<VoterSet, Optional<Boolean>> hasThisDisk = set -> set.voters().stream()
            .filter(voter -> copy.id().nodeId().equals(OptionalInt.of(voter.id()))).findFirst()
            .map(voter -> voter.directoryId().equals(copy.id().directoryId().get()));
        boolean votedLast = copy.state().voters().steps().stream().flatMap(step -> step.value().flatMap(hasThisDisk).stream())
            .reduce(false, (earlier, later) -> later);
        return !main.lastVoters().flatMap(hasThisDisk).orElse(true) && (votedLast || precedesListedDisk(main, copy));
    }

    /** A new disk that is still catching up also ends before the voter was added, but was formatted after that. */
    private static boolean precedesListedDisk(Branch main, CopyHistory copy) {
        List<DirectoryId> listed = main.lastVoters().orElseThrow().voters().stream()
            .filter(voter -> copy.id().nodeId().equals(OptionalInt.of(voter.id()))).map(Voter::directoryId).toList();
        Predicate<Step<VoterSet>> listsIt = step -> step.value().stream().flatMap(set -> set.voters().stream())
            .anyMatch(voter -> listed.contains(voter.directoryId()));
        Optional<Cause> added = main.state().voters().steps().stream().filter(listsIt).findFirst()
            .filter(step -> step.offset() >= copy.held().endOffset()).map(Step::cause);
        if (added.isEmpty() || copy.state().voters().steps().stream().anyMatch(listsIt)) {
            return false;
        }
        long formatted = EmptiedVoters.formatted(copy);
        return formatted >= 0 && formatted < added.get().timestamp();
    }
}
