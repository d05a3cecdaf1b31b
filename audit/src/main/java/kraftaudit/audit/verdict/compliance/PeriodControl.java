package kraftaudit.audit.verdict.compliance;

import java.io.IOException;
import java.util.List;
import kraftaudit.audit.verdict.table.HistoryCoverage;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumTable;

/** A control for the whole period. It passes if every stretch has evidence, and no objection reaches into it. */
interface PeriodControl {
    /** What the files have against the control, anywhere in the history. The findings of the rules are added to these. */
    List<Ruling> objections() throws IOException;

    /** What supports the control in one of the period's rows, or what is missing there. */
    Ruling judge(QuorumRow stretch, HistoryCoverage period) throws IOException;

    /** What was shown, as sentences, if the control has passed in a period. */
    String passed(QuorumTable period);

    /** Sentences about what the operator stated for this control in a period. */
    default List<String> statements(QuorumTable period) {
        return List.of();
    }
}
