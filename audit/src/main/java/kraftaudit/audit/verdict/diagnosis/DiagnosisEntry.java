package kraftaudit.audit.verdict.diagnosis;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.analysis.Urgency;

/**
 * A diagnosis in JSON and CSV.
 *
 * @param time when it began; null if that is unknown
 */
public record DiagnosisEntry(Urgency urgency, String summary, String cause, List<String> rules, List<Integer> nodes,
                             List<String> partitions, List<String> evidence, String clusterId, Optional<String> time,
                             String causeKind, List<Integer> causeNodes) {
}
