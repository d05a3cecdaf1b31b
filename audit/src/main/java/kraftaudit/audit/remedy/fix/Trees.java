package kraftaudit.audit.remedy.fix;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Whole folders, file by file. */
final class Trees {
    private Trees() {
    }

    /** Sorted; empty if it is no folder. */
    static List<Path> entries(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted().toList();
        }
    }

    static long bytes(Path path) throws IOException {
        long bytes = Files.isRegularFile(path) ? Files.size(path) : 0;
        for (Path entry : entries(path)) {
            bytes += bytes(entry);
        }
        return bytes;
    }

    /** Whether every file of the one is in the other, with the same bytes. */
    static boolean isIn(Path one, Path other) throws IOException {
        if (!Files.isDirectory(one)) {
            return Files.isRegularFile(one) && Files.isRegularFile(other) && Files.mismatch(one, other) < 0;
        }
        for (Path entry : entries(one)) {
            if (!isIn(entry, other.resolve(entry.getFileName()))) {
                return false;
            }
        }
        return Files.isDirectory(other);
    }

    static void copy(Path source, Path target, Writes writes) throws IOException {
        if (!Files.isDirectory(source)) {
            writes.copy(source, target);
            return;
        }
        writes.folder(target);
        for (Path entry : entries(source)) {
            copy(entry, target.resolve(entry.getFileName()), writes);
        }
    }

    /** To another file system. Each file goes only when its copy is whole, so a second call goes on where this one stopped. */
    static void move(Path source, Path target, Writes writes) throws IOException {
        if (Files.isSymbolicLink(source)) {
            writes.link(target, Files.readSymbolicLink(source));
        } else if (Files.isDirectory(source, LinkOption.NOFOLLOW_LINKS)) {
            writes.folder(target);
            for (Path entry : entries(source)) {
                move(entry, target.resolve(entry.getFileName()), writes);
            }
        } else {
            writes.copy(source, target);
        }
        writes.remove(source);
    }
}
