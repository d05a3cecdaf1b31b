package kraftaudit.gui.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.views.timeline.Item;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.written.Captures;
import org.junit.jupiter.api.Test;

/** A lane shows what its node did. The expected values are from each capture's truth.md. */
class NodeLanesTest {
    /** Broker 4 was killed at 01:04:16, together with the controllers. So nobody fenced it until 01:04:50. */
    @Test
    void aBrokerIsNotOnlineBetweenItsDeathAndItsNextRegistration() throws Exception {
        Explorer explorer = explorer(Captures.unpacked(Path.of("../audit/src/test/causes/all-frozen-then-all-killed.tar.xz")));
        Lane broker = explorer.timeline().lanes().stream().filter(lane -> lane.name().equals("broker 4")).findFirst()
            .orElseThrow();

        assertEquals(List.of("online"), labelsAt(broker, "2026-12-29T01:04:10Z"));
        assertEquals(List.of(), labelsAt(broker, "2026-12-29T01:04:25Z"));
        assertEquals(List.of("Broker 4 was killed, or lost power"), labelsAt(faultsOf(4, explorer), "2026-12-29T01:04:25Z"));
        assertEquals(List.of(), labelsAt(broker, "2026-12-29T01:04:45Z"));
        assertEquals(List.of("online"), labelsAt(broker, "2026-12-29T01:04:55Z"));
    }

    /** Broker 11 logged at 14:42:06 that it had stood still for 14 s. It was fenced at 14:42:00. */
    @Test
    void aFrozenBrokerIsNotOnline() throws Exception {
        Explorer explorer = explorer(Captures.unpacked(Path.of("../audit/src/test/incidents/killed-then-frozen.tar.xz")));
        Lane broker = explorer.timeline().lanes().stream().filter(lane -> lane.name().equals("broker 11")).findFirst()
            .orElseThrow();
        assertEquals(List.of("online"), labelsAt(broker, "2027-01-05T14:41:50Z"));
        assertEquals(List.of(), labelsAt(broker, "2027-01-05T14:41:55Z"));
        assertEquals(List.of("Broker 11 froze"), labelsAt(faultsOf(11, explorer), "2027-01-05T14:41:55Z"));
        assertEquals(List.of("fenced"), labelsAt(broker, "2027-01-05T14:42:03Z"));
        assertEquals(List.of("online"), labelsAt(broker, "2027-01-05T14:42:10Z"));
    }

    /** Controllers 2 and 3 still ran, although the quorum could not commit the removal of 3. */
    @Test
    void aRunningControllerIsNotMarkedDown() throws Exception {
        Explorer explorer = explorer(
            Captures.unpacked(Path.of("../audit/src/test/voters/removal-stalls.tar.xz")).resolve("removal-stalls/waiting"));

        assertFalse(explorer.diagnoses().isEmpty());
        assertEquals(List.of(), explorer.diagnoses().stream().filter(diagnosis -> !diagnosis.nodes().equals(List.of(1)))
            .flatMap(diagnosis -> explorer.marksOnNodes(diagnosis).stream()).toList());
        Lane removed = explorer.timeline().lanes().stream().filter(lane -> lane.name().equals("controller 3")).findFirst()
            .orElseThrow();
        assertEquals(List.of("Controller 3: observer"), labelsAt(removed, "2027-01-02T21:15:52Z"));
    }

    private static List<String> labelsAt(Lane lane, String instant) {
        long time = Instant.parse(instant).toEpochMilli();
        return lane.items().stream().filter(item -> item.timestampFrom() <= time && time < item.timestampTo()).map(Item::label)
            .toList();
    }

    private static Explorer explorer(Path capture) throws Exception {
        CaptureInput input = CaptureLoader.load(List.of(capture), Pipe.Settings.defaults());
        AuditReport report = Rules.check(input);
        return new Explorer(input, report, report.clusters().get(0), Answers.of(report).triage(), ComplianceRequest.DEFAULT);
    }

    private static Lane faultsOf(int broker, Explorer explorer) {
        return explorer.timeline().lanes().stream().filter(lane -> lane.name().equals("faults of broker " + broker)).findFirst()
            .orElseThrow();
    }
}
