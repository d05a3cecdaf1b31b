package kraftaudit.gui.widgets;

import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.control.TableView;
import javafx.scene.text.Font;
import javafx.scene.text.Text;

/**
 * Gives each column of a table the width of its texts. If there is not enough room, the widest columns share the rest, but none
 * gets narrower than its longest word.
 */
public final class ColumnWidths {
    /** This many rows, spread over the table, stand for all. */
    private static final int SAMPLES = 40;
    private static final double SCROLL_BAR = 16;
    /** The cells' text is this much larger than the text of the note, and has this padding. */
    private static final double LARGER = 1.06;
    private static final double PADDING = 16;
    /** A header is bold, and needs room for the arrow of its order. */
    private static final double BOLD = 1.15;
    private static final double ARROW = 4;
    private static final Pattern LINE_OF_FILE = Pattern.compile("\\S+/([^/\\s]+:[0-9]+)");

    private ColumnWidths() {
    }

    /** The text of a cell. A line of a text log is named without its folders. */
    public static String shown(String text) {
        Matcher line = LINE_OF_FILE.matcher(text);
        return line.matches() ? line.group(1) : text;
    }

    /** @param font that of the note above the table, which follows the size of text */
    static <T> void fit(TableView<T> table, List<Column<T>> columns, Font font) {
        List<T> rows = table.getItems();
        int step = Math.max(1, rows.size() / SAMPLES);
        double[] wanted = new double[columns.size()];
        double[] least = new double[columns.size()];
        for (int i = 0; i < wanted.length; i++) {
            Column<T> column = columns.get(i);
            List<String> texts = IntStream.iterate(0, row -> row < rows.size(), row -> row + step)
                .mapToObj(row -> shown(column.text().apply(rows.get(row)))).toList();
            Stream<String> words = column.words() ? texts.stream().flatMap(text -> Stream.of(text.split(" "))) : texts.stream();
            double title = width(column.title(), font) * BOLD + ARROW;
            wanted[i] = Math.max(longest(texts.stream(), font), title) + PADDING;
            least[i] = Math.max(Math.min(longest(words, font), table.getWidth() / 2), title) + PADDING;
        }
        double room = Math.max(0, table.getWidth() - SCROLL_BAR);
        double widest = widest(least, wanted, room);
        for (int i = 0; i < wanted.length; i++) {
            double width = Math.max(least[i], i == wanted.length - 1 ? room : Math.min(wanted[i], widest));
            table.getColumns().get(i).setPrefWidth(Math.floor(width));
            room -= width;
        }
    }

    private static double longest(Stream<String> texts, Font font) {
        return texts.distinct().sorted(Comparator.comparingInt(String::length).reversed()).limit(3)
            .mapToDouble(text -> width(text, font)).max().orElse(0);
    }

    /** The greatest width with which all columns fit. */
    private static double widest(double[] least, double[] wanted, double room) {
        double fits = 0;
        double tooWide = room;
        while (tooWide - fits > 1) {
            double middle = (fits + tooWide) / 2;
            double sum = IntStream.range(0, least.length).mapToDouble(i -> Math.max(least[i], Math.min(wanted[i], middle))).sum();
            if (sum <= room) {
                fits = middle;
            } else {
                tooWide = middle;
            }
        }
        return fits;
    }

    private static double width(String words, Font font) {
        Text text = new Text(words);
        text.setFont(font);
        return text.getLayoutBounds().getWidth() * LARGER;
    }
}
