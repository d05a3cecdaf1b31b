package kraftaudit.reader.text;

import java.util.List;

/**
 * The first line of an entry, taken apart.
 *
 * @param logger as the layout prints it; empty if this line does not name it
 * @param rest   further lines that a JSON layout holds in the same object
 */
record Head(Entry.Origin origin, Stamp stamp, Level level, String logger, String text, List<String> rest) {
    boolean isOfCoordinator() {
        return Entry.isOfCoordinator(text);
    }
}
