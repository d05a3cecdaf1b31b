package kraftaudit.reader.archive;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.reader.stored.Mappings;
import kraftaudit.reader.stored.StoredFiles;

/**
 * Stores the repeated bytes of daily captures once. A segment is mostly a longer copy of yesterday's or of another node's, and a
 * checkpoint differs little from the one before it. Every byte is compared, so a damaged copy stays damaged. Thread-safe.
 */
final class SharedStore {
    private static final int BLOCK = 1 << 18;
    /** A checkpoint that is not this many times as long as its delta becomes the new base. */
    private static final int LEAST_SAVING = 12;

    private final TemporaryFolder temporary;
    private final Mappings mappings;
    private final AtomicInteger files = new AtomicInteger();
    /** The longest version so far of each segment, by its first bytes. */
    private final Map<ByteBuffer, Segment> segments = new HashMap<>();
    /** Each thread unpacks the checkpoints of one node and day, which are most like each other. */
    private final Map<Thread, Base> bases = new ConcurrentHashMap<>();

    /** A fault of the temporary folder, and not of the archive that is being read. */
    static final class WriteFailed extends IOException {
        private static final long serialVersionUID = 1L;

        WriteFailed(IOException cause) {
            super(ArchiveRefused.reason(cause), cause);
        }
    }

    private record Base(Path file, Delta delta) {
    }

    /** A file that only grows, so that each of its beginnings stays valid. */
    private record Segment(Path file) {
        /** Appends what the file lacks of a block. Returns false if it has other bytes there. */
        synchronized boolean takes(byte[] block, int length, long position, byte[] scratch) throws IOException {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                int known = Channels.newInputStream(channel.position(position)).readNBytes(scratch, 0, length);
                if (!Arrays.equals(block, 0, known, scratch, 0, known)) {
                    return false;
                }
                Channels.newOutputStream(channel).write(block, known, length - known);
                return true;
            } catch (IOException failure) {
                throw new WriteFailed(failure);
            }
        }
    }

    SharedStore(TemporaryFolder temporary, Mappings mappings) {
        this.mappings = mappings;
        this.temporary = temporary;
    }

    /** @param head the first bytes of the content, which tell one segment from another */
    StoredFiles.Source segment(byte[] head, InputStream content, int length) throws IOException {
        Segment segment = latest(head);
        byte[] block = new byte[BLOCK];
        byte[] scratch = new byte[BLOCK];
        for (long position = 0; position < length; position += BLOCK) {
            int count = (int) Math.min(BLOCK, length - position);
            new DataInputStream(content).readFully(block, 0, count);
            while (!segment.takes(block, count, position, scratch)) {
                segment = fork(head, segment, position);
            }
        }
        Path file = segment.file();
        return () -> map(file, length);
    }

    private synchronized Segment latest(byte[] head) throws IOException {
        if (!segments.containsKey(ByteBuffer.wrap(head))) {
            segments.put(ByteBuffer.wrap(head), new Segment(write(ByteBuffer.allocate(0))));
        }
        return segments.get(ByteBuffer.wrap(head));
    }

    /** Later copies are more likely to continue the newer of two versions, as after a truncation. */
    private synchronized Segment fork(byte[] head, Segment old, long commonBytes) throws IOException {
        Segment fork = new Segment(write(map(old.file(), commonBytes)));
        segments.put(ByteBuffer.wrap(head), fork);
        return fork;
    }

    StoredFiles.Source checkpoint(InputStream content, int length) throws IOException {
        byte[] bytes = new byte[length];
        new DataInputStream(content).readFully(bytes);
        Optional<Base> earlier = Optional.ofNullable(bases.get(Thread.currentThread()));
        Optional<ByteBuffer> delta = earlier.flatMap(known -> known.delta().describe(bytes, length / LEAST_SAVING));
        Path file = write(delta.orElse(ByteBuffer.wrap(bytes)));
        if (delta.isEmpty()) {
            bases.put(Thread.currentThread(), new Base(file, new Delta(bytes)));
            return () -> map(file, length);
        }
        Path baseFile = earlier.get().file();
        return () -> Delta.apply(Files.readAllBytes(baseFile), ByteBuffer.wrap(Files.readAllBytes(file)), length);
    }

    private Path write(ByteBuffer bytes) throws IOException {
        Path file = temporary.path().resolve("shared-" + files.incrementAndGet());
        try (FileChannel out = temporary.make(() -> FileChannel.open(file, StandardOpenOption.CREATE_NEW,
            StandardOpenOption.WRITE))) {
            while (bytes.hasRemaining()) {
                out.write(bytes);
            }
        } catch (IOException failure) {
            throw new WriteFailed(failure);
        }
        return file;
    }

    private ByteBuffer map(Path file, long length) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            return mappings.map(file, channel, length);
        }
    }
}
