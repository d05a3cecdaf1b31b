package kraftaudit.audit.answers;

import java.util.List;
import java.util.function.Function;
import kraftaudit.audit.ClusterReport;
import kraftaudit.audit.English;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.moment.AnswerWords;
import kraftaudit.audit.moment.QuorumAnswer;
import kraftaudit.audit.moment.QuorumHistory;
import kraftaudit.replay.CaptureHistory;

/**
 * Who votes, as far as it is proven.
 *
 * @param ids node ids, ascending; empty if unknown
 */
public record CommittedVoters(List<Integer> ids, String reason) implements Answer {
    public CommittedVoters {
        ids = List.copyOf(ids);
    }

    /** The answer for a cluster. */
    public static CommittedVoters of(CaptureHistory history) {
        return inDetail(Described.withoutFindings(history));
    }

    /** The answer for the first line of a screen: one word for its certainty, and a time instead of an offset. */
    public static CommittedVoters brief(CaptureHistory history) {
        return briefly(Described.withoutFindings(history));
    }

    /** Like {@link #brief}, and takes restores and wipes into account. */
    public static CommittedVoters ofPresent(Analysis analysis) {
        return briefly(Described.withoutFindings(analysis));
    }

    static CommittedVoters briefly(ClusterReport report) {
        return worded(report, AnswerWords::reason);
    }

    static CommittedVoters inDetail(ClusterReport report) {
        return worded(report, AnswerWords::reasonInDetail);
    }

    private static CommittedVoters worded(ClusterReport report, Function<QuorumAnswer, String> reason) {
        QuorumAnswer present = QuorumHistory.of(report.analysis().quorum()).present();
        return new CommittedVoters(present.committed().lastKnown().orElse(List.of()), reason.apply(present));
    }

    @Override
    public String question() {
        return "Committed voters";
    }

    @Override
    public String answer() {
        return ids.isEmpty() ? "unknown" : English.list(ids);
    }
}
