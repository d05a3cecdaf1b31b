package kraftaudit.reader.collect;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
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
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.reader.capture.SystemReason;
import kraftaudit.reader.stored.StoredFiles;

/**
 * The folder that one collector writes to. It creates only private files, and syncs each write. A replaced file and a new copy
 * are prepared in a work folder that readers do not enter, and then renamed.
 */
final class Destination implements AutoCloseable {
    private static final int STATUS_BYTES = 1 << 12;
    private static final int MOST_OF_ONE_NAME = 1 << 30;
    private static final DateTimeFormatter STAMP =
        DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Path root;
    private final Path work;
    private final boolean posix;
    private final FileChannel lock;
    private final Space space;
    private YearMonth firstUnsealed = YearMonth.of(0, 1);

    Destination(Path root, Space space) throws IOException {
        this.space = space;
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

    Space space() {
        return space;
    }

    Path folder(YearMonth month) {
        return root.resolve(month.toString());
    }

    /** Empty for a path that is in none of the months. */
    Optional<YearMonth> monthOf(Path file) {
        return file.startsWith(root) ? Months.named(root.relativize(file).getName(0)) : Optional.empty();
    }

    /** The month for new files. A clock that is set back does not reopen a sealed one. */
    YearMonth openMonth(Instant now) {
        return isSealed(Months.of(now)) ? firstUnsealed : Months.of(now);
    }

    boolean isSealed(YearMonth month) {
        return month.isBefore(firstUnsealed);
    }

    NavigableSet<YearMonth> unsealedMonths() throws IOException {
        NavigableSet<YearMonth> months = Months.in(root);
        months.removeIf(this::isSealed);
        return months;
    }

    void closeUpTo(YearMonth sealed) {
        firstUnsealed = sealed.plusMonths(1);
    }

    static String stamp(Instant time) {
        return STAMP.format(time);
    }

    /** This path, with a number added if it is taken. Thousands of logs that were copied together can want the same one. */
    static Path unused(Path wanted) {
        IntFunction<Path> numbered = index -> wanted.resolveSibling(wanted.getFileName() + "." + (index + 2));
        return Files.exists(wanted)
                ? numbered.apply(Sorted.first(MOST_OF_ONE_NAME, index -> !Files.exists(numbered.apply(index))))
            : wanted;
    }

    /** What a follower saved about its progress; empty if there is nothing. */
    Properties load(String name) throws IOException {
        return properties(work.resolve(name));
    }

    static Properties properties(Path file) throws IOException {
        Properties saved = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            saved.load(in);
        } catch (NoSuchFileException | IllegalArgumentException unusable) {
            saved.clear();
        }
        return saved;
    }

    void save(String name, Properties progress) throws IOException {
        record(work.resolve(name), bytes(progress, 0));
    }

    /** The status has spare room, so that it can be overwritten in place when others have filled the disk. */
    void saveStatus(LastRound round) throws IOException {
        Path file = work.resolve(LastRound.FILE);
        try {
            record(file, bytes(round.saved(), STATUS_BYTES));
        } catch (IOException full) {
            try (FileChannel out = open(file)) {
                Channels.newOutputStream(out).write(bytes(round.saved(), (int) out.size()));
            }
        }
    }

    private static byte[] bytes(Properties values, int atLeast) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        values.store(bytes, null);
        bytes.write(" ".repeat(Math.max(0, atLeast - bytes.size())).getBytes(StandardCharsets.US_ASCII));
        return bytes.toByteArray();
    }

    /** The names of the saved progress that begin with a prefix. */
    List<String> saved(String prefix) throws IOException {
        try (Stream<Path> files = Files.list(work)) {
            return files.map(file -> file.getFileName().toString()).filter(name -> name.startsWith(prefix)).toList();
        }
    }

    void forget(String name) throws IOException {
        Files.deleteIfExists(work.resolve(name));
    }

    boolean caused(IOException failure) {
        return failure instanceof FileSystemException system && system.getFile() != null
            && Path.of(system.getFile()).startsWith(root);
    }

    /** Appends all of the bytes, or none if the disk is full. */
    void append(Path file, byte[] bytes) throws IOException {
        space.require(bytes.length);
        write(file, bytes);
    }

    /** Replaces a small file that describes what was written. It may use the reserve, so that no step is left half done. */
    void record(Path file, byte[] bytes) throws IOException {
        Path unfinished = cleared("file");
        write(unfinished, bytes);
        publish(unfinished, file);
    }

    private void write(Path file, byte[] bytes) throws IOException {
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
        space.require(Files.size(from) - position);
        FileTime modified = Files.getLastModifiedTime(from);
        try (InputStream in = Files.newInputStream(from); FileChannel out = open(unfinished)) {
            in.skipNBytes(position);
            in.transferTo(Channels.newOutputStream(out));
            out.force(false);
        }
        Files.setLastModifiedTime(unfinished, modified);
        publish(unfinished, to);
    }

    /** Gives back the space of a step that failed. */
    void clearUnfinished() throws IOException {
        for (String name : List.of("file", "copy", "excerpt")) {
            cleared(name);
        }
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
