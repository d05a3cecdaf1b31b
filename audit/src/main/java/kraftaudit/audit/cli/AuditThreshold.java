package kraftaudit.audit.cli;

import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.verdict.answers.Answers;

/** The value of {@code --fail-on} for {@code audit}: a severity of findings, or an urgency of diagnoses. */
enum AuditThreshold {
    VIOLATION, IRREGULAR, NOTE, NEVER, ACT_NOW, LOST, DOWN, AT_RISK, OVER, UNCERTAIN;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    boolean isReachedBy(AuditReport report, Supplier<Answers> answers) {
        if (compareTo(NEVER) <= 0) {
            return isReachedBy(report.worst());
        }
        return answers.get().triage().diagnoses().stream()
            .anyMatch(diagnosis -> diagnosis.urgency().compareTo(Urgency.valueOf(name())) <= 0);
    }

    /** Settings alone have no diagnoses. What is wrong with them keeps a node down, at worst. */
    boolean isReachedBy(Optional<Severity> worst) {
        AuditCommand.FailOn least = switch (this) {
            case VIOLATION, ACT_NOW, LOST -> AuditCommand.FailOn.VIOLATION;
            case IRREGULAR, DOWN, AT_RISK -> AuditCommand.FailOn.IRREGULAR;
            case NOTE, OVER, UNCERTAIN -> AuditCommand.FailOn.NOTE;
            case NEVER -> AuditCommand.FailOn.NEVER;
        };
        return worst.filter(least::failsOn).isPresent();
    }
}
