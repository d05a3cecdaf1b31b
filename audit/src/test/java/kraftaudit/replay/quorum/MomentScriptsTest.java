package kraftaudit.replay.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each file in {@code src/test/moments} has a history and its answers, which were derived from the KIPs and from Kafka's rules.
 */
class MomentScriptsTest {
    private static final Path SCRIPTS = Path.of("src/test/moments");
    private static final String ANSWER = "    ";

    static Stream<String> scripts() throws IOException {
        try (Stream<Path> files = Files.list(SCRIPTS)) {
            return files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".txt")).sorted().toList()
                .stream();
        }
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void theAnswersAreThoseOfTheFile(String name, @TempDir Path folder) throws Exception {
        List<String> expected = Files.readAllLines(SCRIPTS.resolve(name));
        MomentScript script = new MomentScript(folder);
        List<String> actual = new ArrayList<>();
        for (String line : expected.stream().filter(line -> !line.startsWith(ANSWER)).toList()) {
            actual.add(line);
            if (!line.isEmpty() && !line.startsWith("#")) {
                script.run(line).lines().map(ANSWER::concat).forEach(actual::add);
            }
        }
        assertTrue(expected.stream().anyMatch(line -> line.startsWith(ANSWER)), "the file has no answer");
        assertEquals(String.join("\n", expected), String.join("\n", actual));
    }
}
