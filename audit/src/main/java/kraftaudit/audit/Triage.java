package kraftaudit.audit;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.analysis.Urgency;

/**
 * What is wrong with a capture, and what to do about it.
 *
 * @param diagnoses the most urgent first
 * @param certain   those that hold whether the cluster is running or has crashed
 * @param plan      in the order in which to do it
 * @param examined  every source of evidence for every cluster
 * @param script    the shell script that the steps refer to; empty if none does
 */
public record Triage(List<Diagnosis> diagnoses, List<Diagnosis> certain, List<PlanStep> plan, List<Examined> examined,
                     Optional<String> script) {
    /** That of the first diagnosis. */
    public Optional<Urgency> urgency() {
        return diagnoses.stream().findFirst().map(Diagnosis::urgency);
    }
}
