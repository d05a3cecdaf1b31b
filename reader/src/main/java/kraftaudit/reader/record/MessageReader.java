package kraftaudit.reader.record;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kraftaudit.reader.record.RecordSchema.Field;
import kraftaudit.reader.record.RecordSchema.Secret;
import kraftaudit.reader.record.RecordSchema.Struct;
import kraftaudit.reader.settings.SettingValues;

/**
 * Reads a message in the flexible encoding of Kafka's protocol and reports its fields to a {@link FieldVisitor}:
 *
 * <pre>
 * message, struct  fields, then the tag buffer: uvarint count, then for each tag uvarint tag, uvarint length, field;
 * tags ascend, and fields equal to their default are omitted
 * string, bytes    uvarint n+1, then n bytes; 0 is null
 * array            uvarint n+1, then n elements; 0 is null
 * nullable struct  int8, -1 for null, otherwise the struct follows
 * numbers          big-endian; uuid: 16 bytes, most significant first
 * </pre>
 *
 * <p>The visitor receives what Kafka's generated JSON converters print, in the same order. Unknown tagged fields, which they
 * omit, are added as {@code "_unknownTaggedFields":[{"tag":9,"bytes":"AAE="}]}. Tags that do not ascend and tagged fields
 * with a wrong length are malformed here. Kafka does not check them, but never writes them.
 */
final class MessageReader {
    private static final int MOST_JUDGED = 256;

    private final boolean showSecrets;
    /** The judgement of a key, or of a key with its value. Thousands of topics have the same few settings. */
    private final Map<List<String>, Boolean> harmless = new HashMap<>();

    private RecordSchema layout;
    private boolean unknownTags;
    private boolean invalidText;
    private boolean masked;

    /** Start and end, in the array, of the tagged fields of the structures being read; -1 for a missing field. */
    private int[] tags = new int[64];
    private int tagsTop;
    /** The name of the setting whose value comes next. */
    private String setting = "";

    /** @param showSecrets whether {@link Secrets} are reported */
    MessageReader(boolean showSecrets) {
        this.showSecrets = showSecrets;
    }

    /** Whether the last message has tagged fields that its schema does not know. */
    boolean unknownTags() {
        return unknownTags;
    }

    /** Whether a string of the last message is not UTF-8. */
    boolean invalidText() {
        return invalidText;
    }

    /** Whether {@link #unknownTags}, {@link #invalidText} or {@link #masked} is true. */
    boolean odd() {
        return unknownTags | invalidText | masked;
    }

    /** Whether anything in the last message was masked. */
    boolean masked() {
        return masked;
    }

    /** Reads one message and leaves the cursor after it. */
    void message(RecordSchema layout, Cursor in, FieldVisitor out) {
        this.layout = layout;
        unknownTags = false;
        invalidText = false;
        masked = false;
        tagsTop = 0;
        out.begin(in);
        struct(layout.struct, in, out);
    }

    private void struct(Struct struct, Cursor in, FieldVisitor out) {
        out.startObject();
        int start = in.index();
        int mark = out.mark();
        for (Field field : struct.plain) {
            field(field, in, out, false);
        }
        if (!struct.interleaved && usualTags(struct, in, out)) {
            out.endObject();
            return;
        }
        int tagBuffer = in.index();
        int unknown = tagBuffer(struct, in);
        int end = in.index();
        if (end - tagBuffer > 1) {
            if (struct.interleaved) {
                in.moveTo(start);
                out.reset(mark);
            }
            for (Field field : struct.fields) {
                if (field.tag >= 0) {
                    tagged(field, struct, in, out);
                } else if (struct.interleaved) {
                    field(field, in, out, false);
                }
            }
        }
        tagsTop -= 2 * struct.tagged.length;
        if (unknown > 0) {
            in.moveTo(tagBuffer);
            unknownTags(struct, in, out);
        }
        in.moveTo(end);
        out.endObject();
    }

    /**
     * Reports the fields of a tag buffer if all are known and the tags are in the order in which Kafka prints the fields.
     * {@link #tagBuffer} reports tags that do not ascend.
     *
     * @return false for any other tag buffer; then the cursor is back before it, and nothing was reported
     */
    private boolean usualTags(Struct struct, Cursor in, FieldVisitor out) {
        int at = in.index();
        int mark = out.mark();
        int count = in.uvarint("tagged fields");
        boolean usual = count == 0 || count > 0 && count <= in.remaining() / 2;
        int order = -1;
        int last = -1;
        for (int i = 0; i < count && usual; i++) {
            Field field = struct.byTag(in.uvarint("tag"));
            int length = in.uvarint("tag length");
            usual = field != null && field.order > order && field.tag > last && length >= 0 && length <= in.remaining();
            if (usual) {
                order = field.order;
                last = field.tag;
                int from = in.index();
                field(field, in, out, true);
                checkLength(field, in, from, length);
            }
        }
        if (!usual) {
            in.moveTo(at);
            out.reset(mark);
        }
        return usual;
    }

    private static void checkLength(Field field, Cursor in, int from, int length) {
        if (in.index() - from != length) {
            int read = in.index() - from;
            in.moveTo(from);
            throw in.malformed(field.name, "a tagged field of " + length + " bytes", read + " bytes");
        }
    }

    /** Skips the tag buffer, remembers where the known fields are, and returns the number of unknown ones. */
    private int tagBuffer(Struct struct, Cursor in) {
        int at = in.index();
        int count = in.uvarint("tagged fields");
        int base = tagsTop;
        tagsTop += 2 * struct.tagged.length;
        if (count == 0) {
            return 0;
        }
        if (count < 0 || count > in.remaining() / 2) {
            int left = in.remaining();
            in.moveTo(at);
            throw in.malformed("tagged fields", "at most " + left / 2 + " in the " + left + " bytes left",
                Integer.toUnsignedString(count));
        }
        if (tagsTop > tags.length) {
            tags = Arrays.copyOf(tags, 2 * tagsTop);
        }
        Arrays.fill(tags, base, tagsTop, -1);
        int unknown = 0;
        int slot = 0;
        int last = -1;
        for (int i = 0; i < count; i++) {
            at = in.index();
            int tag = in.uvarint("tag");
            if (i > 0 && Integer.compareUnsigned(tag, last) <= 0) {
                in.moveTo(at);
                throw in.malformed("tag", "one above " + Integer.toUnsignedString(last), Integer.toUnsignedString(tag));
            }
            last = tag;
            int length = in.uvarint("tag length");
            int from = in.index();
            in.skip(length, "tagged field");
            while (slot < struct.tagged.length && struct.tagged[slot].tag < tag) {
                slot++;
            }
            if (slot < struct.tagged.length && struct.tagged[slot].tag == tag) {
                tags[base + 2 * slot] = from;
                tags[base + 2 * slot + 1] = from + length;
            } else if (struct.isForeign(tag)) {
                in.moveTo(at);
                throw in.malformed("tag", "a tag of version " + layout.version, Integer.toString(tag));
            } else {
                unknown++;
            }
        }
        return unknown;
    }

    /** Reports a field of the tag buffer if it is there. The cursor does not move. */
    private void tagged(Field field, Struct struct, Cursor in, FieldVisitor out) {
        int at = tagsTop - 2 * struct.tagged.length + 2 * field.slot;
        int from = tags[at];
        int to = tags[at + 1];
        if (from >= 0) {
            int next = in.index();
            in.moveTo(from);
            field(field, in, out, true);
            checkLength(field, in, from, to - from);
            in.moveTo(next);
        }
    }

    private void unknownTags(Struct struct, Cursor in, FieldVisitor out) {
        unknownTags = true;
        out.name("_unknownTaggedFields");
        out.startArray();
        int count = in.uvarint("tagged fields");
        for (int i = 0; i < count; i++) {
            int tag = in.uvarint("tag");
            int length = in.uvarint("tag length");
            if (!struct.knows(tag)) {
                out.element();
                out.startObject();
                out.name("tag");
                out.number(tag & 0xffffffffL);
                out.name("bytes");
                if (!showSecrets) {
                    mask(in, length, out);
                } else {
                    out.bytes(in.bytes(), in.index(), length);
                }
                out.endObject();
            }
            in.skip(length, "tagged field");
        }
        out.endArray();
    }

    /** @param tagged whether the field is omitted if it equals its default */
    private void field(Field field, Cursor in, FieldVisitor out, boolean tagged) {
        if (field.array) {
            array(field, in, out, tagged);
            return;
        }
        switch (field.kind) {
            case BOOL -> {
                boolean value = in.bool(field.name);
                if (!tagged || value != (field.number != 0)) {
                    out.name(field);
                    out.bool(value);
                }
            }
            case INT8 -> number(field, in.int8(field.name), out, tagged);
            case INT16 -> number(field, in.int16(field.name), out, tagged);
            case UINT16 -> number(field, in.uint16(field.name), out, tagged);
            case INT32 -> number(field, in.int32(field.name), out, tagged);
            case UINT32 -> number(field, in.int32(field.name) & 0xffffffffL, out, tagged);
            case INT64 -> number(field, in.int64(field.name), out, tagged);
            case FLOAT64 -> {
                double value = in.float64(field.name);
                if (!tagged || value != Double.longBitsToDouble(field.number)) {
                    out.name(field);
                    out.number(value);
                }
            }
            case UUID -> {
                int at = in.index();
                in.skip(16, field.name);
                if (!tagged || (Cursor.int64(in.bytes(), at) | Cursor.int64(in.bytes(), at + 8)) != 0) {
                    out.name(field);
                    out.uuid(in.bytes(), at);
                }
            }
            case STRING -> string(field, in, out, tagged);
            case BYTES, RECORDS -> bytes(field, in, out, tagged);
            case STRUCT -> {
                out.name(field);
                if (field.nullable && in.int8(field.name) < 0) {
                    out.nothing();
                } else {
                    struct(field.struct, in, out);
                }
            }
        }
    }

    private static void number(Field field, long value, FieldVisitor out, boolean tagged) {
        if (!tagged || value != field.number) {
            out.name(field);
            out.number(value);
        }
    }

    private void string(Field field, Cursor in, FieldVisitor out, boolean tagged) {
        int at = in.index();
        int length = in.stringLength(field.name);
        if (length < 0) {
            absent(field, at, in, out, tagged);
            return;
        }
        if (!tagged || field.nullByDefault || !Arrays.equals(in.bytes(), in.index(), in.index() + length, field.text, 0,
                field.text.length)) {
            out.name(field);
            text(field, in, length, out);
        }
        in.skip(length, field.name);
    }

    private void bytes(Field field, Cursor in, FieldVisitor out, boolean tagged) {
        int at = in.index();
        int length = in.bytesLength(field.name);
        if (length < 0) {
            absent(field, at, in, out, tagged);
            return;
        }
        if (!tagged || field.nullByDefault || length > 0) {
            out.name(field);
            if (field.kind == RecordSchema.Kind.RECORDS) {
                out.number(length);
            } else {
                content(field, in, length, out);
            }
        }
        in.skip(length, field.name);
    }

    private static void absent(Field field, int at, Cursor in, FieldVisitor out, boolean tagged) {
        if (!field.nullable) {
            in.moveTo(at);
            throw in.malformed(field.name, "a value", "null");
        }
        if (!tagged || !field.nullByDefault) {
            out.name(field);
            out.nothing();
        }
    }

    private void text(Field field, Cursor in, int length, FieldVisitor out) {
        if (isSecret(field, in, length)) {
            mask(in, length, out);
        } else if (!out.text(in.bytes(), in.index(), length)) {
            invalidText = true;
        }
    }

    private void content(Field field, Cursor in, int length, FieldVisitor out) {
        if (isSecret(field, in, length)) {
            mask(in, length, out);
        } else {
            out.bytes(in.bytes(), in.index(), length);
        }
    }

    private void mask(Cursor in, int length, FieldVisitor out) {
        masked = true;
        out.masked(in.bytes(), in.index(), length);
    }

    private boolean isSecret(Field field, Cursor in, int length) {
        if (showSecrets || field.secret == Secret.NEVER) {
            return false;
        }
        String text = new String(in.bytes(), in.index(), length, StandardCharsets.UTF_8);
        if (harmless.size() > MOST_JUDGED) {
            harmless.clear();
        }
        if (field.secret == Secret.NAME) {
            setting = text;
            return !harmless.computeIfAbsent(List.of(text), key -> SettingValues.isKnownKey(text));
        }
        String key = field.secret == Secret.RACK ? "broker.rack" : setting;
        return field.secret == Secret.ALWAYS
            || !harmless.computeIfAbsent(List.of(key, text), pair -> SettingValues.isHarmless(key, text));
    }

    private void array(Field field, Cursor in, FieldVisitor out, boolean tagged) {
        int at = in.index();
        int count = in.count(field.name);
        if (count < 0) {
            absent(field, at, in, out, tagged);
            return;
        }
        if (tagged && !field.nullByDefault && count == 0) {
            return;
        }
        out.name(field);
        out.startArray();
        if (field.kind == RecordSchema.Kind.INT32 && count <= in.remaining() / 4) {
            int from = in.index();
            in.skip(4 * count, field.name);
            out.int32s(in.bytes(), from, count);
        } else {
            for (int i = 0; i < count; i++) {
                out.element();
                element(field, in, out);
            }
        }
        out.endArray();
    }

    private void element(Field field, Cursor in, FieldVisitor out) {
        switch (field.kind) {
            case BOOL -> out.bool(in.bool(field.name));
            case INT8 -> out.number(in.int8(field.name));
            case INT16 -> out.number(in.int16(field.name));
            case UINT16 -> out.number(in.uint16(field.name));
            case INT32 -> out.number(in.int32(field.name));
            case UINT32 -> out.number(in.int32(field.name) & 0xffffffffL);
            case INT64 -> out.number(in.int64(field.name));
            case FLOAT64 -> out.number(in.float64(field.name));
            case UUID -> {
                int at = in.index();
                in.skip(16, field.name);
                out.uuid(in.bytes(), at);
            }
            case STRING -> {
                int at = in.index();
                int length = in.stringLength(field.name);
                if (length < 0) {
                    in.moveTo(at);
                    throw in.malformed(field.name, "an element", "null");
                }
                text(field, in, length, out);
                in.skip(length, field.name);
            }
            case BYTES, RECORDS -> {
                int at = in.index();
                int length = in.bytesLength(field.name);
                if (length < 0) {
                    in.moveTo(at);
                    throw in.malformed(field.name, "an element", "null");
                }
                content(field, in, length, out);
                in.skip(length, field.name);
            }
            case STRUCT -> struct(field.struct, in, out);
        }
    }
}
