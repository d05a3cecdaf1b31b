package kraftaudit.audit.verdict.diagnosis;

import java.util.List;
import java.util.regex.Pattern;
import kraftaudit.audit.print.Bundled;
import kraftaudit.audit.rules.Rule;

/**
 * The page of a rule. It gives the words for findings that bring no assessment of their own.
 *
 * @param text its Markdown
 */
public record RulePage(String text) {
    /** A blank line, or the next step of a list. */
    private static final Pattern PARAGRAPH = Pattern.compile("\n\n|\n(?=[0-9]+\\. )");

    /** A rule without a page gets an empty text. */
    public static RulePage of(Rule rule) {
        return new RulePage(Bundled.find(RulePage.class, "/kraftaudit/audit/rules/pages/" + rule.id() + ".md").orElse(""));
    }

    /** The paragraphs or list items below a heading, each on one line. */
    public List<String> section(String heading) {
        String mark = "\n## " + heading + "\n";
        int from = text.indexOf(mark);
        if (from < 0) {
            return List.of();
        }
        int to = text.indexOf("\n## ", from + 1);
        String section = text.substring(from + mark.length(), to < 0 ? text.length() : to).strip();
        return PARAGRAPH.splitAsStream(section).map(paragraph -> paragraph.replaceAll("\\s+", " ")).toList();
    }
}
