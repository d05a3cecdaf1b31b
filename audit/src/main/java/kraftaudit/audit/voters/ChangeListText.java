package kraftaudit.audit.voters;

import java.util.ArrayList;
import java.util.List;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.answers.Reconfiguration;
import kraftaudit.audit.answers.When;
import kraftaudit.audit.controllers.LostRecords;
import kraftaudit.audit.controllers.MajorityWords;
import kraftaudit.audit.lineage.BreakWords;
import kraftaudit.audit.moment.EffectWords;
import kraftaudit.audit.quorum.CoverageSentences;
import kraftaudit.audit.quorum.QuorumTable;
import kraftaudit.audit.quorum.QuorumWords;
import kraftaudit.audit.quorum.Split;
import kraftaudit.audit.report.Page;
import kraftaudit.audit.report.Style;
import kraftaudit.audit.report.Words;
import kraftaudit.audit.stalls.StallWords;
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
            Split.sentences(table.cluster().analysis()).forEach(sentence -> page.line(Page.Mark.BAD, sentence, 0, 2, ""));
            table.breaks().stream().filter(event -> event.kind().isSuccession())
                .forEach(event -> page.line(Page.Mark.BAD, BreakWords.sentence(event), 0, 2, ""));
            page.line(0, 2, QuorumWords.outcomes(table));
            table.parts().forEach(part -> part.changes().forEach(change -> change(page, change, part)));
            page.blank();
            CoverageSentences.all(table).forEach(sentence -> page.line(0, 2, sentence));
        }
        return page;
    }

    private static void change(Page page, Reconfiguration change, QuorumTable table) {
        Analysis analysis = table.cluster().analysis();
        String time = change.timestamp().isPresent() ? When.text(change.timestamp().getAsLong()) : "time unknown";
        page.blank().line(0, 4, time + "  " + change.summary()
            + (change.offset().isPresent() ? " (offset " + Names.number(change.offset().getAsLong()) + ")" : ""));
        List<List<String>> rows = new ArrayList<>(List.of(List.of("outcome", QuorumWords.outcome(change))));
        if (change.outcome() == Reconfiguration.Outcome.LOST) {
            LostRecords.of(analysis).shortfallOf(change).ifPresent(lost -> rows.add(List.of("why",
                "it " + MajorityWords.majority(lost) + MajorityWords.neverReached(lost).map("; "::concat).orElse(""))));
        }
        table.undoing(change).ifPresent(event -> rows.add(List.of("undone", "by " + BreakWords.name(event))));
        table.stallOf(change).filter(stall -> !stall.isOngoing())
            .ifPresent(stall -> rows.add(List.of("stalled", StallWords.waited(stall) + ": " + StallWords.evidence(stall))));
        rows.add(List.of("voters", QuorumWords.voters(change)));
        rows.add(List.of("evidence", change.evidence()));
        table.effectOf(change).ifPresent(effect -> rows.add(List.of("took effect",
            EffectWords.withEvidence(effect, change.timestamp().orElse(-1)))));
        page.table(2, rows);
    }
}
