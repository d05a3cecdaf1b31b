package kraftaudit.audit.print;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Text that is wrapped to the width of its style, between words if possible. */
public final class Page {
    private final StringBuilder text = new StringBuilder();
    private final Style style;

    /** An empty page. */
    public Page(Style style) {
        this.style = style;
    }

    /** The width in columns. */
    public int width() {
        return style.width();
    }

    /** Colours for single words. They only repeat what the word says. */
    public enum Mark {
        BAD("31;1"), ODD("33;1"), GOOD("32;1"), HEAD("1"), NONE("");

        private final String code;

        Mark(String code) {
            this.code = code;
        }
    }

    /** An empty line. */
    public Page blank() {
        text.append('\n');
        return this;
    }

    /** A line that is neither escaped nor wrapped; spaces at its end are cut. */
    public Page raw(String line) {
        text.append(line.stripTrailing()).append('\n');
        return this;
    }

    /** A command to copy, so it is never wrapped. */
    public Page command(int indent, String command) {
        return raw(" ".repeat(indent) + Escape.text(command));
    }

    /** A line that begins with a marked word. It has to fit, and keeps its spaces. */
    public Page marked(Mark mark, String first, int indent, String words) {
        text.append(" ".repeat(indent)).append(marked(mark, Escape.text(first))).append(Escape.text(words).stripTrailing())
            .append('\n');
        return this;
    }

    /** A heading. */
    public Page heading(String words) {
        blank();
        text.append(marked(Mark.HEAD, Escape.text(words))).append('\n');
        return this;
    }

    /** A paragraph; the lines after the first are indented by {@code hanging}. */
    public Page line(int indent, int hanging, String words) {
        return line(Mark.NONE, "", indent, hanging, words);
    }

    /** A paragraph that begins with a marked word. */
    public Page line(Mark mark, String first, int indent, int hanging, String words) {
        String escaped = Escape.text(first + words);
        List<String> lines = wrap(escaped, style.width() - indent, style.width() - hanging);
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            String shown = i == 0 && !first.isEmpty() && line.startsWith(first)
                ? marked(mark, first) + line.substring(first.length()) : line;
            text.append(" ".repeat(i == 0 ? indent : hanging)).append(shown).append('\n');
        }
        return this;
    }

    /**
     * Rows in columns, two spaces apart. Long text wraps in the last column.
     *
     * @param rows of equal length; the first may be a header
     */
    public Page table(int indent, List<List<String>> rows) {
        if (rows.isEmpty()) {
            return this;
        }
        List<List<String>> escaped = rows.stream().map(row -> row.stream().map(Escape::text).toList()).toList();
        int[] width = widths(escaped);
        int columns = width.length;
        int last = indent + Arrays.stream(width).limit(columns - 1L).map(w -> w + 2).sum();
        // If the other columns leave no room for the last one, its cells go below the row.
        int from = last > style.width() - 20 ? indent + 4 : last;
        for (List<String> row : escaped) {
            StringBuilder head = new StringBuilder(" ".repeat(indent));
            for (int i = 0; i < columns - 1; i++) {
                head.append(row.get(i)).append(" ".repeat(width[i] - columns(row.get(i)) + 2));
            }
            append(head, row.get(columns - 1), last, from);
        }
        return this;
    }

    /**
     * Rows in columns as in Kafka's own tools: without indent, and closer together if they would not fit otherwise. If that is
     * still too wide, the same as {@link #table}.
     */
    public Page compact(List<List<String>> rows) {
        List<List<String>> escaped = rows.stream().map(row -> row.stream().map(Escape::text).toList()).toList();
        int[] width = widths(escaped);
        int narrow = Arrays.stream(width).sum() + width.length - 1;
        if (narrow > style.width()) {
            return table(0, rows);
        }
        int gap = narrow + width.length - 1 <= style.width() ? 2 : 1;
        for (List<String> row : escaped) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < width.length; i++) {
                line.append(row.get(i)).append(" ".repeat(width[i] - columns(row.get(i)) + gap));
            }
            text.append(line.toString().stripTrailing()).append('\n');
        }
        return this;
    }

    private static int[] widths(List<List<String>> rows) {
        return IntStream.range(0, rows.isEmpty() ? 0 : rows.get(0).size())
            .map(i -> rows.stream().mapToInt(row -> columns(row.get(i))).max().orElseThrow()).toArray();
    }

    private void append(StringBuilder head, String cell, int last, int from) {
        List<String> lines = wrap(cell, style.width() - from, style.width() - from);
        if (from != last) {
            String aligned = head.toString().stripTrailing();
            if (columns(aligned) <= style.width() && !aligned.isEmpty()) {
                text.append(aligned).append('\n');
            } else {
                wrap(aligned.strip(), style.width() - from + 4, style.width() - from)
                    .forEach(l -> text.append(" ".repeat(from - 4)).append(l).append('\n'));
            }
            lines.stream().filter(l -> !l.isEmpty()).forEach(l -> text.append(" ".repeat(from)).append(l).append('\n'));
            return;
        }
        text.append((head + lines.get(0)).stripTrailing()).append('\n');
        lines.stream().skip(1).forEach(l -> text.append(" ".repeat(from)).append(l).append('\n'));
    }

    private static int columns(CharSequence cell) {
        return Character.codePointCount(cell, 0, cell.length());
    }

    public static List<String> wrap(String words, int first, int others) {
        if (words.length() <= first && !words.startsWith(" ")) {
            return List.of(words.stripTrailing());
        }
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder();
        for (String word : words.split(" ", -1)) {
            String rest = word;
            int room = lines.isEmpty() ? first : others;
            if (line.length() > 0 && columns(line) + 1 + columns(rest) > room) {
                lines.add(line.toString().stripTrailing());
                line.setLength(0);
                room = others;
            } else if (line.length() > 0) {
                line.append(' ');
            }
            while (columns(rest) > room - columns(line) && columns(rest) > room) {
                int cut = rest.offsetByCodePoints(0, room);
                lines.add(rest.substring(0, cut));
                rest = rest.substring(cut);
                room = others;
            }
            line.append(rest);
        }
        lines.add(line.toString().stripTrailing());
        return lines;
    }

    private String marked(Mark mark, String words) {
        return style.colour() && mark != Mark.NONE ? "\u001b[" + mark.code + "m" + words + "\u001b[0m" : words;
    }

    /** The text so far. */
    @Override
    public String toString() {
        return text.toString();
    }
}
