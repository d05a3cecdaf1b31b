package kraftaudit.reader.collect;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import kraftaudit.reader.capture.SystemReason;

/** Something that the operator of a collector should know, as one line. */
public record Notice(Kind kind, String text) {
    public enum Kind {
        /** Routine, such as a new copy. */
        EVENT,
        /** Kafka's files are damaged, or records were missed. */
        FINDING,
        /** Something could not be read or written. The next round tries again. */
        FAILURE
    }

    /** @param subject what to name if the failure names no file */
    public static Notice failure(Path subject, IOException failure) {
        String where = failure instanceof FileSystemException system && system.getFile() != null ? system.getFile()
            : "could not collect " + subject;
        String advice = failure instanceof AccessDeniedException
            ? " for the account " + account() + "; use Kafka's account, and check the owner and the mode" : "";
        return new Notice(Kind.FAILURE, where + ": " + SystemReason.of(failure) + advice);
    }

    static Notice damage(Path file, long position) {
        return new Notice(Kind.FINDING, file + ": damaged at byte " + position + "; it was collected as it is");
    }

    /** In a container, the account often has only a number, which Java's property does not show. */
    private static String account() {
        try {
            return Files.getOwner(Path.of("/proc/self")).getName();
        } catch (IOException notLinux) {
            return System.getProperty("user.name");
        }
    }
}
