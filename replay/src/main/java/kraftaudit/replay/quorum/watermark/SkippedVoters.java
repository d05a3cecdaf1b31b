package kraftaudit.replay.quorum.watermark;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.NodeLog;

/**
 * A node that has truncated its log can skip a later voters record, and then writes the old voters into its checkpoints. If
 * retention has deleted that record everywhere, only the text logs of the other nodes still show it. So a checkpoint alone does
 * not prove its voters.
 */
record SkippedVoters(CaptureHistory cluster, TextLogs logs) {
    /** The clocks of two nodes can differ by this much. */
    private static final long SLACK_MS = 60_000;

    /** The voters are unknown if they come from a checkpoint whose node may have skipped a record with other ones. */
    VoterSpan checked(VoterSpan span) {
        return !mayAffect(span) ? span : new VoterSpan(span.from(), span.to(), VoterSource.UNKNOWN, Optional.empty(), List.of(),
            Optional.empty(), Optional.empty(), span.kraftVersion(), span.copies(),
            "the only checkpoint is from a node that missed a voter change");
    }

    /**
     * Whether the voters come from a checkpoint, and too few of them are seen to have used the same set. A node only skips a
     * record after it has held a tail that was never committed, and such a tail is on a minority of the voters in all but the
     * rarest histories. In the first epoch there is nothing to truncate.
     */
    boolean isUnconfirmed(VoterSpan span, Branch branch) {
        if (span.record().filter(cause -> cause.kind() == Cause.Kind.CHECKPOINT && cause.epoch() > 1).isEmpty()) {
            return false;
        }
        return span.voters().filter(voters -> users(span, branch).filter(voters::hasId).distinct().count() < voters.majority())
            .isPresent();
    }

    /** The nodes that wrote voters into a checkpoint or an election record. A span is unknown if one of them disagrees. */
    private IntStream users(VoterSpan span, Branch branch) {
        IntStream ofCheckpoints = cluster.named(branch.copies())
            .filter(copy -> copy.checkpoints().stream().filter(file -> file.usable() && file.voters().isPresent())
                .anyMatch(file -> span.from() <= file.id().endOffset() && file.id().endOffset() <= span.to()))
            .flatMapToInt(copy -> copy.id().nodeId().stream());
        IntStream ofElections = branch.state().elections()
            .filter(election -> span.from() <= election.at().offset() && election.at().offset() < span.to())
            .mapToInt(Event.LeaderChange::leaderId);
        return IntStream.concat(ofCheckpoints, ofElections);
    }

    private boolean mayAffect(VoterSpan span) {
        Optional<Cause> checkpoint = span.record().filter(cause -> cause.kind() == Cause.Kind.CHECKPOINT);
        if (checkpoint.isEmpty() || span.voters().isEmpty()) {
            return false;
        }
        return cluster.copy(checkpoint.get().copy()).stream().flatMap(copy -> copy.id().nodeId().stream().boxed())
            .flatMap(node -> logs.ofNode(node).stream())
            .anyMatch(own -> skipped(own, checkpoint.get().offset(), span.voters().get().ids()));
    }

    private boolean skipped(NodeLog own, long checkpoint, Set<Integer> ids) {
        List<NodeLog.RaftLine> sinceRead = own.raftLines().reversed().stream()
            .takeWhile(line -> !(line.message() instanceof RaftMessage.Voters voters) || voters.offset() >= checkpoint).toList();
        // If the log has no line about the last record that it read, the line about the skipped one can be missing too.
        return sinceRead.size() < own.raftLines().size() && sinceRead.stream()
            .anyMatch(line -> line.message() instanceof RaftMessage.Truncated cut && cut.endOffset() < checkpoint
                && logs.nodes().stream().anyMatch(other -> other != own && lastKept(other, checkpoint)
                    .filter(read -> read.time().millis() >= line.time().millis() - SLACK_MS)
                    .map(read -> (RaftMessage.Voters) read.message())
                    .filter(voters -> voters.offset() >= cut.endOffset() && !voters.voters().ids().equals(ids)).isPresent()));
    }

    /** The last voters record below an offset that a node read, unless it truncated that record later. */
    private static Optional<NodeLog.RaftLine> lastKept(NodeLog log, long below) {
        long truncatedTo = Long.MAX_VALUE;
        for (NodeLog.RaftLine line : log.raftLines().reversed()) {
            if (line.message() instanceof RaftMessage.Truncated cut) {
                truncatedTo = Math.min(truncatedTo, cut.endOffset());
            } else if (line.message() instanceof RaftMessage.Voters voters && voters.offset() < below) {
                return voters.offset() < truncatedTo && !line.mayBeForged() ? Optional.of(line) : Optional.empty();
            }
        }
        return Optional.empty();
    }
}
