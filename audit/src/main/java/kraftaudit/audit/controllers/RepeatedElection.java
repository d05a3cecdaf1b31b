package kraftaudit.audit.controllers;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.replay.cluster.NodeLog;
import kraftaudit.replay.traces.RaftMessage;

/**
 * A logged election for an epoch that the node had already passed. A node that keeps its files never follows in a lower epoch
 * than before its last start, and only leads in a higher one.
 *
 * @param passed the highest commit that the node had seen before
 */
public record RepeatedElection(NodeLog node, Commit passed, int epoch, boolean leads, NodeLog.RaftLine line) {
    public record Commit(int epoch, long time) {
    }

    public static List<RepeatedElection> all(Analysis analysis) {
        record Found(List<RepeatedElection> all) {
        }

        return analysis.derived(Found.class,
            self -> new Found(self.textLogs().nodes().stream().flatMap(log -> in(log).stream()).toList())).all();
    }

    private static List<RepeatedElection> in(NodeLog log) {
        List<RepeatedElection> all = new ArrayList<>();
        Optional<Commit> committed = Optional.empty();
        Optional<Commit> beforeStart = Optional.empty();
        for (NodeLog.RaftLine line : log.raftLines().stream().filter(one -> !one.mayBeForged()).toList()) {
            if (line.message() == RaftMessage.Break.START) {
                beforeStart = committed;
            } else if (line.message() instanceof RaftMessage.Committed commit) {
                beforeStart = committed.isEmpty() ? Optional.empty() : beforeStart;
                committed = committed.filter(highest -> highest.epoch() > commit.epoch())
                    .or(() -> Optional.of(new Commit(commit.epoch(), line.time().millis())));
            } else if (line.message() instanceof RaftMessage.Entered now
                && now.epoch() + (now.leads() ? 0 : 1) <= beforeStart.map(Commit::epoch).orElse(-1)) {
                all.add(new RepeatedElection(log, beforeStart.orElseThrow(), now.epoch(), now.leads(), line));
                committed = Optional.empty();
                // A restored node first follows the leader that it had stored, and can be elected before it sees a commit.
                beforeStart = now.leads() ? Optional.empty() : beforeStart;
            }
        }
        return all;
    }
}
