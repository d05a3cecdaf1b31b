package kraftaudit.audit.output.recover;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.remedy.repair.BatchEncoder;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.written.Captures;
import kraftaudit.written.DataValues;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.AbortTransactionRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.ProducerIdsRecord;
import org.junit.jupiter.api.Test;

/** Real Kafka wrote these captures, and lost or dropped messages after a recovery without corrections. */
final class CorrectionsTest {

    private static RecoveryPlan plan(String capture) throws Exception {
        CaptureInput read = CaptureLoader.load(List.of(Captures.folder(capture)), Pipe.Settings.defaults());
        return Planner.plan(read, new Request(WantedVoter.parse("1"), Optional.empty(), false, 10, 1_800_000_000_000L,
            () -> new DirectoryId(7, 7), OptionalLong.empty(), List.of()));
    }

    @Test
    void theRecordsHaveTheBytesThatKafkaWrites() {
        assertArrayEquals(DataValues.of(new AbortTransactionRecord(), 0), BatchEncoder.abortTransaction());
        assertArrayEquals(DataValues.of(new ProducerIdsRecord().setBrokerId(-1).setNextProducerId(1L << 50), 0),
            BatchEncoder.producerIds(-1, 1L << 50));
        assertArrayEquals(DataValues.of(new PartitionChangeRecord().setTopicId(new Uuid(3, 4)).setPartitionId(5).setLeader(-1),
            0),
            BatchEncoder.leaderChange(new DirectoryId(3, 4), 5, -1));
    }

    @Test
    void aStaleSurvivorLeadsNothingAndGetsHigherEpochs() throws Exception {
        RecoveryPlan plan = plan("stale-survivor");
        // Node 1 died early, and the others went on taking messages.
        assertEquals(3, plan.preparation().repair().elections().size());
        plan.preparation().repair().elections().values().forEach(election -> assertEquals(List.of(2, 3),
            election.isr().stream().sorted().toList()));
        assertFalse(plan.preparation().corrections().raises().isEmpty());
        assertTrue(plan.preparation().corrections().nextProducerId().orElseThrow() > 1_000_000_000L);
        assertTrue(PlanText.markdown(plan).lines().count() <= 120);
    }

    @Test
    void aQuorumThatCanStartIsToldSoAndItsBrokerIsSavedFirst() throws Exception {
        RecoveryPlan plan = plan("unclean-2-elected");
        assertTrue(Sentences.warnings(plan).get(0).contains("NEEDS NO RECOVERY"));
        assertEquals(Corrections.NONE, plan.preparation().corrections());
        List<String> for13 = PlanDocument.of(plan).plan().stream().filter(step -> step.nodes().contains(13)).map(PlanStep::action)
            .filter(List.of("SAVE", "START_LAST")::contains).toList();
        assertEquals(List.of("SAVE", "START_LAST"), for13);
    }

    @Test
    void brokersThatTheAuditHoldsBackAreNotStarted() throws Exception {
        assertEquals(List.of(1), PlanDocument.of(plan("reformatted-3-all-stray")).plan().stream()
            .filter(step -> step.action().startsWith("START")).flatMap(step -> step.nodes().stream()).toList());
    }
}
