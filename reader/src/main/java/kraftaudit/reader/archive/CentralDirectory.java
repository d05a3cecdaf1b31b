package kraftaudit.reader.archive;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import kraftaudit.reader.ArchiveRefused;

/**
 * Counts the headers in the central directory of a zip before the library loads them all into memory. The number in the
 * archive itself does not help: the library reads on for as long as headers follow each other.
 */
final class CentralDirectory {
    private static final int HEADER = 0x02014b50;
    private static final int HEADER_LENGTH = 46;
    private static final int END = 0x06054b50;
    private static final int END_LENGTH = 22;
    private static final int LONGEST_COMMENT = 0xffff;
    private static final int BLOCK = 1 << 20;

    private CentralDirectory() {
    }

    static void check(Path archive, ArchiveLimits limits) throws IOException, ArchiveRefused {
        try (FileChannel channel = FileChannel.open(archive)) {
            if (!hasEnd(channel)) {
                throw new IOException("truncated: a zip ends with the list of its files, and this one does not");
            }
            if (channel.size() / HEADER_LENGTH > limits.entries() && headers(channel, limits.entries()) > limits.entries()) {
                throw new ArchiveRefused(Budget.tooManyEntries(limits));
            }
        }
    }

    /** Whether the file has the record that ends a zip. Only a comment may follow it. */
    private static boolean hasEnd(FileChannel channel) throws IOException {
        ByteBuffer tail = ByteBuffer.allocate((int) Math.min(channel.size(), END_LENGTH + LONGEST_COMMENT))
            .order(ByteOrder.LITTLE_ENDIAN);
        long from = channel.size() - tail.capacity();
        while (tail.hasRemaining() && channel.read(tail, from + tail.position()) >= 0) {
            // keep reading
        }
        for (int i = tail.position() - END_LENGTH; i >= 0; i--) {
            if (tail.getInt(i) == END) {
                return true;
            }
        }
        return false;
    }

    /**
     * Counts the signatures of headers anywhere in the file, which are at least as many as the headers. Stops above the
     * limit.
     */
    private static long headers(FileChannel channel, int limit) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(BLOCK).order(ByteOrder.LITTLE_ENDIAN);
        long found = 0;
        while (channel.read(buffer) >= 0 && found <= limit) {
            buffer.flip();
            while (buffer.remaining() >= Integer.BYTES) {
                if (buffer.getInt(buffer.position()) == HEADER) {
                    found++;
                    buffer.position(buffer.position() + Integer.BYTES);
                } else {
                    buffer.position(buffer.position() + 1);
                }
            }
            buffer.compact();
        }
        return found;
    }
}
