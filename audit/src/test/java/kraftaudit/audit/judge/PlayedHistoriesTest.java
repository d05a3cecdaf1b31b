package kraftaudit.audit.judge;

import static kraftaudit.audit.verdict.diagnosis.Audits.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import kraftaudit.audit.cli.Ran;
import kraftaudit.audit.judge.Truth.Logs;
import kraftaudit.written.Captures;
import kraftaudit.written.Slow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Four real histories: a cut of replication, a leader that loses messages, the removal of a wrong voter, and an upgrade. */
@Slow
class PlayedHistoriesTest {
    private static final Path HISTORIES = Path.of("src/test/resources/played-histories.tar.xz");
    private static final Path OVERLAPPING = HISTORIES.resolveSibling("overlapping-histories.tar.xz");
    private static final Path MISLEADING = HISTORIES.resolveSibling("misleading-histories.tar.xz");
    private static final Path AT_THE_BOUNDS = HISTORIES.resolveSibling("histories-at-the-bounds.tar.xz");

    /** In these, a leader fails while its partitions already take no writes, or a link fails with a node. */
    @Test
    void overlappingFaultsGiveNoFalseFact() throws Exception {
        List<Path> histories = Truth.historiesIn(Captures.unpacked(OVERLAPPING));
        assertEquals(6, histories.size());
        Scoreboard board = Scorer.score(histories, Logs.SHORT);
        assertFalse(board.missed().contains(Scoreboard.Claim.NO_FALSE_FACT), () -> String.join("\n", board.misses()));
    }

    /** In 9321, broker 12 is fenced in favour of one that is frozen too. In 9322, a frozen leader drops a follower on waking. */
    @ParameterizedTest
    @ValueSource(strings = {"3.9.1-9321", "3.9.1-9322"})
    void aPartitionHasNoWorkingLeaderForAsLongAsThatIsFrozen(String name) throws Exception {
        Scoreboard board = Scorer.score(List.of(Captures.unpacked(MISLEADING).resolve(name)), Logs.SHORT);
        assertEquals(List.of(), board.misses().stream().filter(miss -> miss.contains("orders-")).toList());
    }

    /** Node 3 was cut off, which only may have held up the writes, and node 2 was killed 7 s later. */
    @Test
    void aWaitCanHaveBegunWithAnEarlierFault() throws Exception {
        Scoreboard board = Scorer.score(List.of(Captures.unpacked(MISLEADING).resolve("3.9.1-9329")), Logs.SHORT);
        assertFalse(board.missed().contains(Scoreboard.Claim.NO_FALSE_FACT), () -> String.join("\n", board.misses()));
    }

    /** The link of the active controller was slow, so the healthy broker 13 was fenced. Its clients lost acknowledged writes. */
    @Test
    void aLeaderThatIsFencedThroughNoFaultOfItsOwnLosesMessagesToo() throws Exception {
        Path copies = Captures.unpacked(MISLEADING).resolve("4.4.0-9309/short");
        String page = Ran.run("incidents", "--details", copies.toString()).flat();
        assertHas(page, "lost 12 messages that had not been replicated", "00:42:18Z Broker 13 was fenced");
        assertFalse(page.contains("orderly") || page.contains("in a restart"), page);
    }

    /** Controller 2 was killed at 00:35:10, and broker 11 only at 00:35:19. Its partitions were back at 00:36:08. */
    @Test
    void theFirstScreenDatesAnOutageLikeItsPageIfTwoNodesWereKilled() throws Exception {
        assertHas(Ran.run("audit", Captures.unpacked(MISLEADING).resolve("4.4.0-9307/short").toString()).flat(),
            "00:35:19Z, broker 11 was killed", "the worst of them for 49 s");
    }

    /**
     * In the first, a leader accepted writes for a moment after it had woken up. In the second, a link became slow 13 s before
     * the fencing. In the third, two of three voters were stopped half a minute before the copy, while the other nodes ran.
     */
    @ParameterizedTest
    @ValueSource(strings = {"3.9.1-9411", "4.4.0-9429", "4.4.0-9420"})
    void theBoundsOfAFaultHoldAndItsCauseIsNamed(String name) throws Exception {
        Scoreboard board = Scorer.score(List.of(Captures.unpacked(AT_THE_BOUNDS).resolve(name)), Logs.SHORT);
        assertTrue(Collections.disjoint(board.missed(), List.of(Scoreboard.Claim.NO_FALSE_FACT, Scoreboard.Claim.CAUSES_NAMED)),
            () -> String.join("\n", board.misses()));
    }

    /** Controller 2 was stopped, controller 3 froze, and broker 11 was killed. None of them came back. */
    @Test
    void anOutageThatLastsUntilTheCopyNeedsNoTextLog() throws Exception {
        Scoreboard board = Scorer.score(List.of(Captures.unpacked(AT_THE_BOUNDS).resolve("4.4.0-9427")), Logs.NONE);
        assertEquals(List.of(), board.misses());
    }

    /** Broker 11 was dead for 49 s. It led some partitions of each topic, and the others only waited for it. */
    @Test
    void aPageSaysWhichPartOfAnOutageStoppedAllClients() throws Exception {
        assertTrue(Ran.run("incidents", Captures.unpacked(MISLEADING).resolve("4.4.0-9307/short").toString()).flat()
            .matches(".*in all, [0-9] partitions of .* had no working leader, the worst of them for 4[89] s.*"));
    }

    /** The only two brokers were cut off from each other at 00:22:23, and the writes to six partitions waited from then on. */
    @Test
    void theFirstScreenDatesACutLinkFromItsStart() throws Exception {
        assertHas(Ran.run("audit", Captures.unpacked(MISLEADING).resolve("4.4.0-9303/short").toString()).flat(),
            "00:22:23Z, brokers 11 and 12 lost contact with each other. 6 partitions");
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

    /** Controller 2 was removed, and controller 3 was frozen 7 s later. */
    @Test
    void aRemovalThatLeftTooFewVotersIsAFactor() throws Exception {
        Path copies = Captures.unpacked(OVERLAPPING).resolve("3.9.1-24103/short");
        assertHas(Ran.run("incidents", "--details", copies.toString()).flat(), "controller 2 was removed from the voters, which",
            "The leader wrote the voter change to remove controller 2");
    }

    /** Node 3 was cut off, and followed again at once when the cut ended. */
    @Test
    void aNodeThatWasNotCopiedAnswersAgainOnceItIsUnfenced() throws Exception {
        Path copies = Captures.unpacked(OVERLAPPING).resolve("3.9.1-24113/short");
        String screen = Ran.run("audit", copies.resolve("node1.tar").toString(), copies.resolve("node2.tar").toString()).flat();
        assertTrue(screen.startsWith("OVER") && !screen.contains("does not answer"), screen);
    }

    /** Every port is forwarded. The calls to node 1 failed because it had been killed. */
    @Test
    void callsToAKilledBrokerBlameNoListener() throws Exception {
        String screen =
            Ran.run("audit", Captures.unpacked(HISTORIES.resolveSibling("killed-with-logs-at-warn.tar.xz")).toString()).flat();
        assertFalse(screen.startsWith("DOWN") || screen.contains("keep failing to connect"), screen);
    }

    /** Broker 12 was cut off, and its clients could not read back what it had acknowledged with acks=1. */
    @Test
    void withoutTextLogsTheFirstScreenSaysThatMessagesMayBeLost() throws Exception {
        String screen = Ran.run("audit", Captures.unpacked(HISTORIES).resolve("3.9.1-16/none").toString()).flat();
        assertTrue(screen.startsWith("OVER"), screen);
        assertHas(screen, "UNCERTAIN Partitions orders-1, clicks-0 and clicks-2 may have lost messages that were sent with");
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
