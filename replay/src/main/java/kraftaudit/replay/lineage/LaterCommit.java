package kraftaudit.replay.lineage;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.replay.Branch;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.NodeLog.RaftLine;

/**
 * A line which shows that the quorum committed a record after the last one of a log.
 *
 * @param highWatermark at least
 */
record LaterCommit(long time, long highWatermark, LogLine line) {
    static final long CLOCKS_DIFFER_MS = 2_000;
    /** The active controller logs a record at most this long after the time that it gives it. */
    private static final long WRITING_MS = 2_000;

    /** @param lastRecord the time at which that log ends */
    static Optional<LaterCommit> first(Branch main, HeldOffsets held, long lastRecord, TextLogs logs) {
        long end = held.endOffset();
        int epoch = held.lastEpoch().orElse(Integer.MAX_VALUE);
        Stream<LaterCommit> named = logs.nodes().stream().flatMap(log -> LoggedCommit.in(log).stream())
            .filter(commit -> commit.highWatermark() > end && commit.epoch() >= epoch)
            .map(commit -> new LaterCommit(commit.line().time().millis(), commit.highWatermark(), commit.line().line()))
            .filter(commit -> commit.time() > lastRecord);
        Stream<LaterCommit> applied = main.state().elections().filter(election -> election.at().epoch() == epoch)
            .flatMap(election -> appliedByFollowers(election.leaderId(), lastRecord + WRITING_MS, logs))
            .map(line -> new LaterCommit(line.time().millis(), end + 1, line.line()));
        return Stream.concat(named, applied).min(Comparator.comparingLong(LaterCommit::time));
    }

    /** The leader applies a record when it writes it, and a follower only when it is committed. */
    private static Stream<RaftLine> appliedByFollowers(int leader, long since, TextLogs logs) {
        List<NodeLog> own = logs.ofNode(leader);
        List<RaftMessage> written = own.stream().flatMap(log -> appliedSince(since, log)).map(RaftLine::message).toList();
        return logs.nodes().stream().filter(log -> log.nodeId().stream().anyMatch(node -> node != leader))
            .flatMap(log -> appliedSince(since - CLOCKS_DIFFER_MS, log)).filter(line -> written.contains(line.message()));
    }

    private static Stream<RaftLine> appliedSince(long time, NodeLog log) {
        return log.controllerLines().stream()
            .filter(line -> line.message() instanceof RaftMessage.Applied && line.time().utc().orElse(time) > time);
    }
}
