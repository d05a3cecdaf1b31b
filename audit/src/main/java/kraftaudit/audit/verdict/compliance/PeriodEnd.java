package kraftaudit.audit.verdict.compliance;

import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.replay.Branch;
import kraftaudit.replay.quorum.evidence.Registrations;
import kraftaudit.replay.textlog.NodeLog;

/**
 * The last moment of a period, and what the files show of the nodes then.
 *
 * @param row the last stretch of the period
 */
record PeriodEnd(QuorumTable table, QuorumRow row) {
    Analysis analysis() {
        return table.cluster().analysis();
    }

    Branch main() {
        return analysis().cluster().main().orElseThrow();
    }

    long highWatermark() {
        return row.last().orElseThrow();
    }

    long time() {
        return row.until();
    }

    int epoch() {
        return main().held().epochAt(highWatermark() - 1).orElse(0);
    }

    boolean isEndOfLog() {
        return highWatermark() >= main().held().endOffset();
    }

    /** Whether a controller has one registration at that moment and at a high watermark. It may still have restarted. */
    boolean isRegisteredAsAt(int node, long other) {
        return Registrations.of(analysis().quorum()).all().stream().filter(one -> one.controller() && one.node() == node)
            .anyMatch(one -> one.from() < Math.min(highWatermark(), other) && one.to() >= Math.max(highWatermark(), other));
    }

    /** What a node is shown to have logged by then. */
    Stream<NodeLog.RaftLine> loggedBy(NodeLog node) {
        long time = time();
        return node.raftLines().stream().filter(line -> !line.mayBeForged() && line.time().utc().orElse(time) < time);
    }
}
