package kraftaudit.reader.record;

import java.util.OptionalInt;

/**
 * Decodes the values of records with {@link Schemas}:
 *
 * <pre>
 * data record    uvarint frame version (1), uvarint api key, uvarint version, message
 * control record message, which begins with its own version as an int16
 * </pre>
 *
 * <p>A message is decoded with the newest layout of its key and version that fits it to the last byte; {@link #layout} tells
 * which one. {@link MessageReader} explains the encoding. The decoder is stricter than Kafka about things that Kafka never
 * writes: frame numbers above 32767, values longer than {@link FieldVisitor#longestValue}, versions without a schema, which
 * Kafka reads as the highest version it knows, and the rules for tags in {@link MessageReader}.
 *
 * <p>Reuse one decoder for all records of a thread. What it tells about a record is valid until the next one.
 */
public final class Decoder {
    /** Kafka's own limit for a batch ({@code KafkaRaftClient.MAX_BATCH_SIZE_BYTES}). Kafka does not write longer values. */
    public static final int LONGEST_VALUE = 8 * 1024 * 1024;

    /** The result of decoding a value. */
    public enum Outcome {
        /** The visitor received the contents. */
        DECODED,
        /** No schema has this key. */
        UNKNOWN_TYPE,
        /** A schema has this key, but not this version. */
        UNKNOWN_VERSION,
        /** The value does not fit its schema. The decoder itself throws {@link Malformed} instead, which tells where. */
        UNDECODABLE
    }

    /** Layouts of keys from here on, in versions below {@link #VERSIONS}, are cached in an array. */
    private static final int LOWEST_KEY = -8;
    private static final int KEYS = 64;
    private static final int VERSIONS = 16;

    private final Schemas schemas;
    private final MessageReader fields;
    private final RecordSchema[][][] known = new RecordSchema[KEYS][VERSIONS][];

    private final MessageHead head = new MessageHead();
    private RecordSchema layout;

    /** @param showSecrets whether {@link Secrets} are printed */
    public Decoder(Schemas schemas, boolean showSecrets) {
        this.schemas = schemas;
        this.fields = new MessageReader(showSecrets);
    }

    /** The last key read; empty if the value ended or failed before it. */
    public OptionalInt apiKey() {
        return head.apiKey() < 0 ? OptionalInt.empty() : OptionalInt.of(head.apiKey());
    }

    /** The last version read; empty if the value ended or failed before it. For control records, the version that they state. */
    public OptionalInt version() {
        return head.version() == Integer.MIN_VALUE ? OptionalInt.empty() : OptionalInt.of(head.version());
    }

    /** The layout that fits the last record decoded. */
    public RecordSchema layout() {
        return layout;
    }

    /** Whether the last record decoded has tagged fields that its schema does not know. */
    public boolean unknownTags() {
        return fields.unknownTags();
    }

    /** Whether the last record decoded has a string that is not UTF-8. */
    public boolean invalidText() {
        return fields.invalidText();
    }

    /** Whether {@link #unknownTags}, {@link #invalidText} or {@link #masked} is true. */
    public boolean odd() {
        return fields.odd();
    }

    /** Whether anything in the last record decoded was masked. */
    public boolean masked() {
        return fields.masked();
    }

    /**
     * Reads the three numbers before a message, and leaves the cursor at the message.
     *
     * @throws Malformed with the field {@code frameVersion}, {@code apiKey} or {@code version}
     */
    public void frame(Cursor value) {
        head.read(value);
    }

    /**
     * Decodes the value of a data record, from its frame version to its last byte.
     *
     * @throws Malformed if the frame does not fit, or no layout fits; then it has the fault found with the newest layout, and
     *                   the visitor is as it was before
     */
    public Outcome data(Cursor value, FieldVisitor out) {
        head.read(value);
        return message(head.apiKey(), head.version(), value, out);
    }

    /** Like {@link #data}, for a message whose key and version were already read. */
    public Outcome message(int apiKey, int version, Cursor value, FieldVisitor out) {
        head.set(apiKey, version);
        RecordSchema[] candidates = candidates(apiKey, version);
        if (candidates.length == 0) {
            boolean isKnown = schemas.highestVersion(apiKey).isPresent() && !schemas.isGuessed(apiKey);
            return isKnown ? Outcome.UNKNOWN_VERSION : Outcome.UNKNOWN_TYPE;
        }
        int start = value.index();
        Malformed first = null;
        for (RecordSchema candidate : candidates) {
            try {
                decode(candidate, value, out, true);
                return Outcome.DECODED;
            } catch (Malformed malformed) {
                first = first == null ? malformed : first;
                value.moveTo(start);
            }
        }
        if (schemas.isGuessed(apiKey)) {
            return Outcome.UNKNOWN_TYPE;
        }
        throw first;
    }

    /**
     * Decodes the value of a control record according to its own version field. An unknown version is read as the nearest
     * known one, and bytes may then be left in the cursor.
     *
     * @throws Malformed if the value does not fit; the visitor is as it was before
     */
    public Outcome control(int type, Cursor value, FieldVisitor out) {
        head.clear();
        int key = -1 - type;
        OptionalInt highest = schemas.highestVersion(key);
        if (highest.isEmpty()) {
            return Outcome.UNKNOWN_TYPE;
        }
        int start = value.index();
        int version = value.int16("version");
        head.set(-1, version);
        value.moveTo(start);
        int nearest = Math.max(0, Math.min(version, highest.getAsInt()));
        decode(candidates(key, nearest)[0], value, out, version == nearest);
        return Outcome.DECODED;
    }

    /** Whether a message fits a schema to the last byte. Only then does the visitor receive it. The cursor does not move. */
    public boolean fits(RecordSchema candidate, Cursor message, FieldVisitor out) {
        int start = message.index();
        try {
            decode(candidate, message, out, true);
            return true;
        } catch (Malformed doesNotFit) {
            return false;
        } finally {
            message.moveTo(start);
        }
    }

    private RecordSchema[] candidates(int key, int number) {
        int row = key - LOWEST_KEY;
        if (row < 0 || row >= KEYS || number >= VERSIONS) {
            return schemas.layouts(key, number).toArray(new RecordSchema[0]);
        }
        RecordSchema[] found = known[row][number];
        if (found == null) {
            found = schemas.layouts(key, number).toArray(new RecordSchema[0]);
            known[row][number] = found;
        }
        return found;
    }

    private void decode(RecordSchema candidate, Cursor value, FieldVisitor out, boolean strict) {
        if (value.remainingInFile() > out.longestValue()) {
            throw value.malformed(candidate.name, "at most " + out.longestValue() + " bytes", value.remainingInFile() + " bytes");
        }
        layout = candidate;
        int mark = out.mark();
        try {
            fields.message(candidate, value, out);
            if (strict) {
                value.finish(candidate.name);
            }
        } catch (Malformed malformed) {
            out.reset(mark);
            throw malformed;
        }
    }
}
