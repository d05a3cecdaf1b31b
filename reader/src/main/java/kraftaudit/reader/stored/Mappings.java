package kraftaudit.reader.stored;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.ref.Cleaner;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The files that one capture has mapped into memory. Closing it unmaps them at once. A mapping that nothing uses any more is
 * also freed before that, because a quarter can have more files than the system maps for one process. Thread-safe.
 */
public final class Mappings implements AutoCloseable {
    /** For files that belong to no capture. It is never closed. */
    public static final Mappings UNOWNED = new Mappings();
    /** A buffer of an arena ends 8 bytes before the longest segment. Only the garbage collector frees a longer mapping. */
    private static final int LONGEST_IN_ARENA = Integer.MAX_VALUE - 8;
    private static final Cleaner UNUSED = Cleaner.create();

    private final Map<Version, WeakReference<MemorySegment>> latest = new ConcurrentHashMap<>();
    private final Set<Arena> arenas = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /** It differs if the file was replaced or has another length. */
    private record Version(Path file, Optional<Object> key, FileTime modified, long length) {
    }

    /** The first bytes of a file. A file that is opened again gets the mapping that it still has. */
    public ByteBuffer map(Path file, FileChannel channel, long length) throws IOException {
        if (length > LONGEST_IN_ARENA) {
            return channel.map(FileChannel.MapMode.READ_ONLY, 0, length);
        }
        BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
        Version version = new Version(file, Optional.ofNullable(now.fileKey()), now.lastModifiedTime(), length);
        WeakReference<MemorySegment> known = latest.get(version);
        MemorySegment bytes = known == null ? null : known.get();
        if (bytes == null) {
            bytes = mapAgain(version, channel);
        }
        // Another thread can have closed the capture while the file was being mapped.
        if (closed) {
            close();
            throw new IOException("the capture is closed");
        }
        return bytes.asByteBuffer();
    }

    private MemorySegment mapAgain(Version version, FileChannel channel) throws IOException {
        Arena arena = Arena.ofShared();
        MemorySegment bytes = channel.map(FileChannel.MapMode.READ_ONLY, 0, version.length(), arena);
        WeakReference<MemorySegment> reference = new WeakReference<>(bytes);
        arenas.add(arena);
        latest.put(version, reference);
        UNUSED.register(bytes, () -> {
            latest.remove(version, reference);
            free(arena);
        });
        return bytes;
    }

    private void free(Arena arena) {
        if (!arenas.remove(arena)) {
            return;
        }
        try {
            arena.close();
        } catch (IllegalStateException _) {
            // Another thread is in the middle of a checksum. The mapping goes once that thread has let go of it.
            arenas.add(arena);
        }
    }

    @Override
    public void close() {
        closed = true;
        List.copyOf(arenas).forEach(this::free);
    }
}
