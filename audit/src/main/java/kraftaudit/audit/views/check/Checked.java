package kraftaudit.audit.views.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.answers.Compliance.Result;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.Unread;
import kraftaudit.audit.verdict.compliance.ClusterVerdict;
import kraftaudit.audit.verdict.compliance.Decision;
import kraftaudit.audit.verdict.compliance.LostChanges;
import kraftaudit.audit.verdict.table.CoverageSentences;
import kraftaudit.audit.verdict.table.QuorumLine;
import kraftaudit.audit.verdict.table.QuorumWords;
import kraftaudit.audit.views.voters.LinesText;
import kraftaudit.reader.collect.RedactedCopy;

/**
 * The verdict on one cluster, with the history behind it. It refers to no copy, so that many captures fit in memory.
 *
 * @param capture the name of its copies, if several captures are checked
 * @param lines   the cells of the history for people
 * @param rows    the history for programs
 * @param notes   sentences about what the history covers
 * @param lostIds the changes that can be accepted
 * @param isOfRedactedCopy whether its copies were written by {@code redact}
 */
public record Checked(Optional<String> capture, Decision decision, List<List<String>> lines, List<HistoryRow> rows,
    List<String> notes, List<String> lostIds, boolean isOfRedactedCopy) {
    public static Checked of(ClusterVerdict verdict) {
        List<QuorumLine> lines = verdict.lines();
        List<String> notes = new ArrayList<>(CoverageSentences.all(verdict.history()));
        verdict.history().cluster().cluster().main().map(QuorumWords::provenUpTo).ifPresent(notes::add);
        notes.addAll(verdict.compliance().notes());
        return new Checked(Optional.empty(), verdict.decision(), LinesText.cells(lines),
            lines.stream().flatMap(line -> HistoryRow.of(line, verdict).stream()).toList(), notes.stream().distinct().toList(),
            verdict.lostIds(),
            verdict.history().cluster().cluster().copies().stream().anyMatch(copy -> RedactedCopy.is(copy.scan().directory())));
    }

    /** Never empty: a report without a cluster is INCOMPLETE. */
    public static List<Checked> all(AuditReport report, List<ClusterVerdict> verdicts) {
        return verdicts.isEmpty() ? List.of(unreadable(Unread.sentence(report.findings()).orElse("no log directory")))
            : ClusterVerdict.counting(verdicts).stream().map(Checked::of).toList();
    }

    public static Checked unreadable(String reason) {
        return unreadable(reason, Decision.COPY_AGAIN);
    }

    public static Checked unreadable(String reason, String advice) {
        return new Checked(Optional.empty(), Decision.unreadable(reason, advice), List.of(),
            List.of(HistoryRow.notExamined(reason)), List.of(reason), List.of(), false);
    }

    public Checked in(String name) {
        return new Checked(Optional.of(name), decision, lines, rows, notes, lostIds, isOfRedactedCopy);
    }

    public Compliance compliance() {
        return decision.compliance();
    }

    public static Result verdictOf(List<Checked> clusters) {
        return Result.verdictOf(clusters.stream().map(cluster -> cluster.compliance().verdict()).toList());
    }

    /** An error message if the request accepts a change that none of the clusters has lost. */
    public static Optional<String> unknownId(ComplianceRequest request, List<Checked> clusters) {
        return LostChanges.unknownId(request, clusters.stream().flatMap(cluster -> cluster.lostIds.stream()));
    }
}
