package kraftaudit.replay.copy;

import java.util.List;
import java.util.Optional;

/** Computes the state that the records of one log produce. This is the public entry to {@code ControlRecordStateMachine}. */
public final class StateBuilder {
    private StateBuilder() {
    }

    /**
     * @param events       events of the log, by offset
     * @param checkpoints  checkpoints with an end offset above 0, of copies with this log
     * @param bootstrap    zero checkpoint of the first leader, or of any copy if the leader's is missing
     * @param clusterIdKey api key of the profile
     */
    public static LogState build(HeldOffsets held, LogEvents events, List<CheckpointFacts> checkpoints,
        Optional<CheckpointFacts> bootstrap, int clusterIdKey) {
        return ControlRecordStateMachine.replay(held, events, checkpoints, bootstrap, clusterIdKey);
    }
}
