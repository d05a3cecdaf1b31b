package kraftaudit.audit.remedy.members;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.HeldOffsets;
import org.junit.jupiter.api.Test;

class TwinBranchTest {
    private static final List<Integer> VOTERS = List.of(1, 2);

    /** Ten common records, and ten of an epoch. */
    private static HeldOffsets log(int epoch) {
        return new HeldOffsets(List.of(new EpochRange(0, 10, 1), new EpochRange(10, 20, epoch)), OptionalLong.empty());
    }

    private static Optional<List<Integer>> followers(int ofVoter, int ofObserver, int ofTwin, boolean isCommitted) {
        return TwinBranch.of(Map.of(1, log(2), 2, log(ofVoter), 4, log(ofObserver)), List.of(log(ofTwin)), VOTERS, isCommitted)
            .map(TwinBranch::followers);
    }

    @Test
    void anObserverKeepsWhatItCommittedWithTheTwin() {
        assertEquals(Optional.of(List.of()), followers(2, 2, 3, true));
        assertEquals(Optional.of(List.of(4)), followers(2, 3, 3, true));
        assertEquals(Optional.of(List.of()), followers(2, 3, 3, false));
    }

    @Test
    void aSplitAmongOtherNodesIsNotPutDownToTheTwin() {
        assertEquals(Optional.empty(), followers(2, 3, 2, true));
        assertEquals(Optional.empty(), followers(2, 4, 3, true));
        assertEquals(Optional.empty(), followers(3, 2, 3, true));
    }
}
