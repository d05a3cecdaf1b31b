package kraftaudit.reader.text;

import java.util.List;
import java.util.Locale;

/** The level of a log entry, from the least to the most severe. */
public enum Level {
    TRACE, DEBUG, INFO, WARN, ERROR, FATAL;

    private static final List<String> SPELLINGS =
        List.of("INFO", "WARNING", "WARN", "ERROR", "DEBUG", "TRACE", "FATAL", "SEVERE", "CRITICAL", "EMERGENCY");
    /** A regular expression for what layouts call them. */
    static final String NAMES = String.join("|", SPELLINGS);
    private static final Level[] BY_FREQUENCY = {INFO, WARN, ERROR, DEBUG, TRACE, FATAL};

    /** Whether this level is as severe as another, or more. */
    public boolean isAtLeast(Level other) {
        return compareTo(other) >= 0;
    }

    /** Whether a text has one of the {@link #NAMES} in any case, perhaps only as a part of a word. */
    static boolean mayBeIn(String text) {
        return Phrases.hasAny(text.toUpperCase(Locale.ROOT), SPELLINGS);
    }

    /** The level with one of the {@link #NAMES} in any case, or null. */
    static Level named(String name) {
        String upper = name.strip().toUpperCase(Locale.ROOT);
        return switch (upper) {
            case "SEVERE" -> ERROR;
            case "CRITICAL", "EMERGENCY" -> FATAL;
            default -> upper.length() <= "WARNING".length() ? at(upper, 0) : null;
        };
    }

    /** The level whose name begins at a position, or null. */
    static Level at(String text, int position) {
        for (Level level : BY_FREQUENCY) {
            if (text.startsWith(level.name(), position)) {
                return level;
            }
        }
        return null;
    }
}
