package kraftaudit.audit.output.casefile;

import java.util.List;
import kraftaudit.audit.print.HtmlPage;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;

/**
 * What the first page of a case folder says about its period.
 *
 * @param rows  a header, then the stretches that are covered and those that are not
 * @param scope which parts of the report the period limits; empty if it limits nothing
 */
public record PeriodSection(String title, String summary, List<List<String>> rows, String scope) {
    public PeriodSection {
        rows = List.copyOf(rows);
    }

    /** For report.txt. */
    public String text() {
        Page page = new Page(Style.PLAIN).line(0, 2, title).line(2, 4, summary);
        rows.stream().skip(1).forEach(row -> page.line(2, 4, (row.get(0).isEmpty() ? "" : "from " + row.get(0) + " ")
            + (row.get(1).isEmpty() ? "" : "until " + row.get(1)) + (row.get(2).isEmpty() ? "" : ", offsets " + row.get(2)))
            .line(6, 6, row.get(3)));
        return (scope.isEmpty() ? page : page.line(2, 4, scope)).blank().toString();
    }

    void write(HtmlPage page) {
        page.element("p", (title + ". " + summary + " " + scope).strip());
    }
}
