package kraftaudit.replay.plan.members;

import java.util.List;
import kraftaudit.replay.plan.members.States.Sort;
import kraftaudit.written.Slow;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each state gets the target that its files suggest and a seeded one. For up to three controllers, it gets all targets.
 *
 * <p>Above three voters and two spares, the states are sampled. A danger in the given static lists may last until the final step.
 */
class RouteSweepTest extends RouteTrials {
    @Slow
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void allStatesOfUpToThreeVotersAndTwoFurtherControllers(boolean dynamic) {
        for (int size = 1; size <= 3; size++) {
            for (List<Sort> voters : States.choices(Sort.ofVoters(dynamic), size)) {
                for (int further = 0; further <= 2; further++) {
                    int controllers = size + further;
                    States.choices(Sort.ofOthers(dynamic), further)
                        .forEach(others -> judge(dynamic, voters, others, controllers <= 3));
                }
            }
        }
        assertSafeAndRarelyBlocked();
    }
}
