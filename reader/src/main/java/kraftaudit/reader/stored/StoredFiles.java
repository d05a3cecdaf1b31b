package kraftaudit.reader.stored;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The one way to read the bytes of a captured file. An unpacked file can be stored together with similar files, and then its path
 * has only a placeholder with the right name and length. The list of those files is only in memory, so that no input can claim to
 * be stored elsewhere.
 *
 * <p>A placeholder begins with a numbered notice. So if code reads it by mistake, it is neither a valid log nor equal to any
 * other file. The first bytes of the real file follow, so that a look at them need not rebuild the file.
 */
public final class StoredFiles {
    /** Where {@code collect --into} has its lock and its unfinished files. They are no evidence. */
    public static final String COLLECTOR_WORK_FOLDER = ".kraft-audit-collector";
    /** How many bytes of the real file a placeholder has. */
    public static final int HEAD = 1 << 14;
    private static final int NOTICE = 64;
    private static final Map<Path, Source> SOURCES = new ConcurrentHashMap<>();
    private static final AtomicLong PLACEHOLDERS = new AtomicLong();

    private StoredFiles() {
    }

    /** Whether a folder has the name under which an output is written until it is complete. */
    public static boolean isUnfinishedOutput(String name) {
        return name.startsWith(".kraft-audit-") && name.matches("[.a-z-]+[0-9]+-[0-9]+");
    }

    /** Gives all bytes of one file. */
    public interface Source {
        ByteBuffer bytes() throws IOException;
    }

    /** Writes the placeholder into the empty file, which is open as {@code out}. */
    public static void add(Path file, FileChannel out, byte[] head, int length, Source source) throws IOException {
        byte[] notice = ("kraft-audit placeholder " + PLACEHOLDERS.incrementAndGet()).getBytes(StandardCharsets.US_ASCII);
        Channels.newOutputStream(out).write(ByteBuffer.allocate(NOTICE + HEAD).put(notice).put(NOTICE, head).array());
        out.write(ByteBuffer.allocate(1), length - 1);
        SOURCES.put(file, source);
    }

    public static void remove(Path file) {
        SOURCES.remove(file);
    }

    /** Empty for an ordinary file. */
    public static Optional<ByteBuffer> bytesOf(Path file) throws IOException {
        Source source = SOURCES.get(file);
        return source == null ? Optional.empty() : Optional.of(source.bytes());
    }

    /** Reads an ordinary or a stored file. */
    public static InputStream open(Path file) throws IOException {
        Source source = SOURCES.get(file);
        if (source == null) {
            return Files.newInputStream(file);
        }
        try (InputStream placeholder = Files.newInputStream(file)) {
            placeholder.skipNBytes(NOTICE);
            return new StoredStream(placeholder.readNBytes(HEAD), source);
        }
    }

    public static boolean haveSameBytes(Path one, Path other) throws IOException {
        try (InputStream first = open(one); InputStream second = open(other)) {
            byte[] ours = new byte[HEAD];
            byte[] theirs = new byte[HEAD];
            int count;
            do {
                count = first.readNBytes(ours, 0, HEAD);
                if (!Arrays.equals(ours, 0, count, theirs, 0, second.readNBytes(theirs, 0, HEAD))) {
                    return false;
                }
            } while (count > 0);
            return true;
        }
    }

    /** Rebuilds the file only when the reader goes beyond its head. */
    private static final class StoredStream extends InputStream {
        private final Source source;
        private ByteBuffer bytes;

        StoredStream(byte[] head, Source source) {
            this.source = source;
            bytes = ByteBuffer.wrap(head);
        }

        @Override
        public int read() throws IOException {
            return hasMore() ? Byte.toUnsignedInt(bytes.get()) : -1;
        }

        @Override
        public int read(byte[] buffer, int from, int length) throws IOException {
            if (length > 0 && !hasMore()) {
                return -1;
            }
            int count = Math.min(length, bytes.remaining());
            bytes.get(buffer, from, count);
            return count;
        }

        private boolean hasMore() throws IOException {
            if (!bytes.hasRemaining() && bytes.limit() == HEAD) {
                bytes = source.bytes().position(HEAD);
            }
            return bytes.hasRemaining();
        }
    }
}
