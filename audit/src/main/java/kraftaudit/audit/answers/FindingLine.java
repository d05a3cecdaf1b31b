package kraftaudit.audit.answers;

import java.util.List;
import java.util.regex.Pattern;
import kraftaudit.audit.Finding;
import kraftaudit.audit.Locator;
import kraftaudit.audit.Severity;

/**
 * A finding on one line: what happened, then where.
 *
 * @param severity how severe it is
 * @param ruleId   id of the rule, which {@code explain} takes
 * @param what     the beginning of its message, without a full stop
 * @param where    the place as {@code dump} takes it, or the file; empty if there is no place
 * @param next     the command that shows more
 * @param count    number of findings that it stands for
 */
public record FindingLine(Severity severity, String ruleId, String what, String where, NextCommand next, long count) {
    private static final int ENOUGH = 50;
    private static final Pattern FIELDS = Pattern.compile(" \\{[^{}]*=[^{}]*}");

    /** Findings as lines, in their order. */
    static List<FindingLine> of(List<Finding> findings) {
        return findings.stream().map(finding -> new FindingLine(finding.severity(), finding.ruleId(), what(finding),
            where(finding), NextCommand.of(finding), finding.count())).toList();
    }

    /** What happened, in as few words as possible. */
    static String what(Finding finding) {
        String found = clause(finding.found());
        // What was expected is needed where only a value was found.
        String expected = found.length() + finding.subject().length() > ENOUGH ? "" : clause(finding.expected());
        return new Finding(finding.rule(), finding.severity(), finding.where(), finding.subject(), expected, found)
            .message();
    }

    /** Up to the first semicolon and without the fields of a record: the rest adds detail. */
    private static String clause(String words) {
        int end = words.indexOf("; ");
        return FIELDS.matcher(end < 0 ? words : words.substring(0, end)).replaceAll("");
    }

    private static String where(Finding finding) {
        if (finding.where().copy().isEmpty()) {
            return finding.where().place().map(place -> place.file()).orElse("");
        }
        Locator place = Locator.of(finding.where());
        return place.isEmpty() ? place.copy() : place.text();
    }
}
