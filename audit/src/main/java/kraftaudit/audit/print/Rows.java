package kraftaudit.audit.print;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kraftaudit.reader.collect.RedactedCopy;

/**
 * Writes the rows of {@code state} and {@code changes} as CSV, or as JSON with one object on each line, while the log is read.
 */
public final class Rows {
    private static final int CHUNK = 1 << 15;

    private final Consumer<String> out;
    private final Cells csv;
    private final StringBuilder json = new StringBuilder();
    private final boolean isOfRedactedCopy;
    private int rows;

    private Rows(Consumer<String> out, Cells csv, boolean isOfRedactedCopy) {
        this.isOfRedactedCopy = isOfRedactedCopy;
        this.out = out;
        this.csv = csv;
    }

    public static Rows csv(Consumer<String> out, CsvForm form, List<String> header) {
        return new Rows(out, new Cells(form, header), form.isOfRedactedCopy());
    }

    /** @param isOfRedactedCopy whether each object gets a field that says so */
    public static Rows json(Consumer<String> out, boolean isOfRedactedCopy) {
        return new Rows(out, null, isOfRedactedCopy);
    }

    /** Adds the rows of one thing. */
    public void addAll(Stream<? extends Row> some) {
        some.forEach(this::add);
    }

    private void add(Row row) {
        if (csv == null) {
            json.append(Json.line(isOfRedactedCopy ? new WithNotice(row, RedactedCopy.IN_ROW) : row));
        } else {
            row.write(csv);
        }
        if (++rows % CHUNK == 0) {
            flush();
        }
    }

    /** Writes the rows that are still buffered. */
    public void flush() {
        String text = csv == null ? json.toString() : csv.take();
        if (!text.isEmpty()) {
            out.accept(text);
        }
        json.setLength(0);
    }

    /** A row in both formats: its record components are the fields of the JSON. */
    public interface Row {
        /** Adds the row to a table. */
        void write(Cells cells);
    }
}
