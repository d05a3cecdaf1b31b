package kraftaudit.reader.collect;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the process that has locked a log directory, without touching the lock. */
final class LockHolder {
    private LockHolder() {
    }

    /** Empty if there is none, if it runs in another container, or if this is not Linux. */
    static Optional<ProcessHandle> of(Path directory) {
        Path lock = directory.resolve(".lock");
        try {
            Pattern holder = Pattern.compile("(?m)^[0-9]+: POSIX .* WRITE ([0-9]{1,18}) \\w+:\\w+:"
                + Files.getAttribute(lock, "unix:ino") + " ");
            return holder.matcher(Files.readString(Path.of("/proc/locks"))).results()
                .flatMap(line -> ProcessHandle.of(Long.parseLong(line.group(1))).stream())
                .filter(process -> hasOpen(process, lock)).findFirst();
        } catch (IOException | UnsupportedOperationException | IllegalArgumentException unknown) {
            return Optional.empty();
        }
    }

    /** Files on two volumes can have the same inode. */
    private static boolean hasOpen(ProcessHandle process, Path file) {
        try (Stream<Path> open = Files.list(Path.of("/proc/" + process.pid() + "/fd"))) {
            return open.anyMatch(descriptor -> isSameFile(descriptor, file));
        } catch (IOException | UncheckedIOException hidden) {
            return false;
        }
    }

    private static boolean isSameFile(Path descriptor, Path file) {
        try {
            return Files.isSameFile(descriptor, file);
        } catch (IOException closed) {
            return false;
        }
    }
}
