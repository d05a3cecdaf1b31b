package kraftaudit.audit.remedy.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.replay.plan.crash.RepairBatch;
import kraftaudit.replay.plan.crash.Step;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A real controller of Kafka 4.4.0 wrote these logs, and went on to elect broker 3, whose log is short. */
class UnseenSourcesTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"controller-settings-unknown", "unclean-on-controller-id", "clean-file-of-other-epoch"})
    void aStartThatCanElectTheShortReplicaGetsTheRepair(String capture) throws Exception {
        RepairBatch batch = Planned.stopped(Planned.unpack(capture, folder)).batch();
        assertEquals(Set.of("orders"), batch.topics());
        assertFalse(batch.elections().get("orders-0").isr().contains(3));
    }

    @Test
    void aBrokerWithOneNewDiskOfTwoIsDownAndDoesNotLead() throws Exception {
        Planned planned = Planned.of(Planned.unpack("one-of-two-disks-new", folder));
        assertEquals(List.of(1, 11, 12, 13), planned.nodes(Type.START));
        assertEquals(List.of(false, false), Stream.of("orders-0", "orders-2")
            .map(name -> planned.batch().elections().get(name).isr().contains(11)).toList());
    }

    /** With that file, Kafka would load the torn log as it is. */
    @Slow
    @Test
    void aCleanShutdownFileBesideATornLogIsMovedAwayAndTheLogsAreVerified() throws Exception {
        Captures.unpack(Path.of("../samples/emergencies/power-loss.tar.xz"), folder);
        RepairBatch withoutFile = Planned.stopped(folder).batch();
        Files.writeString(folder.resolve("node1/data/.kafka_cleanshutdown"), "{\"version\":0,\"brokerEpoch\":-1}");
        Path segment = folder.resolve("node1/data/orders-3/00000000000000000000.log");
        Files.write(segment, Arrays.copyOf(Files.readAllBytes(segment), 30), StandardOpenOption.APPEND);
        Planned planned = Planned.stopped(folder);
        assertEquals(withoutFile, planned.batch());
        assertEquals(List.of(new Step.Edit(1, "node1/data/.kafka_cleanshutdown")), planned.effects(Step.Edit.class));
        assertEquals(List.of(1, 2, 3), planned.nodes(Type.START));
    }

    /** Broker 1 registered with epoch 17, so the controller accepts this file. Another copy would show the same torn log. */
    @Test
    void aTornLogAfterACleanShutdownIsVerifiedAndNotAskedForAgain() throws Exception {
        Captures.unpack(Path.of("../samples/emergencies/power-loss.tar.xz"), folder);
        Files.writeString(folder.resolve("node1/data/.kafka_cleanshutdown"), "{\"version\":0,\"brokerEpoch\":17}");
        Path segment = folder.resolve("node1/data/orders-3/00000000000000000000.log");
        Files.write(segment, Arrays.copyOf(Files.readAllBytes(segment), 30), StandardOpenOption.APPEND);
        Path holed = folder.resolve("node1/data/events-0/00000000000000000000.log");
        byte[] bytes = Files.readAllBytes(holed);
        Arrays.fill(bytes, bytes.length - 2000, bytes.length - 1900, (byte) 0);
        Files.write(holed, bytes);
        Planned planned = Planned.stopped(folder);
        assertFalse(planned.batch().elections().get("events-0").isr().contains(1), "its log ends at the hole");
        assertEquals(List.of(), planned.nodes(Type.HOLD));
        assertEquals(List.of(1), planned.nodes(Type.REPAIR_FILES));
        assertEquals(List.of(1, 2, 3), planned.nodes(Type.START));
    }

    @ParameterizedTest
    @CsvSource({"'',false", "unclean.leader.election.enable=false,false", "unclean.leader.election.enable=TRUE,true",
        "unclean.leader.election.enable=${env:UNCLEAN},true"})
    void onlyTheSettingsOfTheControllerShowThatUncleanElectionIsOff(String line, boolean repairs) throws Exception {
        Planned.unpack("controller-settings-unknown", folder);
        Files.writeString(folder.resolve("node7/server.properties"), """
            node.id=7
            process.roles=controller
            listeners=CONTROLLER://127.0.0.1:9093
            controller.listener.names=CONTROLLER
            controller.quorum.voters=7@127.0.0.1:9093
            log.dirs=/var/lib/kafka/data
            """ + line + "\n");
        Planned planned = Planned.stopped(folder);
        assertEquals(repairs, planned.types().contains(Type.REPAIR_METADATA));
        assertEquals(List.of(1, 2, 3, 7), planned.nodes(Type.START));
    }
}
