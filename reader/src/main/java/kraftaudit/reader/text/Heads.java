package kraftaudit.reader.text;

import java.util.List;

/**
 * Reads the first line of an entry in the text layouts. Time and level come first. The logger is either at the end, as in
 * {@code [TIME] INFO text (logger)} with an optional {@code [thread]} after it, or before the text, as in
 * {@code TIME INFO [thread] Logger:42 - text}. Nearly every line of a log passes through here, so it uses no regular expression.
 */
final class Heads {
    private static final int LONGEST_NAME = 300;
    private static final String BEFORE_TEXT = " - ";
    private static final String ERROR = " ERROR ";
    private static final boolean[] NAME_PARTS = new boolean[128];

    static {
        for (char c = 0; c < NAME_PARTS.length; c++) {
            NAME_PARTS[c] = Character.isLetterOrDigit(c) || c == '.' || c == '$' || c == '_';
        }
    }

    private Heads() {
    }

    /** Null if the line does not begin an entry. */
    static Head parse(String line) {
        boolean bracket = line.startsWith("[");
        Stamp stamp = Stamp.parse(line, bracket ? 1 : 0);
        if (!stamp.isKnown() && !bracket) {
            return null;
        }
        int at = skipSpaces(line, stamp.isKnown() && bracket ? stamp.end() + 1 : stamp.end());
        Level level = Level.at(line, at);
        if (level == null && line.startsWith("[", at)) {
            level = Level.at(line, at + 1);
            at = level == null ? afterThread(line, at) : at + 1;
            level = Level.at(line, at);
        }
        if (level == null) {
            return null;
        }
        at += level.name().length();
        if (at < line.length() && line.charAt(at) != ' ' && line.charAt(at) != ']') {
            return null;
        }
        at = skipSpaces(line, at);
        Head head = withLogger(stamp, level, line, line.startsWith("]", at) ? skipSpaces(line, at + 1) : at);
        return stamp.isKnown() || !head.logger().isEmpty() ? head : null;
    }

    /** The error in a line of an unknown form, without a time. Null if it has none. A few such lines can hold a node's end. */
    static Head errorWithin(String line) {
        int level = line.indexOf(ERROR);
        if (level < 0) {
            return null;
        }
        int text = level + ERROR.length();
        return withLogger(Stamp.NONE, Level.ERROR, line, skipSpaces(line, line.startsWith("- ", text) ? text + 1 : text));
    }

    /** Whether there is a time at a position, bare or in brackets. */
    static boolean beginsWithTime(String line, int at) {
        return Stamp.parse(line, line.startsWith("[", at) ? at + 1 : at).isKnown();
    }

    private static Head withLogger(Stamp stamp, Level level, String line, int from) {
        int open = loggerAtEnd(line);
        boolean ofKafka = open >= from && line.charAt(0) == '[';
        int name = !ofKafka && line.startsWith("[", from) ? afterThread(line, from) : from;
        int nameEnd = ofKafka ? name : endOfName(line, name);
        boolean inFront = nameEnd > name && line.startsWith(BEFORE_TEXT, nameEnd);
        if (inFront && (open < from || line.lastIndexOf(':', nameEnd) > name)) {
            return new Head(Entry.Origin.LOGGER, stamp, level, line.substring(name, nameEnd),
                line.substring(nameEnd + BEFORE_TEXT.length()), List.of());
        }
        if (open < from) {
            return new Head(Entry.Origin.LOGGER, stamp, level, "", line.substring(from), List.of());
        }
        return new Head(Entry.Origin.LOGGER, stamp, level, loggerFrom(line, open), line.substring(from, Math.max(from, open - 1)),
            List.of());
    }

    /** The position of the parenthesis in a closing {@code (logger)} or {@code (logger) [thread]}, or -1. */
    static int loggerAtEnd(String line) {
        int close = line.length() - 1;
        while (close > 0 && line.charAt(close) == ' ') {
            close--;
        }
        if (close > 0 && line.charAt(close) == ']') {
            close = line.lastIndexOf(") [", close);
        }
        if (close < 0 || line.charAt(close) != ')') {
            return -1;
        }
        int open = line.lastIndexOf('(', close);
        int dot = line.indexOf('.', open);
        int space = line.indexOf(' ', open);
        // A logger is one word. If it has no package, it could also be a remark such as (epoch=3).
        boolean isWord = open >= 0 && close - open > 3 && close - open < LONGEST_NAME && (space < 0 || space > close)
            && Character.isLetter(line.charAt(open + 1));
        boolean isName = isWord && (dot > 0 && dot < close || endOfName(line, open + 1) == close);
        return isName && (open == 0 || line.charAt(open - 1) == ' ') ? open : -1;
    }

    /** The logger whose parenthesis is at a position. */
    static String loggerFrom(String line, int open) {
        return line.substring(open + 1, line.indexOf(')', open));
    }

    /** {@code kafka.Kafka$} and {@code Kafka$:42} both become {@code Kafka}. */
    static String simpleName(String logger) {
        // Three loggers are not named after a class, such as state.change.logger.
        int start = logger.endsWith(".logger") ? 0 : logger.lastIndexOf('.') + 1;
        int end = start;
        while (end < logger.length() && logger.charAt(end) != '$' && isNamePart(logger.charAt(end))) {
            end++;
        }
        return logger.substring(start, Math.min(end, start + LONGEST_NAME));
    }

    static boolean isNamePart(char c) {
        return c < NAME_PARTS.length && NAME_PARTS[c];
    }

    private static int endOfName(String line, int from) {
        int end = from;
        while (end < line.length() && (isNamePart(line.charAt(end)) || line.charAt(end) == ':' || line.charAt(end) == '?')) {
            end++;
        }
        return end;
    }

    private static int afterThread(String line, int from) {
        int close = line.indexOf("] ", from);
        return close < 0 ? from : skipSpaces(line, close + 1);
    }

    static int skipSpaces(String line, int from) {
        int at = from;
        while (at < line.length() && line.charAt(at) == ' ') {
            at++;
        }
        return at;
    }
}
