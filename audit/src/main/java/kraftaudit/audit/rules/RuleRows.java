package kraftaudit.audit.rules;

import java.util.Set;
import kraftaudit.audit.Check;
import kraftaudit.audit.Need;
import kraftaudit.audit.Rule;
import kraftaudit.audit.Severity;
import kraftaudit.audit.meaning.RuleId;

/** Joins the function of a built-in rule with its meaning. */
final class RuleRows {
    private RuleRows() {
    }

    static Rule rule(RuleId id, String title, Severity severity, Set<Need> needs, Check check) {
        return new Rule(id.name(), title, severity, needs, id.explainedBy(), check);
    }
}
