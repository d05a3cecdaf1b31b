package kraftaudit.audit.facts.lineage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import kraftaudit.audit.PackedCaptures;
import kraftaudit.audit.cli.Ran;
import kraftaudit.written.Slow;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real clusters that are healthy again, with a random choice of their earlier copies, and sometimes without one later copy. */
class MixedCopiesTest {
    private static List<Path> nodesIn(String folder) throws IOException {
        try (Stream<Path> nodes = Files.list(Path.of(PackedCaptures.history(folder)))) {
            return nodes.sorted().toList();
        }
    }

    /** The voters were 1, 2 and 3 at the end of each history. See its truth.md. */
    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        restore-before-start/after           | restore-before-start      | before restored archived collected-before
        restore-before-start/collected-after | restore-before-start      | before restored archived
        standalone-repaired/repaired         | standalone-beside-earlier | before during collected
        wipe-recovered/recovered             | wipe-then-recovery        | before wiped collected
        """)
    void noMixNamesOtherVotersOrStopsAHealthyNode(String later, String capture, String earlier) throws Exception {
        Random random = new Random(Long.getLong("seed", 1));
        for (int mix = 0; mix < 20; mix++) {
            List<Path> copies = new ArrayList<>(nodesIn(later));
            if (random.nextBoolean()) {
                copies.remove(random.nextInt(copies.size()));
            }
            for (String stage : earlier.split(" ")) {
                int thirds = random.nextInt(4);
                nodesIn(capture + "/" + stage).stream().filter(node -> random.nextInt(3) < thirds).forEach(copies::add);
            }
            List<String> steps = UnfinishedBreaksTest.steps(Ran.run(Stream.concat(Stream.of("audit", "--format=json"),
                copies.stream().map(Path::toString)).toArray(String[]::new)));
            assertTrue(steps.stream().noneMatch(step -> step.matches("(STOP|REMOVE|FORMAT).*")), steps + " for " + copies);
            new Views(copies).voters().ifPresent(voters -> assertEquals(List.of(1, 2, 3), voters, copies::toString));
        }
    }
}
