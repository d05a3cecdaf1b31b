package kraftaudit.reader.collect;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftaudit.reader.capture.SystemReason;
import kraftaudit.reader.stored.StoredFiles;

/**
 * The folder that one collector writes to. It creates only private files, and syncs each write. A replaced file and a new copy
 * are prepared in a work folder that readers do not enter, and then renamed.
 */
final class Destination implements AutoCloseable {
    private static final DateTimeFormatter MONTH = DateTimeFormatter.ofPattern("uuuu-MM", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter STAMP =
        DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Path root;
    private final Path work;
    private final boolean posix;
    private final FileChannel lock;

    Destination(Path root) throws IOException {
        this.root = root;
        work = root.resolve(StoredFiles.COLLECTOR_WORK_FOLDER);
        posix = root.getFileSystem().supportedFileAttributeViews().contains("posix");
        lock = open(work.resolve("lock"));
    }

    /** False if another collector has the folder. The system releases the lock when a process is killed. */
    boolean tryLock() throws IOException {
        try {
            return lock.tryLock() != null;
        } catch (OverlappingFileLockException inThisProcess) {
            return false;
        }
    }

    Path root() {
        return root;
    }

    Path month(Instant time) {
        return root.resolve(MONTH.format(time));
    }

    static String stamp(Instant time) {
        return STAMP.format(time);
    }

    /** This path, with a number added if it is taken. */
    static Path unused(Path wanted) {
        Path path = wanted;
        for (int number = 2; Files.exists(path); number++) {
            path = wanted.resolveSibling(wanted.getFileName() + "." + number);
        }
        return path;
    }

    /** What a follower saved about its progress; empty if there is nothing. */
    Properties load(String name) throws IOException {
        Properties saved = new Properties();
        try (InputStream in = Files.newInputStream(work.resolve(name))) {
            saved.load(in);
        } catch (NoSuchFileException | IllegalArgumentException unusable) {
            saved.clear();
        }
        return saved;
    }

    void save(String name, Properties progress) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        progress.store(bytes, null);
        replace(work.resolve(name), bytes.toByteArray(), Optional.empty());
    }

    /** Deletes the saved progress with these names. */
    void forget(Predicate<String> names) throws IOException {
        try (Stream<Path> files = Files.list(work)) {
            for (Path file : files.filter(any -> names.test(any.getFileName().toString())).toList()) {
                Files.delete(file);
            }
        }
    }

    boolean caused(IOException failure) {
        return failure instanceof FileSystemException system && system.getFile() != null
            && Path.of(system.getFile()).startsWith(root);
    }

    /** Appends all of the bytes, or none if the disk is full. */
    void append(Path file, byte[] bytes) throws IOException {
        try (FileChannel out = open(file)) {
            long length = out.size();
            try {
                Channels.newOutputStream(out.position(length)).write(bytes);
                out.force(false);
            } catch (IOException failure) {
                out.truncate(length);
                throw new FileSystemException(root.toString(), null, SystemReason.of(failure));
            }
            if (length == 0 && !file.getParent().equals(work)) {
                sync(file.getParent());
            }
        }
    }

    void truncate(Path file, long length) throws IOException {
        try (FileChannel out = open(file)) {
            out.truncate(length).force(false);
        }
    }

    void replace(Path file, byte[] bytes, Optional<FileTime> modified) throws IOException {
        Path unfinished = cleared("file");
        append(unfinished, bytes);
        if (modified.isPresent()) {
            Files.setLastModifiedTime(unfinished, modified.get());
        }
        publish(unfinished, file);
    }

    /** Copies a file from a position on, with its time of modification. */
    void copy(Path from, long position, Path to) throws IOException {
        Path unfinished = cleared("file");
        FileTime modified = Files.getLastModifiedTime(from);
        try (InputStream in = Files.newInputStream(from); FileChannel out = open(unfinished)) {
            in.skipNBytes(position);
            in.transferTo(Channels.newOutputStream(out));
            out.force(false);
        }
        Files.setLastModifiedTime(unfinished, modified);
        publish(unfinished, to);
    }

    /** A path in the work folder, without what an interrupted run left there. */
    Path cleared(String name) throws IOException {
        Path path = work.resolve("unfinished-" + name);
        if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            try (Stream<Path> files = Files.walk(path)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
        return path;
    }

    void publish(Path unfinished, Path name) throws IOException {
        createFolders(name.getParent());
        Files.move(unfinished, name, StandardCopyOption.ATOMIC_MOVE);
        sync(name.getParent());
    }

    private FileChannel open(Path file) throws IOException {
        createFolders(file.getParent());
        return FileChannel.open(file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS),
            permissions("rw-------"));
    }

    private void createFolders(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            createFolders(folder.getParent());
            Files.createDirectories(folder, permissions("rwx------"));
            sync(folder.getParent());
        }
    }

    /** Windows cannot open a folder. */
    private void sync(Path folder) throws IOException {
        if (posix) {
            try (FileChannel channel = FileChannel.open(folder)) {
                channel.force(true);
            }
        }
    }

    private FileAttribute<?>[] permissions(String mode) {
        return posix ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))}
            : new FileAttribute<?>[0];
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
