package kraftaudit.reader.batch;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.SortedMap;
import kraftaudit.reader.event.EventDecoder;

/**
 * Skips data records whose types are only counted, after the first record of each type and version was decoded. It checks
 * their frames, reads their first three bytes, and counts them. A batch is taken completely or not at all.
 *
 * <p>Only its length tells where a record ends, so each record has to wait for a load of the one before. To be fast,
 * everything that is the same in neighbouring records is compared at once ({@link #shortOnes}, {@link #longOnes}).
 */
final class PlainRecords {
    /** Length of a record with a value of 4 bytes and neither key nor headers, such as a NoOp. */
    static final int SMALLEST = 11;

    /** A longer batch is not plain: its offset deltas take more than one byte. */
    static final int MOST = 64;

    /** Keys and versions below these are in the table. Others are never plain. */
    private static final int KEYS = 128;
    private static final int VERSIONS = 16;

    /**
     * The bits that differ between even one-byte lengths in zigzag encoding: in bytes 1 and 6 of what {@link #shortOnes}
     * compares.
     */
    private static final long SHORT_LENGTHS = 0x007e_0000_0000_7e00L;
    /** The same for lengths of two bytes, in what {@link #longOnes} compares. */
    private static final int LONG_LENGTH = 0x007f_7e00;
    private static final long LONG_VALUE_LENGTH = 0x0000_007f_7e00_0000L;
    private static final long SHORT_VALUE_LENGTH = 0x0000_0000_7e00_0000L;

    private static final VarHandle LONG = MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle INT = MethodHandles.byteBufferViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle SHORT = MethodHandles.byteBufferViewVarHandle(short[].class, ByteOrder.LITTLE_ENDIAN);

    private final ByteBuffer bytes;
    private final long[] counts = new long[KEYS];
    /** By key and version: the length of values that can be skipped, {@link EventDecoder#ANY_LENGTH}, or 0. */
    private final byte[] skipLengths = new byte[KEYS * VERSIONS];
    private int keyOfOne;
    private boolean anyLength;

    PlainRecords(ByteBuffer bytes) {
        this.bytes = bytes;
    }

    /** Skips values of this type and version from now on. See {@link EventDecoder.Head#skip}. */
    void skip(int key, int version, byte length) {
        if (key < KEYS && version < VERSIONS) {
            skipLengths[key * VERSIONS + version] = length;
        }
    }

    /** Skips nothing from now on. */
    void skipNothing() {
        Arrays.fill(skipLengths, (byte) 0);
    }

    /** Adds the counts, by key. */
    void addCounts(SortedMap<Integer, Long> all) {
        for (int key = 0; key < KEYS; key++) {
            if (counts[key] > 0) {
                all.merge(key, counts[key], Long::sum);
            }
        }
    }

    /** Whether usual records of this type are only counted. */
    boolean skips(int key, int version) {
        return key >= 0 && key < KEYS && version >= 0 && version < VERSIONS
            && skipLengths[key * VERSIONS + version] == EventDecoder.ANY_LENGTH;
    }

    /** Counts a record of a batch that is not plain as a whole. See {@link #skips}. */
    void count(int key) {
        counts[key]++;
    }

    /** Counts {@code more} records that equal the last one taken. */
    void takeAgain(int more) {
        counts[keyOfOne] += more;
    }

    /**
     * Takes the records of a data batch if all of them are plain.
     *
     * @param count at most {@link #MOST}
     * @return false if a record is not plain, or the records do not fill {@code [from, end)}; then nothing is counted
     */
    boolean take(int from, int end, int count) {
        int at = from;
        int index = 0;
        while (index < count) {
            int next = one(at, end, index);
            if (next < 0) {
                return uncount(from, index);
            }
            int key = keyOfOne;
            counts[key]++;
            index++;
            if (index < count && anyLength) {
                long run = bytes.get(at) >= 0 ? shortOnes(bytes, at, next, end, index, count)
                        : longOnes(bytes, at, next, end, index, count, bytes.get(at + 6) < 0);
                int reached = (int) (run >>> 32);
                counts[key] += reached - index;
                index = reached;
                next = (int) run;
                if (next > end || bytes.get(next - 1) != 0) {
                    return uncount(from, index);
                }
            }
            at = next;
        }
        return at == end && count > 0 || uncount(from, count);
    }

    /**
     * Skips records that resemble the one before, with lengths below 64. All of such a record except its version is in the 8
     * bytes that start with the last byte of the record before, and only the offset delta and the lengths differ:
     * <pre>
     * headers of the record before 00 | length | attributes 00 | timestampDelta 00 | offsetDelta | no key 01 | value length |
     * frame 01
     * </pre>
     *
     * @param before a record that was taken; {@code next} is the position after it
     * @param index  index of the next record; {@code last} and later ones are not taken
     * @return the index and position reached. The caller has to check that the position is in the batch and that the last
     *         record has no headers
     */
    private static long shortOnes(ByteBuffer in, int before, int next, int end, int index, int last) {
        short type = (short) SHORT.get(in, before + 7);
        long alike = ((long) LONG.get(in, before - 1) & ~0xffL) + (1L << 33);
        int most = end - SMALLEST;
        int at = next;
        int step = next - before;
        int i = index;
        while (i < last && at <= most && (short) SHORT.get(in, at + 7) == type) {
            long frame = (long) LONG.get(in, at - 1);
            if (frame != alike) {
                int length = (int) (frame >>> 8) & 0x7f;
                if (((frame ^ alike) & ~SHORT_LENGTHS) != 0 || length != ((int) (frame >>> 48) & 0x7f) + 12
                    || length < 2 * (SMALLEST - 1)) {
                    break;
                }
                step = 1 + (length >>> 1);
                alike = frame;
            }
            at += step;
            alike += 1L << 33;
            i++;
        }
        return (long) i << 32 | at;
    }

    /** Like {@link #shortOnes}, for records with lengths of two bytes. If {@code longValues}, their values have them too. */
    private static long longOnes(ByteBuffer in, int before, int next, int end, int index, int last, boolean longValues) {
        // After a value length of one byte, the version is one byte closer.
        long compared = longValues ? -1L : -1L >>> 8;
        int around = longValues ? 14 : 12;
        long lengths = longValues ? LONG_VALUE_LENGTH : SHORT_VALUE_LENGTH;
        int alike = (int) INT.get(in, before - 1) & ~0xff;
        long alikeRest = ((long) LONG.get(in, before + 3) & compared) + (1L << 9);
        int most = end - 1 - SMALLEST;
        int at = next;
        int step = next - before;
        int i = index;
        while (i < last && at <= most) {
            int frame = (int) INT.get(in, at - 1);
            long rest = (long) LONG.get(in, at + 3) & compared;
            if (frame != alike || rest != alikeRest) {
                int length = frame >>> 8 & 0x7f | frame >>> 9 & 0x3f80;
                int value = (int) (rest >>> 24) & 0x7f | (longValues ? (int) (rest >>> 25) & 0x3f80 : 0);
                if (((frame ^ alike) & ~LONG_LENGTH) != 0 || ((rest ^ alikeRest) & ~lengths) != 0 || length != value + around
                    || value < 8) {
                    break;
                }
                step = 2 + (length >>> 1);
                alike = frame;
                alikeRest = rest;
            }
            at += step;
            alikeRest += 1L << 9;
            i++;
        }
        return (long) i << 32 | at;
    }

    /** Takes back the counts of the first {@code count} records. */
    private boolean uncount(int from, int count) {
        int at = from;
        for (int i = 0; i < count; i++) {
            int raw = bytes.get(at++);
            if (raw < 0) {
                raw = raw & 0x7f | bytes.get(at++) << 7;
            }
            int recordEnd = at + (raw >>> 1);
            // attributes, timestampDelta, offsetDelta, key length, value length, frame version, api key
            int next = at + 4;
            next += bytes.get(next) < 0 ? 2 : 1;
            counts[bytes.get(next + 1)]--;
            at = recordEnd;
        }
        return false;
    }

    /** The position after a plain record, whose key is then in {@link #keyOfOne}; -1 if the record is not plain. */
    private int one(int at, int end, int index) {
        if (end - at < SMALLEST) {
            return -1;
        }
        int next = at;
        int raw = bytes.get(next++);
        if (raw < 0) {
            int high = bytes.get(next++);
            raw = raw & 0x7f | high << 7;
        }
        int recordEnd = next + (raw >>> 1);
        if (raw < 20 || (raw & 1) != 0 || recordEnd > end) {
            return -1;
        }
        // attributes 0, timestamp delta 0, offset delta as zigzag varint, key length -1
        if (bytes.getInt(next) != (index << 9 | 1)) {
            return -1;
        }
        next += 4;
        int valueLength = bytes.get(next++);
        if (valueLength < 0) {
            int high = bytes.get(next++);
            valueLength = valueLength & 0x7f | high << 7;
        }
        int valueEnd = next + (valueLength >>> 1);
        if (valueLength < 8 || (valueLength & 1) != 0 || valueEnd != recordEnd - 1 || bytes.get(valueEnd) != 0) {
            return -1;
        }
        // frame version 1, then an api key and a version of one byte each
        int head = bytes.getInt(next);
        if ((head & 0xff80f000) != 0x01000000) {
            return -1;
        }
        int length = skipLengths[head >>> 12 & 0x7f0 | head >>> 8 & 0xf];
        anyLength = length == EventDecoder.ANY_LENGTH;
        if (!anyLength && (length != valueLength >>> 1 || bytes.get(valueEnd - 1) != 0)) {
            return -1;
        }
        keyOfOne = head >>> 16 & 0x7f;
        return recordEnd;
    }
}
