package kraftaudit.replay.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Shows the limit of the range without text logs. In one of two runs of Kafka's Raft client, the followers get no answers for a
 * minute, and yet both runs leave the same bytes in every log directory.
 */
@Slow
class NoTraceTest {
    private static final int FIRST_MS = 15_000;
    private static final int WITHOUT_ANSWERS_MS = 60_000;

    @TempDir
    Path folder;

    @Test
    void lostAnswersLeaveTheSameBytesAsAHealthyQuorum() throws IOException {
        long seed = LongStream.range(0, 1000).filter(NoTraceTest::isPlain).findFirst().orElseThrow();
        RaftHistory.Played healthy = play(seed, "healthy", link -> { });
        RaftHistory.Played stuck = play(seed, "stuck", link -> link.loseAnswers(0));

        long end = healthy.began() + FIRST_MS + WITHOUT_ANSWERS_MS - 1;
        assertTrue(healthy.truth().highWatermarkAt(end) > stuck.truth().highWatermarkAt(end) + 100);
        Map<Path, String> files = filesOf(healthy);
        assertTrue(files.keySet().stream().anyMatch(file -> file.endsWith("quorum-state")), files.keySet()::toString);
        assertEquals(files, filesOf(stuck));
    }

    static boolean isPlain(long seed) {
        Scenario scenario = Scenario.of(RaftHistory.randomOf(seed), Kind.USUAL);
        return scenario.voters() == 3 && scenario.fetchTimeout() == 10_000 && scenario.features().isEmpty()
            && scenario.ending() == Scenario.Ending.RUNNING;
    }

    private RaftHistory.Played play(long seed, String name, Consumer<Link> fault) throws IOException {
        return RaftHistory.play(seed, Kind.USUAL, folder.resolve(name), history -> {
            history.events().runFor(FIRST_MS);
            List<Link> followers = history.controllers().stream().filter(node -> !node.leads()).map(Controller::link).toList();
            followers.forEach(fault);
            history.events().runFor(WITHOUT_ANSWERS_MS);
            followers.forEach(Link::repair);
            history.events().runFor(FIRST_MS);
        });
    }

    /** The bytes of each file other than a text log, in hexadecimal. */
    private static Map<Path, String> filesOf(RaftHistory.Played history) throws IOException {
        Map<Path, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(history.copies())) {
            for (Path file : all.filter(Files::isRegularFile).filter(file -> !file.endsWith("server.log")).toList()) {
                files.put(history.copies().relativize(file), HexFormat.of().formatHex(Files.readAllBytes(file)));
            }
        }
        return files;
    }
}
