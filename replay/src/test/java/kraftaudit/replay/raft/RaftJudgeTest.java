package kraftaudit.replay.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import kraftaudit.replay.raft.Score.Logs;
import kraftaudit.replay.raft.Score.Question;
import kraftaudit.replay.raft.Score.Result;
import kraftaudit.written.Sampled;
import kraftaudit.written.Slow;
import kraftaudit.written.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A seeded sample of the campaign {@code raft}. */
class RaftJudgeTest {
    private static final int HISTORIES = 80;

    @Sampled
    @Test
    void noClaimIsFalse() throws Exception {
        Score score = RaftCampaign.judge(Sweep.seed(0), Sweep.of(HISTORIES), Kind::of);
        assertEquals(List.of(), score.cases(Result.WRONG));
        for (Logs logs : Logs.values()) {
            assertEquals(Set.of(), score.seedsWithFalseOutcome(logs), score::toString);
            int seconds = score.count(Question.VOTERS_AT_A_TIME, logs, Result.values());
            for (Question question : List.of(Question.VOTERS_AT_A_TIME, Question.RANGE_OF_THE_HIGH_WATERMARK)) {
                assertEquals(0, score.count(question, logs, Result.WRONG_AS_ASSUMED), score::toString);
            }
            // One history with a wide range is a fifth of the seconds of the quick tier, so only the slow one can judge a share.
            assertTrue(!Sweep.isThorough() || RaftCampaign.isNarrow(score, logs), score::toString);
            assertTrue(score.count(Question.VOTERS_AT_A_TIME, logs, Result.RIGHT) * 2 > seconds, score::toString);
            assertTrue(score.count(Question.OUTCOME_OF_A_CHANGE, logs, Result.RIGHT) > 0, score::toString);
        }
    }

    /**
     * The first two histories end with an open change before a stalled one. The others end within a second of a change, whose
     * leader logged that it waited, and then committed it.
     */
    @Slow
    @ParameterizedTest
    @ValueSource(longs = {300_385, 300_909, 400_052, 400_175})
    void thePresentIsRightBesideAWaitingChange(long seed) throws Exception {
        Score score = RaftCampaign.judge(seed, 1, any -> Kind.USUAL);
        for (Logs logs : Logs.values()) {
            assertEquals(Set.of(), score.seedsWithFalseOutcome(logs), score::toString);
        }
    }

    /** A follower comes back half a second before a power loss, and another freezes right after it has logged a change. */
    @Slow
    @ParameterizedTest
    @CsvSource({"2001306, MAJORITY_BEHIND", "2000618, IDLE_STALLS"})
    void aLineOfATextLogIsNotTakenForMoreThanItShows(long seed, Kind kind) throws Exception {
        assertEquals(List.of(), RaftCampaign.judge(seed, 1, any -> kind).cases(Result.WRONG));
    }

    /** Retention took the record of a change, and a follower whose clock is behind logs its commit. */
    @Slow
    @ParameterizedTest
    @ValueSource(longs = {2_000_280, 2_001_106})
    void anIntervalAllowsForTheClockOfAFollower(long seed) throws Exception {
        assertEquals(Set.of(), RaftCampaign.judge(seed, 1, any -> Kind.CLOCKS_SLIGHTLY_OFF)
            .seedsWithWrong(Logs.WHOLE, Question.INTERVAL_OF_A_CHANGE));
    }

    /**
     * The seeds stand for these cases, in turn.
     *
     * <ol>
     * <li>A follower is cut off right after it has logged a change.
     * <li>A voter gets a new disk while a change waits.
     * <li>The first checkpoint ends with records that waited for a minute.
     * <li>A change takes more than 1.5 fetch timeouts, in two histories.
     * <li>A follower's answers never arrive in time, which only a late checkpoint shows.
     * <li>A leader freezes right after a change.
     * <li>A slow follower gets seconds of records with its last fetch.
     * <li>A former leader loses its change when it downloads a snapshot.
     * <li>The only voter flushes a write together with an addition.
     * <li>An election takes long to commit, which no controller logs.
     * <li>Only one of two voters is copied, and the other has removed it.
     * <li>A checkpoint names the epoch of a change that only the next leader committed.
     * <li>A static quorum becomes dynamic and loses a voter within one term.
     * <li>Only a late checkpoint shows that the followers were stuck.
     * <li>An idle leader raises kraft.version while its majority is behind.
     * <li>A follower gets 24 s of records with its last fetch, less than three fetch timeouts before the end.
     * <li>A leader has missed a voter change, and commits its own change with the older voters.
     * </ol>
     */
    @Slow
    @ParameterizedTest
    @CsvSource({"38, CLOCKS_SLIGHTLY_OFF", "720260, BACKLOG", "721053, USUAL", "721191, WHOLE_SECONDS", "721678, IDLE_STALLS",
        "721241, BACKLOG", "722027, CLOCKS_SLIGHTLY_OFF", "722121, MAJORITY_BEHIND", "722563, LOST_CHANGES",
        "722650, IDLE_STALLS", "722778, MAJORITY_BEHIND", "723866, ONE_COPY", "723982, IDLE_STALLS", "724602, WHOLE_SECONDS",
        "723822, MAJORITY_BEHIND", "2001, LATE_RETURN", "728074, MAJORITY_BEHIND", "728976, MAJORITY_BEHIND"})
    void noBoundIsTooHighWhileACommitWaits(long seed, Kind kind) throws Exception {
        Score score = RaftCampaign.judge(seed, 1, any -> kind);
        assertEquals(List.of(), score.cases(Result.WRONG));
        assertEquals(List.of(), score.cases(Result.WRONG_AS_ASSUMED));
    }

    /**
     * A follower returns long after a burst, in two histories. One is cut off right after it has logged a change, and only its
     * own text log is there. The followers of an idle leader fall behind. Large answers are lost, and one node is copied.
     */
    @Slow
    @ParameterizedTest
    @CsvSource({"21, LATE_RETURN", "76, LATE_RETURN", "38, ONE_COPY", "105, MAJORITY_BEHIND", "53, LOST_ANSWERS"})
    void aMajorityThatFetchesNeedNotKeepUp(long seed, Kind kind) throws Exception {
        Score score = RaftCampaign.judge(seed, 1, any -> kind);
        assertEquals(List.of(), score.cases(Result.WRONG));
        assertEquals(List.of(), score.cases(Result.WRONG_AS_ASSUMED));
    }

    /** One of two voters is copied. The other one leads, and has removed it. */
    @Slow
    @Test
    void halfOfTheVotersDoNotShowThePresent() throws Exception {
        assertEquals(1, RaftCampaign.judge(2_001_304, 1, any -> Kind.IDLE_STALLS)
            .count(Question.STALE_PRESENT, Logs.WHOLE, Result.RIGHT));
    }

    @Test
    void aSeedAlwaysGivesTheSameHistory(@TempDir Path folder) throws Exception {
        RaftHistory.Played first = RaftHistory.play(3, folder.resolve("first"));
        RaftHistory.Played second = RaftHistory.play(3, folder.resolve("second"));
        assertEquals(first.story(), second.story());
        Path segment = Path.of("node1/data/__cluster_metadata-0/00000000000000000000.log");
        assertEquals(-1, Files.mismatch(first.copies().resolve(segment), second.copies().resolve(segment)));
    }

    /** The answers for one history are judged by the truth of another, in which other voters were committed. */
    @Test
    void falseAnswersAreCaught(@TempDir Path folder) throws Exception {
        RaftHistory.Played played = RaftHistory.play(0, folder.resolve("played"));
        Truth other = RaftHistory.play(3, folder.resolve("other")).truth();
        Score score = new Score();
        RaftJudge.judge(new RaftHistory.Played(0, played.scenario(), played.copies(), played.firstCopied(), played.lastCopied(),
            other, played.notes(), played.story()), score);
        assertEquals(Set.of(0L), score.seedsWithFalseOutcome(Logs.WHOLE));
        assertTrue(score.count(Question.VOTERS_AT_A_TIME, Logs.WHOLE, Result.WRONG, Result.WRONG_AS_ASSUMED) > 0);
    }
}
