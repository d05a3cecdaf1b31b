package kraftaudit.reader.identity;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import kraftaudit.reader.capture.CapturedFile;

/**
 * What a small text file says. If there is no value, the first oddity says why, with {@link Kind#UNREADABLE} or
 * {@link Kind#NOT_READ}. No other oddity has these kinds.
 *
 * @param value     what Kafka itself would read from the file; empty if Kafka refuses it. UTF-16 comes from copying, so
 *                  such a file is read as the text that it was, with an oddity
 * @param oddities  what is unusual about it
 * @param says      fields and their text, as far as they can be told apart, sorted by field. Only for display, so that a
 *                  refused file still shows what it holds
 */
public record FileReading<T>(CapturedFile file, Optional<T> value, List<Oddity> oddities, SortedMap<String, String> says) {
    public FileReading {
        oddities = List.copyOf(oddities);
        says = Collections.unmodifiableSortedMap(new TreeMap<>(says));
        boolean refused = !oddities.isEmpty() && oddities.get(0).refusal();
        if (refused == value.isPresent() || oddities.stream().skip(1).anyMatch(Oddity::refusal)) {
            throw new IllegalArgumentException(file.name() + ": " + value + " with " + oddities);
        }
    }

    /** Whether the file could not even be opened, so that nothing is known about its content. */
    public boolean isDenied() {
        return notRead() && oddities.get(0).expected().equals(SmallFile.READABLE);
    }

    /** Whether the system, not Kafka's format, prevented reading. */
    public boolean notRead() {
        return !oddities.isEmpty() && oddities.get(0).kind() == Kind.NOT_READ;
    }

    /**
     * @param kind     kind of oddity, from which rules derive the severity
     * @param line     line number from 1, if the oddity is in a single line
     * @param field    key or field at fault, empty for the whole file
     * @param expected what it should be
     * @param found    what is there
     */
    public record Oddity(Kind kind, OptionalInt line, String field, String expected, String found) {
        private boolean refusal() {
            return kind == Kind.UNREADABLE || kind == Kind.NOT_READ;
        }
    }

    /** Kinds of oddities. */
    public enum Kind {
        /** The system did not let us read the file, or it is far too long for a file of its name. */
        NOT_READ,
        /** Kafka refuses the file. */
        UNREADABLE,
        /** Kafka accepts the file, but reads something that a sound file does not say. */
        WRONG,
        /** Kafka accepts the file and its values, but the form is unusual. */
        UNUSUAL
    }
}
