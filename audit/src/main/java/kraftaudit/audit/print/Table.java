package kraftaudit.audit.print;

import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The one definition of a table. It gives the header and the rows of the CSV, and the columns that the help, the manual and a
 * case folder list. A new column goes at the end. {@link Cells} says how a value becomes a cell.
 *
 * @param quotesLists whether a cell with a semicolon is quoted even in a raw table
 */
public record Table<R>(List<Column<R>> columns, boolean quotesLists) {
    public Table {
        columns = List.copyOf(columns);
    }

    /** @param meaning empty for a column that means the same in many tables, such as {@code offset} */
    public record Column<R>(String name, Function<R, ?> value, String meaning) {
    }

    /** A row, with what it belongs to. */
    public record Within<P, R>(P parent, R row) {
        public static <P, R> Stream<Within<P, R>> each(P parent, List<R> rows) {
            return rows.stream().map(row -> new Within<>(parent, row));
        }
    }

    /** For a row with each of these parts, or one row with empty cells if there are none. */
    public static <P> Stream<Optional<P>> orNone(List<P> parts) {
        return parts.isEmpty() ? Stream.of(Optional.empty()) : parts.stream().map(Optional::of);
    }

    public static <R> Table<R> empty() {
        return new Table<>(List.of(), false);
    }

    /** The table of a record that is also written as JSON: a column for each component, except the version of the schema. */
    public static <R extends Record> Table<R> of(Class<R> row) {
        return new Table<>(Stream.of(row.getRecordComponents()).map(Table::<R>column).toList(), false).without("schema_version");
    }

    private static <R> Column<R> column(RecordComponent component) {
        Optional<Means> means = Optional.ofNullable(component.getAnnotation(Means.class));
        String name = means.map(Means::column).filter(given -> !given.isEmpty())
            .orElseGet(() -> component.getName().replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT));
        return new Column<>(name, row -> {
            try {
                return component.getAccessor().invoke(row);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }, means.map(Means::value).orElse(""));
    }

    public Table<R> with(String name, Function<R, ?> value) {
        return with(name, value, "");
    }

    public Table<R> with(String name, Function<R, ?> value, String meaning) {
        return new Table<>(Stream.concat(columns.stream(), Stream.of(new Column<>(name, value, meaning))).toList(), quotesLists);
    }

    /** Adds the columns of a part of the row. */
    public <P> Table<R> with(Table<P> table, Function<R, P> part) {
        return withOptional(table, part.andThen(Optional::of));
    }

    /** The same for a part that a row can lack. Its cells are then empty. */
    public <P> Table<R> withOptional(Table<P> table, Function<R, Optional<P>> part) {
        return new Table<>(Stream.concat(columns.stream(), table.columns.stream().map(column ->
            new Column<R>(column.name(), row -> part.apply(row).map(column.value()), column.meaning()))).toList(), quotesLists);
    }

    /** Leaves out a component that only the JSON has. */
    public Table<R> without(String name) {
        return new Table<>(columns.stream().filter(column -> !column.name().equals(name)).toList(), quotesLists);
    }

    /** The same rows, each after the id of its cluster. */
    public Table<Within<String, R>> inCluster() {
        return Table.<Within<String, R>>empty().with("cluster_id", Within::parent).with(this, Within::row);
    }

    public Table<R> quotingLists() {
        return new Table<>(columns, true);
    }

    public List<String> header() {
        return columns.stream().map(Column::name).toList();
    }

    public String csv(CsvForm form, Stream<R> rows) {
        StringBuilder text = new StringBuilder();
        Rows<R> writer = Rows.csv(text::append, form, this);
        writer.addAll(rows);
        writer.flush();
        return text.toString();
    }
}
