package kraftaudit.audit.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.file.Path;
import java.util.List;
import kraftaudit.audit.judge.Truth.Logs;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Four real histories: a cut of replication, a leader that loses messages, the removal of a wrong voter, and an upgrade. */
@Slow
class PlayedHistoriesTest {
    private static final Path HISTORIES = Path.of("src/test/resources/played-histories.tar.xz");

    /** In these, a leader fails while its partitions already take no writes, or a link fails with a node. */
    @Test
    void overlappingFaultsGiveNoFalseFact() throws Exception {
        List<Path> histories = Truth.historiesIn(Captures.unpacked(HISTORIES.resolveSibling("overlapping-histories.tar.xz")));
        assertEquals(3, histories.size());
        Scoreboard board = Scorer.score(histories, Logs.SHORT);
        assertFalse(board.missed().contains(Scoreboard.Claim.NO_FALSE_FACT), () -> String.join("\n", board.misses()));
    }

    @ParameterizedTest
    @EnumSource
    void theAccountMeetsEveryTarget(Logs logs) throws Exception {
        List<Path> histories = Truth.historiesIn(Captures.unpacked(HISTORIES));
        assertEquals(4, histories.size());
        Scoreboard board = Scorer.score(histories, logs);
        assertEquals(List.of(), board.missed(), () -> String.join("\n", board.misses()));
    }
}
