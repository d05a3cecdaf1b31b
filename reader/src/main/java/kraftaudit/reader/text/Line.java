package kraftaudit.reader.text;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;

/**
 * A line on its way to an entry.
 *
 * @param number where it begins in the file, from 1
 */
record Line(long number, Wrapped wrapped) {
    /** The lines of a log, one after the other. */
    interface Source {
        /** Null at the end. */
        Line next() throws IOException;

        /** These lines, each without what surrounds Kafka's text. */
        default Source unwrapped(Function<String, Wrapped> unwrap) {
            return () -> {
                Line line = next();
                return line == null ? null : line.unwrapped(unwrap);
            };
        }
    }

    /** A line from which nothing was removed yet. */
    static Line raw(long number, String text) {
        return new Line(number, new Wrapped(Writer.PLAIN, Stamp.NONE, text, false));
    }

    Line unwrapped(Function<String, Wrapped> unwrap) {
        return new Line(number, unwrap.apply(text()));
    }

    String text() {
        return wrapped.text();
    }

    /** The time of the entry that begins here; {@link Stamp#NONE} if none does. */
    Stamp stamp() {
        return head().map(Head::stamp).orElse(Stamp.NONE);
    }

    Optional<Head> head() {
        String text = text().stripLeading();
        return Optional.ofNullable(text.startsWith("{") ? JsonLayout.parse(text) : Heads.parse(text));
    }

    boolean isFrame() {
        String text = text().stripLeading();
        boolean isIndented = text().startsWith("\t") || text().startsWith("  ");
        return isIndented && (text.startsWith("at ") || text.startsWith("... "));
    }

    boolean isException() {
        return Thrown.parse(text()).isPresent();
    }
}
