package kraftaudit.reader.record;

/**
 * Reads values one after the other from part of an array, with bounds checks. Every read names its field. If it would pass
 * the end, or finds an impossible value, it throws {@link Malformed} with the position in the file, and the cursor stays
 * within its bounds. Nothing is allocated from a length that was not checked against the bytes left.
 *
 * <p>One cursor is reused for all records ({@link #over}). Not safe for use by several threads.
 */
public final class Cursor {
    /** Kafka refuses longer strings, whatever length they claim. */
    static final int LONGEST_STRING = 0x7fff;

    private byte[] bytes = new byte[0];
    private long base;
    private int next;
    private int end;
    private int beyond;

    public Cursor() {
    }

    /**
     * Points the cursor at the bytes {@code [from, to)} of an array.
     *
     * @param base position in the file of the array's first byte
     * @return this cursor
     * @throws IndexOutOfBoundsException if the range is not within the array: a fault of the caller, not of the data
     */
    public Cursor over(byte[] array, int from, int to, long base) {
        return over(array, from, to, base, 0);
    }

    /**
     * Like {@link #over(byte[], int, int, long)}, for the beginning of something that continues for {@code beyond} more
     * bytes.
     */
    public Cursor over(byte[] array, int from, int to, long base, int beyond) {
        if (from < 0 || to < from || to > array.length) {
            throw new IndexOutOfBoundsException(from + " to " + to + " of " + array.length);
        }
        this.bytes = array;
        this.base = base;
        this.next = from;
        this.end = to;
        this.beyond = beyond;
        return this;
    }

    /** Points the cursor at the next {@code length} bytes of another cursor, and moves that one past them. */
    public Cursor over(Cursor outer, int length, String field) {
        int from = outer.next;
        outer.skip(length, field);
        return over(outer.bytes, from, from + length, outer.base);
    }

    /** The array that is read, for callers that copy bytes between {@link #index} and {@link #endIndex}. */
    public byte[] bytes() {
        return bytes;
    }

    /** Index in the array of the next byte. */
    public int index() {
        return next;
    }

    /** Exclusive end in the array of the bytes that may be read. */
    public int endIndex() {
        return end;
    }

    /** Position in the file of the next byte. */
    public long position() {
        return base + next;
    }

    /** Number of bytes not yet read. */
    public int remaining() {
        return end - next;
    }

    /** Number of bytes not yet read, including those that are not in the array. */
    public int remainingInFile() {
        return end - next + beyond;
    }

    /** Skips {@code length} bytes. A negative length is malformed. */
    public void skip(int length, String field) {
        if (length < 0 || length > end - next) {
            throw malformed(field, "at most " + (end - next) + " bytes", length + " bytes");
        }
        next += length;
    }

    /** Moves to an index that this cursor has already reported or checked. */
    public void moveTo(int index) {
        next = index;
    }

    /** Fails if any byte is left. */
    void finish(String what) {
        if (next != end) {
            throw malformed(what, "no more bytes", (end - next) + (end - next == 1 ? " byte" : " bytes") + " left after " + what);
        }
    }

    /** Reports a fault at the next byte. */
    public Malformed malformed(String field, String expected, String found) {
        return new Malformed(base + next, field, expected, found);
    }

    public byte int8(String field) {
        need(1, field);
        return bytes[next++];
    }

    short int16(String field) {
        need(2, field);
        short value = (short) (bytes[next] << 8 | bytes[next + 1] & 0xff);
        next += 2;
        return value;
    }

    int uint16(String field) {
        return int16(field) & 0xffff;
    }

    int int32(String field) {
        need(4, field);
        int value = int32(bytes, next);
        next += 4;
        return value;
    }

    long int64(String field) {
        need(8, field);
        long value = int64(bytes, next);
        next += 8;
        return value;
    }

    double float64(String field) {
        return Double.longBitsToDouble(int64(field));
    }

    /** As in Kafka, any byte except 0 is true. */
    boolean bool(String field) {
        return int8(field) != 0;
    }

    /**
     * An unsigned varint of at most 5 bytes. As in Kafka, bits above the 32nd are dropped, and numbers from 2^31 on become
     * negative.
     */
    public int uvarint(String field) {
        if (next < end) {
            byte first = bytes[next];
            if (first >= 0) {
                next++;
                return first;
            }
        }
        return longUvarint(field);
    }

    private int longUvarint(String field) {
        int at = next;
        int value = 0;
        for (int shift = 0; shift < 35; shift += 7) {
            if (at == end) {
                throw tooShort(at, field, "the rest of a varint");
            }
            byte b = bytes[at++];
            value |= (b & 0x7f) << shift;
            if (b >= 0) {
                next = at;
                return value;
            }
        }
        throw malformed(field, "a varint of at most 5 bytes", "a longer one");
    }

    /** A signed varint in zigzag encoding: {@link #uvarint} 0, 1, 2, 3 stand for 0, -1, 1, -2. */
    public int varint(String field) {
        int raw = uvarint(field);
        return (raw >>> 1) ^ -(raw & 1);
    }

    /** Like {@link #varint}, with 64 bits in at most 10 bytes. */
    public long varlong(String field) {
        int at = next;
        long value = 0;
        for (int shift = 0; shift < 70; shift += 7) {
            if (at == end) {
                throw tooShort(at, field, "the rest of a varint");
            }
            byte b = bytes[at++];
            value |= (long) (b & 0x7f) << shift;
            if (b >= 0) {
                next = at;
                return (value >>> 1) ^ -(value & 1);
            }
        }
        throw malformed(field, "a varint of at most 10 bytes", "a longer one");
    }

    /** The length of a compact string: -1 for null, otherwise at most {@link #LONGEST_STRING} and the number of bytes left. */
    int stringLength(String field) {
        int at = next;
        int length = uvarint(field) - 1;
        if (length < 0) {
            return -1;
        }
        if (length > LONGEST_STRING) {
            next = at;
            throw malformed(field, "a string of at most " + LONGEST_STRING + " bytes", length + " bytes");
        }
        return present(at, length, field, "a string");
    }

    /** The length of compact bytes: -1 for null, otherwise at most the number of bytes left. */
    int bytesLength(String field) {
        int at = next;
        int length = uvarint(field) - 1;
        return length < 0 ? -1 : present(at, length, field, "bytes");
    }

    /**
     * The number of elements of a compact array: -1 for null, otherwise at most the number of bytes left, since each element
     * takes at least one byte.
     */
    int count(String field) {
        int at = next;
        int count = uvarint(field) - 1;
        if (count > end - next) {
            int left = end - next;
            next = at;
            throw malformed(field, "at most " + left + " elements in the " + left + " bytes left", count + " elements");
        }
        return Math.max(count, -1);
    }

    private int present(int lengthAt, int length, String field, String what) {
        if (length > end - next) {
            int left = end - next;
            next = lengthAt;
            throw malformed(field, what + " within the " + left + " bytes left", length + " bytes");
        }
        return length;
    }

    private void need(int length, String field) {
        if (length > end - next) {
            throw tooShort(end, field, length + (length == 1 ? " byte" : " bytes"));
        }
    }

    private Malformed tooShort(int at, String field, String expected) {
        return new Malformed(base + at, field, expected, "the end after " + (at - next) + (at - next == 1 ? " byte" : " bytes"));
    }

    // ---- big-endian numbers in an array ----

    public static int int32(byte[] in, int at) {
        return in[at] << 24 | (in[at + 1] & 0xff) << 16 | (in[at + 2] & 0xff) << 8 | in[at + 3] & 0xff;
    }

    public static long int64(byte[] in, int at) {
        return (long) int32(in, at) << 32 | int32(in, at + 4) & 0xffffffffL;
    }
}
