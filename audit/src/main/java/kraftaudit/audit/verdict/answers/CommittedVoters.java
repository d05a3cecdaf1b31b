package kraftaudit.audit.verdict.answers;

import java.util.List;
import java.util.function.Function;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.voters.AnswerWords;
import kraftaudit.audit.print.English;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.QuorumHistory;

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
