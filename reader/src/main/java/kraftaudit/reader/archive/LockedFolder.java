package kraftaudit.reader.archive;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A folder into which a run unpacks archives or writes its output. The run holds a lock on a file in it, and the system
 * releases that lock however the run ends. So a later run can tell what a killed one has left, also across containers.
 */
public record LockedFolder(TemporaryFolder folder, FileChannel lock) implements AutoCloseable {
    static final String UNPACKED = "kraft-audit-";
    private static final String LOCK = "in-use.lock";
    /**
     * This process's locks, by the real paths of their folders. It must not try them, because closing any channel to a file
     * releases its lock. The garbage collector would close a channel that nothing refers to.
     */
    private static final Map<Path, FileChannel> OWN = new ConcurrentHashMap<>();

    static LockedFolder createIn(Path parent) throws IOException {
        return of(TemporaryFolder.ofOwner(parent, UNPACKED));
    }

    /** Locks a new folder, or else deletes it. */
    public static synchronized LockedFolder of(TemporaryFolder folder) throws IOException {
        FileChannel lock;
        try {
            Path real = folder.path().toRealPath();
            lock = folder.make(() -> FileChannel.open(real.resolve(LOCK), StandardOpenOption.CREATE_NEW,
                StandardOpenOption.WRITE));
            OWN.put(real, lock);
        } catch (IOException failure) {
            folder.close();
            throw failure;
        }
        try {
            lock.lock();
            lock.write(ByteBuffer.allocate(1));
        } catch (IOException noLocks) {
            // An empty file says that its lock means nothing, so no other run removes the folder.
        }
        return new LockedFolder(folder, lock);
    }

    /** Removes what killed runs of this user have left. It never fails, because the run itself does not depend on it. */
    public static void removeAbandoned(Path parent, String prefix) {
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(parent.toRealPath(), prefix + "[0-9]*")) {
            for (Path folder : folders) {
                if (isAbandoned(folder, prefix)) {
                    TemporaryFolder.deleteTree(folder);
                }
            }
        } catch (IOException | DirectoryIteratorException unreadable) {
            // A run that has to write there reports that.
        }
    }

    private static synchronized boolean isAbandoned(Path folder, String prefix) {
        Path file = folder.resolve(LOCK);
        if (OWN.containsKey(folder) || !Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)
                || !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        // The user of a container can lack a name, so a new folder shows who it is.
        try (TemporaryFolder own = TemporaryFolder.ofOwner(folder.getParent(), prefix)) {
            return Files.getOwner(folder, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(own.path())) && isFree(file);
        } catch (IOException notOurs) {
            return false;
        }
    }

    private static boolean isFree(Path file) throws IOException {
        try (FileChannel lock = FileChannel.open(file, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
            return lock.size() > 0 && lock.tryLock() != null;
        }
    }

    /** The lock goes first, because Windows cannot delete a folder with an open file. */
    @Override
    public void close() {
        try {
            lock.close();
        } catch (IOException stillHeld) {
            // It ends with the process.
        }
        folder.close();
        OWN.values().remove(lock);
    }
}
