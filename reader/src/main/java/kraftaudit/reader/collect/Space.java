package kraftaudit.reader.collect;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Decides how much of the evidence's file system the collector may use. Kafka halts when its disk is full. */
final class Space {
    private static final long GIB = 1L << 30;

    private final Path folder;
    private final Optional<Long> keepFree;
    private final LongSupplier total;
    private final LongSupplier free;
    private boolean shared;

    /** A write was not attempted, because it would have used the reserve. */
    static final class NoRoom extends FileSystemException {
        private static final long serialVersionUID = 1L;

        NoRoom(Path folder, String paused) {
            super(folder.toString(), null, paused + " paused, to keep the reserve of free space; enlarge the volume, move old "
                + "months away, or lower --keep-free");
        }
    }

    Space(Path folder, Optional<Long> keepFree) {
        this(folder, keepFree, folder.toFile()::getTotalSpace, folder.toFile()::getUsableSpace);
    }

    Space(Path folder, Optional<Long> keepFree, LongSupplier total, LongSupplier free) {
        this.folder = folder;
        this.keepFree = keepFree;
        this.total = total;
        this.free = free;
    }

    /** Raises the default reserve if this folder of Kafka is on the same file system. */
    void compareWith(Path ofKafka) {
        try {
            shared = shared || device(folder).equals(device(ofKafka));
        } catch (IOException unreadable) {
            // Nothing can be collected from there either. The next round compares again.
        }
    }

    /** Two bind mounts of one file system are different file stores, but have the same device. */
    private static Object device(Path path) throws IOException {
        boolean isUnix = path.getFileSystem().supportedFileAttributeViews().contains("unix");
        return isUnix ? Files.getAttribute(path, "unix:dev") : Files.getFileStore(path);
    }

    boolean isShared() {
        return shared;
    }

    long free() {
        return free.getAsLong();
    }

    long reserve() {
        return keepFree.orElse(shared ? Math.min(total.getAsLong() / 4, 5 * GIB) : Math.min(total.getAsLong() / 20, GIB));
    }

    void require(long bytes) throws NoRoom {
        require(bytes, reserve(), "collecting is");
    }

    /** Text logs stop earlier, which leaves the rest to the metadata log. */
    void requireForTextLogs(long bytes) throws NoRoom {
        require(bytes, reserve() + Math.min(total.getAsLong() / 10, GIB), "text logs are");
    }

    private void require(long bytes, long reserve, String paused) throws NoRoom {
        boolean reportsItsSize = total.getAsLong() > 0;
        if (reportsItsSize && free() - bytes < reserve) {
            throw new NoRoom(folder, paused);
        }
    }
}
