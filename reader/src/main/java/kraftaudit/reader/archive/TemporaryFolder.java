package kraftaudit.reader.archive;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;

/**
 * A folder that is deleted on {@link #close} and when Java exits, even after Ctrl-C.
 *
 * <p>After Ctrl-C, another thread may still be writing while the folder is deleted. Files are therefore created with
 * {@link #make}, which refuses once the deletion has begun, so that the deletion misses nothing.
 */
public final class TemporaryFolder implements AutoCloseable {
    private static final int MOST_NAMES = 1000;

    private final Thread atExit = new Thread(this::delete, "kraft-audit-temporary");
    private Optional<Path> path = Optional.empty();
    private boolean closed;

    private TemporaryFolder() {
    }

    /** Creates a file or folder. */
    public interface Making<T> {
        T make() throws IOException;
    }

    /** Creates a folder that only its owner can access, if the file system knows owners. */
    public static TemporaryFolder ofOwner(Path parent, String prefix) throws IOException {
        return open(() -> Files.createTempDirectory(parent, prefix, Access.OWNER_ONLY.ofFolder(parent)));
    }

    /** Creates a folder whose name has the id of the process. */
    public static TemporaryFolder of(Path parent, String prefix, Access access) throws IOException {
        return open(() -> {
            for (int i = 0; i < MOST_NAMES; i++) {
                try {
                    return Files.createDirectory(parent.resolve(prefix + ProcessHandle.current().pid() + "-" + i),
                        access.ofFolder(parent));
                } catch (FileAlreadyExistsException taken) {
                    // try the next number
                }
            }
            throw new FileAlreadyExistsException(parent.resolve(prefix).toString());
        });
    }

    private static TemporaryFolder open(Making<Path> making) throws IOException {
        TemporaryFolder folder = new TemporaryFolder();
        try {
            Runtime.getRuntime().addShutdownHook(folder.atExit);
        } catch (IllegalStateException ending) {
            throw ended();
        }
        try {
            folder.path = Optional.of(folder.make(making));
        } finally {
            if (folder.path.isEmpty()) {
                folder.close();
            }
        }
        return folder;
    }

    private static IOException ended() {
        return new IOException("the run has ended");
    }

    /** Its path. */
    public Path path() {
        return path.orElseThrow();
    }

    /** Creates a file or folder in it. */
    public synchronized <T> T make(Making<T> making) throws IOException {
        if (closed) {
            throw ended();
        }
        return making.make();
    }

    /** Deletes the folder with everything in it. */
    @Override
    public void close() {
        delete();
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException alreadyEnding) {
            // Then the hook has run already or is about to run.
        }
    }

    private synchronized void delete() {
        closed = true;
        path.ifPresent(TemporaryFolder::deleteTree);
    }

    /** Deletes whatever can be deleted. Failures are ignored, as there is nobody to report them to. */
    public static void deleteTree(Path root) {
        try {
            Files.walkFileTree(root, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    return deleteAndGoOn(file);
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException failure) {
                    return deleteAndGoOn(file);
                }

                @Override
                public FileVisitResult postVisitDirectory(Path visited, IOException failure) {
                    return deleteAndGoOn(visited);
                }
            });
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private static FileVisitResult deleteAndGoOn(Path path) {
        try {
            Files.deleteIfExists(path);
        } catch (IOException left) {
            // One file that stays must not keep the others.
        }
        return FileVisitResult.CONTINUE;
    }
}
