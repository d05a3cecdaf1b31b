package kraftaudit.audit.print;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.reader.collect.RedactedCopy;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVPrinter;
import org.apache.commons.csv.QuoteMode;

/**
 * CSV as in RFC 4180, with a header row and CRLF. Text that a spreadsheet would take for a formula gets a leading {@code '};
 * numbers never do. Control characters are escaped, as in every other format. A cell with a semicolon is quoted, because
 * LibreOffice splits there by default.
 */
public final class Cells {
    private static final CSVFormat QUOTED = CSVFormat.RFC4180.builder().setQuoteMode(QuoteMode.ALL).get();

    private final StringBuilder text = new StringBuilder();
    private final CSVPrinter printer;
    private final boolean raw;
    private final boolean hasNotice;
    private final int columns;
    private final Optional<String> capture;
    /** The column that is written again under its old name. */
    private final Optional<Integer> repeated;
    private List<Object> row = new ArrayList<>();
    private boolean quotesLists;

    /** @param raw whether formulas stay as they are, without the leading {@code '}, and lists without quotes */
    public Cells(boolean raw, List<String> header) {
        this(raw, header, Optional.empty());
    }

    /**
     * A table about one capture, to be combined with those of other captures.
     *
     * @param capture name of the capture, for a last column; if empty, there is no such column
     */
    public Cells(boolean raw, List<String> columns, Optional<String> capture) {
        this(new CsvForm(raw, false), columns, capture);
    }

    public Cells(CsvForm form, List<String> header) {
        this(form, header, Optional.empty());
    }

    public Cells(CsvForm form, List<String> columns, Optional<String> capture) {
        List<String> header = Stream.concat(columns.stream(), capture.stream().map(c -> "capture")).toList();
        this.capture = capture;
        raw = form.isRaw();
        hasNotice = form.isOfRedactedCopy();
        quotesLists = !raw;
        this.columns = header.size();
        Optional<OldNames.Renamed> renamed = OldNames.column(header).filter(column -> !header.contains(column.old()));
        this.repeated = renamed.map(column -> header.indexOf(column.name()));
        try {
            printer = new CSVPrinter(text, CSVFormat.RFC4180);
            printer.printRecord(Stream.of(header.stream(), renamed.stream().map(OldNames.Renamed::old),
                Stream.of("redaction_notice").filter(name -> hasNotice)).flatMap(names -> names).toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Quotes the cells with a semicolon even in a raw table. */
    public Cells quotingLists() {
        quotesLists = true;
        return this;
    }

    /** A cell of text. */
    public Cells text(String value) {
        boolean formula = !raw && !value.isEmpty() && "=+-@\t\r".indexOf(value.charAt(0)) >= 0;
        String shown = Escape.text(value);
        row.add(formula ? "'" + shown : shown);
        return this;
    }

    /** A cell of text, or an empty one. */
    public Cells text(Optional<String> value) {
        return text(value.orElse(""));
    }

    /** A number, exact however large. */
    public Cells number(long value) {
        row.add(Long.toString(value));
        return this;
    }

    /** A number, or an empty cell. */
    public Cells number(OptionalLong value) {
        return value.isPresent() ? number(value.getAsLong()) : empty(1);
    }

    /** A number, or an empty cell. */
    public Cells number(OptionalInt value) {
        return value.isPresent() ? number(value.getAsInt()) : empty(1);
    }

    /** A time, or an empty cell if there is none. */
    public Cells time(long timestamp) {
        row.add(Times.iso(timestamp).orElse(""));
        return this;
    }

    /** Adds {@code count} empty cells. */
    public Cells empty(int count) {
        for (int i = 0; i < count; i++) {
            row.add("");
        }
        return this;
    }

    /** Ends the row. */
    public void end() {
        capture.ifPresent(this::text);
        if (row.size() != columns) {
            throw new IllegalStateException(row.size() + " cells in a table of " + columns + " columns");
        }
        repeated.ifPresent(column -> row.add(row.get(column)));
        if (hasNotice) {
            row.add(RedactedCopy.IN_ROW);
        }
        try {
            for (int i = 0; i < row.size(); i++) {
                boolean isList = quotesLists && row.get(i).toString().contains(";");
                (isList ? QUOTED : CSVFormat.RFC4180).print(row.get(i), text, i == 0);
            }
            printer.println();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        row = new ArrayList<>();
    }

    /** Returns the rows since the last call, so that a long table can be written in parts. */
    public String take() {
        String rows = text.toString();
        text.setLength(0);
        return rows;
    }

    /** The whole table. */
    @Override
    public String toString() {
        return text.toString();
    }
}
