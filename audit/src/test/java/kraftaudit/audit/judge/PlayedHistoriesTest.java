package kraftaudit.audit.judge;

import static kraftaudit.audit.verdict.diagnosis.Audits.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import kraftaudit.audit.cli.Ran;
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
    private static final Path OVERLAPPING = HISTORIES.resolveSibling("overlapping-histories.tar.xz");

    /** In these, a leader fails while its partitions already take no writes, or a link fails with a node. */
    @Test
    void overlappingFaultsGiveNoFalseFact() throws Exception {
        List<Path> histories = Truth.historiesIn(Captures.unpacked(OVERLAPPING));
        assertEquals(4, histories.size());
        Scoreboard board = Scorer.score(histories, Logs.SHORT);
        assertFalse(board.missed().contains(Scoreboard.Claim.NO_FALSE_FACT), () -> String.join("\n", board.misses()));
    }

    /** Controller 1 was stopped, the leader was frozen 8 s later, and broker 12 was killed 7 s after that. */
    @Test
    void theFaultThatTookTheMajorityStoppedTheQuorum() throws Exception {
        Path copies = Captures.unpacked(OVERLAPPING).resolve("4.4.0-8107/short");
        String page = Ran.run("incidents", "--details", copies.toString()).flat();
        assertHas(page, "It stopped because, at 10:53:37Z, controller 3 froze.",
            "controller 1 was stopped, which left no voter to spare.");
        assertTrue(page.indexOf("Broker 12 was killed") < page.indexOf("waited for a replica"), page);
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
