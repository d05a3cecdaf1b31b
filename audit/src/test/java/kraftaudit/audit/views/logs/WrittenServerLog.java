package kraftaudit.audit.views.logs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import kraftaudit.written.ControllerLines;

/** A server.log for the day of the written metadata logs. Its lines are shortened from those of Kafka 4.1. */
public final class WrittenServerLog {
    private final int node;
    private final List<String> lines = new ArrayList<>();
    private String zone = "Z";

    public WrittenServerLog(int node) {
        this.node = node;
    }

    /** The following lines do not show their time zone. */
    public WrittenServerLog zoneless() {
        zone = "";
        return this;
    }

    public WrittenServerLog line(String time, String level, String message, String logger) {
        lines.add("[2023-11-14T" + time + ",000" + zone + "] " + level + " " + message + " (" + logger + ")");
        return this;
    }

    public WrittenServerLog raft(String time, String message) {
        return line(time, "INFO", "[RaftManager id=" + node + "] " + message, "org.apache.kafka.raft.QuorumState");
    }

    public WrittenServerLog follows(String time, int leader, int epoch) {
        return raft(time, "Completed transition to FollowerState(fetchTimeoutMs=2000, epoch=" + epoch + ", leader=" + leader
            + ", votedKey=Optional.empty, voters=[1, 2, 3], highWatermark=Optional.empty, fetchingSnapshot=Optional.empty) "
            + "from null");
    }

    /** The same process goes on with another leader. */
    public WrittenServerLog followsNext(String time, int leader, int epoch, long highWatermark) {
        String known = "highWatermark=Optional[LogOffsetMetadata(offset=" + highWatermark + ", metadata=Optional.empty)]";
        return raft(time, "Completed transition to FollowerState(fetchTimeoutMs=2000, epoch=" + epoch + ", leader=" + leader
            + ", votedKey=Optional.empty, voters=[1, 2, 3], " + known + ", fetchingSnapshot=Optional.empty) from FollowerState("
            + "fetchTimeoutMs=2000, epoch=" + (epoch - 1) + ", leader=1, voters=[1, 2, 3], " + known + ")");
    }

    /** @param voters such as {@code 1, 2, 3} */
    public WrittenServerLog resigns(String time, int epoch, String voters, long highWatermark) {
        return raft(time, "Completed transition to ResignedState(localId=" + node + ", epoch=" + epoch + ", voters=[" + voters
            + "], electionTimeoutMs=1804, unackedVoters=[], preferredSuccessors=[]) from Leader(localId=" + node + ", epoch="
            + epoch
            + ", epochStartOffset=0, highWatermark=Optional[LogOffsetMetadata(offset=" + highWatermark
            + ", metadata=Optional.empty)], voterStates={})");
    }

    public WrittenServerLog leads(String time, int epoch) {
        return raft(time, "Completed transition to Leader(localId=" + node + ", epoch=" + epoch + ", epochStartOffset=0, "
            + "highWatermark=Optional.empty) from null");
    }

    public WrittenServerLog commits(String time, long highWatermark, int epoch) {
        return raft(time, "High watermark set to LogOffsetMetadata(offset=" + highWatermark + ", metadata=Optional.empty) for "
            + "the first time for epoch " + epoch);
    }

    public WrittenServerLog readsVoters(String time, long offset, int... ids) {
        return raft(time, ControllerLines.latestVoters(IntStream.of(ids).boxed().toList(), offset));
    }

    /** A line that says nothing about the quorum. */
    public WrittenServerLog routine(String time) {
        return line(time, "INFO", "[LocalLog partition=orders-0, dir=/data] Rolled new log segment at offset 7 in 1 ms.",
            "org.apache.kafka.storage.internals.log.LocalLog");
    }

    public void write(Path home) throws IOException {
        Files.write(Files.createDirectories(home.resolve("logs")).resolve("server.log"), lines);
    }
}
