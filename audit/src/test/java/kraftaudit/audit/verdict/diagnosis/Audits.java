package kraftaudit.audit.verdict.diagnosis;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Captures;
import tools.jackson.databind.JsonNode;

/** Runs {@code audit} on the captures of {@code src/test/causes}, and reads its diagnoses. */
public final class Audits {
    private Audits() {
    }

    public static String input(Path root, String name) throws IOException {
        Path folder = root.resolve(name);
        if (!Files.exists(folder)) {
            Captures.unpack(Path.of("src/test/causes", name + ".tar.xz"), Files.createDirectory(folder));
        }
        return folder.toString();
    }

    public static JsonNode audit(String... paths) throws Exception {
        return Ran.run(Stream.concat(Stream.of("audit", "--format", "json"), Stream.of(paths)).toArray(String[]::new)).json();
    }

    /** Its urgency, the kind of its cause and the nodes of that. */
    private static String typed(JsonNode diagnosis) {
        return diagnosis.get("urgency").asString() + " " + diagnosis.get("causeKind").asString() + " "
            + diagnosis.get("causeNodes");
    }

    public static List<String> typedDiagnoses(JsonNode audit) {
        return audit.get("diagnoses").valueStream().map(Audits::typed).toList();
    }

    public static String first(JsonNode audit, String field) {
        return audit.get("diagnoses").get(0).get(field).asString();
    }

    /** @param inOrder the parts that a text must have, joined by {@code " > "} */
    public static void assertInOrder(String text, String inOrder, String never) {
        int from = 0;
        for (String part : inOrder.split(" > ")) {
            from = text.indexOf(part, from);
            assertTrue(from >= 0, part + " is missing or out of order in: " + text);
        }
        assertFalse(text.contains(never), text);
    }

    public static void assertHas(String text, String... parts) {
        for (String part : parts) {
            assertTrue(text.contains(part), () -> "expected \"" + part + "\" in: " + text);
        }
    }
}
