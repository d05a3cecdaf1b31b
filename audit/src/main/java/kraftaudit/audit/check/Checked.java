package kraftaudit.audit.check;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.AuditReport;
import kraftaudit.audit.ClusterReport;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.answers.Compliance.Result;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.answers.Period;
import kraftaudit.audit.answers.Unread;
import kraftaudit.audit.compliance.ComplianceCheck;
import kraftaudit.audit.quorum.CoverageSentences;
import kraftaudit.audit.quorum.QuorumLine;
import kraftaudit.audit.quorum.QuorumLines;
import kraftaudit.audit.quorum.QuorumTable;
import kraftaudit.audit.quorum.QuorumWords;
import kraftaudit.audit.voters.LinesText;

/**
 * The verdict on one cluster, with the history behind it. It refers to no copy, so that many captures fit in memory.
 *
 * @param capture the name of its copies, if several captures are checked
 * @param lines   the cells of the history for people
 * @param rows    the history for programs
 * @param notes   sentences about what the history covers
 */
public record Checked(Optional<String> capture, Compliance compliance, List<List<String>> lines, List<HistoryRow> rows,
    List<String> notes) {
    public static Checked of(Compliance compliance, QuorumTable history) {
        List<QuorumLine> lines = QuorumLines.ofHistory(history);
        List<String> notes = new ArrayList<>(CoverageSentences.all(history));
        history.cluster().cluster().main().map(QuorumWords::provenUpTo).ifPresent(notes::add);
        return new Checked(Optional.empty(), compliance, LinesText.cells(lines), lines.stream().map(HistoryRow::of).toList(),
            notes);
    }

    /**
     * @param periods one for each cluster of the report, or none for all of each log
     * @throws IOException if a file can no longer be read
     */
    public static List<Checked> all(AuditReport report, List<Period> periods, ComplianceRequest request) throws IOException {
        List<Checked> all = new ArrayList<>();
        for (ClusterReport cluster : report.clusters()) {
            QuorumTable history = QuorumTable.of(cluster);
            if (!periods.isEmpty()) {
                history = history.within(AskedPeriod.of(periods.get(all.size()), request, cluster.analysis()));
            }
            all.add(of(ComplianceCheck.of(report, history, request), history));
        }
        return all.isEmpty() ? List.of(unreadable(Unread.sentence(report.findings()).orElse("no log directory"))) : all;
    }

    public static Checked unreadable(String reason) {
        return new Checked(Optional.empty(), ComplianceCheck.unreadable(reason), List.of(),
            List.of(HistoryRow.notExamined(reason)), List.of(reason));
    }

    public Checked in(String name) {
        return new Checked(Optional.of(name), compliance, lines, rows, notes);
    }

    public static Result verdictOf(List<Checked> clusters) {
        return Result.verdictOf(clusters.stream().map(cluster -> cluster.compliance().verdict()).toList());
    }
}
