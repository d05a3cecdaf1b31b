package kraftaudit.audit.verdict.diagnosis;

import java.util.List;
import java.util.regex.Pattern;
import kraftaudit.audit.facts.Locator;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.rules.Finding;
import kraftaudit.reader.event.Place;

/** A finding in as few words as possible. */
public final class FindingWords {
    private static final int ENOUGH = 50;
    private static final Pattern VALUE = Pattern.compile("\\S+( \\([^()]*\\))?");
    private static final Pattern FIELDS = Pattern.compile(" \\{[^{}]*=[^{}]*}");

    private FindingWords() {
    }

    /** The beginning of its message, without a full stop. */
    public static String what(Finding finding) {
        String found = clause(finding.found());
        // What was expected is needed where only a value was found.
        boolean onlyValue = VALUE.matcher(found).matches() || found.length() + finding.subject().length() <= ENOUGH;
        String expected = onlyValue ? clause(finding.expected()) : "";
        return new Finding(finding.rule(), finding.severity(), finding.where(), finding.subject(), expected, found, 1, List.of(),
            List.of()).message();
    }

    /** Up to the first semicolon and without the fields of a record: the rest adds detail. */
    private static String clause(String words) {
        int end = words.indexOf("; ");
        return FIELDS.matcher(end < 0 ? words : words.substring(0, end)).replaceAll("");
    }

    /** Its place as {@code dump} takes it, or the file; empty if there is no place. */
    public static String where(Finding finding) {
        if (finding.where().copy().isEmpty()) {
            return finding.where().place().map(Place::file).orElse("");
        }
        Locator place = Locator.of(finding.where());
        return place.isEmpty() ? place.copy() : place.text();
    }

    /** What was found, below a summary that already names the subject and the node. */
    static String found(Finding finding) {
        return IncidentWords.sentence(clause(finding.found()));
    }

    private static String clauseWithPlace(Finding finding) {
        String place = where(finding);
        return what(finding) + (place.isEmpty() || place.equals(finding.subject()) ? "" : " (" + place + ")");
    }

    /** A whole sentence with the place. Names such as {@code node1} and {@code metadata.version} keep their small letter. */
    static String sentence(Finding finding) {
        String clause = clauseWithPlace(finding);
        return clause.matches("(?s)[a-z]+[ :].*") ? IncidentWords.sentence(clause) : clause + ".";
    }
}
