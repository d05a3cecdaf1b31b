package kraftaudit.reader.batch;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.function.IntPredicate;
import kraftaudit.reader.capture.CapturedFile;

/**
 * What a quick look at a run shows. It follows the lengths of the batches and does not read records, which is much faster than
 * {@link Batches}.
 *
 * @param minusOne whether some record may contain the 32-bit number -1, which is four bytes of ones
 * @param longEnd  exclusive end offset of the last batch that is long enough; 0 if there is none
 */
public record Glance(boolean minusOne, long longEnd) {
    /** Length of the number in bytes. */
    private static final int NUMBER = 4;
    /** The length -1 as it is stored. */
    private static final byte NO_KEY = 1;

    /**
     * Looks at a run.
     *
     * @param shortest length in bytes of the batches that matter; shorter ones are skipped
     * @param matters  which types of records matter; skips batches whose only record has another one
     * @throws IOException if the file can no longer be read
     */
    public static Glance at(CapturedFile file, Run run, int shortest, IntPredicate matters) throws IOException {
        try (FileChannel channel = FileChannel.open(file.path(), StandardOpenOption.READ)) {
            ByteBuffer bytes = Batches.map(file, channel, channel.size());
            long end = run.position() + run.length();
            if (end > bytes.limit()) {
                return new Glance(true, run.endOffset());
            }
            boolean minusOne = false;
            long longEnd = 0;
            for (int at = (int) run.position(); at < end;) {
                if (!BatchHeader.fits(bytes, at, (int) end)) {
                    // The file has changed since the scan.
                    return new Glance(true, run.endOffset());
                }
                int length = BatchHeader.PREFIX + BatchHeader.batchLength(bytes, at);
                if (length >= shortest && !isSingle(bytes, at, at + length, matters.negate())) {
                    longEnd = BatchHeader.baseOffset(bytes, at) + BatchHeader.lastOffsetDelta(bytes, at) + 1;
                    minusOne = minusOne || holdsOnes(bytes, at + BatchHeader.LENGTH, at + length);
                }
                at += length;
            }
            return new Glance(minusOne, longEnd);
        }
    }

    /** Whether a batch has a single record, of one of these types. */
    private static boolean isSingle(ByteBuffer bytes, int batch, int end, IntPredicate types) {
        if (BatchHeader.recordCount(bytes, batch) != 1
            || (BatchHeader.attributes(bytes, batch) & (BatchHeader.COMPRESSION | BatchHeader.CONTROL)) != 0) {
            return false;
        }
        int attributes = afterNumber(bytes, batch + BatchHeader.LENGTH, end);
        int key = afterNumber(bytes, afterNumber(bytes, attributes + 1, end), end);
        if (key >= end || bytes.get(key) != NO_KEY) {
            return false;
        }
        int type = afterNumber(bytes, afterNumber(bytes, key + 1, end), end);
        return type < end && bytes.get(type) >= 0 && types.test(bytes.get(type));
    }

    /** The position after a number of variable length. */
    private static int afterNumber(ByteBuffer bytes, int at, int end) {
        int last = at;
        while (last < end && bytes.get(last) < 0) {
            last++;
        }
        return last + 1;
    }

    /** One of four neighbouring bytes has an index that is a multiple of four, counted from the start. */
    private static boolean holdsOnes(ByteBuffer bytes, int from, int to) {
        int i = from + NUMBER - 1;
        // Two of these bytes at a time: this loop sees all bytes of a large log.
        for (; i + NUMBER < to; i += 2 * NUMBER) {
            long eight = bytes.getLong(i - NUMBER + 1);
            if (((eight & 0xff) == 0xff || (eight >>> 32 & 0xff) == 0xff)
                && (isInOnes(bytes, i, from, to) || isInOnes(bytes, i + NUMBER, from, to))) {
                return true;
            }
        }
        return i < to && isInOnes(bytes, i, from, to);
    }

    /** Whether a byte is one of four neighbours that are all ones. */
    private static boolean isInOnes(ByteBuffer bytes, int at, int from, int to) {
        if (bytes.get(at) != -1) {
            return false;
        }
        int first = at;
        while (first > from && bytes.get(first - 1) == -1) {
            first--;
        }
        int behind = at;
        while (behind < to && bytes.get(behind) == -1) {
            behind++;
        }
        return behind - first >= NUMBER;
    }
}
