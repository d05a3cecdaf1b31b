package kraftaudit.reader.collect;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.reader.batch.BatchHeader;
import kraftaudit.reader.folder.SoundBatches;
import kraftaudit.reader.folder.SoundBatches.Batch;

/**
 * The bytes {@code [from, to)} of a segment: either whole batches with good checksums, or damage.
 *
 * @param last the last of its batches; empty for damage
 */
record Chunk(long from, long to, Optional<Batch> last) {
    private static final int USUAL_BYTES = 1 << 22;
    /** {@code KafkaRaftClient.MAX_BATCH_SIZE_BYTES} */
    private static final int LONGEST_BATCH = 1 << 23;

    /**
     * The chunk that begins at a position; empty if there is none yet.
     *
     * @param active whether Kafka may still be writing, so that the beginning of a batch at the end is no damage
     */
    static Optional<Chunk> at(Path segment, long base, long position, boolean active) throws IOException {
        try (SoundBatches batches = new SoundBatches(segment, base)) {
            if (position >= batches.length()) {
                return Optional.empty();
            }
            batches.seek(position);
            Optional<Batch> first = batches.next();
            if (first.isPresent() && first.get().position() == position) {
                Batch last = lastUpTo(position + USUAL_BYTES, first.get(), batches);
                return Optional.of(new Chunk(position, last.endPosition(), Optional.of(last)));
            }
            if (first.isEmpty() && active && isUnfinished(segment, position, batches.length() - position)) {
                return Optional.empty();
            }
            long end = first.map(Batch::position).orElse(batches.length());
            return Optional.of(new Chunk(position, Math.min(end, position + USUAL_BYTES), Optional.empty()));
        }
    }

    /** The last batch that follows the first without damage in between, and ends at or before a position. */
    private static Batch lastUpTo(long limit, Batch first, SoundBatches batches) throws IOException {
        Batch last = first;
        Optional<Batch> next = batches.next();
        while (next.isPresent() && next.get().position() == last.endPosition() && next.get().endPosition() <= limit) {
            last = next.get();
            next = batches.next();
        }
        return last;
    }

    private static boolean isUnfinished(Path segment, long position, long available) throws IOException {
        byte[] prefix = read(segment, position, BatchHeader.PREFIX);
        if (available < BatchHeader.PREFIX || prefix.length < BatchHeader.PREFIX) {
            return true;
        }
        int length = BatchHeader.batchLength(ByteBuffer.wrap(prefix), 0);
        return length <= LONGEST_BATCH && BatchHeader.PREFIX + length > available;
    }

    /** Whether a second look finds the same. The segment may have grown since the first. */
    boolean isStillIn(Path segment, long base, boolean active) throws IOException {
        if (last.isEmpty()) {
            return at(segment, base, from, active).equals(Optional.of(this));
        }
        try (SoundBatches batches = new SoundBatches(segment, base)) {
            batches.seek(from);
            Optional<Batch> first = batches.next().filter(batch -> batch.position() == from);
            return first.isPresent() && lastUpTo(to, first.get(), batches).equals(last.get());
        }
    }

    /** The position of the first damage in a checkpoint. */
    static OptionalLong firstDamage(Path file) throws IOException {
        try (SoundBatches batches = new SoundBatches(file, 0)) {
            Optional<Batch> first = batches.next().filter(batch -> batch.position() == 0);
            long end = first.isEmpty() ? 0 : lastUpTo(batches.length(), first.get(), batches).endPosition();
            return end > 0 && end == batches.length() ? OptionalLong.empty() : OptionalLong.of(end);
        }
    }

    /** Where its last batch begins, or the damage. */
    long lastPosition() {
        return last.map(Batch::position).orElse(from);
    }

    /** Fewer bytes if the file ends before. */
    static byte[] read(Path file, long position, long count) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            byte[] bytes = new byte[(int) count];
            int read = Channels.newInputStream(channel.position(position)).readNBytes(bytes, 0, bytes.length);
            return read == count ? bytes : Arrays.copyOf(bytes, read);
        }
    }
}
