package kraftaudit.audit.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import kraftaudit.replay.raft.Kind;
import kraftaudit.replay.raft.RaftCampaign;
import kraftaudit.replay.raft.Score;
import kraftaudit.replay.raft.Score.Logs;
import kraftaudit.replay.raft.Score.Question;
import kraftaudit.replay.raft.Score.Result;
import kraftaudit.written.Sampled;
import kraftaudit.written.Slow;
import kraftaudit.written.Sweep;
import org.junit.jupiter.api.Test;

/** The histories of {@code RaftJudgeTest}, read as the product reads them, and with the verdict of {@code check}. */
class VerdictJudgeTest {
    private static final int HISTORIES = 40;

    @Sampled
    @Test
    void noPassIsFalse() throws Exception {
        Score score = RaftCampaign.judge(Sweep.seed(0), Sweep.of(HISTORIES), Kind::of, new WholeProduct());
        assertEquals(List.of(), score.cases(Result.WRONG));
    }

    /** Without their text logs, such histories look healthy once the old leader has truncated its change. */
    @Slow
    @Test
    void aLostChangeNeverPassesUnnoticed() throws Exception {
        Score score = RaftCampaign.judge(0, 20, any -> Kind.LOST_CHANGES, new WholeProduct());
        assertEquals(List.of(), score.cases(Result.WRONG));
        assertTrue(score.count(Question.LOST_CHANGE_PASSES, Logs.NONE, Result.RIGHT) >= 10, score::toString);
    }

    /** The leader goes on after its own removal, and loses a change. Retention takes the record that names it. */
    @Slow
    @Test
    void theOnlyVoterNeedNotHaveBeenTheLeader() throws Exception {
        Score score = RaftCampaign.judge(196, 1, any -> Kind.LOST_ANSWERS, new WholeProduct());
        assertEquals(List.of(), score.cases(Result.WRONG));
        assertEquals(2, score.count(Question.LOST_CHANGE_PASSES, Logs.NONE, Result.RIGHT));
    }
}
