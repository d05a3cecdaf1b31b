package kraftaudit.audit.print;

import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kraftaudit.reader.collect.RedactedCopy;

/** Writes the rows of a table as CSV, or as JSON with one object on each line, while the log is read. */
public final class Rows<R> {
    private static final int CHUNK = 1 << 15;

    private final Consumer<String> out;
    private final BiConsumer<R, StringBuilder> format;
    private final StringBuilder text = new StringBuilder();
    private int rows;

    private Rows(Consumer<String> out, BiConsumer<R, StringBuilder> format) {
        this.out = out;
        this.format = format;
    }

    public static <R> Rows<R> csv(Consumer<String> out, CsvForm form, Table<R> plain) {
        Table<R> table = form.isOfRedactedCopy() ? plain.with("redaction_notice", row -> RedactedCopy.IN_ROW) : plain;
        boolean quotesLists = table.quotesLists() || !form.isRaw();
        Rows<R> rows = new Rows<>(out, (row, text) ->
            Cells.line(table.columns().stream().map(column -> column.value().apply(row)).toList(), form.isRaw(), quotesLists,
                    text));
        Cells.line(table.header(), true, false, rows.text);
        return rows;
    }

    /** @param isOfRedactedCopy whether each object gets a field that says so */
    public static <R> Rows<R> json(Consumer<String> out, boolean isOfRedactedCopy) {
        return new Rows<>(out,
            (row, text) -> text.append(Json.line(isOfRedactedCopy ? new WithNotice(row, RedactedCopy.IN_ROW) : row)));
    }

    /** Adds the rows of one thing. */
    public void addAll(Stream<R> some) {
        some.forEachOrdered(row -> {
            format.accept(row, text);
            if (++rows % CHUNK == 0) {
                flush();
            }
        });
    }

    /** Writes the rows that are still buffered. */
    public void flush() {
        if (!text.isEmpty()) {
            out.accept(text.toString());
        }
        text.setLength(0);
    }
}
