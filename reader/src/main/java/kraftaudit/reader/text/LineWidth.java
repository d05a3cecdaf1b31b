package kraftaudit.reader.text;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The width at which a terminal or a mail program has broken long lines.
 *
 * @param tab  the distance between tab stops; 1 if the program counted characters
 * @param glue what was dropped at each break: a space, or nothing
 */
record LineWidth(int columns, int tab, String glue) {
    private static final int NARROWEST = 40;
    private static final int WIDEST = 400;
    private static final int TAB = 8;

    /** Empty unless several lines go on in the next one. */
    static Optional<LineWidth> of(List<Line> sample) {
        if (sample.stream().anyMatch(line -> line.text().length() > WIDEST)) {
            return Optional.empty();
        }
        LineWidth onScreen = widest(sample, TAB);
        LineWidth inCharacters = widest(sample, 1);
        LineWidth width = inCharacters.fullLines(sample) > onScreen.fullLines(sample) ? inCharacters : onScreen;
        int widest = width.columns;
        if (widest < NARROWEST || widest > WIDEST) {
            return Optional.empty();
        }
        List<String> broken = IntStream.range(1, sample.size()).filter(i -> width.continues(sample.get(i - 1), sample.get(i)))
            .mapToObj(i -> sample.get(i - 1).text()).toList();
        if (broken.size() < 2) {
            return Optional.empty();
        }
        long nothingDropped = broken.stream().filter(line -> columns(line, width.tab) == widest || line.endsWith(" ")).count();
        return Optional.of(nothingDropped * 2 > broken.size() ? width : new LineWidth(widest, width.tab, " "));
    }

    private static LineWidth widest(List<Line> sample, int tab) {
        return new LineWidth(sample.stream().mapToInt(line -> columns(line.text(), tab)).max().orElse(0), tab, "");
    }

    private long fullLines(List<Line> sample) {
        return sample.stream().filter(line -> columns(line.text(), tab) == columns).count();
    }

    private static int columns(String line, int tab) {
        if (line.indexOf('\t') < 0) {
            return Math.min(line.length(), WIDEST + 1);
        }
        int columns = 0;
        for (int i = 0; i < line.length() && columns <= WIDEST; i++) {
            columns += line.charAt(i) == '\t' ? tab - columns % tab : 1;
        }
        return columns;
    }

    /** Whether the first word of the next line had no room, and that line begins nothing of its own. */
    private boolean continues(Line line, Line next) {
        String text = next.text();
        int word = text.indexOf(' ') < 0 ? text.length() : text.indexOf(' ');
        if (text.isEmpty() || columns(line.text(), tab) + 1 + word <= columns || Heads.loggerAtEnd(line.text()) >= 0) {
            return false;
        }
        Line unwrapped = new Line(0, Wrapped.of(text));
        boolean isOwnLine = unwrapped.text().length() < text.length() || text.contains("\t") || unwrapped.isFrame()
            || unwrapped.isException() || Heads.beginsWithTime(text, 0) || Prefix.entryInside(text) > 0
            || Layout.hasTimeAndLevel(text);
        return !isOwnLine;
    }

    /** The lines as they were before they were broken. */
    Line.Source rejoined(Line.Source pieces) {
        return new Line.Source() {
            private Line ahead;

            @Override
            public Line next() throws IOException {
                Line first = ahead == null ? pieces.next() : ahead;
                if (first == null) {
                    return null;
                }
                StringBuilder text = new StringBuilder(first.text());
                Line last = first;
                ahead = pieces.next();
                while (ahead != null && text.length() < Lines.LONGEST && continues(last, ahead)) {
                    text.append(glue).append(ahead.text());
                    last = ahead;
                    ahead = pieces.next();
                }
                return Line.raw(first.number(), text.toString());
            }
        };
    }
}
