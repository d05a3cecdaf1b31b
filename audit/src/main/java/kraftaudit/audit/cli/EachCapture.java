package kraftaudit.audit.cli;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntConsumer;
import kraftaudit.audit.views.audit.CaptureSummary;
import kraftaudit.reader.ArchiveRefused;
import kraftaudit.reader.NothingFound;
import kraftaudit.reader.archive.Archives;
import kraftaudit.reader.capture.SystemReason;
import kraftaudit.reader.threads.SecondThread;

/** Audits captures on their own, several at a time. One that fails does not stop the others. */
final class EachCapture {
    private EachCapture() {
    }

    /** @param name the file name, with a number added if several PATHs have the same one */
    record Named(String name, Path path) {
        /** Where its report is in the output. */
        String folder() {
            return "captures/" + name + "/";
        }
    }

    /** Audits one capture. */
    interface Auditing {
        CaptureSummary audit(Named capture) throws Exception;
    }

    /** @param links whether a link is a capture too, unless it leads to an ordinary file */
    static List<Named> find(List<Path> paths, boolean links) throws NothingFound {
        List<Path> found = new ArrayList<>();
        for (Path path : paths) {
            if (!Files.isDirectory(path)) {
                found.add(path);
                continue;
            }
            List<Path> below = new ArrayList<>();
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(path)) {
                for (Path entry : entries) {
                    boolean folder = Files.isSymbolicLink(entry) ? links && !Files.isRegularFile(entry)
                        : Files.isDirectory(entry);
                    if (folder && !entry.endsWith("lost+found") || Archives.isArchive(entry)) {
                        below.add(entry);
                    }
                }
            } catch (IOException failure) {
                throw new NothingFound(List.of(path + ": " + SystemReason.of(failure)));
            }
            below.sort((a, b) -> a.getFileName().toString().compareTo(b.getFileName().toString()));
            found.addAll(below);
        }
        if (found.isEmpty()) {
            throw new NothingFound(paths.stream().map(path -> path + ": holds no folder and no archive").toList());
        }
        Set<String> names = new HashSet<>();
        List<Named> named = new ArrayList<>();
        for (Path path : found) {
            String own = String.valueOf(path.toAbsolutePath().normalize().getFileName());
            String name = own;
            for (int n = 2; !names.add(name); n++) {
                name = own + "#" + n;
            }
            named.add(new Named(name, path));
        }
        return named;
    }

    /**
     * Audits all of them.
     *
     * @param jobs   captures at a time
     * @param csvRaw for the rows of captures that fail
     * @param told   called with the number of finished captures
     * @return in the given order
     */
    static List<CaptureSummary> audit(List<Named> captures, int jobs, boolean csvRaw, Auditing auditing, IntConsumer told) {
        ExecutorService workers = Executors.newFixedThreadPool(Math.min(jobs, captures.size()), SecondThread.daemons("audit"));
        try {
            List<Future<CaptureSummary>> running = captures.stream()
                .map(capture -> workers.submit(() -> guarded(capture, csvRaw, auditing))).toList();
            List<CaptureSummary> summaries = new ArrayList<>();
            for (Future<CaptureSummary> future : running) {
                summaries.add(SecondThread.await(future));
                told.accept(summaries.size());
            }
            return summaries;
        } finally {
            workers.shutdownNow();
        }
    }

    /** A capture that cannot be audited becomes a row and does not end the run. */
    private static CaptureSummary guarded(Named capture, boolean csvRaw, Auditing auditing) {
        try {
            return auditing.audit(capture);
        } catch (NothingFound nothing) {
            return CaptureSummary.failed(capture.name(), String.join("; ", nothing.lines()), ExitCode.INPUT, csvRaw);
        } catch (ArchiveRefused refused) {
            return CaptureSummary.failed(capture.name(), refused.getMessage(), ExitCode.INPUT, csvRaw);
        } catch (OutOfMemoryError tooLarge) {
            return CaptureSummary.failed(capture.name(), Failures.outOfMemory(), ExitCode.INPUT, csvRaw);
        } catch (Exception | StackOverflowError fault) {
            return CaptureSummary.failed(capture.name(), Failures.OWN_FAULT + fault, ExitCode.FAULT, csvRaw);
        }
    }

    /** The exit code for all of them: the most serious one. */
    static int exitCode(List<CaptureSummary> captures) {
        List<Integer> codes = captures.stream().map(CaptureSummary::exitCode).toList();
        for (int code : new int[] {ExitCode.FAULT, ExitCode.INPUT, ExitCode.FINDINGS}) {
            if (codes.contains(code)) {
                return code;
            }
        }
        return ExitCode.NOTHING;
    }
}
