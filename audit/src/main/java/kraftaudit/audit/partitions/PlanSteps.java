package kraftaudit.audit.partitions;

import java.util.List;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.Triage;
import kraftaudit.audit.diagnosis.DiagnosisEntry;
import kraftaudit.audit.report.Documents;
import kraftaudit.audit.report.TriageTables;

/** The JSON of {@code plan}. Both lists are those of {@code audit}. */
public record PlanSteps(int schemaVersion, List<DiagnosisEntry> diagnoses, List<PlanStep> plan) {
    public static PlanSteps of(Triage triage) {
        return new PlanSteps(Documents.SCHEMA_VERSION, TriageTables.entries(triage), triage.plan());
    }
}
