package kraftaudit.reader.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;

/** JSON fields and CSV columns keep their content, not only their names. */
class ReleasedValuesTest {
    private static final Path RELEASED = Path.of("src/test/resources/released");
    private static final String RELEASE = "f752dd2b5";
    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    void realCapturesGiveTheReleasedValues() throws Exception {
        JsonNode released = answersOf(RELEASE);
        Set<String> missed = new TreeSet<>();
        for (Map.Entry<String, JsonNode> answer : released.properties()) {
            String line = answer.getKey();
            Set<String> corrected = corrected(RELEASE, line);
            dropCorrectedKinds(answer.getValue(), corrected);
            new KeptValues(corrected).missed(answer.getValue(), Printed.by(line))
                .forEach(difference -> missed.add(RELEASE + " | " + line + " | " + difference));
        }
        assertFalse(released.isEmpty());
        assertEquals("", String.join("\n", missed), "if the earlier value was wrong, say why in corrected-values.txt");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        {'a':1}                      | {'a':1,'b':2}                   | 0
        {'a':1}                      | {'a':'1'}                       | 1
        {'a':1}                      | {'a':null}                      | 1
        {'a':null}                   | {}                              | 1
        {'a':[1,2]}                  | {'a':[1,2,3]}                   | 1
        {'a':'two words'}            | {'a':'other words'}             | 0
        {'a':'two words'}            | {'a':''}                        | 1
        {'name':'broker 1'}          | {'name':'broker 2'}             | 1
        {'a':[{'b':1}]}              | {'a':[{'b':2},{'b':1}]}         | 0
        {'a':[{'b':1},{'b':1}]}      | {'a':[{'b':1}]}                 | 1
        {'plan':[{'b':1},{'b':2}]}   | {'plan':[{'b':3}]}              | 0
        {'plan':[{'b':1}]}           | {'plan':[{'b':null}]}           | 1
        """)
    void theComparisonAllowsOnlyGrowth(String earlier, String today, int differences) throws Exception {
        assertEquals(differences, new KeptValues(Set.of())
            .missed(JSON.readTree(earlier.replace('\'', '"')), JSON.readTree(today.replace('\'', '"'))).size());
    }

    private static void dropCorrectedKinds(JsonNode json, Set<String> corrected) {
        if (json instanceof ArrayNode rows) {
            rows.removeIf(row -> corrected.contains("kind=" + row.path("kind").asString("")));
        }
        json.forEach(child -> dropCorrectedKinds(child, corrected));
    }

    private static JsonNode answersOf(String release) throws Exception {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(RELEASED.resolve("values-" + release + ".json.gz")))) {
            return JSON.readTree(in);
        }
    }

    static Set<String> corrected(String release, String commandLine) throws Exception {
        return Files.readAllLines(RELEASED.resolve("corrected-values.txt")).stream().map(line -> line.split(" \\| "))
            .filter(cells -> cells.length == 3 && cells[0].contains(release) && cells[1].equals(commandLine))
            .flatMap(cells -> List.of(cells[2].split(" ")).stream()).collect(Collectors.toSet());
    }
}
