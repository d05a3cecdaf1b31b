package kraftaudit.gui.widgets;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;

/**
 * A column of a {@link RowTable}.
 *
 * @param text  of a cell
  * @param order null for the order of the texts
 * @param csv   the value of a cell for programs
 * @param words whether its cells have words, and not only a number or a time
 */
public record Column<T>(String title, Function<T, String> text, Comparator<T> order, Function<T, ?> csv, boolean words) {
    public static <T> Column<T> text(String title, Function<T, String> text) {
        return new Column<>(title, text, null, text, true);
    }

    public static <T> Column<T> number(String title, ToLongFunction<T> number) {
        return new Column<>(title, row -> Names.number(number.applyAsLong(row)), Comparator.comparingLong(number),
            number::applyAsLong, false);
    }

    /** @param time in milliseconds since 1970; negative if there is none */
    public static <T> Column<T> time(String title, ToLongFunction<T> time) {
        return new Column<>(title,  row -> time.applyAsLong(row) < 0 ? "" : Times.second(time.applyAsLong(row)),
            Comparator.comparingLong(time), row -> Times.iso(time.applyAsLong(row)), false);
    }

    public Column<T> orderedBy(Comparator<T> other) {
        return new Column<>(title, text, other, csv, words);
    }

    /** Rows in the order of this column. To sort by text, each text is made only once. */
    List<T> sorted(List<T> rows, boolean ascending) {
        if (order != null) {
            return rows.stream().sorted(ascending ? order : order.reversed()).toList();
        }
        Comparator<Map.Entry<String, T>> byText = Map.Entry.comparingByKey();
        return rows.stream().map(row -> Map.entry(text.apply(row), row)).sorted(ascending ? byText : byText.reversed())
            .map(Map.Entry::getValue).toList();
    }

    /** Its name in the header of a CSV file. */
    String csvName() {
        return title.toLowerCase(Locale.ROOT).replaceAll("[^a-z]+", " ").strip().replace(' ', '_');
    }
}
