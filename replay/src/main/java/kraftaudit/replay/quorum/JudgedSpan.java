package kraftaudit.replay.quorum;

import java.util.List;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.quorum.changes.QuorumChange.Outcome;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.watermark.ChangeVerdict;
import kraftaudit.replay.quorum.watermark.Watermarks;

/**
 * A span of voters, with what became of the record with which it begins.
 *
 * @param nodesAreOpen whether the files leave open that these nodes ever were the committed voters
 */
public record JudgedSpan(VoterSpan span, Outcome outcome, boolean nodesAreOpen) {
    /** The voters as the records of a branch set them, from its fork on. */
    public static List<JudgedSpan> written(QuorumEvidence quorum, Branch branch) {
        return judged(branch.spans(), Watermarks.of(quorum, branch));
    }

    /** The voters at each high watermark of a branch. Each side of a split has them from the beginning of its log. */
    public static List<JudgedSpan> byHighWatermark(QuorumEvidence quorum, Branch branch) {
        Watermarks watermarks = Watermarks.of(quorum, branch);
        CaptureHistory cluster = quorum.cluster();
        return judged(QuorumHistory.isSideOfSplit(cluster, branch) ? cluster.spansOf(branch) : watermarks.table().spans(),
            watermarks);
    }

    private static List<JudgedSpan> judged(List<VoterSpan> spans, Watermarks watermarks) {
        return spans.stream().map(span -> new JudgedSpan(span, outcome(watermarks.verdicts().of(span)),
            watermarks.evenIfLost(span.to()).filter(answer -> !answer.nodesAreKnown()).isPresent())).toList();
    }

    private static Outcome outcome(ChangeVerdict verdict) {
        return switch (verdict.state()) {
            case COMMITTED -> Outcome.COMMITTED;
            case STALLED -> Outcome.STALLED;
            case OPEN -> Outcome.UNDECIDED;
            case LOST -> Outcome.LOST;
        };
    }
}
