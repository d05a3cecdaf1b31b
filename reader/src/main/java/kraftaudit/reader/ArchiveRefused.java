package kraftaudit.reader;

import java.io.EOFException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import org.apache.commons.compress.MemoryLimitException;
import org.apache.commons.compress.PasswordRequiredException;

/**
 * An archive was refused. The message is one line that begins with the name of the archive and names the entry at fault, if
 * there is one. Names may contain control characters, so escape the message before printing it.
 */
public final class ArchiveRefused extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean byTemporaryFolder;

    public ArchiveRefused(String reason) {
        this(reason, false);
    }

    private ArchiveRefused(String reason, boolean byTemporaryFolder) {
        super(reason);
        this.byTemporaryFolder = byTemporaryFolder;
    }

    public static ArchiveRefused byTemporaryFolder(IOException failure) {
        return new ArchiveRefused("cannot be unpacked to the temporary folder: " + reason(failure)
            + "; set TMPDIR to a folder with more room", true);
    }

    /** Whether the fault is on this machine, and says nothing about the archive. */
    public boolean isByTemporaryFolder() {
        return byTemporaryFolder;
    }

    public static ArchiveRefused entry(String name, String reason) {
        return new ArchiveRefused("entry " + name + ": " + reason);
    }

    public ArchiveRefused of(Object archive) {
        ArchiveRefused named = new ArchiveRefused(archive + ": " + getMessage(), byTemporaryFolder);
        named.initCause(this);
        return named;
    }

    /** The system's reason in a few words. */
    public static String reason(IOException failure) {
        if (failure instanceof AccessDeniedException) {
            return "permission denied";
        }
        if (failure instanceof NoSuchFileException) {
            return "no such file or folder";
        }
        if (failure instanceof FileSystemException system && system.getReason() != null) {
            return system.getReason();
        }
        if (failure instanceof PasswordRequiredException) {
            return "encrypted; unpack it first";
        }
        if (failure instanceof MemoryLimitException memory) {
            return "unpacking needs " + (memory.getMemoryNeededInKb() >> 10) + " MiB, more than half of Java's memory; "
                + "JDK_JAVA_OPTIONS=-Xmx4g gives it 4 GiB";
        }
        if (failure instanceof EOFException) {
            return "truncated: it ends in the middle of a file";
        }
        return failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
    }
}
