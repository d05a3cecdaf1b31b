package kraftaudit.written;

import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** Messages that a controller of Kafka 4.4 logs, for a {@link RotatingLog}. The longest ones are shortened. */
public final class ControllerLines {
    private static final String APP_INFO = " (org.apache.kafka.common.utils.internals.AppInfoParser)";

    private ControllerLines() {
    }

    public static List<String> start(int node, String cluster, Instant time) {
        return List.of(
            "Registered `kafka:type=kafka.Log4jController` MBean (org.apache.kafka.server.logger.Log4jControllerRegistration)",
            "[ControllerServer id=" + node + "] Starting controller (kafka.server.ControllerServer)",
            "[QuorumController id=" + node + "] Creating new QuorumController with clusterId " + cluster
                + " (org.apache.kafka.controller.QuorumController)",
            "Kafka version: 4.4.0" + APP_INFO, "Kafka startTimeMs: " + time.toEpochMilli() + APP_INFO,
            "[KafkaRaftServer nodeId=" + node + "] Kafka Server started (kafka.server.KafkaRaftServer)");
    }

    public static List<String> stop(int node) {
        return List.of("Terminating process due to signal SIGTERM (org.apache.kafka.common.utils.LoggingSignalHandler)",
            "[ControllerServer id=" + node + "] shutting down (kafka.server.ControllerServer)",
            "App info kafka.server for " + node + " unregistered" + APP_INFO);
    }

    public static List<String> role(int node, int leader, int epoch, long epochStart) {
        String state = node == leader
            ? "Leader(localVoterNode=VoterNode(voterKey=ReplicaKey(id=" + node + ", directoryId="
                + WrittenVoter.directory(node, 1) + ")), epoch=" + epoch + ", epochStartOffset=" + epochStart
                + ", highWatermark=Optional.empty)"
            : "FollowerState(fetchTimeoutMs=2000, epoch=" + epoch + ", leader=" + leader
                + ", votedKey=Optional.empty, voters=[1, 2, 3], highWatermark=Optional.empty, fetchingSnapshot=Optional.empty)";
        return List.of("[RaftManager id=" + node + "] Completed transition to " + state + " from UnattachedState(epoch=" + epoch
            + ", voters=[1, 2, 3], highWatermark=Optional.empty) (org.apache.kafka.raft.QuorumState)");
    }

    /** A follower hears of a later epoch. */
    public static List<String> detached(int node, int leader, int epoch) {
        return List.of("[RaftManager id=" + node + "] Completed transition to UnattachedState(epoch=" + (epoch + 1)
            + ", voters=[1, 2, 3], highWatermark=Optional.empty) from FollowerState(fetchTimeoutMs=2000, epoch=" + epoch
            + ", leader=" + leader + ", votedKey=Optional.empty, voters=[1, 2, 3], highWatermark=Optional.empty, "
            + "fetchingSnapshot=Optional.empty) (org.apache.kafka.raft.QuorumState)");
    }

    /** A leader hears of a later epoch. */
    public static List<String> deposed(int node, int epoch, int laterEpoch) {
        return List.of("[RaftManager id=" + node + "] Completed transition to UnattachedState(epoch=" + laterEpoch
            + ", voters=[1, 2, 3], highWatermark=Optional.empty) from Leader(localVoterNode=VoterNode(voterKey=ReplicaKey(id="
            + node + ", directoryId=" + WrittenVoter.directory(node, 1) + ")), epoch=" + epoch
            + ", highWatermark=Optional.empty) (org.apache.kafka.raft.QuorumState)");
    }

    /** A node has read a voters record. */
    public static List<String> voters(int node, List<Integer> ids, long offset) {
        return List.of("[RaftManager id=" + node + "] " + latestVoters(ids, offset)
            + " (org.apache.kafka.raft.internals.KRaftControlRecordStateMachine)");
    }

    /** The same message without its context and logger. */
    public static String latestVoters(List<Integer> ids, long offset) {
        String voters = ids.stream().map(id -> id + "=VoterNode(voterKey=ReplicaKey(id=" + id + ", directoryId="
            + WrittenVoter.directory(id, 1) + "), listeners=Endpoints(endpoints={ListenerName(CONTROLLER)=c" + id
            + ".example/<unresolved>:9093}), supportedKRaftVersion=SupportedVersionRange[min_version:0, max_version:1])")
            .collect(Collectors.joining(", "));
        return "Latest set of voters is VoterSet(voters={" + voters + "}) at offset " + offset;
    }

    public static List<String> checkpoint(int node, long endOffset, int epoch) {
        String name = Checkpoints.name(endOffset, epoch).replace(".checkpoint", "");
        return List.of("[SnapshotGenerator id=" + node + "] Creating new KRaft snapshot file snapshot " + name
                + " because we have waited at least 60 minute(s). (org.apache.kafka.image.publisher.SnapshotGenerator)",
            "[SnapshotEmitter id=" + node + "] Successfully wrote snapshot " + name
                + " (org.apache.kafka.image.publisher.SnapshotEmitter)");
    }

    /** The active controller logs this every minute. */
    public static List<String> performance(int node, long event) {
        return List.of("[QuorumController id=" + node + "] In the last 60000 ms period, 301 controller events were completed, "
            + "which took an average of 13.11 ms each. The slowest event was writeNoOpRecord(" + event + "), which took 118.85 "
            + "ms. (org.apache.kafka.controller.EventPerformanceMonitor)");
    }
}
