package kraftaudit.audit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kraftaudit.written.Sampled;
import kraftaudit.written.Samples;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Every document fits its published schema, and the schemas match the records; {@code -Dgolden.rewrite=true} writes them again.
 */
class JsonSchemaTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path PUBLISHED = Samples.all().resolveSibling("audit/src/main/resources/kraftaudit/audit/views/audit");

    private static Path published(String name) {
        return PUBLISHED.resolve(name + ".schema.json");
    }

    @BeforeAll
    static void rewrite() throws IOException {
        if (Boolean.getBoolean("golden.rewrite")) {
            for (Map.Entry<String, Class<?>> document : CommandLineTool.documents().entrySet()) {
                if (document.getValue().isRecord()) {
                    Files.writeString(published(document.getKey()), JSON.writerWithDefaultPrettyPrinter()
                        .writeValueAsString(JsonSchemas.of(document.getKey(), document.getValue())) + "\n");
                }
            }
        }
    }

    @Test
    void schemasMatchTheRecords() throws IOException {
        for (Map.Entry<String, Class<?>> document : CommandLineTool.documents().entrySet()) {
            JsonNode schema = JSON.readTree(published(document.getKey()).toFile());
            if (document.getValue().isRecord()) {
                assertEquals(JsonSchemas.of(document.getKey(), document.getValue()), schema,
                    document.getKey() + "; -Dgolden.rewrite=true writes the schema again");
            }
        }
    }

    private static Schema schema(String name) throws IOException {
        return Schema.of(Files.readString(published(name)));
    }

    /** Checks one document, or one on each line. */
    static void assertFits(String name, String documents) throws IOException {
        Schema schema = schema(name);
        List<JsonNode> all = JSON.readerFor(JsonNode.class).<JsonNode>readValues(documents).readAll();
        assertFalse(all.isEmpty(), name);
        for (JsonNode document : all) {
            assertEquals("schemaVersion", document.propertyNames().iterator().next());
            assertEquals(Set.of(), schema.validate(document), name);
        }
    }

    /** The lines of {@code dump} have a test of their own, and {@code recover} needs voters that fit the sample. */
    @Sampled
    @ParameterizedTest
    @MethodSource("kraftaudit.written.Samples#share")
    void samplesFit(String sample) throws Exception {
        String path = Samples.folder(sample).toString();
        for (List<String> question : Questions.all()) {
            String command = question.get(0);
            if (question.contains("json") && !Set.of("dump", "recover").contains(command)) {
                assertFits(command, Ran.onLoaded(command, "--format", "json", path).out());
            }
        }
        assertFits("voters", Ran.run("voters", "--at", "5", "--format", "json", path).out());
        assertFits("quorum", Ran.run("voters", "--table", "--format", "json", path).out());
        assertFits("describe", Ran.run("describe", "--at", "5", "--format", "json", path).out());
    }

    @Test
    void thePlanAndTheManifestOfARecoveryFit(@TempDir Path folder) throws Exception {
        for (String sample : List.of("reconfiguration", "static-3.9")) {
            String out = folder.resolve(sample).toString();
            assertFits("recover", Ran.run("recover", "--voters", "1,3", "--output", out, "--format", "json",
                Samples.folder(sample).toString()).out());
            assertFits("recovery", Files.readString(Path.of(out, "manifest.json")));
        }
    }

    @Test
    void settingsAloneFit(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("server.properties"), "process.roles=broker\nnum.io.threads=0");
        Files.writeString(folder.resolve("compose.yaml"), "services: {k: {image: 'apache/kafka:4.1.0', command: /run}}");
        assertFits("settings", Ran.run("audit", "--format", "json", folder.toString()).out());
    }

    @Test
    void outagesFit() throws Exception {
        assertFits("outages", Ran.run("changes", "--outages", "--format", "json",
            Samples.folder("night-of-trouble").toString()).out());
    }

    @Test
    void theManifestFits(@TempDir Path folder) throws Exception {
        String out = folder.resolve("out").toString();
        Ran.run("audit", "-o", out, Samples.folder("made/later-batch").toString());
        assertFits("manifest", Files.readString(Path.of(out, "manifest.json")));
        assertFits("audit", Files.readString(Path.of(out, "report.json")));
        assertFits("verify", Ran.run("verify", "--format", "json", out, Samples.folder("made/open").toString()).out());
    }

    @Test
    void capturesFit() throws Exception {
        assertFits("captures", Ran.run("audit", "--each", "--format", "json", Samples.folder("made").toString()).out());
    }

    @Test
    void theCatalogueFits() throws Exception {
        assertFits("rules", Ran.run("rules", "--format", "json").out());
    }

    /** A document that lacks a field, or has a field of another type, does not fit. */
    @Test
    void schemasRefuse() throws Exception {
        String rules = Ran.run("rules", "--format", "json").out();
        ObjectNode document = (ObjectNode) JSON.readTree(rules);
        assertTrue(schema("rules").validate(document).isEmpty());
        ((ObjectNode) document.get("rules").get(0)).remove("title");
        assertFalse(schema("rules").validate(document).isEmpty());
        ObjectNode other = (ObjectNode) JSON.readTree(rules);
        ((ObjectNode) other.get("rules").get(0)).put("severity", "GRAVE");
        assertFalse(schema("rules").validate(other).isEmpty());
        ObjectNode later = (ObjectNode) JSON.readTree(rules);
        later.put("schemaVersion", 2);
        assertFalse(schema("rules").validate(later).isEmpty());
    }
}
