package kraftaudit.reader.archive;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import kraftaudit.reader.capture.FileNames;
import kraftaudit.reader.stored.Mappings;
import kraftaudit.reader.stored.StoredFiles;

/** Unpacks the large files of metadata logs into a {@link SharedStore}, and leaves only placeholders at their paths. */
final class SharedFiles {
    private static final int SHORTEST = 1 << 18;
    /** A checkpoint is rebuilt in memory, by several threads at a time. */
    private static final long LONGEST_CHECKPOINT = Math.min(1 << 28,
        Runtime.getRuntime().maxMemory() / 8 / Runtime.getRuntime().availableProcessors());
    private static final Pattern SEGMENT = Pattern.compile("[0-9]{20}\\.log");
    private static final Pattern CHECKPOINT = Pattern.compile("[0-9]{20}-[0-9]{10}\\.checkpoint");

    private final TemporaryFolder temporary;
    private final SharedStore store;
    private final Set<Path> stored = ConcurrentHashMap.newKeySet();

    SharedFiles(TemporaryFolder temporary, Mappings mappings) {
        this.temporary = temporary;
        store = new SharedStore(temporary, mappings);
    }

    static boolean takes(Path file, long length) {
        if (length < SHORTEST || !file.getParent().endsWith(FileNames.METADATA_FOLDER)) {
            return false;
        }
        return is(SEGMENT, file) && length <= Integer.MAX_VALUE || is(CHECKPOINT, file) && length <= LONGEST_CHECKPOINT;
    }

    private static boolean is(Pattern name, Path file) {
        return name.matcher(file.getFileName().toString()).matches();
    }

    void unpack(Path file, int length, InputStream content) throws IOException {
        byte[] head = content.readNBytes(StoredFiles.HEAD);
        InputStream whole = new SequenceInputStream(new ByteArrayInputStream(head), content);
        StoredFiles.Source source = is(SEGMENT, file) ? store.segment(head, whole, length) : store.checkpoint(whole, length);
        if (content.read() >= 0) {
            throw new IOException("more bytes than the " + length + " that the archive says");
        }
        try (FileChannel out = temporary.make(() -> FileChannel.open(file, StandardOpenOption.CREATE_NEW,
            StandardOpenOption.WRITE, StandardOpenOption.SPARSE))) {
            StoredFiles.add(file, out, head, length, source);
            stored.add(file);
        } catch (IOException failure) {
            throw new SharedStore.WriteFailed(failure);
        }
    }

    void close() {
        stored.forEach(StoredFiles::remove);
    }
}
