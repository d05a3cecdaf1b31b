package kraftaudit.replay.quorum.witness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.replay.Branch;
import kraftaudit.replay.LogClock;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.textlog.LogCoverage.Lines;
import kraftaudit.replay.textlog.NodeLog;
import kraftaudit.replay.textlog.NodeLog.RaftLine;
import kraftaudit.replay.textlog.RaftState;

/**
 * Finds the line with which a node shows that it ran through a pause of the log.
 *
 * <p>Kafka keeps the high watermark only in memory, and a new process has none until a leader sends it one. So a node that still
 * has a high watermark when it joins the next leader is a process from before the pause. If that is the high watermark at which
 * the log stopped, the node was in touch until then, and has heard of no later commit that a restore could have undone.
 */
final class RunningNodes {
    /** A node that is in touch learns of a commit within this time. */
    private static final long IN_TOUCH_MS = 5_000;

    private final QuorumEvidence quorum;
    private final LogClock clock;

    RunningNodes(QuorumEvidence quorum, Branch main) {
        this.quorum = quorum;
        clock = new LogClock(quorum.cluster(), main);
    }

    Stream<Witness> through(Handover pause) {
        return quorum.textLogs().nodes().stream().filter(log -> log.nodeId().isPresent()).flatMap(log -> {
            List<RaftLine> lines = log.raftLines().stream().filter(line -> !line.mayBeForged() && line.time().utc().isPresent())
                .toList();
            return (pause.isGap() ? acrossGap(log, lines, pause) : acrossElection(lines, pause)).stream()
                .map(line -> Witness.of(Witness.Kind.RUNNING_NODE, log.nodeId().getAsInt(), line.line()));
        });
    }

    /** A node that joined the new epoch before it began was in another one with that number, which a restore has undone. */
    private Optional<RaftLine> acrossElection(List<RaftLine> lines, Handover pause) {
        return lines.stream().filter(line -> line.time().millis() >= pause.pause().first())
            .filter(line -> line.message() instanceof RaftMessage.Entered entered && entered.epoch() >= pause.newEpoch())
            .findFirst().filter(joined -> joined.time().millis() >= pause.pause().last() - Handover.CLOCKS_DIFFER_MS)
            .filter(joined -> knewEnd(joined.state(), pause));
    }

    /** The old leader goes on writing for a while after its last commit. */
    private boolean knewEnd(RaftState state, Handover pause) {
        return state.highWatermark().stream().anyMatch(known -> known <= pause.offset()
            && (state.ledEpoch() == pause.oldEpoch() || timeOf(known - 1) >= pause.lastRecord() - IN_TOUCH_MS));
    }

    private long timeOf(long offset) {
        try {
            return clock.timeAt(offset);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** There is no election in a gap. One process has to see commits of that epoch on both sides, in one stretch of its log. */
    private static Optional<RaftLine> acrossGap(NodeLog log, List<RaftLine> lines, Handover gap) {
        Optional<RaftLine> before = lines.reversed().stream().filter(line -> line.time().millis() <= gap.lastRecord())
            .filter(line -> committedIn(gap.oldEpoch(), line) > 0).findFirst();
        Optional<RaftLine> after = lines.stream().filter(line -> committedIn(gap.oldEpoch(), line) >= gap.offset())
            .filter(line -> line.time().millis() >= gap.began() - Handover.CLOCKS_DIFFER_MS).findFirst();
        return before.flatMap(first -> after.filter(last -> last.state().process() == first.state().process())
            .filter(last -> Stream.of(Lines.QUORUM, Lines.LIFE)
                .anyMatch(starts -> log.coverage().covers(starts, first.time().millis(), last.time().millis()))));
    }

    private static long committedIn(int epoch, RaftLine line) {
        return switch (line.message()) {
            case RaftMessage.Committed commit when commit.epoch() == epoch -> commit.endOffset();
            case RaftMessage.Left left when left.epoch() == epoch -> left.highWatermark();
            case RaftMessage.OfLog _, RaftMessage.OfRole _, RaftMessage.OfWatermark _, RaftMessage.OfFollowers _,
                RaftMessage.OfController _, RaftMessage.Configured _, RaftMessage.LastLine _, RaftMessage.Break _ -> -1;
        };
    }
}
