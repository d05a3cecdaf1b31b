package kraftaudit.reader.batch;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SortedMap;
import kraftaudit.reader.event.EventDecoder;

/**
 * Skips data records whose types are only counted, after the first record of each type and version was decoded. It checks
 * their frames, reads their first three bytes, and counts them. A batch is taken completely or not at all.
 */
final class PlainRecords {
    /** Length of a record with a value of 4 bytes and neither key nor headers, such as a NoOp. */
    static final int SMALLEST = 11;

    /** A longer batch is not plain: its offset deltas take more than one byte. */
    static final int MOST = 64;

    /** Keys and versions below these are in the table. Others are never plain. */
    private static final int KEYS = 128;
    private static final int VERSIONS = 16;

    private final ByteBuffer bytes;
    private final long[] counts = new long[KEYS];
    /** By key and version: the length of values that can be skipped, {@link EventDecoder#ANY_LENGTH}, or 0. */
    private final byte[] skipLengths = new byte[KEYS * VERSIONS];
    private int keyOfOne;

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
        for (int index = 0; index < count; index++) {
            at = one(at, end, index);
            if (at < 0) {
                return uncount(from, index);
            }
            counts[keyOfOne]++;
        }
        return at == end && count > 0 || uncount(from, count);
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
        if (length != EventDecoder.ANY_LENGTH && (length != valueLength >>> 1 || bytes.get(valueEnd - 1) != 0)) {
            return -1;
        }
        keyOfOne = head >>> 16 & 0x7f;
        return recordEnd;
    }
}
