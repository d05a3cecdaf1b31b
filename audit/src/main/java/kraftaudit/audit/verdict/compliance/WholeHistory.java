package kraftaudit.audit.verdict.compliance;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.verdict.table.AskedPeriod;
import kraftaudit.audit.verdict.table.PeriodParts;
import kraftaudit.audit.verdict.table.QuorumTable;

/** The history of a quorum across all its generations. */
public final class WholeHistory {
    private WholeHistory() {
    }

    /** @param table that of one generation, for all of its log */
    public static QuorumTable of(AuditReport report, QuorumTable table) throws IOException {
        Analysis analysis = table.cluster().analysis();
        List<QuorumTable> parts = new ArrayList<>();
        for (PeriodParts.Part part : PeriodParts.of(analysis, Optional.empty(), Optional.empty()).parts()) {
            QuorumTable own = tableOf(part.generation(), report, table);
            parts.add(own.within(AskedPeriod.of(part.of(ComplianceRequest.DEFAULT), own.cluster().cluster())));
        }
        return QuorumTable.joined(parts, analysis.lineage().breaks());
    }

    static QuorumTable tableOf(Analysis generation, AuditReport report, QuorumTable known) throws IOException {
        return generation.cluster() == known.cluster().cluster() ? known : QuorumTable.of(reportOn(generation, report).clusters()
            .stream().filter(one -> one.cluster() == generation.cluster()).findFirst().orElseThrow());
    }

    /** The given report if it is about this generation. The rules are applied to any other one once. */
    public static AuditReport reportOn(Analysis generation, AuditReport report) {
        record Applied(AuditReport report) {
        }
        if (report.clusters().stream().anyMatch(one -> one.cluster() == generation.cluster())) {
            return report;
        }
        return generation.derived(Applied.class, self -> new Applied(ComplianceCheck.applyRules(report.alone(self))))
            .report();
    }
}
