package kraftaudit.replay.lineage;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.KafkaProcess;
import kraftaudit.replay.textlog.NodeLog;

/**
 * A line with which a restarted node shows that it has gone back. A node that keeps its files never follows in a lower epoch
 * than before its last start, only leads in a higher one, and never sees a lower high watermark in a later election.
 *
 * @param passed the line with the highest commit that the node had seen before
 * @param enters whether the line is an election; otherwise it is a commit
 */
record Regression(NodeLog node, NodeLog.RaftLine passed, NodeLog.RaftLine line, int epoch, boolean leads, boolean enters) {
    static List<Regression> in(NodeLog log) {
        List<Regression> all = new ArrayList<>();
        // Before Kafka 3.8, the Raft client does not log its start.
        NavigableSet<Long> starts = starts(log);
        Optional<NodeLog.RaftLine> highest = Optional.empty();
        Optional<NodeLog.RaftLine> beforeStart = Optional.empty();
        long previous = Long.MIN_VALUE;
        int ledEpoch = -1;
        for (NodeLog.RaftLine line : log.raftLines().stream().filter(one -> !one.mayBeForged()).toList()) {
            Long start = starts.higher(previous);
            previous = line.time().millis();
            if (highest.isPresent() && (line.message() == RaftMessage.Break.START || start != null && start <= previous)) {
                beforeStart = highest;
                ledEpoch = -1;
            }
            switch (line.message()) {
                case RaftMessage.Committed commit -> {
                    boolean leads = commit.epoch() == ledEpoch;
                    beforeStart.filter(before -> commitOf(before).endOffset() > commit.endOffset())
                        .ifPresent(before -> all.add(new Regression(log, before, line, commit.epoch(), leads, false)));
                    beforeStart = highest.isEmpty() ? Optional.empty() : beforeStart;
                    highest = highest.filter(before -> commitOf(before).epoch() > commit.epoch()).or(() -> Optional.of(line));
                }
                case RaftMessage.Entered now -> {
                    ledEpoch = now.leads() ? now.epoch() : -1;
                    if (beforeStart.isPresent() && now.epoch() + (now.leads() ? 0 : 1) <= commitOf(beforeStart.get()).epoch()) {
                        all.add(new Regression(log, beforeStart.get(), line, now.epoch(), now.leads(), true));
                        highest = Optional.empty();
                        // A restored node first follows the leader that it had stored, and can be elected before it sees a
                        // commit.
                        beforeStart = now.leads() ? Optional.empty() : beforeStart;
                    }
                }
                case RaftMessage.OfLog _, RaftMessage.OfRole _, RaftMessage.OfWatermark _, RaftMessage.OfFollowers _,
                    RaftMessage.OfController _, RaftMessage.Configured _, RaftMessage.LastLine _, RaftMessage.Break _ -> { }
            }
        }
        return all;
    }

    static NavigableSet<Long> starts(NodeLog log) {
        return log.processes().stream().filter(KafkaProcess::startSeen).map(process -> process.first().millis())
            .collect(Collectors.toCollection(TreeSet::new));
    }

    private static RaftMessage.Committed commitOf(NodeLog.RaftLine line) {
        return (RaftMessage.Committed) line.message();
    }

    long reached() {
        return commitOf(passed).endOffset();
    }

    long time() {
        return line.time().millis();
    }
}
