package kraftaudit.simulation;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import kraftaudit.written.Sampled;
import kraftaudit.written.Sweep;
import org.junit.jupiter.api.Test;

/** The simulated protocol keeps its promises, and the sound rules are true in it. Without this, it could not judge any claims. */
class SafetyTest {
    @Sampled
    @Test
    void protocolIsSafeAndSoundRulesAreTrue() {
        for (long seed = Sweep.seed(1); seed < Sweep.seed(1) + Sweep.of(1000); seed++) {
            Simulation history = new Simulation(seed, false);
            history.run();
            if (!history.strained() && !history.cluster.truth.isApart() && !history.cluster.truth.isMisread()
                && !history.cluster.truth.isForgotten()) {
                assertEquals("", history.cluster.truth.broken(), "seed " + seed);
            }
            for (Copies capture : history.captures.stream().filter(c -> !c.patched()).toList()) {
                Judge judge = new Judge(history, capture);
                for (Claim claim : Rules.claims(capture, history.cluster.truth)) {
                    if (judge.excuse(claim).isEmpty()) {
                        assertEquals(Optional.empty(), judge.fault(claim), "seed " + seed);
                    }
                }
            }
        }
    }

    /** A single static voter returns with an empty disk, and asks a restarted node to truncate to 0. */
    @Test
    void aFollowerDoesNotTruncateBelowItsLogStart() {
        Simulation history = new Simulation(290736, true, true);
        history.run();
        assertEquals(history.cluster.world.steps(), history.cluster.step);
    }

    @Test
    void oneSeedIsOneHistory() {
        Simulation first = new Simulation(51, true);
        Simulation second = new Simulation(51, true);
        first.run();
        second.run();
        assertEquals(first.cluster.account, second.cluster.account);
        assertEquals(first.captures.size(), second.captures.size());
        for (int i = 0; i < first.captures.size(); i++) {
            for (int j = 0; j < first.captures.get(i).nodes.size(); j++) {
                assertArrayEquals(first.captures.get(i).nodes.get(j).directory()
                    .bytes("__cluster_metadata-0/leader-epoch-checkpoint"),
                        second.captures.get(i).nodes.get(j).directory().bytes("__cluster_metadata-0/leader-epoch-checkpoint"));
            }
        }
    }
}
