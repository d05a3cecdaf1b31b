package kraftaudit.audit.cli.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;

/**
 * What a command prints besides text. Its help, {@code schema} and the tests take everything about the formats from here.
 *
 * @param columns   of its CSV: the contract, version 1. Empty if it has no CSV
 * @param documents the records that its JSON is written from, by the name of their schema. A class that is not a record writes
 *                  its JSON by hand, and then the schema is written by hand too
 * @param others    what the help says about its other formats, a paragraph for each
 */
public record Formats(List<String> columns, Map<String, Class<?>> documents, List<String> others) {
    /** A command that prints more than text. */
    public interface Has {
        Formats formats();
    }

    public Formats(List<String> columns, Map<String, Class<?>> documents) {
        this(columns, documents, List.of());
    }

    /** Lines for the help of the command with this name. */
    public List<String> help(String command) {
        List<String> paragraphs = new ArrayList<>();
        if (!columns().isEmpty()) {
            paragraphs.add("CSV, version 1: RFC 4180 in UTF-8 with a header row and CRLF; times in ISO 8601, UTC; columns "
                + "can be added, so read them by name. Text that begins with = + - @, tab or CR gets a leading ', numbers never; "
                + "--csv-raw turns that off.");
            paragraphs.add("Its columns: " + String.join(", ", columns()));
        }
        paragraphs.add("JSON: numbers beyond 2^53 are strings, unknown values are null; `kraft-audit schema " + command
            + "` prints its JSON Schema.");
        paragraphs.addAll(others());
        Page page = new Page(new Style(false, Style.WIDTH - 1));
        paragraphs.forEach(paragraph -> page.line(2, 4, paragraph));
        // picocli would take a percent sign for the start of a format specifier.
        return page.toString().replace("%", "%%").lines().toList();
    }
}
