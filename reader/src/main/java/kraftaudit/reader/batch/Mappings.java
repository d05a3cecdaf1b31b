package kraftaudit.reader.batch;

import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import kraftaudit.reader.capture.CapturedFile;

/**
 * Maps files into memory. Java frees a mapping only when it collects garbage, so a file that is opened again gets the mapping
 * that it still has.
 */
final class Mappings {
    private static final Map<CapturedFile, Mapping> LAST = Collections.synchronizedMap(new WeakHashMap<>());

    /** @param version differs if the file was replaced or has another length */
    private record Mapping(List<Object> version, WeakReference<ByteBuffer> bytes) {
    }

    private Mappings() {
    }

    static ByteBuffer of(CapturedFile file, FileChannel channel, int length) throws IOException {
        BasicFileAttributes now = Files.readAttributes(file.path(), BasicFileAttributes.class);
        List<Object> version = Arrays.asList(now.fileKey(), now.lastModifiedTime(), length);
        Mapping last = LAST.get(file);
        ByteBuffer bytes = last != null && last.version().equals(version) ? last.bytes().get() : null;
        if (bytes == null) {
            bytes = channel.map(FileChannel.MapMode.READ_ONLY, 0, length);
            LAST.put(file, new Mapping(version, new WeakReference<>(bytes)));
        }
        return bytes.duplicate();
    }
}
