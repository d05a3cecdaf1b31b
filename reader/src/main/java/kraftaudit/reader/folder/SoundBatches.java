// Also compiled for Java 17, as part of a plan's fix.jar. Use no newer feature or API here.
package kraftaudit.reader.folder;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/**
 * Moves over the batches of a topic's segment that match their checksums, and skips whatever lies between them. It parses no
 * record. The repair program carries this class to the nodes, so it uses nothing but the JDK.
 */
public final class SoundBatches implements AutoCloseable {
    private static final int LENGTH_AT = 8;
    private static final int PREFIX = 12;
    private static final int MAGIC_AT = 16;
    private static final int CRC_AT = 17;
    private static final int ATTRIBUTES_AT = 21;
    private static final int LAST_DELTA_AT = 23;
    private static final int PRODUCER_AT = 43;
    private static final int HEADER = 61;
    private static final int SHORTEST_OLD_MESSAGE = 26;
    private static final int TRANSACTIONAL = 0x10;
    private static final int CONTROL = 0x20;
    private static final ThreadLocal<ByteBuffer> WINDOWS = ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(1 << 18));

    private final FileChannel file;
    private final long base;
    private final long length;
    /** Shared by the segments that one thread reads, one after the other. */
    private final ByteBuffer window = WINDOWS.get().limit(0);
    private long windowAt;
    private long position;
    private long offset;

    /**
     * @param epoch       -1 for a message from before Kafka 0.11
     * @param transaction the producer id if the batch is part of a transaction, otherwise -1
     */
    public record Batch(long position, long endPosition, long offset, long end, int epoch, long transaction, boolean control) {
    }

    public SoundBatches(Path segment, long base) throws IOException {
        file = FileChannel.open(segment, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS);
        length = file.size();
        this.base = base;
        offset = base;
    }

    public long length() {
        return length;
    }

    /** Begins at this position instead of the first byte. */
    public void seek(long start) {
        position = start;
    }

    /** The next sound batch. Damage lies before it if it does not begin where the last one ended. */
    public Optional<Batch> next() throws IOException {
        for (long at = position; at + SHORTEST_OLD_MESSAGE <= length; at = candidateAfter(at)) {
            Optional<Batch> batch = batchAt(at, at == position);
            if (batch.isPresent()) {
                position = batch.get().endPosition();
                offset = batch.get().end();
                return batch;
            }
        }
        position = length;
        return Optional.empty();
    }

    /** The next position that has the magic byte of a batch in the right place. */
    private long candidateAfter(long at) throws IOException {
        long magic = at + 1 + MAGIC_AT;
        while (magic < length) {
            int index = load(magic, 1);
            while (index + Long.BYTES <= window.limit() && window.getLong(index) == 0) {
                index += Long.BYTES;
            }
            magic = windowAt + index;
            if (index < window.limit()) {
                if (window.get(index) == 2) {
                    break;
                }
                magic++;
            }
        }
        return magic - MAGIC_AT;
    }

    /** @param mayBeOld whether to accept the formats from before Kafka 0.11 too */
    private Optional<Batch> batchAt(long at, boolean mayBeOld) throws IOException {
        int index = load(at, (int) Math.min(HEADER, length - at));
        long first = window.getLong(index);
        long size = PREFIX + (long) window.getInt(index + LENGTH_AT);
        int magic = window.get(index + MAGIC_AT);
        if (first < offset || first - base > Integer.MAX_VALUE || size < SHORTEST_OLD_MESSAGE || size > length - at) {
            return Optional.empty();
        }
        if (mayBeOld && (magic == 0 || magic == 1)) {
            Batch old = new Batch(at, at + size, offset, first + 1, -1, -1, false);
            return matches(new CRC32(), window.getInt(index + PREFIX), at + MAGIC_AT, at + size) ? Optional.of(old)
                : Optional.empty();
        }
        if (magic != 2 || size < HEADER || window.getInt(index + LAST_DELTA_AT) < 0) {
            return Optional.empty();
        }
        int attributes = window.getShort(index + ATTRIBUTES_AT);
        Batch batch = new Batch(at, at + size, first, first + window.getInt(index + LAST_DELTA_AT) + 1,
            window.getInt(index + PREFIX), (attributes & TRANSACTIONAL) == 0 ? -1 : window.getLong(index + PRODUCER_AT),
            (attributes & CONTROL) != 0);
        return matches(new CRC32C(), window.getInt(index + CRC_AT), at + ATTRIBUTES_AT, at + size) ? Optional.of(batch)
            : Optional.empty();
    }

    private boolean matches(Checksum checksum, int expected, long from, long to) throws IOException {
        long at = from;
        while (at < to) {
            int index = load(at, 1);
            int limit = window.limit();
            int count = (int) Math.min(limit - index, to - at);
            checksum.update(window.limit(index + count).position(index));
            window.limit(limit);
            at += count;
        }
        return (int) checksum.getValue() == expected;
    }

    /** Makes the window hold some bytes of the file, and returns where they begin in it. */
    private int load(long at, int count) throws IOException {
        if (at < windowAt || at + count > windowAt + window.limit()) {
            windowAt = at;
            window.clear().limit((int) Math.min(window.capacity(), length - at));
            while (window.hasRemaining()) {
                if (file.read(window, at + window.position()) < 0) {
                    throw new IOException("it was cut while it was read");
                }
            }
        }
        return (int) (at - windowAt);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
