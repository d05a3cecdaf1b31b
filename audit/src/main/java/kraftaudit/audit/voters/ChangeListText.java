package kraftaudit.audit.voters;

import java.util.List;
import kraftaudit.audit.answers.Reconfiguration;
import kraftaudit.audit.answers.When;
import kraftaudit.audit.quorum.CoverageSentences;
import kraftaudit.audit.quorum.QuorumTable;
import kraftaudit.audit.quorum.QuorumWords;
import kraftaudit.audit.quorum.Split;
import kraftaudit.audit.report.Page;
import kraftaudit.audit.report.Style;
import kraftaudit.audit.report.Words;
import kraftaudit.audit.words.Names;

/** The text of {@code voters --changes}. */
public final class ChangeListText {
    private ChangeListText() {
    }

    public static Page of(List<QuorumTable> tables, Style style) {
        Page page = new Page(style);
        for (QuorumTable table : tables) {
            if (table != tables.get(0)) {
                page.blank();
            }
            if (tables.size() > 1) {
                page.line(0, 2, Words.cluster(table.cluster().cluster()));
            }
            Split.all(table.cluster().cluster()).forEach(split -> page.line(Page.Mark.BAD, split.sentence(), 0, 2, ""));
            page.line(0, 2, QuorumWords.outcomes(table.changes()));
            table.changes().forEach(change -> change(page, change));
            page.blank();
            CoverageSentences.all(table).forEach(sentence -> page.line(0, 2, sentence));
        }
        return page;
    }

    private static void change(Page page, Reconfiguration change) {
        String time = change.timestamp().isPresent() ? When.text(change.timestamp().getAsLong()) : "time unknown";
        page.blank().line(0, 4, time + "  " + change.summary()
            + (change.offset().isPresent() ? " (offset " + Names.number(change.offset().getAsLong()) + ")" : ""));
        page.table(2, List.of(List.of("outcome", QuorumWords.outcome(change)), List.of("voters", QuorumWords.voters(change)),
            List.of("evidence", change.evidence())));
    }
}
