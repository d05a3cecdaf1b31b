package kraftaudit.audit.output.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.output.OutputFolder;
import kraftaudit.oracle.KafkaReplay;
import kraftaudit.reader.archive.Access;
import kraftaudit.reader.event.Event;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.written.Samples;
import org.apache.kafka.metadata.VersionRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the plan says about the controllers that are gone, and what Kafka does to those who leave it out. */
final class FormerControllersTest {
    private static final String LOG = "__cluster_metadata-0";

    @TempDir
    private Path folder;

    private RecoveryPlan recover(Path capture) throws Exception {
        CaptureInput read = CaptureLoader.load(List.of(capture), Pipe.Settings.defaults());
        RecoveryPlan plan = Planner.plan(read, read.clusters().get(0), new Request(WantedVoter.parse("1"), Optional.empty(),
            false, 10, 1_800_000_000_000L, () -> new DirectoryId(7, 7), OptionalLong.empty(), List.of()));
        try (OutputFolder writing = OutputFolder.openNew(folder.resolve("out"), Access.OWNER_ONLY, List.of())) {
            RecoveredFolders.write(writing, plan);
            writing.commit();
        }
        return plan;
    }

    private KafkaReplay kafka(Path logDirectory) throws Exception {
        return new KafkaReplay(logDirectory.resolve(LOG), Files.createTempDirectory(folder, "kafka"), true);
    }

    /**
     * The registrations of dead controllers stay, with the levels that they supported. So the first upgrade after the recovery is
     * refused, unless new controllers register with their ids.
     */
    @Test
    void deadControllersBlockAnUpgradeUntilOthersHaveTheirIds() throws Exception {
        RecoveryPlan plan = recover(Samples.folder("dynamic-4.1"));
        Map<Integer, VersionRange> registered = new TreeMap<>();
        CaptureLoader.load(List.of(folder.resolve("out/node1")), Pipe.Settings.defaults()).clusters().get(0).copies().get(0)
            .scan()
            .segments().stream().flatMap(segment -> segment.events().stream())
            .filter(Event.RegisterController.class::isInstance).map(Event.RegisterController.class::cast)
            .forEach(controller -> registered.put(controller.controllerId(), range(controller)));
        assertEquals(List.of(1, 2, 3), List.copyOf(registered.keySet()));

        short level = (short) plan.metadataVersion().orElseThrow();
        VersionRange newer = KafkaUpgrade.ofThisRelease();
        registered.put(1, newer);
        registered.put(4, newer);
        registered.put(5, newer);
        String refused = KafkaUpgrade.toTheNewestLevel(level, registered);
        assertTrue(refused.contains("INVALID_UPDATE_VERSION"), refused);
        assertTrue(refused.contains("Controller 2 only supports versions"), refused);

        registered.put(2, newer);
        registered.put(3, newer);
        assertTrue(KafkaUpgrade.toTheNewestLevel(level, registered).contains("NONE"));
        assertTrue(PlanText.markdown(plan).replaceAll("\\s+", " ")
            .contains("2 and 3: Make each of them a voter again. If you replace a lost controller, reuse its node id"));
    }

    private static VersionRange range(Event.RegisterController controller) {
        var level = controller.features().get("metadata.version");
        return VersionRange.of(level.min(), level.max());
    }

    /** Two of three take themselves for a majority, until they have followed the new leader once. */
    @Test
    void formerControllersElectEachOtherUnlessTheNewLeaderIsThereFirst() throws Exception {
        Path capture = Samples.folder("night-of-trouble");
        RecoveryPlan plan = recover(capture);
        try (KafkaReplay leader = kafka(folder.resolve("out/node1")); KafkaReplay former = kafka(capture.resolve("node2"))) {
            assertEquals(3, former.lastVoters().size());
            assertTrue(former.isVoter(2, directoryId(capture, 2)) && former.isVoter(3, directoryId(capture, 3)));
            former.follow(leader);
            assertFalse(former.isVoter(2, directoryId(capture, 2)) || former.isVoter(3, directoryId(capture, 3)));
        }
        String text = PlanText.markdown(plan).replaceAll("\\s+", " ");
        assertTrue(text.contains("former controllers would elect a leader of their own"));
    }

    private static String directoryId(Path capture, int node) throws Exception {
        return Files.readString(capture.resolve("node" + node + "/meta.properties"))
            .replaceAll("(?s).*directory\\.id=(\\S+).*", "$1");
    }
}
