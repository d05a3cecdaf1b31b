package kraftaudit.audit.rules.catalogue;

import kraftaudit.audit.facts.CaptureInput;
import kraftaudit.audit.rules.Audit;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.Check;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleId;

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
        if (rule.key() != RuleId.V10) {
            return rule;
        }
        Check.OnCluster check = (input, verdict) -> VoterChangeRules.notLost(input, verdict, false);
        return new Rule(rule.key(), rule.title(), rule.severity(), rule.needs(), check);
    }
}
