package kraftaudit.audit.rules;

import java.util.List;
import java.util.Objects;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.remedy.Assessment;

/**
 * One broken rule at one place.
 *
 * @param rule     the rule that was broken
 * @param severity the severity of the rule, unless it chose another one for this finding
 * @param where    where it shows
 * @param subject  what is judged, such as {@code voter 2} or {@code metadata.version 34}
 * @param expected what the rule wants, a clause without a full stop; empty if the title says it all
 * @param found    what is there, a clause without a full stop
 * @param count    1, unless it also stands for the further findings of its rule and severity, which were not kept
 * @param assessments what its rule knew beyond the message; if there are none, the severity and the rule decide. Programs
 *                 read the result in {@code Diagnosis}
 * @param nodes    ids of the nodes that its subject names, which need not be the node whose copy shows it; often empty
 */
public record Finding(Rule rule, Severity severity, Where where, String subject, String expected, String found, long count,
                      List<Assessment> assessments, List<Integer> nodes) {
    public Finding {
        assessments = List.copyOf(assessments);
        nodes = List.copyOf(nodes);
    }

    /** Without the assessments, which can name many partitions. */
    @Override
    public int hashCode() {
        return Objects.hash(rule.id(), where, found);
    }

    public RuleId key() {
        return rule.key();
    }

    public boolean is(RuleId id) {
        return key() == id;
    }

    /** The id of the rule as reports spell it. */
    public String ruleId() {
        return rule.id();
    }

    /** The whole sentence, without a full stop. */
    public String message() {
        return rule.message(this);
    }
}
