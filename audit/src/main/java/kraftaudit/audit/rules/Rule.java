package kraftaudit.audit.rules;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import kraftaudit.audit.facts.Severity;

/**
 * A row of the catalogue.
 *
 * @param key         its name is the letter of the family and two digits; never reused for another rule
 * @param title       what is true if the rule holds, without a full stop
 * @param severity    of its findings, unless the rule chooses one for each
 * @param needs       what the capture must contain for the rule to say anything
 * @param check       the function
 */
public record Rule(RuleId key, String title, Severity severity, Set<Need> needs, Check check) {
    /** If the text about what was found begins with one of these verbs, it continues the sentence that the subject begins. */
    private static final Pattern PREDICATE = Pattern.compile("(is|are|was|were|has|have|did|could|diverges?|names?|supports?) ");

    public Rule {
        needs = needs.isEmpty() ? Set.of() : java.util.Collections.unmodifiableSet(EnumSet.copyOf(needs));
    }

    /** The id as reports spell it. */
    public String id() {
        return key.name();
    }

    public Family family() {
        return key.family();
    }

    /** The rules whose findings explain those of this rule: reports show them first. */
    public List<RuleId> explainedBy() {
        return key.meaning().causes();
    }

    /** Whether it is about the whole capture instead of one cluster. */
    public boolean onCapture() {
        return check instanceof Check.OnCapture;
    }

    /** The sentence for a finding, without a full stop. */
    public String message(Finding finding) {
        String glue = PREDICATE.matcher(finding.found()).lookingAt() ? " " : ": ";
        String head = finding.subject().isEmpty() ? finding.found() : finding.subject() + glue + finding.found();
        return finding.expected().isEmpty() ? head : head + "; expected " + finding.expected();
    }
}
