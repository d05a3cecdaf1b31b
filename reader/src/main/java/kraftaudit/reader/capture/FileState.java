package kraftaudit.reader.capture;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * The state of a file at one moment.
 *
 * @param length   in bytes
 * @param modified time of its last modification
 * @param mark     shows any later change; empty if it was not asked for or the system has none
 * @param sha256   lower-case hex; empty if it was not asked for
 * @param problem  why nothing is known about the file, in a few words. If this is not empty, the other components mean
 *                 nothing
 */
public record FileState(long length, Instant modified, Optional<Mark> mark, Optional<String> sha256, String problem) {
    /** File times are those of the system's last clock tick, which can be this long ago. */
    private static final long TICK_MILLIS = 20;

    /**
     * What Unix-like systems store about a file and nobody can set back. It changes with each write, each rename and each
     * change of the file's times, so a file with the same mark still has the same bytes. If another process writes through a
     * memory mapping, the mark changes only when the system writes those bytes to disk.
     *
     * @param number  number of the file in its file system
     * @param changed time of the last status change
     * @param settled whether that was so long before the look that any later change must have a different time
     */
    public record Mark(long number, Instant changed, boolean settled) {
        private boolean same(Mark other) {
            return number == other.number && changed.equals(other.changed);
        }
    }

    /** Looks at one file. It must be a regular file; links are not followed. */
    public static FileState of(Path path) {
        try {
            BasicFileAttributes found = Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            return found.isRegularFile() ? new FileState(found.size(), found.lastModifiedTime().toInstant(), Optional.empty(),
                Optional.empty(), "")
                : unknown("no file");
        } catch (IOException failure) {
            return unknown(SystemReason.of(failure));
        }
    }

    /** Like {@link #of}, with a mark if the system has one. */
    public static FileState marked(Path path) {
        if (!path.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            return of(path);
        }
        Instant looked = Instant.now();
        try {
            Map<String, Object> found = Files.readAttributes(path, "unix:isRegularFile,size,lastModifiedTime,ino,ctime",
                LinkOption.NOFOLLOW_LINKS);
            if (!(Boolean) found.get("isRegularFile")) {
                return unknown("no file");
            }
            Instant changed = ((FileTime) found.get("ctime")).toInstant();
            Mark mark = new Mark((Long) found.get("ino"), changed, changed.isBefore(looked.minusMillis(TICK_MILLIS)));
            return new FileState((Long) found.get("size"), ((FileTime) found.get("lastModifiedTime")).toInstant(),
                Optional.of(mark), Optional.empty(), "");
        } catch (IOException failure) {
            return unknown(SystemReason.of(failure));
        }
    }

    /** Looks at one file and computes its hash. */
    public static FileState hashed(Path path) {
        return marked(path).read(path, bytes -> { });
    }

    /**
     * The state of the same file after it was read. If the mark shows no change, the hash is kept; otherwise it is computed
     * again.
     *
     * @param hashed receives the number of bytes that were hashed again
     */
    public FileState later(Path path, LongConsumer hashed) {
        FileState now = marked(path);
        return unchanged(now) ? this : now.read(path, hashed);
    }

    private boolean unchanged(FileState later) {
        return mark.isPresent() && mark.get().settled() && later.mark.isPresent() && mark.get().same(later.mark.get())
            && length == later.length && modified.equals(later.modified);
    }

    private FileState read(Path path, LongConsumer hashed) {
        if (!problem.isEmpty()) {
            return this;
        }
        try {
            return with(Optional.of(Hashes.sha256(path, hashed)));
        } catch (IOException failure) {
            return unknown(SystemReason.of(failure));
        }
    }

    /** The same state with the hash of the bytes that were read. */
    public FileState with(Optional<String> hash) {
        return new FileState(length, modified, mark, hash, problem);
    }

    public static FileState unknown(String problem) {
        return new FileState(0, Instant.EPOCH, Optional.empty(), Optional.empty(), problem);
    }

    /** What has changed in a later state, as a clause; empty if nothing has. */
    public Optional<String> difference(FileState later) {
        if (!problem.equals(later.problem)) {
            return Optional.of(later.problem.isEmpty() ? "it could only be read at the end of the audit"
                : "at the end of the audit: " + later.problem);
        }
        if (length != later.length) {
            return Optional.of("its length went from " + length + " to " + later.length);
        }
        if (!sha256.equals(later.sha256)) {
            return Optional.of("its bytes have changed");
        }
        if (!modified.equals(later.modified)) {
            return Optional.of("it was written to");
        }
        return mark.isEmpty() || later.mark.isEmpty() || mark.get().same(later.mark.get()) ? Optional.empty()
            : Optional.of("it was written to, replaced or renamed, or its times or permissions changed");
    }
}
