package kraftaudit.reader.text;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;

/** The lines in one field of the records that a log system has exported. A record can hold one line or a whole entry. */
abstract class Records implements Line.Source {
    /** The names under which log systems say who wrote a line. */
    private static final Pattern WRITER =
        Pattern.compile("(?i)(.*[._@])?(host|pod|container|instance|log_?stream)([._]?name)?");

    private final Deque<Line> waiting = new ArrayDeque<>();

    /** Reads on, and passes what it finds to {@link #add}. False at the end. */
    abstract boolean advance() throws IOException;

    @Override
    public final Line next() throws IOException {
        while (waiting.isEmpty()) {
            if (!advance()) {
                return null;
            }
        }
        return waiting.remove();
    }

    /** @param step 1 if each line of the text is a line of the file, and 0 if its line breaks are escaped there */
    final void add(long number, int step, String writer, String text) {
        Writer named = writer.isEmpty() ? Writer.PLAIN : new Writer("", writer, 0);
        long next = number;
        for (String line : unwrapped(text).lines().toList()) {
            waiting.add(new Line(next, new Wrapped(named, Stamp.NONE, line, false)));
            next += step;
        }
    }

    /** A shipper may have passed on the JSON of Docker or journald without parsing it. */
    private static String unwrapped(String value) {
        return Wrapped.withoutColours(value.startsWith("{") ? Wrapped.of(value).text() : value);
    }

    static boolean namesWriter(String field) {
        return WRITER.matcher(field).matches();
    }

    static boolean beginsEntry(String value) {
        Head head = Heads.parse(unwrapped(value).lines().findFirst().orElse(""));
        return head != null && head.stamp().isKnown();
    }
}
