package kraftaudit.audit.output.redact;

import java.util.List;
import kraftaudit.reader.text.Entry;
import kraftaudit.reader.text.KnownWords;
import kraftaudit.reader.text.Level;
import kraftaudit.replay.textlog.lives.KnownEntries;

/** Recognises the entries and exceptions of plug-ins, which can print a secret in any words. */
final class Plugins {
    /** Kafka, its libraries, the JDK, and the short logs of {@code collect}. Some layouts shorten the packages. */
    private static final List<String> OTHERS = List.of("org.apache.kafka.", "kafka.", "state.change.logger", "o.a.k.",
        "o.a.kafka.", "k.", "s.c.logger", "java.", "javax.", "jdk.", "sun.", "com.sun.", "scala.", "joptsimple.",
        "net.sourceforge.argparse4j.", "org.apache.zookeeper.", "org.jose4j.", "org.xerial.snappy.", "com.fasterxml.jackson.",
        "kraftaudit.");

    private Plugins() {
    }

    /** @param logger can be empty or lack its package */
    static boolean haveLogged(Entry.Origin origin, Level level, String logger, String message) {
        boolean isForeign = logger.indexOf('.') < 0 ? !KnownWords.areKafkas(logger) : own(logger);
        return origin == Entry.Origin.LOGGER && isForeign && !KnownEntries.isKnown(message, level);
    }

    /** @param type the name of a class, with its package */
    static boolean own(String type) {
        for (String start : OTHERS) {
            if (type.startsWith(start)) {
                return false;
            }
        }
        return true;
    }
}
