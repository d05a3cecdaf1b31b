package kraftaudit.replay.textlog.lives;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds long pauses in the log of a garbage collector. */
final class Pauses {
    /** Shorter pauses are routine, and far below any of Kafka's timeouts. */
    private static final long LONG_MILLIS = 1000;
    private static final Pattern UNIFIED = Pattern.compile("GC\\([0-9]+\\) (?:[yYO]: )?Pause .{0,200} ([0-9]{4,9})[.,][0-9]+ms");
    private static final Pattern JAVA_8 =
        Pattern.compile("\\[(?:Full )?GC (?!concurrent).{0,300}, ([0-9]{1,6})[.,]([0-9]{3})[0-9]* secs\\]");

    private Pauses() {
    }

    /** The pause in the words under which the catalogue lists it, if it is long. */
    static Optional<String> longPause(String line) {
        long millis = 0;
        if (line.endsWith("ms") && line.contains("Pause ")) {
            Matcher unified = UNIFIED.matcher(line);
            millis = unified.matches() ? Long.parseLong(unified.group(1)) : 0;
        } else if (line.startsWith("[")) {
            Matcher old = JAVA_8.matcher(line);
            millis = old.lookingAt() ? Long.parseLong(old.group(1) + old.group(2)) : 0;
        }
        return millis >= LONG_MILLIS ? Optional.of("GC pause of " + millis + " ms") : Optional.empty();
    }
}
