package kraftaudit.replay.quorum;

import java.time.Instant;
import java.util.List;
import kraftaudit.written.ControllerLines;
import kraftaudit.written.NodeDirectory;
import kraftaudit.written.NodeFiles;

/** The lines of one controller's Raft client, in the form that Kafka 3.9 to 4.4 give them. Times are on the node's clock. */
public final class ServerLog {
    private final int node;
    private final StringBuilder text = new StringBuilder();

    public ServerLog(int node) {
        this.node = node;
    }

    void starts(long time) {
        line(time, "Reading KRaft snapshot and log as part of the initialization");
    }

    void follows(long time, int epoch) {
        line(time, "Completed transition to FollowerState(fetchTimeoutMs=2000, epoch=" + epoch
            + ", highWatermark=Optional.empty)");
        line(time, "Setting the next offset of the listener to 0 since there are no snapshots");
    }

    public void leads(long time, int epoch) {
        line(time, "Completed transition to " + leader(epoch, "Optional.empty"));
    }

    void resigns(long time, int epoch, long highWatermark) {
        line(time, "Completed transition to ResignedState(localId=" + node + ", epoch=" + epoch + ") from "
            + leader(epoch, highWatermark < 0 ? "Optional.empty" : offset(highWatermark)));
    }

    void readsVoters(long time, List<Integer> ids, long offset) {
        line(time, ControllerLines.latestVoters(ids, offset));
    }

    void learnsHighWatermark(long time, long highWatermark, int epoch) {
        line(time, "High watermark set to " + offset(highWatermark) + " for the first time for epoch " + epoch);
    }

    void losesConnection(long time, int other) {
        line(time, "Node " + other + " disconnected.");
    }

    void truncates(long time, long end) {
        line(time, "Truncated to offset " + end + " from Fetch response from leader 0");
    }

    private String leader(int epoch, String highWatermark) {
        return "Leader(localId=" + node + ", epoch=" + epoch + ", highWatermark=" + highWatermark + ")";
    }

    private static String offset(long offset) {
        return "Optional[LogOffsetMetadata(offset=" + offset + ", metadata=Optional.empty)]";
    }

    private void line(long time, String message) {
        line(time, message, message.startsWith("Completed transition") ? "QuorumState" : "KafkaRaftClient");
    }

    private void line(long time, String message, String logger) {
        String millis = Long.toString(1000 + time % 1000).substring(1);
        text.append('[').append(Instant.ofEpochSecond(time / 1000).toString().replace("Z", "." + millis + "Z"))
            .append("] INFO [RaftManager id=").append(node).append("] ").append(message)
            .append(" (org.apache.kafka.raft." + logger + ")\n");
    }

    /** Moves the lines so far to a rotated file. */
    NodeDirectory rotate(NodeDirectory directory, String name) {
        NodeDirectory rotated = directory.file("logs/" + name, NodeFiles.utf8(text.toString()));
        text.setLength(0);
        return rotated;
    }

    /** Adds the file to a node's directory, unless it has no line. */
    public NodeDirectory addTo(NodeDirectory directory) {
        return text.isEmpty() ? directory : directory.file("logs/server.log", NodeFiles.utf8(text.toString()));
    }
}
