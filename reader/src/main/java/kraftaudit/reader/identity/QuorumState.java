package kraftaudit.reader.identity;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * quorum-state as Kafka's {@code FileQuorumStateStore} reads it.
 *
 * @param dataVersion      0 or 1; 0 does not imply a static quorum
 * @param leaderId         empty for -1
 * @param leaderEpoch      as stored; can be negative in a damaged file
 * @param votedId          empty for -1
 * @param votedDirectoryId empty for the zero id, or if there is no vote
 * @param currentVoters    empty except in version 0
 */
public record QuorumState(int dataVersion, OptionalInt leaderId, int leaderEpoch, OptionalInt votedId,
                          Optional<DirectoryId> votedDirectoryId, List<Integer> currentVoters) {
    public QuorumState {
        currentVoters = List.copyOf(currentVoters);
    }

    /** A node only truncates its log as a follower, and it stores the leader and the epoch before it fetches. */
    public boolean hasFollowedNobodyAfter(int epoch) {
        return leaderEpoch == epoch || leaderEpoch == epoch + 1 && leaderId.isEmpty();
    }
}
