package kraftaudit.replay.quorum;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.replay.Branch;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.quorum.changes.QuorumChanges;
import kraftaudit.replay.quorum.changes.SeenIn;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.NodeLog;

/** Text logs can show a change of the voters after the end of every copy. The copies are then older, or the disks restored. */
public final class LaterChange {
    private LaterChange() {
    }

    /**
     * The first line about a committed change there, or about a later leader that had other voters.
     *
     * @param voters those at the end of the branch
     */
    public static Optional<LogLine> loggedAfter(QuorumEvidence quorum, Branch branch, List<Integer> voters) {
        return Stream.concat(recorded(quorum, branch), led(quorum, branch, Set.copyOf(voters))).findFirst();
    }

    private static Stream<LogLine> recorded(QuorumEvidence quorum, Branch branch) {
        return QuorumChanges.of(quorum).all().stream()
            .filter(change -> change.isCommitted() && change.place() >= branch.held().endOffset())
            .filter(change -> quorum.breaksWithin().stream().noneMatch(event -> event.undid(change.place(), change.latest())))
            .flatMap(change -> change.seenIn() instanceof SeenIn.Lines lines ? Stream.of(lines.best()) : Stream.empty());
    }

    /** A static list has no record. */
    private static Stream<LogLine> led(QuorumEvidence quorum, Branch branch, Set<Integer> voters) {
        int epoch = branch.held().lastEpoch().orElse(Integer.MAX_VALUE);
        long lastRecord = new LogClock(quorum.cluster(), branch).end().orElse(-1);
        return quorum.textLogs().nodes().stream().flatMap(node -> node.raftLines().stream())
            .filter(line -> !line.mayBeForged() && line.time().utc().orElse(Long.MAX_VALUE) >= lastRecord)
            .filter(line -> line.message() instanceof RaftMessage.Led later && later.epoch() > epoch && !later.voters().isEmpty()
                && !voters.equals(Set.copyOf(later.voters())))
            .map(NodeLog.RaftLine::line);
    }
}
