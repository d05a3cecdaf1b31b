package kraftaudit.audit.rules.catalogue;

import java.util.Set;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.rules.Check;
import kraftaudit.audit.rules.Need;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleId;

/** Joins the function of a built-in rule with its meaning. */
final class RuleRows {
    private RuleRows() {
    }

    static Rule rule(RuleId id, String title, Severity severity, Set<Need> needs, Check.OnCluster check) {
        return new Rule(id, title, severity, needs, check);
    }

    static Rule captureRule(RuleId id, String title, Severity severity, Set<Need> needs, Check.OnCapture check) {
        return new Rule(id, title, severity, needs, check);
    }
}
