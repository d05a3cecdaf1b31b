package kraftaudit.reader.record;

/**
 * Receives the contents of a record from the {@link Decoder}, in the order in which Kafka prints them. A name comes before
 * its value, and {@link #element} before each element of an array.
 */
public abstract class FieldVisitor {
    public FieldVisitor() {
    }

    /** The longest value that it accepts, in bytes. This limits the memory that a hostile record can cause. */
    int longestValue() {
        return Decoder.LONGEST_VALUE;
    }

    /** A mark for {@link #reset}. */
    abstract int mark();

    /** Forgets everything received since the mark. */
    abstract void reset(int mark);

    /** A message begins. Its cursor is always just after the field being reported. */
    void begin(Cursor in) {
    }

    abstract void startObject();

    abstract void endObject();

    abstract void startArray();

    abstract void endArray();

    /** The next value belongs to this field. */
    abstract void name(RecordSchema.Field field);

    /** The next value has this name, which needs no escaping. */
    abstract void name(String name);

    /** The next value is an element of the innermost array. */
    abstract void element();

    abstract void nothing();

    abstract void bool(boolean value);

    abstract void number(long value);

    abstract void number(double value);

    /** All elements of an array of 32-bit numbers. */
    void int32s(byte[] in, int index, int count) {
        for (int i = 0; i < count; i++) {
            element();
            number(Cursor.int32(in, index + 4 * i));
        }
    }

    /** A uuid of 16 bytes, printed as Kafka does. */
    abstract void uuid(byte[] in, int index);

    /** A secret: {@code length} bytes of the array, none of which may be shown. */
    abstract void masked(byte[] in, int index, int length);

    /**
     * Text from the log: {@code length} bytes of the array. Each byte that is not UTF-8 appears as {@code \xNN}.
     *
     * @return whether all bytes are UTF-8
     */
    abstract boolean text(byte[] in, int index, int length);

    /** Bytes, shown as base64. */
    abstract void bytes(byte[] in, int index, int length);
}
