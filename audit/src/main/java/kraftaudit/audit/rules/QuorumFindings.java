package kraftaudit.audit.rules;

import kraftaudit.audit.Audit;
import kraftaudit.audit.AuditReport;
import kraftaudit.audit.CaptureInput;
import kraftaudit.audit.Check;
import kraftaudit.audit.Rule;
import kraftaudit.audit.meaning.RuleId;

/**
 * The same findings as {@link Rules#auditQuorum}, for a caller that makes no diagnoses from them. It does not work out why a
 * voter change was lost, which only a diagnosis shows.
 */
public final class QuorumFindings {
    private QuorumFindings() {
    }

    public static AuditReport of(CaptureInput capture) {
        return Audit.audit(Rules.ALL.stream().filter(Rules::isAboutQuorum).map(QuorumFindings::withoutCauses).toList(), capture);
    }

    private static Rule withoutCauses(Rule rule) {
        if (!RuleId.V10.is(rule.id())) {
            return rule;
        }
        Check.OnCluster check = (input, verdict) -> VoterChangeRules.notLost(input, verdict, false);
        return new Rule(rule.id(), rule.title(), rule.severity(), rule.needs(), rule.explainedBy(), check);
    }
}
