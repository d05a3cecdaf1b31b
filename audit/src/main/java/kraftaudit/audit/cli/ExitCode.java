package kraftaudit.audit.cli;

import kraftaudit.audit.AuditReport;
import kraftaudit.audit.CaptureInput;
import kraftaudit.audit.answers.Compliance;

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
        return AuditCommand.exitCode(report, AuditThreshold.IRREGULAR);
    }

    /** The exit code of {@code check} for one capture. */
    public static int of(Compliance.Result verdict, CaptureInput capture) {
        return CaptureCommand.lacksEveryLog(capture.clusters()) ? INPUT : of(verdict);
    }

    static int of(Compliance.Result verdict) {
        return verdict == Compliance.Result.PASS ? NOTHING : FINDINGS;
    }
}
