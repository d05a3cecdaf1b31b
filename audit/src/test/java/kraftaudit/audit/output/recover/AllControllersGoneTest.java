package kraftaudit.audit.output.recover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.facts.lineage.Views;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** A recovery from brokers 1, 2 and 3, which kept running after controllers 7, 8 and 9 were lost. */
class AllControllersGoneTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        7                | [7,8,9]       | false
        7,8,9            | [7,8,9]       | false
        7=127.0.0.1:9093 | [1,2,3,7,8,9] | true
        """)
    void runningBrokersAreOnlyStoppedTogetherWithAnAnnouncement(String voters, String stopped, boolean isOutage)
        throws Exception {
        Path copies = Path.of(PackedCaptures.history("recovery-stops-running-brokers/copies"));
        Views views = new Views(Stream.of("node1", "node2", "node3").map(copies::resolve).toList());
        List<JsonNode> steps = views.json("recover --plan --running --voters " + voters).path("plan").valueStream().toList();
        JsonNode stop = step(steps, "SHUT_DOWN");
        assertEquals(stopped, stop.path("nodes").toString());
        assertEquals(isOutage, stop.path("text").asString().contains("takes all partitions offline"));
        assertEquals(!isOutage, step(steps, "START_LAST").path("text").asString().contains("one at a time"));
    }

    @Test
    void aSurvivingControllerOnANewAddressNeedsTheSameAnnouncement() throws Exception {
        Views views = new Views(List.of(Path.of(PackedCaptures.history("recovery-stops-running-brokers/copies"))));
        JsonNode stop = step(views.json("recover --plan --running --voters 7=127.0.0.1:9093").path("plan").valueStream().toList(),
            "SHUT_DOWN");
        assertEquals("[1,2,3,7,8,9]", stop.path("nodes").toString());
        assertTrue(stop.path("text").asString().contains("takes all partitions offline"));
    }

    private static JsonNode step(List<JsonNode> steps, String action) {
        return steps.stream().filter(step -> step.path("action").asString().equals(action)).findFirst().orElseThrow();
    }
}
