package kraftaudit.replay.cluster;

import java.util.List;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Origin;

/** Follows a {@link ClusterWalk}. The states that it gets move on after the call. */
public interface Observer {
    /** A batch or a transaction has led to this state. */
    void decided(Decision decision, ClusterState state);

    /**
     * A checkpoint gave the state.
     *
     * @param acrossGap how it differs from the state before the gap, if there was one
     */
    default void restored(Origin at, ClusterState state, List<Change> acrossGap) {
    }

    /** The records after this one are missing. */
    default void missing(Origin last) {
    }
}
