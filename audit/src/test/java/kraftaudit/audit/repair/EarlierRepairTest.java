package kraftaudit.audit.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.advice.Action.Type;
import kraftaudit.replay.crash.RepairBatch;
import kraftaudit.replay.crash.Step;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real clusters on which the repair of an earlier release went wrong. */
class EarlierRepairTest {
    @TempDir
    private Path folder;

    /** Kafka 4.1.0 left six partitions offline for good when their new ISR had two fenced brokers. */
    @Test
    void aFencedBrokerIsAloneInTheNewIsr() throws Exception {
        RepairBatch batch = Planned.stopped(Planned.unpack("offline-after-repair-4.1.0", folder).resolve("copies-1")).batch();
        assertEquals(Set.of(1), batch.elections().values().stream().map(election -> election.isr().size())
            .collect(Collectors.toSet()));
    }

    @Test
    void nodesThatKeptUncommittedRecordsFetchTheLogAgainFromCuredControllers() throws Exception {
        Planned planned = Planned.of(Planned.unpack("repair-hides-divergence", folder).resolve("after"));
        assertEquals(List.of(3, 7), planned.first().nodes());
        assertEquals(List.of(new Step.RestoreEpochs(8), new Step.RestoreEpochs(9)), planned.effects(Step.RestoreEpochs.class));
        assertEquals(List.of(3, 7), planned.nodes(Type.REFETCH_METADATA));
        assertEquals(List.of(), planned.nodes(Type.START));
    }

    /** Broker 1 fetched the whole log, so Kafka itself wrote its file of epochs. */
    @Test
    void aControllerWithoutItsOlderEpochsIsAtRiskUntilItHasThemBack() throws Exception {
        Path after = Planned.unpack("repair-hides-divergence", folder).resolve("after");
        Files.move(after.resolve("node3"), folder.resolve("node3"));
        Files.move(after.resolve("node7"), folder.resolve("node7"));
        assertEquals(2, Planned.of(after).effects(Step.RestoreEpochs.class).size());
        String epochs = "data/__cluster_metadata-0/leader-epoch-checkpoint";
        assertTrue(Planned.of(after).triage().script().orElseThrow().contains(Files.readAllLines(after.resolve("node1/" + epochs))
            .stream().skip(2).limit(7).collect(Collectors.joining("' '"))));
        Files.copy(after.resolve("node1/" + epochs), after.resolve("node8/" + epochs), StandardCopyOption.REPLACE_EXISTING);
        assertEquals(List.of(new Step.RestoreEpochs(9)), Planned.of(after).effects(Step.RestoreEpochs.class));
    }
}
