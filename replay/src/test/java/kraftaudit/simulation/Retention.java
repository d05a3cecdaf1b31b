package kraftaudit.simulation;

import java.util.List;

/**
 * Ages the logs by Kafka's rules, with a week scaled down to a few seconds:
 * <ul>
 * <li>A segment rolls before a batch that is more than a week later than its first one (LogSegment.shouldRoll).
 * <li>Each node writes checkpoints at a fixed interval (SnapshotGenerator).
 * <li>The oldest checkpoint goes once it is a week old, or while the log is too large. One always stays. The log start moves to
 *     the next one, and the segments below that go (KafkaRaftLog.maybeClean).
 * </ul>
 */
final class Retention {
    private static final long WEEK_MS = 8000;
    private static final int STEPS_BETWEEN_CHECKPOINTS = 20;
    private static final int MOST_BATCHES = 12;

    private Retention() {
    }

    static boolean rolls(Log log, long time) {
        return log.batchAt(log.segments.last()).filter(first -> time - first.time > WEEK_MS).isPresent();
    }

    static void step(Cluster cluster, Disks disks, Raft raft) {
        for (Node node : List.copyOf(cluster.nodes)) {
            if (!node.up || (cluster.step + node.id) % STEPS_BETWEEN_CHECKPOINTS != 0 || !node.parts.isEmpty()) {
                continue;
            }
            disks.beginCheckpoint(node);
            if (!node.parts.isEmpty()) {
                disks.endCheckpoint(node, raft);
            }
            node.deleted.clear();
            while (node.checkpoints.size() > 1 && hasExpired(node, cluster.time())
                && node.checkpoints.higherKey(node.checkpoints.firstKey()) <= Math.min(node.highWatermark, node.log.end())) {
                disks.moveStart(node, node.checkpoints.higherKey(node.checkpoints.firstKey()));
            }
        }
    }

    private static boolean hasExpired(Node node, long now) {
        return now - node.checkpoints.firstEntry().getValue().time() > WEEK_MS || node.log.batches.size() > MOST_BATCHES;
    }
}
