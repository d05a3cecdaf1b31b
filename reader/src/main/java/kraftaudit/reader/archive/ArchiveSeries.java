package kraftaudit.reader.archive;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.reader.capture.FileNames;
import kraftaudit.reader.threads.SecondThread;

/** Unpacks many archives at a time, before the finder comes to them. It unpacks those that are missed here itself. */
final class ArchiveSeries {
    /** Enough for cluster/month/day/archive. */
    private static final int DEPTH = 4;
    /** A decompressor can need much memory. */
    private static final int MOST_THREADS = 4;

    private ArchiveSeries() {
    }

    interface Unpacking {
        void unpack(Path archive) throws ArchiveRefused;
    }

    /** The files that are named like archives, in the order of their names. Log directories are not searched. */
    static List<Path> find(List<Path> paths) {
        SortedSet<Path> found = new TreeSet<>();
        paths.forEach(path -> find(path, DEPTH, found));
        return List.copyOf(found);
    }

    private static void find(Path path, int depth, Set<Path> found) {
        try {
            if (Files.isRegularFile(path) && FileNames.isArchive(String.valueOf(path.getFileName()))) {
                found.add(path.toRealPath());
            } else if (depth > 0 && Files.isDirectory(path) && !Files.exists(path.resolve("meta.properties"))) {
                try (Stream<Path> entries = Files.list(path)) {
                    entries.filter(entry -> !Files.isSymbolicLink(entry)).forEach(entry -> find(entry, depth - 1, found));
                }
            }
        } catch (IOException | UncheckedIOException unreadable) {
            // The finder reports it.
        }
    }

    /** @throws ArchiveRefused if the temporary folder is full; an answer from the other archives would blame the evidence */
    static void unpack(List<Path> archives, int threads, Unpacking unpacking) throws ArchiveRefused {
        AtomicReference<ArchiveRefused> fatal = new AtomicReference<>();
        ExecutorService pool = Executors.newFixedThreadPool(Math.min(threads, MOST_THREADS), SecondThread.daemons("unpack"));
        try {
            archives.stream().map(archive -> pool.submit(() -> attempt(archive, unpacking, fatal))).toList()
                .forEach(SecondThread::await);
        } finally {
            pool.shutdownNow();
        }
        if (fatal.get() != null) {
            throw fatal.get();
        }
    }

    private static void attempt(Path archive, Unpacking unpacking, AtomicReference<ArchiveRefused> fatal) {
        try {
            if (fatal.get() == null) {
                unpacking.unpack(archive);
            }
        } catch (ArchiveRefused refused) {
            // After any other refusal, the finder tries again and reports the archive under its name in the capture.
            if (refused.isByTemporaryFolder()) {
                fatal.compareAndSet(null, refused.of(archive));
            }
        }
    }
}
