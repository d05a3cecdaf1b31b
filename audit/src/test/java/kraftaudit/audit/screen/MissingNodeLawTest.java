package kraftaudit.audit.screen;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.written.Captures;
import kraftaudit.written.Samples;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Leaves out each node in turn. {@code -Dsides=REGEX} chooses other packed captures, of which those with two sides count. */
@Slow
class MissingNodeLawTest {
    @TempDir(factory = ScreenRulesTest.BesideCaptures.class)
    private Path work;

    @ParameterizedTest
    @CsvSource({"two-sides, node-from-twin-cluster", "two-sides, smoke-topics-outvote-data",
        "failed-starts, controller-takes-anothers-id"})
    void withAWorkingMajority(String archive, String name) throws Exception {
        assertHolds(Captures.unpacked(Path.of("src/test/resources", archive + ".tar.xz")).resolve(name));
    }

    @Test
    void withMessagesInOnlyOneReplica() throws Exception {
        assertHolds(Reduced.of(SideChoiceTest.capture(SideChoiceTest.TWIN), work.resolve("whole"))
            .emptying("kafka2/data/this-run-./0+\\..*").folder());
    }

    static Stream<String> captures() throws IOException {
        return Captures.archives().filter(name -> name.matches(System.getProperty("sides", ".*/restore-undoes-topic\\..*")));
    }

    @ParameterizedTest
    @MethodSource("captures")
    void inOtherCaptures(String archive) throws Exception {
        Path capture = Captures.unpacked(Samples.all().resolveSibling(archive));
        if (AuditedFixtures.of(capture).stream().flatMap(screen -> screen.input().clusters().stream())
            .mapToInt(history -> history.branches().size()).sum() > 1) {
            assertEquals(List.of(), violations(capture, CaptureVariants.withoutEachNode(capture, work)));
        }
    }

    private void assertHolds(Path capture) throws Exception {
        List<Path> parts = CaptureVariants.withoutEachNode(capture, work);

        assertFalse(parts.isEmpty());
        assertEquals(List.of(), violations(capture, parts));
    }

    private static List<String> violations(Path capture, List<Path> parts) throws Exception {
        Screen whole = AuditedFixtures.of(capture).orElseThrow();
        List<String> found = new ArrayList<>();
        for (Path folder : parts) {
            Optional<Screen> part = AuditedFixtures.of(folder);
            part.stream().flatMap(screen -> new MissingNodeLaw(whole, screen).violations().stream())
                .forEach(one -> found.add(folder.getFileName() + ": " + one));
        }
        return found;
    }
}
