package kraftaudit.audit.views.incidents;

import static kraftaudit.audit.verdict.diagnosis.Audits.assertHas;
import static kraftaudit.audit.verdict.diagnosis.Audits.audit;
import static kraftaudit.audit.verdict.diagnosis.Audits.typedDiagnoses;
import static org.junit.jupiter.api.Assertions.assertFalse;

import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;

/** No fault takes the time or the length of another. The file truth.md in each archive says what was done to the cluster. */
class FaultsInTurnTest {
    private static final String MANY = "src/test/causes/killed-in-shutdown.tar.xz";
    private static final String ALL_NODES = "src/test/causes/all-frozen-then-all-killed.tar.xz";

    @Slow
    @Test
    void aKillDuringAShutdownIsNoRoutine() throws Exception {
        String incidents = Ran.run("incidents", MANY, "--details").flat();

        assertHas(typedDiagnoses(audit(MANY)).toString(), "OVER KILLED [6]");
        assertHas(incidents, "Node 6 began to shut down, but was killed before finishing. Began 2026-12-29 01:01:48Z");
        assertFalse(incidents.contains("restart of broker 6"), incidents);
    }

    @Slow
    @Test
    void aLengthGoesWithTheStartOfTheSameOutage() {
        assertHas(Ran.run("audit", MANY, "--details").flat(), "no working leader for 59 s, starting at 2026-12-29 00:56:56Z",
            "clicks-0 was offline on and off from 2026-12-29 00:56:15Z, and the longest outage lasted at least 2 min 21 s");
        assertHas(Ran.run("audit", ALL_NODES, "--details").flat(),
            "offline for up to 36 s at a time, on and off from 2026-12-29 01:04:16Z");
    }

    /** The partitions waited for the killed broker, and were then below min ISR. */
    @Test
    void theListOfOutagesAddsUpToTheIncident() {
        assertHas(Ran.run("incidents", MANY).flat(),
            "orders: 6 of 6 partitions took no writes with acks=all, the worst for 1 min 50 s");
        assertHas(Ran.run("changes", MANY, "--outages").flat(), "00:56:15Z (7 s): ", "(1 min 43 s): 6 partitions");
    }

    @Slow
    @Test
    void votersThatStoodStillExplainWhyThereWasNoLeader() throws Exception {
        assertHas(typedDiagnoses(audit(ALL_NODES)).toString(), "OVER FROZEN [1,2,3]");
        assertHas(Ran.run("audit", ALL_NODES).flat(),
            "controllers 1, 2 and 3 froze. The quorum committed nothing for 22 s");
    }

    @Test
    void aLeaderIsNotKilledBeforeItsLastLine() {
        assertHas(Ran.run("incidents", ALL_NODES).flat(), "2 incidents", "Between 01:04:16Z and 01:04:34Z, broker 4 was killed");
    }

    @Test
    void aFollowerThatHasJustStartedDoesNotDateTheKillOfItsLeader() {
        assertHas(Ran.run("logs", ALL_NODES).flat(), "At or before 2026-12-29 01:04:41Z, node 6 was killed");
    }
}
