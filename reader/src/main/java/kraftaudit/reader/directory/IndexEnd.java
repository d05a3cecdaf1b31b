package kraftaudit.reader.directory;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.capture.LogDirectory;

/**
 * The last entry in an index of a log's last segment, which shows how far the log once went. An entry of the offset index is an
 * offset and a position; one of the time index is a timestamp and an offset. Offsets count from the segment's base offset.
 * Indexes with wider entries are not read.
 *
 * @param endOffset exclusive end of the offsets that the index knows
 * @param closed    whether Kafka had closed the index. An open one is padded with zeros, and can still have entries of records
 *                  that were truncated
 */
public record IndexEnd(CapturedFile file, long endOffset, boolean closed) {
    /** The length of a record without a key or a value. */
    private static final int SHORTEST_RECORD = 7;
    /** The years 2001 to 2286, in milliseconds. */
    private static final long EARLIEST = 1_000_000_000_000L;
    private static final long LATEST = 10 * EARLIEST;

    /** The index that goes furthest. One that is unreadable or implausible is skipped: no record is lost with an index. */
    static Optional<IndexEnd> of(LogDirectory directory, List<Scan> segments) {
        return directory.files().stream()
            .filter(file -> file.kind() == FileKind.OFFSET_INDEX || file.kind() == FileKind.TIME_INDEX)
            .filter(index -> !segments.isEmpty() && index.offset().equals(segments.get(segments.size() - 1).file().offset()))
            .flatMap(index -> read(index).stream()).max(Comparator.comparingLong(IndexEnd::endOffset));
    }

    private static Optional<IndexEnd> read(CapturedFile file) {
        boolean times = file.kind() == FileKind.TIME_INDEX;
        int width = times ? Long.BYTES + Integer.BYTES : 2 * Integer.BYTES;
        try (RandomAccessFile index = new RandomAccessFile(file.path().toFile(), "r")) {
            long slots = index.length() / width;
            if (slots == 0 || index.length() % width != 0 || offset(index, times) < 0) {
                return Optional.empty();
            }
            long used = 1;
            // A binary search for the first zero, since an open index has 10 MiB.
            for (long free = slots; used < free;) {
                long middle = (used + free) / 2;
                index.seek(middle * width);
                if (index.readLong() == 0) {
                    free = middle;
                } else {
                    used = middle + 1;
                }
            }
            index.seek((used - 1) * width);
            long last = offset(index, times);
            return last < 0 ? Optional.empty()
                : Optional.of(new IndexEnd(file, file.offset().orElse(0) + last + 1, used == slots));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /** Reads the offset of an entry; negative if the time is absurd, or so many records do not fit before the position. */
    private static long offset(RandomAccessFile index, boolean times) throws IOException {
        if (times) {
            long timestamp = index.readLong();
            return timestamp >= EARLIEST && timestamp < LATEST ? index.readInt() : -1;
        }
        long offset = index.readInt();
        return offset > 0 && offset * SHORTEST_RECORD <= index.readInt() ? offset : -1;
    }
}
