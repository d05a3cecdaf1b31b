package kraftaudit.audit.raft;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kraftaudit.audit.Pipe;
import kraftaudit.audit.facts.CaptureLoader;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.raft.RaftCampaign;
import kraftaudit.replay.raft.RaftHistory;
import kraftaudit.replay.raft.RaftJudge;
import kraftaudit.replay.raft.Score;
import kraftaudit.replay.raft.Score.Logs;

/**
 * The campaign {@code raft}: {@link RaftCampaign}, which has the method, with the product's loader and with {@link VerdictJudge}.
 */
public final class WholeProduct implements RaftJudge.Subject {
    public static void main(String[] arguments) throws Exception {
        RaftCampaign.run(arguments, new WholeProduct());
    }

    @Override
    public QuorumEvidence load(Path copies, ReplayOptions options) throws Exception {
        Pipe.Settings settings = options.stopped() ? Pipe.Settings.defaults().withStoppedNodes() : Pipe.Settings.defaults();
        return CaptureLoader.load(List.of(copies), settings).analyses().getFirst().quorum();
    }

    @Override
    public void judgeMore(RaftHistory.Played history, Logs logs, Score score, List<QuorumChange> written, long present)
        throws IOException {
        new VerdictJudge(history, logs, score).judge(written, present);
    }
}
