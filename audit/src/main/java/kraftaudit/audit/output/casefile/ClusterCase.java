package kraftaudit.audit.output.casefile;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.facts.period.Period;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.verdict.compliance.ClusterVerdict;
import kraftaudit.audit.verdict.table.QuorumTable;

/** One cluster in the period of a case folder. */
public record ClusterCase(ClusterReport report, ClusterVerdict verdict, AccessSummary access) {
    /** @param period empty for all of the log. Its offsets must include the whole of a gap in which it begins or ends */
    public static ClusterCase of(ClusterReport report, ClusterVerdict verdict, Optional<Period> period) {
        return new ClusterCase(report, verdict, AccessSummary.of(report.analysis(), period, verdict.history()));
    }

    /** The verdicts that count for the period. */
    public static List<ClusterVerdict> counting(List<ClusterCase> clusters) {
        return ClusterVerdict.counting(clusters.stream().map(ClusterCase::verdict).toList());
    }

    public QuorumTable table() {
        return verdict.history();
    }

    public Compliance compliance() {
        return verdict.compliance();
    }
}
