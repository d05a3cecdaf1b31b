package kraftaudit.audit.views.voters;

import java.util.ArrayList;
import java.util.List;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.voters.EffectWords;
import kraftaudit.audit.facts.voters.FateWords;
import kraftaudit.audit.facts.voters.Split;
import kraftaudit.audit.facts.words.StallWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.controllers.LostRecords;
import kraftaudit.audit.rules.controllers.MajorityWords;
import kraftaudit.audit.verdict.table.CoverageSentences;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.audit.verdict.table.QuorumWords;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.replay.quorum.changes.QuorumChange;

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
            table.parts().forEach(part -> part.voterChanges().forEach(change -> change(page, change, part)));
            page.blank();
            CoverageSentences.all(table).forEach(sentence -> page.line(0, 2, sentence));
        }
        return page;
    }

    private static void change(Page page, QuorumChange change, QuorumTable table) {
        Analysis analysis = table.cluster().analysis();
        String time = change.timestamp().isPresent() ? Times.ifKnown(change.timestamp().getAsLong()) : "time unknown";
        page.blank().line(0, 4, time + "  " + FateWords.summary(change)
            + (change.offset().isPresent() ? " (offset " + Names.number(change.offset().getAsLong()) + ")" : ""));
        List<List<String>> rows = new ArrayList<>(List.of(List.of("outcome", QuorumWords.outcome(change))));
        if (change.isLost()) {
            LostRecords.of(analysis).shortfallOf(change).ifPresent(lost -> rows.add(List.of("why",
                "it " + MajorityWords.majority(lost) + MajorityWords.neverReached(lost).map("; "::concat).orElse(""))));
        }
        table.undoing(change).ifPresent(event -> rows.add(List.of("undone", "by " + BreakWords.name(event))));
        table.stallOf(change).filter(stall -> !stall.isOngoing())
            .ifPresent(stall -> rows.add(List.of("stalled", StallWords.waited(stall) + ": " + StallWords.evidence(stall))));
        rows.add(List.of("voters", QuorumWords.voters(change)));
        rows.add(List.of("evidence", FateWords.evidence(change)));
        table.effectOf(change).ifPresent(effect -> rows.add(List.of("took effect",
            EffectWords.withEvidence(effect, change.timestamp().orElse(-1)))));
        page.table(2, rows);
    }
}
