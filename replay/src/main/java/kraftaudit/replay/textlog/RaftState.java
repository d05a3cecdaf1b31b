package kraftaudit.replay.textlog;

import java.util.List;
import java.util.OptionalLong;

/**
 * The state of a node's Raft client when it had logged a line.
 *
 * @param process       counts the signs of a start so far. Only the {@link LogCoverage} shows that no start is missing
 * @param epoch         -1 if the role is unknown. While the node campaigns without success, it can be higher
 * @param voters        the ids that its last transition listed; empty if that had no list
 * @param highWatermark one that this very process had learnt before its last transition. A new process has none until it has
 *                      heard from a leader, because Kafka does not store it
 * @param ledEpoch      the last epoch that this very process is shown to have led; -1 if there is none
 */
public record RaftState(int process, Role role, int epoch, List<Integer> voters, OptionalLong highWatermark, int ledEpoch) {
    public static final RaftState UNKNOWN = unknown(0);

    public RaftState {
        voters = List.copyOf(voters);
    }

    public enum Role { LEADER, FOLLOWER, WITHOUT_LEADER, UNKNOWN }

    public static RaftState unknown(int process) {
        return new RaftState(process, Role.UNKNOWN, -1, List.of(), OptionalLong.empty(), -1);
    }

    public boolean hasLeader() {
        return role == Role.LEADER || role == Role.FOLLOWER;
    }
}
