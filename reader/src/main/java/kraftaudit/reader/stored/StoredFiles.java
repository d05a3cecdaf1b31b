package kraftaudit.reader.stored;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The unpacked files whose bytes are stored together with those of similar files. Such a file has its real name, length and
 * beginning on disk, followed by a hole. The list is only in memory, so that no input can claim to be stored elsewhere.
 */
public final class StoredFiles {
    private static final Map<Path, Source> SOURCES = new ConcurrentHashMap<>();

    private StoredFiles() {
    }

    /** Gives all bytes of one file. */
    public interface Source {
        ByteBuffer bytes() throws IOException;
    }

    public static void add(Path file, Source source) {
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
}
