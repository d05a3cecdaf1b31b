package kraftaudit.audit.remedy.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.cli.InProcess;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.replay.plan.crash.Step;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/** Files that look worse than they are. For real crashes, the expected values come from starting those clusters. */
class OddCrashesTest {
    @TempDir
    private Path folder;

    @Test
    void aSegmentThatIsBeingSwappedInIsPartOfTheLog() throws Exception {
        Planned planned = Planned.stopped(Planned.unpack("swap-file", folder));
        assertEquals(List.of(1), planned.batch().elections().get("orders-0").isr());
        assertEquals(List.of(), planned.effects(Step.Cut.class));
    }

    @Slow
    @Test
    void neitherASwapFileNorTheHighWatermarkOfADeletedTopicIsALoss() throws Exception {
        Planned planned = Planned.of(Planned.unpack("swap-file-and-recreated-topic", folder).resolve("crash"));
        assertTrue(planned.effects(Step.Save.class).stream().noneMatch(save -> save.partition().equals("profiles-0")));
        assertTrue(planned.with(Urgency.LOST).stream().noneMatch(lost -> lost.partitions().contains("scratch-0")));
    }

    /** Nodes 2 and 3 were frozen five seconds before the power failed, and invoices-0 lost a commit marker. */
    @Slow
    @Test
    void votersThatDiedAMomentEarlierGetTheOrdinaryRepair() throws Exception {
        Planned planned = Planned.of(Planned.unpack("hanging-transaction-and-needless-recovery", folder).resolve("crash"));
        assertEquals(List.of(1, 2, 3, 5), planned.nodes(Type.RELEASE_CONTROLLERS));
        assertFalse(planned.types().contains(Type.RECOVER_QUORUM));
        assertTrue(planned.triage().plan().stream().flatMap(step -> step.commands().stream())
            .anyMatch(command -> command.contains("find-hanging")));
    }

    /** Broker 13 is the last known leader of four offline partitions, and its disk is empty. */
    @Test
    void aRecoveryStartsNoEmptyBrokerThatCouldLead() throws Exception {
        StringWriter out = new StringWriter();
        InProcess.run(new String[] {"recover", "--voters=1", "--plan", "--format=json",
            Planned.unpack("blank-broker-controller-only", folder).toString()}, new PrintWriter(out),
            new PrintWriter(new StringWriter()));
        Map<String, String> nodes = new HashMap<>();
        new ObjectMapper().readTree(out.toString()).get("plan")
            .forEach(step -> nodes.put(step.get("action").asString(), step.get("nodes").toString()));
        assertEquals(List.of("[13]", "[1]", "[11,12]"), List.of(nodes.get("HOLD"), nodes.get("START"), nodes.get("START_LAST")));
    }

    /** Nodes 2 and 3 are down, and a new setting of node 3 only applies after a restart. */
    @Test
    void noStepStartsANodeThatAnotherStepHolds() throws Exception {
        Planned planned = Planned.of(Path.of("src/test/causes/faults-in-a-row.tar.xz"));
        assertEquals(List.of(2, 3), planned.nodes(Type.HOLD));
        assertEquals(List.of(1), planned.nodes(Type.RESTART));
        assertEquals(List.of(), planned.nodes(Type.START));
    }

    /** From offset 1 on, the three synthetic logs are the same. */
    @Test
    void aLogThatOnlyBeginsWithAnElectionOfItsOwnNeedsNoRecovery() throws Exception {
        Planned planned = Planned.of(Planned.unpack("only-first-record-differs", folder));
        assertEquals(Urgency.OVER, planned.first().urgency());
        assertEquals(List.of(), planned.types());
    }

    @Test
    void aMissingSegmentIsCopiedAgainInsteadOfRecovered() throws Exception {
        StringWriter out = new StringWriter();
        InProcess.run(new String[] {"audit", Planned.unpack("no-segment-best-choice", folder).toString()},
            new PrintWriter(out), new PrintWriter(new StringWriter()));
        assertTrue(out.toString().replaceAll("\\s+", " ").contains("Copy the directory again"), out::toString);
        assertFalse(out.toString().contains("kraft-audit recover"), out::toString);
    }
}
