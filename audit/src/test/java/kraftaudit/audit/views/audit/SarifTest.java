package kraftaudit.audit.views.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.cli.Schema;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.reader.capture.CaptureFinder;
import kraftaudit.written.Sampled;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** SARIF output fits the schema that OASIS published, and says the same as the report. */
class SarifTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Schema SCHEMA = schema();

    private static Schema schema() {
        try (InputStream published = SarifTest.class.getResourceAsStream("/schema/sarif-schema-2.1.0.json")) {
            return Schema.of(new String(published.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException unread) {
            throw new UncheckedIOException(unread);
        }
    }

    private static Set<String> faults(JsonNode document) {
        return SCHEMA.validate(document);
    }

    private static AuditReport report(Path folder) throws Exception {
        return Rules.check(CaptureLoader.load(CaptureFinder.find(List.of(folder)), Pipe.Settings.defaults(),
            CaptureLoader.Progress.NONE, true));
    }

    @Sampled
    @ParameterizedTest
    @MethodSource("kraftaudit.written.Samples#share")
    void samplesFitTheSchemaAndTheReport(String sample) throws Exception {
        Path folder = Samples.all().resolve(sample);
        AuditReport report = report(folder);
        JsonNode document = JSON.readTree(Sarif.render(report, List.of()));
        assertEquals(Set.of(), faults(document));
        JsonNode run = document.get("runs").get(0);
        for (JsonNode artifact : run.get("artifacts")) {
            Path file = folder.resolve(URI.create(artifact.get("location").get("uri").asString()).getPath());
            byte[] bytes = Files.readAllBytes(file);
            assertEquals(bytes.length, artifact.get("length").asLong());
            assertEquals(HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes)),
                artifact.get("hashes").get("sha-256").asString());
        }
        List<Finding> findings = Stream.concat(report.clusters().stream().flatMap(c -> c.findings().stream()),
            report.sharedFindings().stream()).toList();
        assertEquals(findings.size(), run.get("results").size());
        for (int i = 0; i < findings.size(); i++) {
            assertTold(findings.get(i), run.get("results").get(i), run);
        }
        assertEquals(report.outcomes().stream().filter(o -> !o.undecided().isEmpty()).count(),
            run.get("invocations").get(0).path("toolExecutionNotifications").size());
    }

    private static void assertTold(Finding finding, JsonNode result, JsonNode run) {
        assertEquals(finding.ruleId(), result.get("ruleId").asString());
        assertEquals(finding.ruleId(), run.get("tool").get("driver").get("rules").get(result.get("ruleIndex").asInt()).get("id")
            .asString());
        assertEquals(finding.severity() == Severity.VIOLATION ? "error" : finding.severity() == Severity.IRREGULAR ? "warning"
            : "note",
            result.get("level").asString());
        JsonNode physical = result.path("locations").path(0).path("physicalLocation");
        finding.where().place().filter(p -> !p.file().isEmpty()).ifPresent(place -> {
            assertEquals(place.file(), URI.create(physical.get("artifactLocation").get("uri").asString()).getPath());
            JsonNode artifact = run.get("artifacts").path(physical.get("artifactLocation").path("index").asInt(-1));
            assertEquals(physical.get("artifactLocation").get("uri"), artifact.path("location").path("uri"));
            assertEquals(place.position(), physical.path("region").path("byteOffset").asLong());
            assertEquals(place.length(), physical.path("region").path("byteLength").asLong());
            assertTrue(place.position() + place.length() <= artifact.path("length").asLong(), place::toString);
        });
        assertTrue(physical.path("artifactLocation").has("index"), finding::toString);
    }

    /** The schema is really applied: it refuses what it forbids. */
    @Test
    void theSchemaRefuses() throws Exception {
        String sound = Sarif.render(report(Samples.folder("made/later-batch")), List.of());
        ObjectNode level = (ObjectNode) JSON.readTree(sound);
        ((ObjectNode) level.get("runs").get(0).get("results").get(0)).put("level", "grave");
        assertFalse(faults(level).isEmpty());
        ObjectNode nothing = (ObjectNode) JSON.readTree(sound);
        ((ObjectNode) nothing.get("runs").get(0).get("results").get(0)).putNull("locations");
        assertFalse(faults(nothing).isEmpty());
        ObjectNode tool = (ObjectNode) JSON.readTree(sound);
        ((ObjectNode) tool.get("runs").get(0)).remove("tool");
        assertFalse(faults(tool).isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"node1/a.log, node1/a.log", "a b/c:d, a%20b/c%3Ad", "é%/~_-., %C3%A9%25/~_-.", "x#y?z, x%23y%3Fz"})
    void namesAsReferences(String name, String uri) {
        assertEquals(uri, Sarif.uri(name));
        assertEquals(name, URI.create(uri).getPath());
    }
}
