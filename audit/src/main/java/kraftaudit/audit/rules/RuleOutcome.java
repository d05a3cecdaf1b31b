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
        return switch (outcome) {
            case Outcome.Undecided undecided -> undecided.why();
            case Outcome.Broken broken -> broken.undecided();
            case Outcome.Held _, Outcome.NotApplicable _ -> "";
        };
    }
}
