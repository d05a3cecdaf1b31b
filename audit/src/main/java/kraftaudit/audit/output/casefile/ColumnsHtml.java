package kraftaudit.audit.output.casefile;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.HtmlPage;

/** The page of a case folder that explains its CSV files. */
final class ColumnsHtml {
    private ColumnsHtml() {
    }

    /** @param written the names of the folder's files */
    static String render(Set<String> written) {
        HtmlPage page = new HtmlPage().begin("The tables of this folder", "");
        page.element("h1", "The tables of this folder");
        page.element("p", "Each CSV file has a header row and opens in a spreadsheet. Times are in UTC. An empty cell is "
            + "unknown or "
            + "does not apply. Several values in one cell are separated by semicolons. Text that a spreadsheet would take for a "
            + "formula begins with an added apostrophe. If the files were a redacted copy, the last column is redaction_notice.");
        int contents = page.mark();
        for (Columns.Section table : Columns.all()) {
            if (written.contains(table.files().get(0))) {
                page.section(table.files().get(0), English.and(table.files()));
                CaseFiles.ALL.stream().filter(file -> table.files().contains(file.name()))
                    .forEach(file -> page.element("p", (table.files().size() > 1 ? file.name() + ": " : "") + file.holds()));
                page.table(Stream.concat(Stream.of(List.of("column", "meaning")), table.columns().stream()).toList(), List.of());
                page.close("section");
            }
        }
        page.contentsAt(contents);
        return page.end();
    }
}
