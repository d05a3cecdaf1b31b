package kraftaudit.reader.record;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import kraftaudit.reader.record.MessageDefinition.FieldDefinition;

/**
 * One version of one record type, prepared for the {@link Decoder}: names, defaults and kinds are looked up once, here.
 * Immutable once built.
 */
public final class RecordSchema {
    /** Structures may be nested this deep. This also limits the decoder's recursion. */
    private static final int DEEPEST = 32;

    public final String name;
    public final int version;
    final String source;
    public final Struct struct;
    /** False if only a jar of Kafka defines it, so that its records can be shown, but their meaning is unknown. */
    public final boolean isUnderstood;
    /** The fields that a jar of Kafka adds to a record that is understood, by their names in JSON. */
    public final Set<String> newFields;

    private RecordSchema(String name, int version, String source, Struct struct, boolean isUnderstood, Set<String> newFields) {
        this.isUnderstood = isUnderstood;
        this.newFields = newFields;
        this.name = name;
        this.version = version;
        this.source = source;
        this.struct = struct;
    }

    RecordSchema understoodExcept(Set<String> added) {
        return new RecordSchema(name, version, source, struct, true, Set.copyOf(added));
    }

    RecordSchema notUnderstood() {
        return new RecordSchema(name, version, source, struct, false, Set.of());
    }

    /** How a field is encoded. */
    public enum Kind { BOOL, INT8, INT16, UINT16, INT32, UINT32, INT64, FLOAT64, UUID, STRING, BYTES, RECORDS, STRUCT }

    /** Which values are masked. */
    enum Secret { NEVER, ALWAYS,
        /** The name of a setting. It decides whether the field {@link #NAMED} after it in the same structure is masked. */
        NAME, NAMED,
        /** The value of broker.rack, in which Kafka accepts anything that follows on its line. */
        RACK }

    /** The fields of one structure in one version. */
    public static final class Struct {
        private static final int MOST_TAGS = 64;

        /** All fields, in the order in which Kafka prints them. */
        public final Field[] fields;
        /** The fields before the tag buffer, in the order of the encoding. */
        final Field[] plain;
        /** The fields in the tag buffer, by ascending tag. */
        final Field[] tagged;
        /** Whether Kafka prints a tagged field before a plain one, which comes first in the bytes. */
        final boolean interleaved;
        /** The fields in the tag buffer, indexed by tag; null for unused tags. Empty if the tags are too high for that. */
        private final Field[] byTag;
        /** Tags that exist only in other versions. Kafka refuses them in this one. */
        private final Set<Integer> foreign;

        Struct(List<Field> fields, Set<Integer> foreign) {
            List<Field> plain = new ArrayList<>();
            TreeMap<Integer, Field> tagged = new TreeMap<>();
            boolean tagSeen = false;
            boolean plainAfterTag = false;
            for (Field field : fields) {
                if (field.tag < 0) {
                    plain.add(field);
                    plainAfterTag |= tagSeen;
                } else {
                    tagSeen = true;
                    if (tagged.put(field.tag, field) != null) {
                        throw new IllegalArgumentException("tag " + field.tag + " is used for two fields");
                    }
                }
            }
            this.fields = fields.toArray(new Field[0]);
            this.plain = plain.toArray(new Field[0]);
            this.tagged = tagged.values().toArray(new Field[0]);
            this.interleaved = plainAfterTag;
            this.foreign = foreign;
            foreign.removeAll(tagged.keySet());
            for (int i = 0; i < this.tagged.length; i++) {
                this.tagged[i].slot = i;
            }
            for (int i = 0; i < this.fields.length; i++) {
                this.fields[i].order = i;
            }
            boolean low = !tagged.isEmpty() && tagged.lastKey() < MOST_TAGS;
            this.byTag = new Field[low ? tagged.lastKey() + 1 : 0];
            for (Field field : low ? this.tagged : new Field[0]) {
                byTag[field.tag] = field;
            }
        }

        /** The field with this tag if it can be found without a search, otherwise null. Null does not mean that there is none. */
        Field byTag(int tag) {
            return tag >= 0 && tag < byTag.length ? byTag[tag] : null;
        }

        /** Whether the schema has this tag. */
        boolean knows(int tag) {
            for (Field field : tagged) {
                if (field.tag == tag) {
                    return true;
                }
            }
            return false;
        }

        boolean isForeign(int tag) {
            return foreign.contains(tag);
        }
    }

    /** One field in one version. */
    public static final class Field {
        /** The name that Kafka prints: the definition's name with its first letter in lower case. */
        final String name;
        /** The name in JSON. For a field of record batches Kafka prints only the size. */
        final String printed;
        /** {@code "printed":} */
        final byte[] key;
        public final Kind kind;
        public final boolean array;
        final boolean nullable;
        /** Structure of the field or of an array's elements; null unless {@link #kind} is STRUCT. */
        final Struct struct;
        /** The field's tag, or -1 if it is before the tag buffer. */
        public final int tag;
        /** Indexes in {@link Struct#tagged} and {@link Struct#fields}, set once by the structure. */
        int slot;
        int order;
        final boolean nullByDefault;
        /** The default as a number (0 or 1 for booleans, raw bits for floating point numbers). */
        final long number;
        /** The default of strings. */
        final byte[] text;
        Secret secret = Secret.NEVER;

        Field(FieldDefinition definition, int version, Kind kind, Struct struct) {
            this.name = definition.name().substring(0, 1).toLowerCase(Locale.ROOT) + definition.name().substring(1);
            // Interned like constants, so that comparing equal names is fast.
            this.printed = (kind == Kind.RECORDS ? name + "SizeInBytes" : name).intern();
            this.key = ("\"" + printed + "\":").getBytes(StandardCharsets.UTF_8);
            this.kind = kind;
            this.array = definition.type().startsWith("[]");
            this.struct = struct;
            this.nullable = definition.nullable().contains(version);
            this.tag = definition.tagged().contains(version) ? definition.tag() : -1;
            String byDefault = definition.defaultText().orElse("");
            this.nullByDefault = byDefault.equals("null");
            this.number = array || nullByDefault ? 0 : number(byDefault);
            this.text = nullByDefault || kind != Kind.STRING ? new byte[0] : byDefault.getBytes(StandardCharsets.UTF_8);
        }

        private long number(String byDefault) {
            try {
                return switch (kind) {
                    case BOOL -> Boolean.parseBoolean(byDefault) ? 1 : 0;
                    case INT8, INT16, UINT16, INT32, UINT32, INT64 -> byDefault.isEmpty() ? 0 : Long.decode(byDefault);
                    case FLOAT64 -> Double.doubleToRawLongBits(byDefault.isEmpty() ? 0 : Double.parseDouble(byDefault));
                    case UUID, STRING, BYTES, RECORDS, STRUCT -> 0;
                };
            } catch (NumberFormatException notANumber) {
                throw new IllegalArgumentException("the default of " + name + " is " + byDefault);
            }
        }
    }

    /**
     * Prepares one version of a definition.
     *
     * @param source where the definition comes from, for display: a Kafka release, a file, a profile
     * @throws IllegalArgumentException with the reason, if the definition contradicts itself or uses something unsupported
     */
    static RecordSchema of(MessageDefinition definition, int version, String source) {
        if (!definition.flexible().contains(version)) {
            throw new IllegalArgumentException("version " + version + " is not in the flexible encoding");
        }
        return new RecordSchema(definition.name(), version, source,
            struct(definition.fields(), definition.structs(), version, 0), true, Set.of());
    }

    private static Struct struct(List<FieldDefinition> definitions, Map<String, List<FieldDefinition>> structs, int version,
        int depth) {
        if (depth > DEEPEST) {
            throw new IllegalArgumentException("structures are nested more than " + DEEPEST + " deep");
        }
        List<Field> fields = new ArrayList<>();
        Set<Integer> foreign = new TreeSet<>();
        for (FieldDefinition definition : definitions) {
            if (definition.versions().contains(version)) {
                fields.add(field(definition, structs, version, depth));
            }
            foreign.add(definition.tag());
        }
        Secrets.mark(fields);
        return new Struct(fields, foreign);
    }

    private static Field field(FieldDefinition definition, Map<String, List<FieldDefinition>> structs, int version, int depth) {
        boolean array = definition.type().startsWith("[]");
        String type = array ? definition.type().substring(2) : definition.type();
        Kind kind = switch (type) {
            case "bool" -> Kind.BOOL;
            case "int8" -> Kind.INT8;
            case "int16" -> Kind.INT16;
            case "uint16" -> Kind.UINT16;
            case "int32" -> Kind.INT32;
            case "uint32" -> Kind.UINT32;
            case "int64" -> Kind.INT64;
            case "float64" -> Kind.FLOAT64;
            case "uuid" -> Kind.UUID;
            case "string" -> Kind.STRING;
            case "bytes" -> Kind.BYTES;
            case "records" -> Kind.RECORDS;
            default -> Kind.STRUCT;
        };
        if (kind != Kind.STRUCT) {
            return new Field(definition, version, kind, null);
        }
        List<FieldDefinition> inner = definition.fields().isEmpty() ? structs.get(type) : definition.fields();
        if (inner == null) {
            throw new IllegalArgumentException("unknown type " + definition.type() + " of " + definition.name());
        }
        return new Field(definition, version, kind, struct(inner, structs, version, depth + 1));
    }
}
