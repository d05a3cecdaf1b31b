package kraftaudit.audit.casefile;

import java.io.IOException;
import java.util.Optional;
import kraftaudit.audit.AuditReport;
import kraftaudit.audit.ClusterReport;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.answers.Period;
import kraftaudit.audit.compliance.ComplianceCheck;
import kraftaudit.audit.quorum.QuorumTable;

/**
 * One cluster in the period of a case folder.
 *
 * @param period empty for all of the log
 */
public record ClusterCase(ClusterReport report, Optional<Period> period, QuorumTable table, AccessSummary access,
    Compliance compliance) {
    /**
     * @param period its offsets must include the whole of a gap in which it begins or ends
     * @throws IOException if a file can no longer be read
     */
    public static ClusterCase of(AuditReport capture, ClusterReport report, Optional<Period> period) throws IOException {
        QuorumTable whole = QuorumTable.of(report);
        QuorumTable table = period.isPresent() ? whole.within(period.get()) : whole;
        return new ClusterCase(report, period, table, AccessSummary.of(report.analysis(), period, table),
            ComplianceCheck.of(capture, table, ComplianceRequest.DEFAULT));
    }
}
