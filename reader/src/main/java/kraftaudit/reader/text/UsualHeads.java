package kraftaudit.reader.text;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * Reads {@code [2026-12-01 02:13:07,120] INFO text (logger)} from its bytes. Fast path only: it gives the same result as
 * {@link Heads}, which it asks about each new minute and each new logger.
 */
final class UsualHeads {
    private static final int MINUTE_END = "[2026-12-01 02:13:".length();
    private static final int TIME_END = "[2026-12-01 02:13:07,120".length();
    private static final int LEVEL_AT = TIME_END + 2;
    private static final int SHORTEST = LEVEL_AT + "ERROR x (x.y)".length();
    private static final int SLOTS = 512;

    private byte[] minute = new byte[0];
    private long minuteMillis;
    /** Such as {@code " (kafka.Kafka$)"}, by a hash of the last bytes. */
    private final byte[][] endings = new byte[SLOTS][];
    private final String[] loggers = new String[SLOTS];

    /**
     * Null if the line has another form.
     *
     * @param bytes only ASCII
     */
    Head parse(byte[] bytes, int from, int to) {
        if (to - from < SHORTEST || bytes[to - 1] != ')' || bytes[from + TIME_END] != ']' || bytes[from + TIME_END + 1] != ' ') {
            return null;
        }
        Level level = level(bytes, from + LEVEL_AT);
        long written = level == null ? -1 : written(bytes, from);
        int slot = written < 0 ? -1 : loggerSlot(bytes, from, to);
        if (slot < 0) {
            return null;
        }
        int text = from + textAt(level);
        int textEnd = to - endings[slot].length;
        if (text >= textEnd || bytes[text] == ' ' || bytes[text] == ']') {
            return null;
        }
        return new Head(Entry.Origin.LOGGER, new Stamp(written, Stamp.NO_OFFSET, TIME_END), level, loggers[slot],
            latin1(bytes, text, textEnd), List.of());
    }

    /** The position of the message in a line. */
    static int textAt(Level level) {
        return LEVEL_AT + level.name().length() + 1;
    }

    private static Level level(byte[] bytes, int at) {
        Level level = switch (bytes[at]) {
            case 'W' -> Level.WARN;
            case 'E' -> Level.ERROR;
            case 'D' -> Level.DEBUG;
            case 'T' -> Level.TRACE;
            default -> Level.INFO;
        };
        String name = level.name();
        for (int i = 0; i < name.length(); i++) {
            if (bytes[at + i] != name.charAt(i)) {
                return null;
            }
        }
        return bytes[at + name.length()] == ' ' ? level : null;
    }

    /** Negative unless the line begins with a time in the usual form. */
    private long written(byte[] bytes, int from) {
        int seconds = number(bytes, from + MINUTE_END, 2);
        int millis = number(bytes, from + MINUTE_END + 3, 3);
        if (seconds < 0 || seconds > 59 || millis < 0 || bytes[from + MINUTE_END + 2] != ',') {
            return -1;
        }
        if (!Arrays.equals(bytes, from, from + MINUTE_END, minute, 0, minute.length)) {
            String start = latin1(bytes, from, from + MINUTE_END);
            minute = Arrays.copyOfRange(bytes, from, from + MINUTE_END);
            minuteMillis = start.startsWith("[2") ? Stamp.parse(start + "00", 1).written() : -1;
        }
        return minuteMillis < 0 ? -1 : minuteMillis + seconds * 1000L + millis;
    }

    private static int number(byte[] bytes, int from, int digits) {
        int number = 0;
        for (int at = from; at < from + digits; at++) {
            if (bytes[at] < '0' || bytes[at] > '9') {
                return -1;
            }
            number = number * 10 + bytes[at] - '0';
        }
        return number;
    }

    /** The slot that has the logger of a line, or -1 if it names none. */
    private int loggerSlot(byte[] bytes, int from, int to) {
        int slot = (((bytes[to - 3] * 31 + bytes[to - 9]) * 31 + bytes[to - 13]) * 31 + bytes[to - 20]) & SLOTS - 1;
        byte[] known = endings[slot];
        if (known != null && known.length < to - from && Arrays.equals(bytes, to - known.length, to, known, 0, known.length)) {
            return slot;
        }
        String line = latin1(bytes, from, to);
        int open = Heads.loggerAtEnd(line);
        if (open <= 0) {
            return -1;
        }
        endings[slot] = Arrays.copyOfRange(bytes, from + open - 1, to);
        loggers[slot] = Heads.loggerFrom(line, open);
        return slot;
    }

    private static String latin1(byte[] bytes, int from, int to) {
        return new String(bytes, from, to - from, StandardCharsets.ISO_8859_1);
    }
}
