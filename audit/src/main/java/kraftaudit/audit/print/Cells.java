package kraftaudit.audit.print;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.QuoteMode;

/**
 * CSV as in RFC 4180, with CRLF. Text that a spreadsheet would take for a formula gets a leading {@code '}; numbers never do.
 * Control characters are escaped, as in every other format. An empty optional value is an empty cell, a constant has its name,
 * and a list is joined with semicolons. A cell with a semicolon is quoted, because LibreOffice splits there by default.
 */
public final class Cells {
    private static final CSVFormat QUOTED = CSVFormat.RFC4180.builder().setQuoteMode(QuoteMode.ALL).get();

    private Cells() {
    }

    /** @param raw whether formulas stay as they are, without the leading {@code '} */
    static void line(List<?> values, boolean raw, boolean quotesLists, StringBuilder out) {
        try {
            for (int i = 0; i < values.size(); i++) {
                String cell = cell(values.get(i), raw);
                (quotesLists && cell.contains(";") ? QUOTED : CSVFormat.RFC4180).print(cell, out, i == 0);
            }
            CSVFormat.RFC4180.println(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The first cell of a row, for a table that is too long to be written cell by cell. */
    public static String first(String text, boolean raw) {
        StringBuilder line = new StringBuilder();
        line(List.of(text), raw, !raw, line);
        return line.toString().stripTrailing();
    }

    private static String cell(Object value, boolean raw) {
        if (value instanceof Optional<?> optional) {
            return optional.isPresent() ? cell(optional.get(), raw) : "";
        } else if (value instanceof OptionalLong number) {
            return number.isPresent() ? Long.toString(number.getAsLong()) : "";
        } else if (value instanceof OptionalInt number) {
            return number.isPresent() ? Integer.toString(number.getAsInt()) : "";
        } else if (value instanceof Number) {
            return value.toString();
        }
        String text = text(value);
        boolean formula = !raw && !text.isEmpty() && "=+-@\t\r".indexOf(text.charAt(0)) >= 0;
        return (formula ? "'" : "") + Escape.text(text);
    }

    private static String text(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(Cells::text).collect(Collectors.joining(";"));
        }
        return value instanceof Enum<?> constant ? constant.name() : value.toString();
    }
}
