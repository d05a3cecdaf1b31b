package kraftaudit.audit.redact;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kraftaudit.reader.text.Level;
import kraftaudit.replay.lives.KnownEntries;

/** Groups the lines of text logs that kraft-audit does not know, so that a person has to read only one of each kind. */
final class LineKinds {
    static final String DETAILS = "requests, and entries at DEBUG and TRACE";
    static final String OTHER_TEXT = "text that is neither an entry of Kafka nor a stack trace";

    private static final int MOST = 2_000;
    private static final int LONGEST_WORD = 15;

    /** Whether a value was hidden, or a log has another form than its original. */
    boolean hasMasked;

    private final Map<Key, Kind> kept = new HashMap<>();
    private final Map<String, Kind> leftOut = new HashMap<>();
    private final Kind known = new Kind("", "");

    private record Key(Level level, String logger, String word) {
    }

    /** Lines that are alike, and the place of the first. */
    static final class Kind {
        final String name;
        final String place;
        long count;

        Kind(String name, String place) {
            this.name = name;
            this.place = place;
        }
    }

    /** Counts an entry, and returns its kind. That depends on its level, its logger and its first word. */
    Kind kept(Level level, String logger, String message, String file, long line) {
        if (KnownEntries.isKnown(message, level)) {
            return known;
        }
        Key key = new Key(level, logger, firstWord(message));
        Kind kind = kept.get(key);
        if (kind == null) {
            boolean hasRoom = kept.size() < MOST;
            String source = logger.endsWith(".logger") ? logger : logger.substring(logger.lastIndexOf('.') + 1);
            String name = hasRoom ? level + " " + source + ": " + key.word() + " ..." : "further kinds";
            kind = kept.computeIfAbsent(hasRoom ? key : new Key(Level.TRACE, "", ""), any -> new Kind(name, file + ":" + line));
        }
        kind.count++;
        return kind;
    }

    /** Empty unless it is a plain word. */
    private static String firstWord(String message) {
        int from = KnownEntries.textStart(message);
        int end = from;
        while (end < message.length() && Character.isLetter(message.charAt(end))) {
            end++;
        }
        boolean isWord = end - from <= LONGEST_WORD && (end == message.length() || message.charAt(end) == ' ');
        return isWord ? message.substring(from, end) : "";
    }

    void leftOut(String what, String file, long line) {
        leftOut.computeIfAbsent(what, any -> new Kind(what, file + ":" + line)).count++;
    }

    /** The rarest first. */
    List<Kind> kept() {
        return kept.values().stream().sorted(Comparator.comparingLong((Kind kind) -> kind.count).thenComparing(kind -> kind.name)
            .thenComparing(kind -> kind.place)).toList();
    }

    List<Kind> leftOut() {
        return leftOut.values().stream().sorted(Comparator.comparing(kind -> kind.name)).toList();
    }
}
