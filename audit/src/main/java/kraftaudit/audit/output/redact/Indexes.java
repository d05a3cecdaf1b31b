package kraftaudit.audit.output.redact;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import kraftaudit.audit.output.OutputRefused;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.stored.StoredFiles;

/**
 * Copies the indexes of the metadata log. Kafka adds an entry every 4 KiB, so the entries show how long the records were. The
 * last one is kept if it shows that the log went further than its segment does. Kafka's tools accept an index without entries.
 */
final class Indexes {
    private static final int OFFSET_ENTRY = 8;
    private static final int TIME_ENTRY = 12;
    private static final int LONGEST = 64 << 20;
    private static final int SHORTEST_RECORD = 7;
    /** The years 2001 to 2286, in milliseconds. */
    private static final long EARLIEST = 1_000_000_000_000L;
    private static final long LATEST = 10 * EARLIEST;

    private Indexes() {
    }

    /** Its segment must have been copied. */
    static void copy(CapturedFile index, BatchFiles segments, Copy copy) throws IOException, OutputRefused {
        int width = index.kind() == FileKind.TIME_INDEX ? TIME_ENTRY : OFFSET_ENTRY;
        byte[] bytes;
        try (InputStream in = StoredFiles.open(index.path())) {
            bytes = in.readNBytes(LONGEST);
        }
        byte[] unused = new byte[width];
        int used = 0;
        while (used + width <= bytes.length && !Arrays.equals(bytes, used, used + width, unused, 0, width)) {
            used += width;
        }
        boolean isIndex = used > 0 && bytes.length % width == 0 && isPlausible(entry(bytes, 0, width))
            && isPlausible(entry(bytes, used - width, width));
        Path segment = index.path().resolveSibling(index.path().getFileName().toString().replaceFirst("\\.\\w+$", ".log"));
        boolean goesFurther = isIndex && index.offset().orElse(0)
            + entry(bytes, used - width, width).getInt(width == TIME_ENTRY ? Long.BYTES : 0) >= segments.soundEnd(segment);
        ByteBuffer last = goesFurther ? entry(bytes, used - width, width) : ByteBuffer.allocate(0);
        if (goesFurther && width == OFFSET_ENTRY) {
            long position = Math.max(copy.length(segment, last.getInt(Integer.BYTES)), (long) last.getInt(0) * SHORTEST_RECORD);
            last.putInt(Integer.BYTES, (int) Math.min(position, Integer.MAX_VALUE));
        }
        copy.write(index, (out, positions) -> out.write(last.array()));
        if (used < bytes.length && (isIndex || used == 0)) {
            // An index that is open has its full size, and ends in zeros.
            Path file = copy.path(index.name());
            try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
                open.setLength(bytes.length);
            }
            Files.setLastModifiedTime(file, Files.getLastModifiedTime(index.path()));
        }
    }

    private static ByteBuffer entry(byte[] bytes, int position, int width) {
        return ByteBuffer.wrap(Arrays.copyOfRange(bytes, position, position + width));
    }

    /** Damage can put anything into an index. */
    private static boolean isPlausible(ByteBuffer entry) {
        if (entry.capacity() == TIME_ENTRY) {
            return entry.getLong(0) >= EARLIEST && entry.getLong(0) < LATEST && entry.getInt(Long.BYTES) >= 0;
        }
        return entry.getInt(0) > 0 && (long) entry.getInt(0) * SHORTEST_RECORD <= entry.getInt(Integer.BYTES);
    }
}
