package kraftaudit.replay.textlog.lives;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import kraftaudit.reader.text.Entry;
import kraftaudit.reader.text.KnownWords;
import kraftaudit.reader.text.Stamp;
import kraftaudit.reader.text.Thrown;
import kraftaudit.replay.textlog.Field;
import kraftaudit.replay.textlog.KnownMessage;
import kraftaudit.replay.textlog.LogEvent;
import kraftaudit.replay.textlog.LogLevel;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.LogTime;
import kraftaudit.replay.textlog.Role;
import kraftaudit.replay.textlog.RootException;
import kraftaudit.replay.textlog.catalogue.Catalogue.Match;
import kraftaudit.replay.textlog.catalogue.Cleaner;
import kraftaudit.replay.textlog.catalogue.HiddenValues;

/** An event while its file is read: its repeats are still being counted, and its zone may not be known yet. */
final class Burst {
    /** A repeat after this many milliseconds of silence begins a new burst. */
    static final long GAP = 10 * 60_000;
    private static final int LETTERS_COMPARED = 32;
    /** Far more than a report shows. */
    private static final int LONGEST_RAW = 2000;

    private final Key key;
    private final LogLevel level;
    private final KnownMessage message;
    private final KnownMessage reason;
    private final Map<Field, String> fields = new EnumMap<>(Field.class);
    private Optional<RootException> exception;
    /** What the text and the exception's message were made from, until the secrets of the whole capture are known. */
    private String rawText = "";
    private String rawMessage = "";
    private final LogLine line;
    private Stamp first;
    private Stamp last;
    private long count = 1;
    /** How many of its entries a client could have written. */
    private long doubted;

    /**
     * What two entries have in common if one repeats the other. It holds no raw text.
     *
     * @param shape a hash of the fields and of the first letters of any text that the catalogue does not know
     */
    record Key(String message, String reason, String logger, String exception, long shape) {
        static Key of(Entry entry, int text, Match message, Match reason) {
            long shape = message == null ? letters(entry.message(), text) : hash(message.fields());
            Thrown root = entry.thrown().isEmpty() ? null : entry.thrown().getLast();
            if (root != null) {
                shape = shape * 1_000_003 + (reason == null ? letters(root.message(), 0) : hash(reason.fields()));
            }
            return new Key(message == null ? "" : message.known().id(), reason == null ? "" : reason.known().id(),
                message == null ? entry.simpleLogger() : "", root == null ? "" : root.type(), shape);
        }

        /** The key under which entries are counted once a file has too many different ones. */
        Key coarse() {
            return new Key(message, reason, "", "", -1);
        }

        /** The longest silence between two repeats, in milliseconds. */
        long gap() {
            return message.equals(Standstills.ID) ? Standstills.WAKING_MS : GAP;
        }

        /** Without the values of fields. */
        Key kind() {
            return new Key(message, reason, logger, exception, 0);
        }

        private static long hash(Map<Field, String> fields) {
            long hash = 0;
            for (Map.Entry<Field, String> field : fields.entrySet()) {
                if (field.getKey() == Field.TEXT) {
                    hash = hash * 1_000_003 + letters(field.getValue(), 0);
                } else if (field.getKey() != Field.MILLIS) {
                    for (int i = 0; i < field.getValue().length(); i++) {
                        hash = hash * 1_000_003 + field.getValue().charAt(i);
                    }
                    hash = hash * 1_000_003 + 1;
                }
            }
            return hash;
        }

        /** A hash of the words before the first name or number. */
        private static long letters(String text, int from) {
            long hash = 0;
            long ofWords = 0;
            for (int i = from; i < Math.min(text.length(), from + LETTERS_COMPARED); i++) {
                char c = text.charAt(i);
                if (c == ' ') {
                    ofWords = hash;
                } else if (!Character.isLetter(c)) {
                    break;
                }
                hash = hash * 1_000_003 + c;
            }
            return ofWords;
        }
    }

    /** @param cleaner empty for a burst that only counts different entries of one kind */
    Burst(Key key, Entry entry, Stamp stamp, Match message, Match reason, String file, Optional<UnaryOperator<String>> cleaner) {
        this.key = key;
        this.level = LogLevel.valueOf(entry.level().name());
        this.message = message == null ? null : message.known();
        this.reason = reason == null ? null : reason.known();
        this.line = new LogLine(file, entry.line());
        this.first = stamp;
        this.last = stamp;
        if (cleaner.isPresent()) {
            fields.putAll(reason == null ? Map.of() : reason.fields());
            fields.putAll(message == null ? Map.of() : message.fields());
            rawText = cut(fields.getOrDefault(Field.TEXT, ""));
            rawMessage = entry.thrown().isEmpty() ? "" : cut(entry.thrown().getLast().message());
            fields.computeIfPresent(Field.TEXT, (field, raw) -> cleaner.get().apply(raw));
        }
        this.exception = cleaner.isEmpty() || entry.thrown().isEmpty() ? Optional.empty()
            : Optional.of(cleaned(entry.thrown().getLast(), cleaner.get()));
    }

    private static String cut(String raw) {
        return raw.substring(0, Math.min(raw.length(), LONGEST_RAW));
    }

    private static RootException cleaned(Thrown root, UnaryOperator<String> cleaner) {
        String type = root.simpleType();
        return new RootException(type.substring(0, Math.min(type.length(), 100)), cleaner.apply(root.message()),
            root.thrownIn());
    }

    Key key() {
        return key;
    }

    Stamp first() {
        return first;
    }

    long count() {
        return count;
    }

    boolean is(String id) {
        return key.message().equals(id);
    }

    String field(Field field) {
        return fields.get(field);
    }

    /** Whether a repeat at this time belongs to it. Threads log slightly out of order. */
    boolean reaches(Stamp stamp) {
        return Math.abs(stamp.written() - last.written()) <= (isEssential() ? 0 : key.gap());
    }

    /** Whether it marks a step in the life of its process, so that its own time matters. */
    boolean isEssential() {
        return message != null && (message.role() == Role.LIFE || message.role().isFatal());
    }

    /** Takes over a later burst with the same key. */
    void absorb(Burst later) {
        count += later.count;
        doubted += later.doubted;
        last = later.last.written() > last.written() ? later.last : last;
        keepLongest(later.fields.get(Field.MILLIS));
    }

    void repeat(Stamp stamp, Match match) {
        count++;
        last = stamp.written() > last.written() ? stamp : last;
        keepLongest(match == null ? null : match.fields().get(Field.MILLIS));
    }

    /** Gives it the text of an entry that the catalogue does not know. */
    void describe(String raw) {
        rawText = cut(raw);
        fields.put(Field.TEXT, Cleaner.clean(raw));
    }

    /** A secret can have several words, so it has to go before the text is cleaned. */
    void hide(HiddenValues secrets) {
        fields.computeIfPresent(Field.PATH, (field, path) -> secrets.inLine(path));
        fields.computeIfPresent(Field.TEXT, (field, text) -> without(secrets, rawText, text));
        exception = exception.map(root -> new RootException(root.type(), without(secrets, rawMessage, root.message()),
            root.thrownIn()));
        rawText = "";
        rawMessage = "";
    }

    private static String without(HiddenValues secrets, String raw, String cleaned) {
        String hidden = secrets.inReport(raw);
        return hidden.equals(raw) ? cleaned : Cleaner.clean(hidden);
    }

    void keepOnly(KnownWords words) {
        fields.computeIfPresent(Field.TEXT, (field, text) -> Cleaner.withOnly(text, words));
        exception = exception.map(root ->
            new RootException(root.type(), Cleaner.withOnly(root.message(), words), root.thrownIn()));
    }

    /** A client could have written one of its entries. */
    void doubt() {
        doubted++;
    }

    private void keepLongest(String millis) {
        if (millis != null) {
            fields.computeIfPresent(Field.MILLIS, (field, kept) -> Long.parseLong(millis) > Long.parseLong(kept) ? millis : kept);
        }
    }

    /** Gives a time to a line that has none. */
    void notBefore(Stamp stamp) {
        if (!first.isKnown()) {
            first = stamp;
            last = stamp;
        }
    }

    LogEvent event(Function<Stamp, LogTime> clock) {
        return new LogEvent(clock.apply(first), clock.apply(last), count, level, key.logger(), Optional.ofNullable(message),
            Optional.ofNullable(reason), fields, exception, line, doubted >= count);
    }
}
