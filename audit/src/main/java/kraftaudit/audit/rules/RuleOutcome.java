package kraftaudit.audit.rules;

import java.util.List;

/** A rule and its outcome. */
public record RuleOutcome(Rule rule, Outcome outcome) {
    /** Its findings; empty unless the rule is broken. */
    public List<Finding> findings() {
        return outcome instanceof Outcome.Broken broken ? broken.findings() : List.of();
    }

    /** What it could not decide; empty if nothing. */
    public String undecided() {
        if (outcome instanceof Outcome.Undecided undecided) {
            return undecided.why();
        }
        return outcome instanceof Outcome.Broken broken ? broken.undecided() : "";
    }
}
