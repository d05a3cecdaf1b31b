// Also compiled for Java 17, as part of a plan's fix.jar. Use no newer feature or API here.
package kraftaudit.reader.folder;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.Set;

/** A regular file, read at chosen positions without a buffer, so that no other byte is read. No link or pipe is opened. */
public final class OpenFile implements AutoCloseable {
    private static final Set<StandardOpenOption> READ = Set.of(StandardOpenOption.READ);

    private final FileChannel channel;
    private final long length;

    public OpenFile(Path path) throws IOException {
        lengthOfRegular(path);
        channel = FileChannel.open(path, READ);
        // Kafka may have renamed another file into its place meanwhile.
        length = channel.size();
    }

    private static long lengthOfRegular(Path path) throws IOException {
        BasicFileAttributes found = Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        if (!found.isRegularFile()) {
            throw new IOException("not a regular file");
        }
        return found.size();
    }

    /** The first bytes of a file, or all if it has fewer. A broker has thousands of small files, so this makes few calls. */
    public static byte[] start(Path path, int most) throws IOException {
        long expected = lengthOfRegular(path);
        try (FileChannel small = FileChannel.open(path, READ)) {
            ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(expected + 1, most));
            if (small.read(bytes, 0) == expected) {
                return Arrays.copyOf(bytes.array(), bytes.position());
            }
            // It is too long, or Kafka has renamed another file into its place meanwhile.
            return Channels.newInputStream(small).readNBytes(most);
        }
    }

    public long length() {
        return length;
    }

    public ByteBuffer read(long position, int count) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(count);
        while (bytes.hasRemaining()) {
            if (channel.read(bytes, position + bytes.position()) < 0) {
                throw new IOException("it was cut while it was read");
            }
        }
        return bytes;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
