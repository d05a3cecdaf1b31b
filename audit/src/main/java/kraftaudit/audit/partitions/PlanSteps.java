package kraftaudit.audit.partitions;

import java.util.List;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.diagnosis.DiagnosisEntry;
import kraftaudit.audit.diagnosis.Triage;
import kraftaudit.audit.report.Product;
import kraftaudit.audit.report.TriageTables;

/** The JSON of {@code plan}. Both lists are those of {@code audit}. */
public record PlanSteps(int schemaVersion, List<DiagnosisEntry> diagnoses, List<PlanStep> plan) {
    public static PlanSteps of(Triage triage) {
        return new PlanSteps(Product.SCHEMA_VERSION, TriageTables.entries(triage), triage.plan());
    }
}
