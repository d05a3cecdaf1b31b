// Also compiled for Java 17, as part of a plan's fix.jar. Use no newer feature or API here.
package kraftaudit.reader.folder;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.reader.batch.BatchHeader;

/** Moves over the batch headers of one segment of a topic. It parses none of the records between them. */
public final class SegmentHeaders implements AutoCloseable {
    static final String SWAP = ".log.swap";
    private static final int MAGIC_AT = 16;
    private static final int MAX_TIMESTAMP_AT = 35;
    private static final int PRODUCER_AT = 43;
    private static final int TRANSACTIONAL = 0x10;
    private static final int INDEX_ENTRY = 8;
    private static final int PAGE = 4096;

    private final Path folder;
    private final long base;
    private final OpenFile file;
    private final long length;
    private ByteBuffer page = ByteBuffer.allocate(0);
    private long pageAt;
    private long position;
    private long offset;
    private Optional<Flaw> flaw = Optional.empty();

    /** @param transaction the producer id if the batch is part of a transaction, otherwise -1 */
    public record Header(long offset, long end, int epoch, int count, boolean control, long transaction, long firstTime,
        long lastTime) {
    }

    /** Why the batches end before the file does. */
    public enum Flaw { TORN, BAD_HEADER }

    public SegmentHeaders(Path folder, long base) throws IOException {
        this.folder = folder;
        this.base = base;
        offset = base;
        file = open(folder, base);
        length = file.length();
    }

    private static OpenFile open(Path folder, long base) throws IOException {
        try {
            return new OpenFile(folder.resolve(name(base, ".log")));
        } catch (NoSuchFileException perhapsSwapped) {
            return new OpenFile(file(folder, base));
        }
    }

    /** The file of a segment. If compaction has already removed the one that it replaces, Kafka completes the swap. */
    public static Path file(Path folder, long base) {
        Path log = folder.resolve(name(base, ".log"));
        Path swap = folder.resolve(name(base, SWAP));
        return Files.notExists(log, LinkOption.NOFOLLOW_LINKS) && Files.exists(swap) ? swap : log;
    }

    /** The base offset in the name of a segment, also of one that is being swapped in. */
    public static OptionalLong segment(String name) {
        return base(name, name.endsWith(SWAP) ? SWAP : ".log");
    }

    public static String name(long base, String ending) {
        String digits = Long.toString(base);
        return "0".repeat(20 - digits.length()) + digits + ending;
    }

    /** The base offset in the name of one of a segment's files; empty if it has another ending or no offset. */
    public static OptionalLong base(String name, String ending) {
        try {
            return name.length() == 20 + ending.length() && name.startsWith("0") && name.endsWith(ending)
                ? OptionalLong.of(Long.parseLong(name, 0, 20, 10)) : OptionalLong.empty();
        } catch (NumberFormatException noOffset) {
            return OptionalLong.empty();
        }
    }

    /** Skips to a batch before an offset, if the offset index names one and the segment confirms it. */
    public void skipTowards(long wanted) throws IOException {
        long entry = indexed(wanted);
        if (entry != 0) {
            position = (int) entry;
            // An entry has the last offset of all batches that were appended together.
            boolean confirmed = next().filter(header -> header.end() - 1 <= base + (entry >> 32)).isPresent();
            position = confirmed ? (int) entry : 0;
            offset = base;
            flaw = Optional.empty();
        }
    }

    /** The last useful entry but one, since the last can be that of a torn batch; 0 if there is none. */
    private long indexed(long wanted) {
        try (OpenFile index = new OpenFile(folder.resolve(name(base, ".index")))) {
            long low = 0;
            long useful = 0;
            long high = index.length() / INDEX_ENTRY;
            // The last entry settles it, unless the index is that of an active segment and ends in megabytes of zeros. The search
            // then goes up from the start, because every page that it touches among them has to be read.
            for (long at = high - 1; low < high; at = Math.min(2 * low, (low + high) >>> 1)) {
                long entry = entry(index, at);
                if ((int) entry > 0 && (int) entry < length && base + (entry >> 32) < wanted) {
                    low = at + 1;
                    useful = entry;
                } else {
                    high = at;
                }
            }
            long found = low < 2 ? useful : entry(index, low - 2);
            return (int) found > 0 && base + (found >> 32) < wanted ? found : 0;
        } catch (IOException noIndex) {
            return 0;
        }
    }

    private static long entry(OpenFile index, long at) throws IOException {
        return index.read(at * INDEX_ENTRY, INDEX_ENTRY).getLong(0);
    }

    /** A message from before Kafka 0.11 can be shorter than the header of a batch. */
    private boolean isWholeOldMessage() throws IOException {
        if (length - position <= MAGIC_AT) {
            return false;
        }
        ByteBuffer bytes = file.read(position, MAGIC_AT + 1);
        long size = BatchHeader.PREFIX + (long) BatchHeader.batchLength(bytes, 0);
        return (bytes.get(MAGIC_AT) & ~1) == 0 && size > MAGIC_AT && size <= length - position;
    }

    /** Empty at the end, at a flaw, and at a message format from before Kafka 0.11. */
    public Optional<Header> next() throws IOException {
        if (isAtEnd()) {
            return Optional.empty();
        }
        if (length - position < BatchHeader.LENGTH) {
            return isWholeOldMessage() ? Optional.empty() : stop(Flaw.TORN);
        }
        ByteBuffer bytes = header();
        long first = BatchHeader.baseOffset(bytes, 0);
        long size = BatchHeader.PREFIX + (long) BatchHeader.batchLength(bytes, 0);
        if (size == BatchHeader.PREFIX && first == 0) {
            return stop(Flaw.TORN);
        }
        boolean follows = first >= offset && first - base <= Integer.MAX_VALUE && size > BatchHeader.PREFIX;
        if (follows && (bytes.get(MAGIC_AT) & ~1) == 0) {
            return Optional.empty();
        }
        long end = first + BatchHeader.lastOffsetDelta(bytes, 0) + 1;
        int count = BatchHeader.recordCount(bytes, 0);
        if (!follows || bytes.get(MAGIC_AT) != 2 || size < BatchHeader.LENGTH || end <= first || count < 0
            || count > end - first) {
            return stop(Flaw.BAD_HEADER);
        }
        if (size > length - position) {
            return stop(Flaw.TORN);
        }
        position += size;
        offset = end;
        int attributes = BatchHeader.attributes(bytes, 0);
        long last = bytes.getLong(MAX_TIMESTAMP_AT);
        return Optional.of(new Header(first, end, BatchHeader.epoch(bytes, 0), count, (attributes & BatchHeader.CONTROL) != 0,
            (attributes & TRANSACTIONAL) == 0 ? -1 : bytes.getLong(PRODUCER_AT),
            Math.min(last, BatchHeader.baseTimestamp(bytes, 0)), last));
    }

    /** The system reads whole pages anyway, and one page has the headers of many small batches. */
    private ByteBuffer header() throws IOException {
        long end = position + BatchHeader.LENGTH;
        if (position < pageAt || end > pageAt + page.capacity()) {
            long pageEnd = Math.min(length, (end + PAGE - 1) / PAGE * PAGE);
            page = file.read(position, (int) (pageEnd - position));
            pageAt = position;
        }
        return page.slice((int) (position - pageAt), BatchHeader.LENGTH);
    }

    private Optional<Header> stop(Flaw type) {
        flaw = Optional.of(type);
        return Optional.empty();
    }

    public long position() {
        return position;
    }

    public long length() {
        return length;
    }

    public boolean isAtEnd() {
        return position >= length;
    }

    public Optional<Flaw> flaw() {
        return flaw;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
