package kraftaudit.audit.redact;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.text.Level;
import kraftaudit.replay.lives.KnownEntries;

/** Groups the lines of text logs that kraft-audit does not know, so that a person has to read only one of each kind. */
final class LineKinds {
    static final String DETAILS = "requests, and entries at DEBUG and TRACE";
    static final String OTHER_TEXT = "text that is neither an entry of Kafka nor a stack trace";

    private static final int MOST = 2_000;
    private static final int LONGEST_WORD = 15;
    private static final int LONGEST_WORDING = 1_000;
    private static final int LONGEST_SAMPLE = 8_000;
    private static final int WORDS_IN_NAME = 6;
    /** A plain word, or a key that may have quotes or brackets around it. */
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z]++[:,]?$|\\p{Punct}{0,3}[A-Za-z][A-Za-z._-]*+[\"']?[:=>]");
    private static final Pattern OF_KAFKA = Pattern.compile("(?:org\\.apache\\.)?kafka\\.|state\\.change\\.logger");
    private static final Pattern NUMBER = Pattern.compile("\\b[0-9]++\\b");
    /** Anything between spaces and punctuation that is neither a plain word nor a number. */
    private static final Pattern VARIABLE =
        Pattern.compile("(?<![^\\s\\p{Punct}])(?!(?:[A-Za-z]{1," + LONGEST_WORD + "}+|0)(?![^\\s\\p{Punct}]))[^\\s\\p{Punct}]++");

    /** Whether a value was hidden, or a log has another form than its original. */
    boolean hasMasked;

    private final Map<Key, Kind> kept = new HashMap<>();
    private final Map<String, Kind> leftOut = new HashMap<>();
    private final Kind known = new Kind("", "");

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
     * Counts an entry, and returns its kind. That depends on its level, its logger and its first word. A plug-in can print
     * anything, so its entries are only alike if they have the same words and punctuation.
     */
    Kind kept(Level level, String logger, String message, String file, long line) {
        if (KnownEntries.isKnown(message, level)) {
            return known;
        }
        boolean isOfKafka = OF_KAFKA.matcher(logger).lookingAt() || !KnownEntries.contextOfNode(message).isEmpty();
        Key key = new Key(level, logger, isOfKafka ? firstWord(message) : wording(message));
        Kind kind = kept.get(key);
        if (kind == null) {
            boolean hasRoom = kept.size() < MOST;
            String source = logger.endsWith(".logger") ? logger : logger.substring(logger.lastIndexOf('.') + 1);
            String name = hasRoom ? level + " " + source + ": " + (isOfKafka ? key.words() + " ..." : "") : "further kinds";
            kind = kept.computeIfAbsent(hasRoom ? key : new Key(Level.TRACE, "", ""), any -> new Kind(name, file + ":" + line));
            kind.sample = hasRoom && !isOfKafka ? message.substring(0, Math.min(LONGEST_SAMPLE, message.length())) : "";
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
