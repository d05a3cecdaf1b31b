package kraftaudit.replay.quorum.describe;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.reader.event.Endpoint;
import kraftaudit.reader.identity.DirectoryId;

/**
 * One node as DescribeQuorum lists it. Only the leader's memory has fetch times, so files never show them.
 *
 * @param id           node id
 * @param directoryId  empty if the source has none
 * @param endpoints    from a voters record; empty for observers and static voters
 * @param role         its role for the leader
 * @param copies       names of the copies of this node in this capture
 * @param logEndOffset exclusive end of what its copy holds of the branch described; empty if that is not known
 * @param lag          how far that is behind the end of the branch; empty if it is not known
 * @param remarks      what is unusual about it
 */
public record NodeState(int id, Optional<DirectoryId> directoryId, List<Endpoint> endpoints, Role role, List<String> copies,
                           OptionalLong logEndOffset, OptionalLong lag, List<Remark> remarks) {
    /** The role of a node for the leader. */
    public enum Role {
        LEADER,
        FOLLOWER,
        OBSERVER,
        /**
         * A committed voter that is neither an appended voter nor an observer: KIP-1204 gives sentinels in place of its state.
         */
        COMMITTED_ONLY
    }

    /** Whether KIP-1204 gives sentinels in place of its state. */
    public boolean sentinel() {
        return role == Role.COMMITTED_ONLY;
    }
}
