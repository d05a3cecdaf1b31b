package kraftaudit.reader.record;

import java.util.Arrays;
import java.util.Base64;
import kraftaudit.reader.identity.DirectoryId;

/**
 * A decoded record: its fields with names, values, and the bytes that each came from. One object is reused for all records.
 * Everything is kept in arrays, where an object or array is followed by the values in it, so that no object is created for a
 * value that nobody asks for.
 *
 * <p>A value is identified by its index, and a missing one by {@link #NONE}, which every method accepts. Indexes are valid
 * until {@link #clear}. Texts and uuids are valid as long as the bytes they were read from.
 */
public final class DecodedRecord extends FieldVisitor {
    /**
     * The arrays take several times the memory of the bytes. The longest audited records of large clusters have about 20,000
     * bytes.
     */
    static final int LONGEST_VALUE = 1 << 18;

    /** A field that the record does not have. */
    public static final int NONE = -1;
    /** The whole record. */
    public static final int ROOT = 0;

    /** Kinds of values. From {@link #UUID} on, JSON shows them as strings. */
    private static final byte OBJECT = 0;
    private static final byte ARRAY = 1;
    private static final byte NOTHING = 2;
    private static final byte BOOL = 3;
    private static final byte NUMBER = 4;
    private static final byte FRACTION = 5;
    private static final byte UUID = 6;
    private static final byte TEXT = 7;
    private static final byte BYTES = 8;
    private static final byte MASKED = 9;

    private byte[] kinds = new byte[64];
    private String[] names = new String[64];
    /** For objects and arrays, the index after the last value in them; for others, their own index plus 1. */
    private int[] ends = new int[64];
    /** Numbers. For uuids, texts and bytes, the index in {@link #bytes}, with the length in the upper half. */
    private long[] numbers = new long[64];
    /** Where each value is in the file: position of its first byte, and length. */
    private long[] starts = new long[64];
    private int[] lengths = new int[64];
    private int size;
    private int[] open = new int[16];
    private int depth;
    private String name = "";
    private RecordSchema.Field field;
    private Cursor in = new Cursor();
    private byte[] bytes = new byte[0];

    public DecodedRecord() {
    }

    /** Forgets the current record. */
    public void clear() {
        size = 0;
        depth = 0;
        name = "";
    }

    // ---- queries ----

    /** The field of an object with this name, or {@link #NONE}. */
    public int field(int object, String called) {
        int end = end(object);
        int hash = called.hashCode();
        for (int i = first(object); i < end; i = ends[i]) {
            // Strings remember their hash, so other names take no time.
            if (names[i].hashCode() == hash && names[i].equals(called)) {
                return i;
            }
        }
        return NONE;
    }

    /**
     * The first value in an object or array, if this is below {@link #end}. The next value starts at the end of the one
     * before.
     */
    public int first(int value) {
        return value + 1;
    }

    /** The index after a value and everything in it. */
    public int end(int value) {
        return value == NONE ? 0 : ends[value];
    }

    /** The number of values directly in an object or array. */
    public int count(int value) {
        int count = 0;
        for (int i = first(value); i < end(value); i = ends[i]) {
            count++;
        }
        return count;
    }

    /** A number. True is 1; anything else that is not a number is 0. */
    public long number(int value) {
        return value != NONE && (kinds[value] == NUMBER || kinds[value] == BOOL) ? numbers[value] : 0;
    }

    /** A floating-point number; any other number as such, and 0 for the rest. */
    public double fraction(int value) {
        return value != NONE && kinds[value] == FRACTION ? Double.longBitsToDouble(numbers[value]) : number(value);
    }

    /** Whether the value exists and is not null. */
    public boolean isGiven(int value) {
        return value != NONE && kinds[value] != NOTHING;
    }

    /** Whether a value is an array. */
    public boolean isArray(int value) {
        return value != NONE && kinds[value] == ARRAY;
    }

    /** Whether a value is an object. */
    public boolean isObject(int value) {
        return value != NONE && kinds[value] == OBJECT;
    }

    /** Whether a value is a number, with or without a fraction. Booleans are not. */
    public boolean isNumber(int value) {
        return value != NONE && (kinds[value] == NUMBER || kinds[value] == FRACTION);
    }

    /** Whether a value is secret. All secret values have the same {@link #text}. */
    public boolean isMasked(int value) {
        return value != NONE && kinds[value] == MASKED;
    }

    /** The bytes of a secret, for comparing it with others. Never show them. */
    public byte[] secret(int value) {
        int from = isMasked(value) ? (int) numbers[value] : 0;
        return isMasked(value) ? Arrays.copyOfRange(bytes, from, from + length(value)) : new byte[0];
    }

    /** The name of an object's field. */
    public String name(int value) {
        return names[value];
    }

    public boolean bool(int value) {
        return number(value) != 0;
    }

    public boolean isText(int value) {
        return value != NONE && kinds[value] >= UUID;
    }

    /** A text, or what JSON shows for other values. Empty for objects, arrays and missing values. */
    public String text(int value) {
        if (value == NONE) {
            return "";
        }
        return switch (kinds[value]) {
            case TEXT -> Utf8.text(bytes, (int) numbers[value], length(value));
            case UUID -> uuid(value).toString();
            case BYTES -> Base64.getEncoder().encodeToString(Arrays.copyOfRange(bytes, (int) numbers[value], (int) numbers[value]
                + length(value)));
            case MASKED -> Secrets.MASK;
            case NUMBER -> Long.toString(numbers[value]);
            case FRACTION -> Double.toString(Double.longBitsToDouble(numbers[value]));
            case BOOL -> Boolean.toString(bool(value));
            case NOTHING -> "null";
            default -> "";
        };
    }

    private int length(int value) {
        return (int) (numbers[value] >>> 32);
    }

    /** A uuid, also if it is stored as text; the zero id for anything else. */
    public DirectoryId uuid(int value) {
        if (value != NONE && kinds[value] == UUID) {
            int index = (int) numbers[value];
            return new DirectoryId(Cursor.int64(bytes, index), Cursor.int64(bytes, index + 8));
        }
        return isText(value) ? DirectoryId.parse(text(value)).orElse(DirectoryId.ZERO) : DirectoryId.ZERO;
    }

    /**
     * Position in the file of the value's first byte; for an object or array, of the first byte in it. A value without bytes
     * of its own, such as a secret, has the position where they would be.
     */
    public long position(int value) {
        long first = starts[value];
        for (int i = value + 1; i < ends[value]; i++) {
            first = Math.min(first, starts[i]);
        }
        return first;
    }

    /** Position in the file after the value's last byte. */
    public long endPosition(int value) {
        long last = starts[value] + lengths[value];
        for (int i = value + 1; i < ends[value]; i++) {
            last = Math.max(last, starts[i] + lengths[i]);
        }
        return last;
    }

    /** A copy of the bytes of a value and of everything in it. */
    public byte[] bytes(int value) {
        return value == NONE ? new byte[0] : Arrays.copyOfRange(in.bytes(), index(position(value)), index(endPosition(value)));
    }

    /** Whether a value was read from these bytes. */
    public boolean holds(int value, byte[] from) {
        return value == NONE ? from.length == 0
            : Arrays.equals(in.bytes(), index(position(value)), index(endPosition(value)), from, 0, from.length);
    }

    /** Where a position in the file is in the array. */
    private int index(long position) {
        return in.index() + (int) (position - in.position());
    }

    // ---- called by the decoder ----

    @Override
    void begin(Cursor message) {
        in = message;
        field = null;
    }

    @Override
    int longestValue() {
        return LONGEST_VALUE;
    }

    @Override
    int mark() {
        return size;
    }

    @Override
    void reset(int mark) {
        size = mark;
        while (depth > 0 && open[depth - 1] >= mark) {
            depth--;
        }
    }

    /** Adds a value that was read from the bytes just before the cursor. */
    private void add(byte kind, long number, int length) {
        add(kind, number, in.position() - length, length);
    }

    private void add(byte kind, long number, long position, int length) {
        if (size == kinds.length) {
            kinds = Arrays.copyOf(kinds, 2 * size);
            names = Arrays.copyOf(names, 2 * size);
            ends = Arrays.copyOf(ends, 2 * size);
            numbers = Arrays.copyOf(numbers, 2 * size);
            starts = Arrays.copyOf(starts, 2 * size);
            lengths = Arrays.copyOf(lengths, 2 * size);
        }
        kinds[size] = kind;
        names[size] = name;
        numbers[size] = number;
        starts[size] = position;
        lengths[size] = length;
        size++;
        ends[size - 1] = size;
    }

    private void open(byte kind) {
        if (depth == open.length) {
            open = Arrays.copyOf(open, 2 * depth);
        }
        open[depth++] = size;
        add(kind, 0, 0);
    }

    private void close() {
        ends[open[--depth]] = size;
    }

    @Override
    void startObject() {
        open(OBJECT);
    }

    @Override
    void endObject() {
        close();
    }

    @Override
    void startArray() {
        open(ARRAY);
    }

    @Override
    void endArray() {
        close();
    }

    @Override
    void name(RecordSchema.Field next) {
        field = next;
        name = next.printed;
    }

    @Override
    void name(String text) {
        field = null;
        name = text;
    }

    @Override
    void element() {
    }

    @Override
    void nothing() {
        add(NOTHING, 0, 1);
    }

    @Override
    public void bool(boolean value) {
        add(BOOL, value ? 1 : 0, 1);
    }

    @Override
    public void number(long value) {
        int length = field == null ? 0 : switch (field.kind) {
            case INT8 -> 1;
            case INT16, UINT16 -> 2;
            case INT32, UINT32 -> 4;
            case INT64 -> 8;
            default -> 0;
        };
        // For a field of record batches only the length is reported, before the cursor skips them.
        boolean batches = field != null && field.kind == RecordSchema.Kind.RECORDS;
        add(NUMBER, value, in.position() - length, batches ? (int) value : length);
    }

    @Override
    void int32s(byte[] array, int index, int count) {
        long position = in.position() - 4L * count;
        for (int i = 0; i < count; i++) {
            add(NUMBER, Cursor.int32(array, index + 4 * i), position + 4L * i, 4);
        }
    }

    @Override
    public void number(double value) {
        add(FRACTION, Double.doubleToRawLongBits(value), 8);
    }

    @Override
    void uuid(byte[] array, int index) {
        stretch(UUID, array, index, 16);
    }

    @Override
    void masked(byte[] array, int index, int length) {
        bytes = array;
        add(MASKED, (long) length << 32 | index, 0);
    }

    @Override
    boolean text(byte[] array, int index, int length) {
        stretch(TEXT, array, index, length);
        return Utf8.isText(array, index, length);
    }

    @Override
    void bytes(byte[] array, int index, int length) {
        stretch(BYTES, array, index, length);
    }

    private void stretch(byte kind, byte[] array, int index, int length) {
        bytes = array;
        add(kind, (long) length << 32 | index, in.position() + index - in.index(), length);
    }
}
