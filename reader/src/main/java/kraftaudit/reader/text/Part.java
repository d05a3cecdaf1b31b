package kraftaudit.reader.text;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One piece of the text that a layout puts around a message.
 *
 * @param spaced whether white space comes before it
 */
record Part(Kind kind, String text, boolean spaced) {
    private static final Pattern PIECE = Pattern.compile("(?<space>\\s*+)(?:(?<time>" + TimeFormats.ANY + ")"
        + "|(?<level>(?i:" + Level.NAMES + "))\\b(?!\\.\\w)|(?<key>(?i:logger|class|thread|level|time|ts|source|caller)\\w*=)"
        + "|(?<word>[\\w$?]++(?:[.-]++[\\w$]++)*+)|\\S)");
    /** A class with or without its package and a method, or one of Kafka's three loggers that are not named after a class. */
    private static final Pattern LOGGER =
        Pattern.compile("(?:[a-z]\\w*\\.)*[A-Z]\\w*[a-z][\\w$]*(?:\\.[a-z$][\\w$]*)?|[a-z.]+\\.logger");
    private static final Pattern THREAD = Pattern.compile("main|.*-(?i:.*(?:thread|handler|scheduler)).*|\\w+Thread-.*");

    enum Kind {
        TIME, LEVEL, LOGGER, THREAD, FILE,
        /** Such as {@code logger=}. */
        KEY,
        /** Any other word, such as a method, a host or a number. */
        WORD,
        PUNCTUATION
    }

    static List<Part> of(String text) {
        List<Part> parts = new ArrayList<>();
        for (Matcher piece = PIECE.matcher(text); piece.find();) {
            parts.add(new Part(kind(piece), piece.group().strip(), !piece.group("space").isEmpty()));
        }
        return parts;
    }

    private static Kind kind(Matcher piece) {
        String word = piece.group("word");
        if (piece.group("time") != null) {
            return Kind.TIME;
        } else if (piece.group("level") != null) {
            return Kind.LEVEL;
        } else if (word == null) {
            return piece.group("key") == null ? Kind.PUNCTUATION : Kind.KEY;
        } else if (word.endsWith(".java") || word.endsWith(".scala")) {
            return Kind.FILE;
        } else if (LOGGER.matcher(word).matches()) {
            return Kind.LOGGER;
        }
        return THREAD.matcher(word).matches() ? Kind.THREAD : Kind.WORD;
    }

    static boolean isQualifiedLogger(String text) {
        return text.contains("kafka.") && LOGGER.matcher(text).matches();
    }

    /** Without the method that some layouts append to the class. */
    static String logger(String printed) {
        int dot = printed.lastIndexOf('.');
        boolean mayHaveMethod = dot > 0 && dot + 1 < printed.length() && !Character.isUpperCase(printed.charAt(dot + 1));
        return mayHaveMethod && !printed.endsWith(".logger") ? printed.substring(0, dot) : printed;
    }

    boolean isOneOf(String punctuation) {
        return kind == Kind.PUNCTUATION && punctuation.contains(text);
    }

    /** Whether it shows by itself that it belongs to the layout, and not to a message. */
    boolean isTelling() {
        return kind != Kind.WORD && kind != Kind.PUNCTUATION;
    }
}
