package kraftaudit.audit.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import kraftaudit.written.Samples;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The examples meet Kubernetes' restricted Pod Security Standard. Otherwise the sidecar would keep Kafka's own pod out. */
class PodExamplesTest {
    @ParameterizedTest
    @ValueSource(strings = {"collect-sidecar.yaml", "copy-pod.yaml", "daily-cronjob.yaml"})
    void anExampleHasWhatTheStandardRequires(String name) throws IOException {
        List<Object> documents = new ArrayList<>();
        new Yaml().loadAll(Files.readString(Samples.all().resolveSibling("docs/examples/" + name))).forEach(documents::add);
        JsonNode example = new ObjectMapper().valueToTree(documents);
        JsonNode container = example.findParent("image").path("securityContext");

        assertEquals("false", container.path("allowPrivilegeEscalation").toString());
        assertEquals("[\"ALL\"]", container.path("capabilities").path("drop").toString());
        assertEquals("true", example.findPath("runAsNonRoot").toString());
        assertEquals("RuntimeDefault", example.findPath("seccompProfile").path("type").asString());
    }
}
