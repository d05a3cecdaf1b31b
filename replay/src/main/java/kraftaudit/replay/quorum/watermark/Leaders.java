package kraftaudit.replay.quorum.watermark;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.textlog.NodeLog;

/** Finds out who led each epoch of a branch. */
public final class Leaders {
    private Leaders() {
    }

    /** By epoch. A LeaderChange record takes precedence over a quorum-state. */
    public static Map<Integer, Leader> all(CaptureHistory history, Branch branch) {
        Map<Integer, Leader> leaders = new HashMap<>();
        for (LogState.Sourced sourced : branch.state().events().of(Event.LeaderChange.class)) {
            Event.LeaderChange change = (Event.LeaderChange) sourced.event();
            leaders.putIfAbsent(change.at().epoch(), new Leader(change.leaderId(), change.at().epoch(),
                OptionalLong.of(change.at().offset()), sourced.copy()));
        }
        history.copies().forEach(copy -> named(copy).ifPresent(leader -> leaders.putIfAbsent(leader.epoch(), leader)));
        return leaders;
    }

    public static Optional<Leader> of(CaptureHistory history, Branch branch, int epoch) {
        return Optional.ofNullable(all(history, branch).get(epoch));
    }

    /** The first leader of a later epoch that wrote to a branch. */
    public static Optional<Leader> after(CaptureHistory history, Branch branch, int epoch) {
        return all(history, branch).values().stream().filter(leader -> leader.epoch() > epoch && leader.offset().isPresent())
            .min(Comparator.comparingInt(Leader::epoch));
    }

    /** Like {@link #all(CaptureHistory, Branch)}, with the nodes that logged that they led. */
    public static Map<Integer, Leader> all(QuorumEvidence quorum, Branch branch) {
        Map<Integer, Leader> leaders = all(quorum.cluster(), branch);
        List<NodeLog> logs = quorum.textLogs().nodes().stream().filter(log -> log.nodeId().isPresent()).toList();
        if (logs.isEmpty() || quorum.cluster().conflict()) {
            return leaders;
        }
        for (NodeLog log : logs) {
            for (NodeLog.RaftLine line : log.raftLines()) {
                if (line.message() instanceof RaftMessage.Entered led && led.leads() && !line.mayBeForged()
                    && quorum.lineage().breaks().stream().allMatch(event -> leavesAlone(event, line))) {
                    leaders.putIfAbsent(led.epoch(), new Leader(log.nodeId().getAsInt(), led.epoch(), OptionalLong.empty(), ""));
                }
            }
        }
        return leaders;
    }

    /** An epoch is used twice only after a fork. A line from before it is about the common past. */
    private static boolean leavesAlone(Break event, NodeLog.RaftLine line) {
        return line.time().utc().orElse(Long.MAX_VALUE) <= event.undoneTime().first();
    }

    /** The record with which the next leader followed the last record of an epoch. */
    public static Optional<RecordAt> nextElection(Branch branch, int epoch) {
        long epochEnd = branch.held().endOfEpoch(epoch, Long.MAX_VALUE - 1);
        return branch.state().events().from(epochEnd).stream().findFirst().map(LogState.Sourced::event)
            .filter(Event.LeaderChange.class::isInstance).map(Event::at).filter(at -> at.offset() == epochEnd);
    }

    /** The leader that a copy's quorum-state names. */
    public static Optional<Leader> named(CopyHistory copy) {
        return copy.quorumState().filter(state -> state.leaderId().isPresent())
            .map(state -> new Leader(state.leaderId().getAsInt(), state.leaderEpoch(), OptionalLong.empty(), copy.id().name()));
    }

    /** Epoch of the latest leader that any copy names, in a record, a proof or its quorum-state. Lost records do not count. */
    public static OptionalInt latestEpoch(CaptureHistory history, Branch branch) {
        IntStream logs = history.branches().stream().filter(other -> other == branch
            || !isLost(history, other) && other.holders().stream().anyMatch(history.series()::isCurrent))
            .flatMapToInt(other -> other.held().lastEpoch().stream());
        IntStream elected = history.series().current().stream().flatMap(node -> named(node).stream()).mapToInt(Leader::epoch);
        IntStream known = history.conflict() ? branch.held().lastEpoch().stream() : IntStream.concat(logs, elected);
        IntStream proven = branch.proofs().stream().flatMapToInt(proof -> proof.epoch().stream());
        return IntStream.concat(known.filter(epoch -> !lacksCommitted(history, branch, epoch)), proven).max();
    }

    /** A later leader has every committed record. One whose epoch begins among them is from before a restore. */
    private static boolean lacksCommitted(CaptureHistory history, Branch branch, int epoch) {
        return epoch > branch.held().lastEpoch().orElse(epoch) && history.branches().stream()
            .flatMap(other -> other.held().ranges().stream())
            .anyMatch(range -> range.epoch() == epoch && branch.isProven(range.baseOffset()));
    }

    private static boolean isLost(CaptureHistory history, Branch other) {
        long last = other.held().endOffset() - 1;
        return other.held().lastEpoch().isPresent() && history.status(last, other.held().lastEpoch().getAsInt()) == Status.LOST;
    }
}
