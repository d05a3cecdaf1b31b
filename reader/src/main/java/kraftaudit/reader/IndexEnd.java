package kraftaudit.reader;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.List;
import java.util.Optional;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.capture.LogDirectory;

/**
 * The last entry in the offset index of a log's last segment, which shows how far the log once went. An entry has an offset of 32
 * bits, counted from the segment's base offset, and a position of 32 bits. Indexes with wider entries are not read.
 *
 * @param endOffset exclusive end of the offsets that the index knows
 * @param closed    whether Kafka had closed the index. An open one is padded with zeros, and can still have entries of records
 *                  that were truncated
 */
public record IndexEnd(CapturedFile file, long endOffset, boolean closed) {
    /** The length of a record without a key or a value. */
    private static final int SHORTEST_RECORD = 7;

    /** Empty if there is no such index, or if it is empty, unreadable or implausible. No record is lost with an index. */
    static Optional<IndexEnd> of(LogDirectory directory, List<Scan> segments) {
        return directory.all(FileKind.OFFSET_INDEX).stream()
            .filter(index -> !segments.isEmpty() && index.offset().equals(segments.get(segments.size() - 1).file().offset()))
            .findFirst().flatMap(IndexEnd::read);
    }

    private static Optional<IndexEnd> read(CapturedFile file) {
        try (RandomAccessFile index = new RandomAccessFile(file.path().toFile(), "r")) {
            long slots = index.length() / Long.BYTES;
            if (slots == 0 || index.length() % Long.BYTES != 0 || !isPlausible(index.readLong())) {
                return Optional.empty();
            }
            long used = 0;
            long last = 0;
            // A binary search for the first zero, since an open index has 10 MiB.
            for (long free = slots; used < free;) {
                long middle = (used + free) / 2;
                index.seek(middle * Long.BYTES);
                long entry = index.readLong();
                if (entry == 0) {
                    free = middle;
                } else {
                    used = middle + 1;
                    last = entry;
                }
            }
            return !isPlausible(last) ? Optional.empty()
                : Optional.of(new IndexEnd(file, file.offset().orElse(0) + (last >> Integer.SIZE) + 1, used == slots));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /** Whether so many records fit before the position. The first 8 bytes of a wider entry have 0 for one of the two. */
    private static boolean isPlausible(long entry) {
        long offset = entry >> Integer.SIZE;
        return offset > 0 && offset * SHORTEST_RECORD <= (int) entry;
    }
}
