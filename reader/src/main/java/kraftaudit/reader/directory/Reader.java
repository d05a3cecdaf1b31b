package kraftaudit.reader.directory;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.LongConsumer;
import kraftaudit.reader.batch.LogScan;
import kraftaudit.reader.batch.Scan;
import kraftaudit.reader.capture.Capture;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.capture.Hashes;
import kraftaudit.reader.capture.LogDirectory;
import kraftaudit.reader.capture.SystemReason;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.reader.identity.IdentityFiles;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.record.Schemas;
import kraftaudit.reader.threads.SecondThread;

/**
 * Reads everything in a capture: segments and checkpoints, several at a time, and the small text files. The result does not
 * depend on the number of threads or on their timing.
 */
public final class Reader {
    /** The files whose batches are read. */
    public static final Set<FileKind> SCANNED = Set.copyOf(EnumSet.of(FileKind.SEGMENT, FileKind.SEGMENT_DELETED,
        FileKind.CHECKPOINT, FileKind.CHECKPOINT_DELETED, FileKind.ZERO_CHECKPOINT, FileKind.BOOTSTRAP_CHECKPOINT));

    private Reader() {
    }

    /**
     * Reads all log directories of a capture.
     *
     * @param progress called with the number of bytes just read, from several threads; the sum is the length of all files
     *                 scanned
     * @param hashes   if present, computes the hashes of its files, including those that are not scanned
     */
    public static List<DirectoryScan> read(Capture capture, Schemas schemas, Profile profile, int threads,
                                           Optional<LongConsumer> progress, Optional<Hashes> hashes) {
        List<CapturedFile> files = capture.directories().stream().flatMap(directory -> directory.files().stream())
                .filter(file -> SCANNED.contains(file.kind())).sorted(Comparator.comparingLong(CapturedFile::length).reversed())
                .toList();
        List<CapturedFile> hashedAlone = hashes.map(wanted -> without(wanted.files(), files)).orElse(List.of());
        LogScan scanner = new LogScan(schemas, profile, progress, hashes);
        Object[] results = new Object[files.size()];
        int tasks = files.size() + hashedAlone.size();
        AtomicInteger next = new AtomicInteger();
        inParallel(Math.min(threads, tasks), () -> {
            for (int i = next.getAndIncrement(); i < tasks; i = next.getAndIncrement()) {
                if (i < results.length) {
                    results[i] = scanned(scanner, files.get(i), hashes);
                } else {
                    hashes.orElseThrow().take(hashedAlone.get(i - results.length));
                }
            }
        });
        Map<CapturedFile, Object> byFile = new HashMap<>();
        for (int i = 0; i < results.length; i++) {
            byFile.put(files.get(i), results[i]);
        }
        return capture.directories().stream().map(directory -> assembled(directory, byFile)).toList();
    }

    /** The {@link Scan}, or a {@link DirectoryScan.Failure} if the file cannot be read. */
    private static Object scanned(LogScan scanner, CapturedFile file, Optional<Hashes> hashes) {
        try {
            return scanner.scan(file);
        } catch (IOException refused) {
            String reason = SystemReason.of(refused);
            hashes.ifPresent(wanted -> wanted.refuse(file, reason));
            return new DirectoryScan.Failure(file, reason);
        }
    }

    private static List<CapturedFile> without(List<CapturedFile> files, List<CapturedFile> those) {
        Set<CapturedFile> scanned = new HashSet<>(those);
        return files.stream().filter(file -> !scanned.contains(file)).toList();
    }

    private static DirectoryScan assembled(LogDirectory directory, Map<CapturedFile, Object> byFile) {
        List<DirectoryScan.Failure> failures = new ArrayList<>();
        directory.files().forEach(file -> {
            if (byFile.get(file) instanceof DirectoryScan.Failure failure) {
                failures.add(failure);
            }
        });
        List<Scan> bootstraps = new ArrayList<>(scans(directory, FileKind.ZERO_CHECKPOINT, byFile));
        List<Scan> checkpoints = new ArrayList<>(scans(directory, FileKind.CHECKPOINT, byFile));
        for (Scan renamed : scans(directory, FileKind.CHECKPOINT_DELETED, byFile)) {
            (renamed.file().isZeroCheckpoint() ? bootstraps : checkpoints).add(renamed);
        }
        bootstraps.addAll(scans(directory, FileKind.BOOTSTRAP_CHECKPOINT, byFile));
        checkpoints.sort(Comparator.comparing(scan -> scan.file().ownName()));
        List<Scan> segments = scans(directory, FileKind.SEGMENT, byFile);
        return new DirectoryScan(directory, CleanedSegments.before(segments, scans(directory, FileKind.SEGMENT_DELETED, byFile),
            checkpoints), checkpoints,
                bootstraps, small(directory, FileKind.META_PROPERTIES, IdentityFiles::metaProperties),
                small(directory, FileKind.QUORUM_STATE, IdentityFiles::quorumState),
                small(directory, FileKind.LEADER_EPOCH_CHECKPOINT, IdentityFiles::leaderEpochs),
                small(directory, FileKind.PARTITION_METADATA, IdentityFiles::partitionMetadata),
                small(directory, FileKind.CLEAN_SHUTDOWN, IdentityFiles::cleanShutdown),
                small(directory, FileKind.COPY_NOTES, IdentityFiles::copyNotes), IndexEnd.of(directory, segments), failures);
    }

    /** Sorted by name. Names have a fixed width, so this is also the order of base offsets and checkpoint ids. */
    private static List<Scan> scans(LogDirectory directory, FileKind kind, Map<CapturedFile, Object> byFile) {
        List<Scan> scans = new ArrayList<>();
        for (CapturedFile file : directory.all(kind)) {
            if (byFile.get(file) instanceof Scan scan) {
                scans.add(scan);
            }
        }
        return scans;
    }

    private static <T> Optional<FileReading<T>> small(LogDirectory directory, FileKind kind,
                                                          Function<CapturedFile, FileReading<T>> reader) {
        return directory.one(kind).map(reader);
    }

    /**
     * Runs the work in this thread and in {@code threads - 1} others. What one of them throws is thrown here.
     */
    private static void inParallel(int threads, Runnable work) {
        ExecutorService pool = Executors.newCachedThreadPool(SecondThread.daemons("scan"));
        try {
            List<Future<?>> others = new ArrayList<>();
            for (int i = 1; i < threads; i++) {
                others.add(pool.submit(work));
            }
            work.run();
            others.forEach(SecondThread::await);
        } finally {
            pool.shutdown();
        }
    }
}
