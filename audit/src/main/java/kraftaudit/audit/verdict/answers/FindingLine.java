package kraftaudit.audit.verdict.answers;

import java.util.List;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.verdict.diagnosis.FindingWords;

/**
 * A finding on one line: what happened, then where.
 *
 * @param severity how severe it is
 * @param ruleId   id of the rule, which {@code explain} takes
 * @param what     the beginning of its message, without a full stop
 * @param where    the place as {@code dump} takes it, or the file; empty if there is no place
 * @param count    number of findings that it stands for
 */
public record FindingLine(Severity severity, String ruleId, String what, String where, long count) {
    /** Findings as lines, in their order. */
    static List<FindingLine> of(List<Finding> findings) {
        return findings.stream().map(finding -> new FindingLine(finding.severity(), finding.ruleId(), FindingWords.what(finding),
            FindingWords.where(finding), finding.count())).toList();
    }
}
