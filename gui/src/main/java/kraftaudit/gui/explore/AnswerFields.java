package kraftaudit.gui.explore;

import java.util.ArrayList;
import java.util.List;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.voters.AnswerWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.views.timeline.Figure;
import kraftaudit.replay.quorum.QuorumAnswer;

/** The answer for a moment as names and values, for a card and for the details. */
public final class AnswerFields {
    private AnswerFields() {
    }

    /** Empty while the answer is being read. */
    public static List<Figure.Field> of(MomentAnswer found) {
        List<Figure.Field> fields = new ArrayList<>();
        for (QuorumAnswer answer : found.answers()) {
            String whose = found.whose(answer).strip();
            if (!whose.isEmpty()) {
                fields.add(new Figure.Field("Log", whose));
            }
            fields.add(new Figure.Field("Committed voters", AnswerWords.withReason(answer)));
            AnswerWords.changeBriefly(answer).filter(any -> answer.asked() != QuorumAnswer.Asked.PRESENT)
                .ifPresent(sentence -> fields.add(new Figure.Field("Change", sentence)));
            if (answer.asked() == QuorumAnswer.Asked.HIGH_WATERMARK) {
                AnswerWords.highWatermark(answer).ifPresent(sentence -> fields.add(new Figure.Field("Reached", sentence)));
            } else if (answer.branch().isPresent() && answer.outside().isEmpty()) {
                fields.add(new Figure.Field("High watermark", AnswerWords.range(answer.highWatermark())));
                fields.add(new Figure.Field("Log end", Names.number(answer.highWatermark().logEnd())));
            }
        }
        if (found.answers().isEmpty() && !found.otherwise().isEmpty()) {
            fields.add(new Figure.Field("No answer", found.otherwise()));
        }
        found.undoneBy().ifPresent(event -> fields.add(new Figure.Field("Undone by", BreakWords.name(event))));
        return fields;
    }
}
