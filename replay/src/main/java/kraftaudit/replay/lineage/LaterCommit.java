package kraftaudit.replay.lineage;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.cluster.TextLogs;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.copy.traces.RaftMessage.Applied;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.NodeLog.RaftLine;

/**
 * A line or a partition folder which shows that the quorum committed a record after the last one of a log.
 *
 * @param highWatermark at least
 */
record LaterCommit(long time, long highWatermark, String source) {
    static final long CLOCKS_DIFFER_MS = 2_000;
    /** The active controller logs a record at most this long after the time that it gives it. */
    private static final long WRITING_MS = 2_000;

    /**
     * @param lastRecord the time at which that log ends
     * @param disks      the copies of some voters, none of which goes beyond that log
     */
    static Optional<LaterCommit> first(CaptureHistory history, HeldOffsets held, long lastRecord, List<CopyHistory> disks,
                                       TextLogs logs) {
        long end = held.endOffset();
        int epoch = held.lastEpoch().orElse(Integer.MAX_VALUE);
        Stream<LaterCommit> named = logs.nodes().stream().flatMap(log -> LoggedCommit.in(log).stream())
            .filter(commit -> commit.highWatermark() > end && commit.epoch() >= epoch)
            .map(commit -> new LaterCommit(commit.line().time().millis(), commit.highWatermark(),
                commit.line().line().toString()))
            .filter(commit -> commit.time() > lastRecord);
        Stream<LaterCommit> applied = history.main().stream().flatMap(main -> main.state().elections())
            .filter(election -> election.at().epoch() == epoch).map(Event.LeaderChange::leaderId)
            .flatMap(leader -> Stream.concat(appliedByFollowers(leader, lastRecord + WRITING_MS, logs),
                inNoFile(appliedByOwners(disks, leader, lastRecord, logs), end, history)))
            .map(line -> new LaterCommit(line.time().millis(), end + 1, line.line().toString()));
        return Stream.concat(named, applied).min(Comparator.comparingLong(LaterCommit::time))
            .or(() -> CreatedTopic.lastFrom(end, history)
                .map(topic -> new LaterCommit(topic.at().timestamp(), topic.at().offset() + 1, topic.source())));
    }

    /** The leader applies a record when it writes it, and a follower only when it is committed. */
    private static Stream<RaftLine> appliedByFollowers(int leader, long since, TextLogs logs) {
        List<NodeLog> own = logs.ofNode(leader);
        List<RaftMessage> written = own.stream().flatMap(log -> appliedSince(since, log)).map(RaftLine::message).toList();
        return logs.nodes().stream().filter(log -> log.nodeId().stream().anyMatch(node -> node != leader))
            .flatMap(log -> appliedSince(since - CLOCKS_DIFFER_MS, log)).filter(line -> written.contains(line.message()));
    }

    /** The lines of followers whose own disks were copied. Deletions are left out, because their records have no name. */
    private static List<RaftLine> appliedByOwners(List<CopyHistory> disks, int leader, long since, TextLogs logs) {
        return disks.stream().flatMap(disk -> disk.id().nodeId().stream().boxed()).filter(node -> node != leader)
            .flatMap(node -> logs.ofNode(node).stream()).flatMap(log -> appliedSince(since, log))
            .filter(line -> !line.mayBeForged() && line.message() instanceof Applied(Applied.What what, _, String setting)
                && (what == Applied.What.CREATED || !setting.isEmpty())).toList();
    }

    /**
     * Without the leader's line, the time proves nothing: a follower's clock can be ahead, and a new process applies old records
     * again. So only a record counts that is in none of the segments and checkpoints up to the end of the log.
     */
    private static Stream<RaftLine> inNoFile(List<RaftLine> lines, long end, CaptureHistory history) {
        Set<RaftMessage> unknown = lines.stream().map(RaftLine::message).collect(Collectors.toCollection(HashSet::new));
        history.copies().stream().filter(copy -> copy.held().endOffset() <= end)
            .flatMap(copy -> copy.scan().scans().stream()).takeWhile(_ -> !unknown.isEmpty())
            .map(file -> TopicWrites.in(file, 0)).forEach(found -> {
                found.writes().forEach(write -> unknown.remove(write.logged()));
                if (!found.isWhole()) {
                    unknown.clear();
                }
            });
        return lines.stream().filter(line -> unknown.contains(line.message()));
    }

    private static Stream<RaftLine> appliedSince(long time, NodeLog log) {
        return log.controllerLines().stream()
            .filter(line -> line.message() instanceof Applied && line.time().utc().orElse(time) > time);
    }
}
