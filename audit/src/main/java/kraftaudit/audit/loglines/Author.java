package kraftaudit.audit.loglines;

import java.util.List;
import java.util.regex.Pattern;
import kraftaudit.reader.text.Entry;
import kraftaudit.reader.text.Level;
import kraftaudit.replay.lives.KnownEntries;

/** Whose code has worded a log entry. That decides which of its words can be the keys of settings. */
public enum Author {
    /** Most of its keys are the fields of its objects, which the answers need. */
    KAFKA,
    /** The JVM, a start script or the operating system. */
    PLATFORM,
    /** Any other code. It can print a secret under any key. */
    PLUGIN;

    /** Some layouts shorten the packages. */
    private static final List<String> LOGGERS_OF_KAFKA =
        List.of("org.apache.kafka.", "kafka.", "state.change.logger", "o.a.k.", "o.a.kafka.", "k.", "s.c.logger");
    private static final Pattern EXCEPTION_OF_PLUGIN = Pattern.compile("\\s*+(?:Caused by: |Suppressed: )?+"
        + "(?!(?:org\\.apache\\.kafka|kafka|javax?|jdk|sun|com\\.sun|scala|joptsimple)\\.)[a-z]\\w*+\\.[\\w.$]++: ");

    /** @param logger can be empty or lack its package, and then only the message tells */
    public static Author of(Entry.Origin origin, Level level, String logger, String message) {
        if (origin != Entry.Origin.LOGGER) {
            return PLATFORM;
        }
        for (String start : LOGGERS_OF_KAFKA) {
            if (logger.startsWith(start)) {
                return KAFKA;
            }
        }
        boolean namesNode = logger.indexOf('.') < 0 && !KnownEntries.contextOfNode(message).isEmpty();
        return namesNode || KnownEntries.isKnown(message, level) ? KAFKA : PLUGIN;
    }

    /** The author of an exception in an entry of this one. Kafka also logs what a plug-in has thrown. */
    public Author ofException(String firstLine) {
        return EXCEPTION_OF_PLUGIN.matcher(firstLine).lookingAt() ? PLUGIN : this;
    }
}
