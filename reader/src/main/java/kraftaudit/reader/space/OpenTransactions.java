package kraftaudit.reader.space;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.zip.CRC32C;
import kraftaudit.reader.folder.OpenFile;
import kraftaudit.reader.folder.SegmentHeaders;

/** Finds the transactions that a producer snapshot lists as open, and that no later marker ends. */
final class OpenTransactions {
    private static final int CHECKSUM_AT = 2;
    private static final int COUNT_AT = 6;
    private static final int ENTRIES_AT = 10;
    private static final int ENTRY = 46;
    /** An entry begins with the producer id, and ends with the first offset of its open transaction, or -1. */
    private static final int FIRST_OFFSET_AT = 38;
    private static final int LONGEST = 16 << 20;

    private OpenTransactions() {
    }

    /**
     * The first offset of the oldest of them; {@link Long#MAX_VALUE} if there is none. A transaction that began after the
     * snapshot lies in the active segment, which the cleaner leaves alone anyway.
     *
     * @param snapshot the offset of the newest snapshot
     * @return empty if the files do not tell
     */
    static OptionalLong lastStableOffset(Path folder, List<Long> bases, long snapshot) {
        if (bases.isEmpty() || snapshot < bases.getLast()) {
            return OptionalLong.empty();
        }
        try {
            Map<Long, Long> open = read(folder.resolve(SegmentHeaders.name(snapshot, ".snapshot")));
            try (SegmentHeaders headers = new SegmentHeaders(folder, bases.getLast())) {
                headers.skipTowards(snapshot);
                while (!open.isEmpty() && !headers.isAtEnd()) {
                    Optional<SegmentHeaders.Header> next = headers.next();
                    if (next.isEmpty()) {
                        return OptionalLong.empty();
                    } else if (next.get().control() && next.get().offset() >= snapshot) {
                        open.remove(next.get().transaction());
                    }
                }
            }
            return OptionalLong.of(open.values().stream().min(Long::compare).orElse(Long.MAX_VALUE));
        } catch (IOException unreadable) {
            return OptionalLong.empty();
        }
    }

    /** The first offsets, by producer id. */
    private static Map<Long, Long> read(Path snapshot) throws IOException {
        ByteBuffer bytes;
        try (OpenFile file = new OpenFile(snapshot)) {
            if (file.length() < ENTRIES_AT || file.length() > LONGEST) {
                throw new IOException("no producer snapshot of a usual length");
            }
            bytes = file.read(0, (int) file.length());
        }
        CRC32C checksum = new CRC32C();
        checksum.update(bytes.array(), COUNT_AT, bytes.capacity() - COUNT_AT);
        if (bytes.getShort(0) != 1 || bytes.getInt(CHECKSUM_AT) != (int) checksum.getValue()
            || bytes.capacity() != ENTRIES_AT + (long) ENTRY * bytes.getInt(COUNT_AT)) {
            throw new IOException("a damaged producer snapshot");
        }
        Map<Long, Long> open = new HashMap<>();
        for (int entry = ENTRIES_AT; entry < bytes.capacity(); entry += ENTRY) {
            long first = bytes.getLong(entry + FIRST_OFFSET_AT);
            if (first >= 0) {
                open.put(bytes.getLong(entry), first);
            }
        }
        return open;
    }
}
