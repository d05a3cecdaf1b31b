package kraftaudit.audit.facts.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.written.Captures;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Controllers 4 and 5 were copied on day 1 when they were only formatted, and on day 2 as voters. */
class FormattedCopyTest {
    @TempDir
    Path folder;

    @BeforeEach
    void unpack() throws Exception {
        Captures.unpack(Path.of("src/test/histories/formatted-copy-is-a-twin.tar.xz"), folder);
    }

    private List<String> diagnosedRules(String... folders) throws Exception {
        return new Views(Stream.of(folders).map(folder::resolve).toList()).json("audit").path("diagnoses").valueStream()
            .flatMap(diagnosis -> diagnosis.path("rules").valueStream()).map(rule -> rule.asString()).toList();
    }

    @Test
    void anEarlierCopyOfTheSameDiskAddsNoDiagnosis() throws Exception {
        assertEquals(diagnosedRules("day2"), diagnosedRules("day1", "day2"));
        assertEquals(diagnosedRules("day2"), diagnosedRules("day1/node4", "day2"));
    }

    @Test
    void theSameDirectoryTwiceInOneCaptureIsStillReported() throws Exception {
        Files.move(folder.resolve("day1/node4/data"), folder.resolve("day2/node4/second"));
        assertTrue(diagnosedRules("day2").contains("I07"));
        assertTrue(diagnosedRules("day1", "day2").contains("I07"));
    }
}
