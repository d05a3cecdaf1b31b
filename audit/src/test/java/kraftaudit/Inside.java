package kraftaudit;

import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.verdict.answers.Answers;

/** What the library has worked out, beyond the values that it returns. */
public final class Inside {
    private Inside() {
    }

    public static AuditReport report(KraftAudit capture) {
        return capture.audit();
    }

    public static Answers answers(KraftAudit capture) {
        return Answers.of(capture.audit());
    }
}
