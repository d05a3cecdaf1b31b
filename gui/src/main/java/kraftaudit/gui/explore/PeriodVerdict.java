package kraftaudit.gui.explore;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.answers.ComplianceRequest;
import kraftaudit.audit.verdict.compliance.Acceptable;
import kraftaudit.audit.verdict.compliance.Decision;
import kraftaudit.audit.verdict.table.AskedPeriod;
import kraftaudit.audit.verdict.table.QuorumTable;

/**
 * What {@code check} answers to one request.
 *
 * @param period     the bounds of the request in this cluster's log
 * @param history    of the quorum in that period; empty if a file could no longer be read
 * @param acceptable all that the operator can accept
 */
public record PeriodVerdict(ComplianceRequest request, AskedPeriod period, Decision decision, Optional<QuorumTable> history,
                            List<Acceptable> acceptable) {
    /** Whether no period was chosen. */
    public boolean isOfEverything() {
        return period.equals(AskedPeriod.UNBOUNDED);
    }
}
