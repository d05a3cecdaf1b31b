package kraftaudit.reader.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;

/** Jackson's mapper is the judge. */
class JsonTreesTest {
    private static final String DOCUMENT = """
        {"int": -12, "long": 3000000000, "huge": 123456789012345678901234567890, "real": 1.50, "far": 1e999, "zero": -0,
         "text": "a/b \\" \\\\ \\n \\u0001 \\u00e9 \\ud83d\\ude00", "twice": 1,
         "list": [true, false, null, [], {}, [{"in": 2e3}]], "twice": {"": ""}}""";
    private static final String SIGNS = "{}[]\",:0-.e/* \\";

    @Test
    void readsAndPrintsEveryKindOfValue() {
        for (String json : new String[] {DOCUMENT, "7", "\"text\"", "null", "[] and more", "{} {}"}) {
            assertTrue(isReadAlike(json), json);
        }
        assertTrue(JsonTrees.next(JsonTrees.parser(" ")).isMissingNode());
    }

    @Test
    void refusesWhatTheMapperRefuses() {
        Random random = new Random(1);
        int read = 0;
        for (int at = 1; at < DOCUMENT.length(); at++) {
            isReadAlike(DOCUMENT.substring(0, at));
            char sign = SIGNS.charAt(random.nextInt(SIGNS.length()));
            read += isReadAlike(DOCUMENT.substring(0, at) + sign + DOCUMENT.substring(at + 1)) ? 1 : 0;
        }
        assertTrue(read > 30 && read < DOCUMENT.length() - 30, read + " were read");
        assertThrows(JacksonException.class, () -> JsonTrees.next(JsonTrees.parser("[".repeat(100_000))));
    }

    @Test
    void onlyDefinitionsMayHaveComments() {
        String json = "// licence\n{\"a\": /* one */ 1}";
        JsonParser parser = JsonTrees.parserWithComments(new ByteArrayInputStream(json.getBytes(StandardCharsets.UTF_8)));
        assertEquals(Jackson.MAPPER.readTree("{\"a\": 1}"), JsonTrees.next(parser));
        assertThrows(JacksonException.class, () -> JsonTrees.next(JsonTrees.parser(json)));
    }

    /** False if both refuse it. */
    private static boolean isReadAlike(String json) {
        Optional<JsonNode> expected = tried(() -> Jackson.MAPPER.readTree(json));
        Optional<JsonNode> found = tried(() -> JsonTrees.next(JsonTrees.parser(json)));
        assertEquals(expected, found, json);
        assertEquals(expected.map(JsonNode::toString), found.map(JsonTrees::text), json);
        return found.isPresent();
    }

    private static Optional<JsonNode> tried(Supplier<JsonNode> reading) {
        try {
            return Optional.of(reading.get());
        } catch (JacksonException _) {
            return Optional.empty();
        }
    }
}
