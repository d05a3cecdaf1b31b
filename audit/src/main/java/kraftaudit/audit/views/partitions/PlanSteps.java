package kraftaudit.audit.views.partitions;

import java.util.List;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.verdict.diagnosis.DiagnosisEntry;
import kraftaudit.audit.verdict.diagnosis.Triage;
import kraftaudit.audit.views.audit.TriageTables;

/** The JSON of {@code plan}. Both lists are those of {@code audit}. */
public record PlanSteps(int schemaVersion, List<DiagnosisEntry> diagnoses, List<PlanStep> plan) {
    public static PlanSteps of(Triage triage) {
        return new PlanSteps(Product.SCHEMA_VERSION, TriageTables.entries(triage), triage.plan());
    }
}
