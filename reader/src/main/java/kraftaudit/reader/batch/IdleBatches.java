package kraftaudit.reader.batch;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Handles the batches of an idle log: the same small batch for hours, with different offsets, timestamps and checksums. Each
 * batch is compared with the one before, 8 bytes at a time, with a single branch at the end.
 *
 * <p>Not even the checksum has to be computed from the bytes. CRCs are linear: if two inputs have the same length, their
 * checksums differ by an amount that depends only on the bits that differ, and each bit contributes independently. So the
 * contribution of the timestamps is looked up, instead of summing 51 bytes one after the other.
 */
final class IdleBatches {
    /** Length of a batch with one record whose value has 4 bytes, such as a NoOp. */
    static final int LENGTH = BatchHeader.LENGTH + PlainRecords.SMALLEST;

    /** The bits of a timestamp that may differ. */
    static final long TIMES = 0xffff_ffffL;

    private static final int WORDS = LENGTH / Long.BYTES;
    /** Batches copied at a time. Java reads arrays fast from the start, but mapped files only after a while. */
    private static final int WINDOW = 256;
    /** Bytes 16 to 23 without the checksum. */
    private static final long NOT_CHECKSUM = 0xff00_0000_00ff_ffffL;

    private final ByteBuffer bytes;
    private final long[] words = new long[(WINDOW + 1) * WORDS];
    /** Fields of the current run, which {@link #take} updates. */
    long timestamp;
    long silenceMs;
    long silenceOffset;
    /** Sum of {@link Fingerprints#mix} over the batches that the last call took. */
    long sum;

    IdleBatches(ByteBuffer bytes) {
        this.bytes = bytes;
    }

    /**
     * Takes the batches that repeat the sound one at a position.
     *
     * @param first position of a batch of {@link #LENGTH} bytes with two equal timestamps, which may differ from those of the
     *              other batches only in {@link #TIMES}
     * @param next  offset of the batch after it
     * @param most  maximum number of batches to take; the buffer must have room for that many after {@code first}
     * @return the number of batches taken
     */
    int take(int first, long next, int most) {
        sum = 0;
        int taken = 0;
        // A busy log has few idle batches in a row.
        for (int window = 8; taken < most; window = Math.min(WINDOW, 4 * window)) {
            int wanted = Math.min(window, most - taken);
            bytes.slice(first + taken * LENGTH, (wanted + 1) * LENGTH).asLongBuffer().get(words, 0, (wanted + 1) * WORDS);
            int alike = compare(next + taken, wanted);
            taken += alike;
            if (alike < wanted) {
                break;
            }
        }
        return taken;
    }

    /** Compares the batches in the window with its first. The timestamps are at bytes 27 and 35, across words 3 to 5. */
    private int compare(long next, int most) {
        final long[] in = words;
        final int[] low = Contribution.BY_BYTE[0];
        final int[] high = Contribution.BY_BYTE[1];
        final int epoch = (int) in[1];
        long last = timestamp;
        long lastAsStored = in[3] << 24 | in[4] >>> 40;
        int checksum = (int) (in[2] >>> 24);
        long silence = silenceMs;
        long added = 0;
        int at = WORDS;
        int taken = 0;
        for (; taken < most; taken++) {
            long time = in[at + 3] << 24 | in[at + 4] >>> 40;
            long odd = in[at] ^ next + taken | in[at + 1] ^ in[1] | (in[at + 2] ^ in[2]) & NOT_CHECKSUM
                | (in[at + 3] ^ in[3]) >>> 40 | (in[at + 4] << 24 | in[at + 5] >>> 40) ^ time | (in[at + 5] ^ in[5]) << 24
                | in[at + 6] ^ in[6] | in[at + 7] ^ in[7] | in[at + 8] ^ in[8];
            long bits = time ^ lastAsStored;
            if (odd != 0 || (bits & ~TIMES) != 0) {
                break;
            }
            int expected = checksum ^ low[(int) bits & 0xff] ^ high[(int) bits >>> 8 & 0xff];
            if (bits >>> 16 != 0) {
                expected ^= Contribution.BY_BYTE[2][(int) bits >>> 16 & 0xff] ^ Contribution.BY_BYTE[3][(int) bits >>> 24];
            }
            checksum = (int) (in[at + 2] >>> 24);
            long step = time - last;
            if (checksum != expected || step < 0) {
                break;
            }
            if (step > silence) {
                silence = step;
                silenceOffset = next + taken;
            }
            last = time;
            lastAsStored = time;
            added += Fingerprints.mix(next + taken, epoch, LENGTH, checksum);
            at += WORDS;
        }
        timestamp = last;
        silenceMs = silence;
        sum += added;
        return taken;
    }

    /** What the bytes of two equal timestamps contribute to the checksum of a batch of {@link #LENGTH} bytes. */
    private static final class Contribution {
        /** Indexed by the position of the byte in the timestamp, lowest first, and by its value. */
        static final int[][] BY_BYTE = new int[4][256];

        static {
            int none = checksum(0);
            for (int i = 0; i < BY_BYTE.length; i++) {
                for (int value = 0; value < 256; value++) {
                    BY_BYTE[i][value] = checksum((long) value << 8 * i) ^ none;
                }
            }
        }

        private Contribution() {
        }

        /** The checksum of a batch that is zero except for its timestamps. */
        private static int checksum(long timestamp) {
            ByteBuffer covered = ByteBuffer.allocate(LENGTH - BatchHeader.CHECKED_FROM);
            covered.putLong(27 - BatchHeader.CHECKED_FROM, timestamp).putLong(35 - BatchHeader.CHECKED_FROM, timestamp);
            CRC32C crc = new CRC32C();
            crc.update(covered);
            return (int) crc.getValue();
        }
    }
}
