// Also compiled for Java 17, as part of a plan's fix.jar. Use no newer feature or API here.
package kraftaudit.reader.folder;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * An entry of a segment's time index.
 *
 * @param timestamp the largest one up to the offset
 * @param offset    relative to the segment's base offset
 */
public record TimeEntry(long timestamp, int offset) {
    public static final int LENGTH = 12;
    public static final String ENDING = ".timeindex";

    static TimeEntry of(ByteBuffer bytes, int position) {
        return new TimeEntry(bytes.getLong(position), bytes.getInt(position + Long.BYTES));
    }

    /** Empty if the index has no entry. */
    public static Optional<TimeEntry> last(OpenFile index) throws IOException {
        long count = index.length() / LENGTH;
        return count == 0 ? Optional.empty() : Optional.of(at(index, count - 1));
    }

    /** The last entry before the zeros with which Kafka fills the index of an active segment. */
    public static Optional<TimeEntry> lastWritten(OpenFile index) throws IOException {
        Optional<TimeEntry> found = Optional.empty();
        long low = 0;
        long high = index.length() / LENGTH;
        while (low < high) {
            // Most indexes are nearly empty, so the search begins at the front.
            long probe = Math.min(2 * low, (low + high) >>> 1);
            TimeEntry entry = at(index, probe);
            if (entry.isZero()) {
                high = probe;
            } else {
                found = Optional.of(entry);
                low = probe + 1;
            }
        }
        return found;
    }

    private static TimeEntry at(OpenFile index, long number) throws IOException {
        return of(index.read(number * LENGTH, LENGTH), 0);
    }

    public boolean isZero() {
        return timestamp == 0 && offset == 0;
    }
}
