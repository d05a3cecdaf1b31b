package kraftaudit.audit.answers;

import java.util.List;
import java.util.function.Function;
import kraftaudit.audit.English;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.moment.AnswerWords;
import kraftaudit.audit.moment.QuorumAnswer;
import kraftaudit.audit.moment.QuorumHistory;

/**
 * Who votes, as far as it is proven.
 *
 * @param ids node ids, ascending; empty if unknown
 */
public record CommittedVoters(List<Integer> ids, String reason) implements Answer {
    public CommittedVoters {
        ids = List.copyOf(ids);
    }

    /** The answer for the first line of a screen: one word for its certainty, and a time instead of an offset. */
    public static CommittedVoters ofPresent(Analysis analysis) {
        return worded(analysis, AnswerWords::reason);
    }

    static CommittedVoters inDetail(Analysis analysis) {
        return worded(analysis, AnswerWords::reasonInDetail);
    }

    private static CommittedVoters worded(Analysis analysis, Function<QuorumAnswer, String> reason) {
        QuorumAnswer present = QuorumHistory.of(analysis.quorum()).present();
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
