package kraftaudit.audit.cli;

import java.util.Optional;
import java.util.function.Supplier;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.verdict.answers.Answers;

/** Exit codes of every command. */
public final class ExitCode {
    /** Nothing at or above {@code --fail-on}. */
    public static final int NOTHING = 0;
    /** Findings at or above {@code --fail-on}. */
    public static final int FINDINGS = 1;
    /** Wrong usage. */
    public static final int USAGE = 2;
    /** Input unreadable, nothing found, or the output could not be written. */
    public static final int INPUT = 3;
    /** The tool's own fault. */
    public static final int FAULT = 70;

    private ExitCode() {
    }

    /** The exit code of {@code audit} without {@code --fail-on}. */
    public static int of(AuditReport report) {
        return of(report, Optional.empty(), () -> Answers.of(report));
    }

    /**
     * The most serious reason decides: a rule that failed itself, then a capture without a readable log, then the findings.
     * Unless {@code --fail-on} was given, the code follows the headline too.
     */
    static int of(AuditReport report, Optional<AuditThreshold> failOn, Supplier<Answers> answers) {
        if (report.hasDefect()) {
            return FAULT;
        }
        if (CaptureCommand.lacksEveryLog(report.clusters().stream().map(ClusterReport::cluster).toList())) {
            return INPUT;
        }
        boolean fails = failOn.orElse(AuditThreshold.IRREGULAR).isReachedBy(report, answers)
            || failOn.isEmpty() && answers.get().triage().needsAttention();
        return fails ? FINDINGS : NOTHING;
    }

    /** The exit code of {@code check} for one capture. */
    public static int of(Compliance.Result verdict, CaptureInput capture) {
        return CaptureCommand.lacksEveryLog(capture.clusters()) ? INPUT : of(verdict);
    }

    static int of(Compliance.Result verdict) {
        return verdict == Compliance.Result.PASS ? NOTHING : FINDINGS;
    }
}
