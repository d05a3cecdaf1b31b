package kraftaudit.audit.redact;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.loglines.Author;
import kraftaudit.reader.text.Level;
import kraftaudit.replay.lives.KnownEntries;

/** Groups the lines of text logs that kraft-audit does not know, so that a person has to read only one of each kind. */
final class LineKinds {
    private static final String DETAILS = "requests, and entries at DEBUG and TRACE";
    private static final String OTHER_TEXT = "text that is neither an entry of Kafka nor a stack trace";
    private static final int MOST = 2_000;
    private static final int LONGEST_WORD = 15;
    private static final int LONGEST_WORDING = 1_000;
    private static final int LONGEST_SAMPLE = 8_000;
    private static final int WORDS_IN_NAME = 6;
    /** A plain word, or a key that may have quotes or brackets around it. */
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z]++[:,]?$|\\p{Punct}{0,3}[A-Za-z][A-Za-z._-]*+[\"']?[:=>]");
    private static final Pattern NUMBER = Pattern.compile("\\b[0-9]++\\b");
    /** Anything between spaces and punctuation that is neither a plain word nor a number. */
    private static final Pattern VARIABLE =
        Pattern.compile("(?<![^\\s\\p{Punct}])(?!(?:[A-Za-z]{1," + LONGEST_WORD + "}+|0)(?![^\\s\\p{Punct}]))[^\\s\\p{Punct}]++");

    /** Whether a value was hidden, or a log has another form than its original. */
    boolean hasMasked;

    private final Map<Key, Kind> kept = new HashMap<>();
    private final Map<Key, Kind> ofKafka = new HashMap<>();
    /** By the name of the file. */
    private final Map<String, Kind> otherText = new TreeMap<>();
    private final Kind known = new Kind("", "");
    /** Null while there are none. */
    private Kind details;

    private record Key(Level level, String logger, String words) {
    }

    /** Lines that are alike, and the place of the first. */
    static final class Kind {
        private final String name;
        final String place;
        long count;
        /** The start of the first line of a plug-in; otherwise empty. */
        private String sample = "";

        Kind(String name, String place) {
            this.name = name;
            this.place = place;
        }

        /** @param asInLogs removes the values that were found later, before the sample is cut through one of them */
        String name(UnaryOperator<String> asInLogs) {
            return asInLogs.apply(name) + (sample.isEmpty() ? "" : plainWords(wording(asInLogs.apply(sample))));
        }
    }

    /**
     * Counts an entry, and returns its kind. For Kafka's own, that depends on the level and the logger. A plug-in can print
     * anything, so its entries are only alike if they also have the same words and punctuation.
     */
    Kind kept(Author author, Level level, String logger, String message, String file, long line) {
        if (KnownEntries.isKnown(message, level)) {
            return known;
        }
        boolean isOfKafka = author == Author.KAFKA;
        Map<Key, Kind> kinds = isOfKafka ? ofKafka : kept;
        Key key = new Key(level, logger, isOfKafka ? "" : wording(message));
        Kind kind = kinds.get(key);
        if (kind == null && kinds.size() >= MOST) {
            kind = kinds.computeIfAbsent(new Key(Level.TRACE, "", ""), any -> new Kind("further kinds", file + ":" + line));
        } else if (kind == null) {
            String source = logger.endsWith(".logger") ? logger : logger.substring(logger.lastIndexOf('.') + 1);
            kind = new Kind((level + " " + source).strip() + (isOfKafka ? "" : ": "), file + ":" + line);
            kind.sample = isOfKafka ? "" : message.substring(0, Math.min(LONGEST_SAMPLE, message.length()));
            kinds.put(key, kind);
        }
        kind.count++;
        return kind;
    }

    private static String wording(String message) {
        String start = message.substring(0, Math.min(LONGEST_WORDING, message.length()));
        return VARIABLE.matcher(NUMBER.matcher(start).replaceAll("0")).replaceAll("*");
    }

    private static String plainWords(String wording) {
        return Stream.of(wording.split(" ")).limit(WORDS_IN_NAME).map(LineKinds::plainPart)
            .collect(Collectors.joining(" ", "", " ...")).replaceAll("\\.{3}(?: \\.{3})++", "...");
    }

    private static String plainPart(String word) {
        Matcher plain = PLAIN.matcher(word);
        if (!plain.lookingAt()) {
            return "...";
        }
        return plain.end() == word.length() ? word : plain.group() + "...";
    }

    void leftOutDetails(String file, long line) {
        if (details == null) {
            details = new Kind(DETAILS, file + ":" + line);
        }
        details.count++;
    }

    void leftOutText(String file, long line) {
        otherText.computeIfAbsent(file, any -> new Kind(OTHER_TEXT, file + ":" + line)).count++;
    }

    /** Those that are not Kafka's own. */
    List<Kind> kept() {
        return rarestFirst(kept);
    }

    List<Kind> keptOfKafka() {
        return rarestFirst(ofKafka);
    }

    private static List<Kind> rarestFirst(Map<Key, Kind> kinds) {
        return kinds.values().stream().sorted(Comparator.comparingLong((Kind kind) -> kind.count).thenComparing(kind -> kind.name)
            .thenComparing(kind -> kind.place)).toList();
    }

    List<Kind> leftOut() {
        return Stream.concat(Stream.ofNullable(details), otherText.values().stream()).toList();
    }

    List<String> filesWithOtherText() {
        return List.copyOf(otherText.keySet());
    }
}
