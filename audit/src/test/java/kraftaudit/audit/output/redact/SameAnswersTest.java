package kraftaudit.audit.output.redact;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.reader.stored.RedactionMarks;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import kraftaudit.written.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** The copy of each packed capture gives the same typed values, and the same diagnoses. */
@Slow
class SameAnswersTest {
    /** Byte positions move, as the manual says. */
    private static final Set<String> MAY_DIFFER = Set.of("position", "length", "redactionNotice");

    @TempDir
    private Path folder;

    static Stream<String> captures() throws IOException {
        return Captures.archives().filter(Sweep.quarter(SameAnswersTest.class))
            .filter(name -> Sweep.isCampaign() || name.matches(".*/(packed/|image-|static-in-container).*"));
    }

    @ParameterizedTest
    @MethodSource("captures")
    void theCopyGivesTheSameAnswers(String name) throws IOException {
        assertSameAnswers(Captures.unpacked(Samples.all().resolveSibling(name)));
    }

    @ParameterizedTest
    @MethodSource("captures")
    void soDoesOneWhoseNamesLookLikeThoseOfSecrets(String name, @TempDir Path renamed) throws IOException {
        assertSameAnswers(Renamed.copy(Captures.unpacked(Samples.all().resolveSibling(name)), renamed.resolve("capture")));
    }

    @Test
    void aContainerThatLacksAVariableIsStillDown(@TempDir Path original) throws IOException {
        Captures.unpack(Path.of("src/test/members/static-in-container.tar.xz"), original);
        Path compose = original.resolve("compose.yaml");
        Files.writeString(compose, Files.readString(compose).replace("KAFKA_CONTROLLER_QUORUM_VOTERS: ",
            "KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS: ").replace("1@", ""));

        assertTrue(diagnoses(original).get(0).matches(".*DOWN.*N13.*"), diagnoses(original).toString());
        assertSameAnswers(original);
    }

    private void assertSameAnswers(Path original) throws IOException {
        Path copy = folder.resolve(original.getFileName());
        Run run = Run.redact(original, copy);

        assertFalse(Files.exists(copy.resolve(RedactionMarks.ORIGINAL)), run.out());
        for (String command : List.of("voters", "describe", "check", "incidents", "access")) {
            assertEquals(typedValues(command, original), typedValues(command, copy), command);
        }
        assertEquals(diagnoses(original), diagnoses(copy));
    }

    private static List<String> typedValues(String command, Path capture) throws IOException {
        Run run = Run.of(command, "--format", "json", capture);
        List<String> values = new ArrayList<>(List.of("exit code " + run.code()));
        run.json().forEach(document -> add("", document, values));
        return values;
    }

    /** A text of more than a few words is a sentence, which can have a position or a number of messages. */
    private static void add(String name, JsonNode value, List<String> values) {
        if (value.isArray()) {
            value.forEach(element -> add(name, element, values));
        } else if (value.isObject()) {
            value.properties().forEach(field -> add(field.getKey(), field.getValue(), values));
        } else if (!MAY_DIFFER.contains(name)) {
            values.add(name + "=" + (value.asString().split(" ").length > 4 ? "a sentence" : value.asString()));
        }
    }

    private static List<String> diagnoses(Path capture) throws IOException {
        List<String> diagnoses = new ArrayList<>();
        for (JsonNode document : Run.of("audit", "--format", "json", capture).json()) {
            document.path("diagnoses").forEach(one -> diagnoses.add(Stream.of("urgency", "causeKind", "rules", "nodes",
                "partitions").map(one::get).toList().toString()));
        }
        return diagnoses;
    }
}
