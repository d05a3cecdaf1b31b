package kraftaudit.audit.output.redact;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import kraftaudit.audit.output.OutputRefused;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.Decompressed;
import kraftaudit.reader.capture.SystemReason;
import kraftaudit.reader.stored.RedactionMarks;
import kraftaudit.reader.stored.StoredFiles;
import kraftaudit.reader.text.LogRewriter;
import kraftaudit.reader.threads.SecondThread;

/** Copies text logs as UTF-8. A compressed log is written with gzip. */
final class TextLogCopy {
    private static final int BLOCK = 1 << 16;
    private static final Pattern DOCUMENT = Pattern.compile("(?is).*\\.(md|rst|adoc|java|scala|py|sh)");
    private static final Pattern MAY_BE_EXPORT = Pattern.compile("(?is).*\\.(html?|ya?ml)");

    private final Copy copy;
    private final Placeholders.OfRun run;

    /** @param name that of the copy; empty if the original cannot be opened */
    record Copied(CapturedFile original, Optional<String> name, boolean lacksOtherText) {
    }

    TextLogCopy(Copy copy, Placeholders.OfRun run) {
        this.copy = copy;
        this.run = run;
    }

    /** Reports read the entries in a document, but most of it is not a log. */
    static boolean onlyQuotesLog(CapturedFile file) {
        if (!MAY_BE_EXPORT.matcher(file.ownName()).matches()) {
            return DOCUMENT.matcher(file.ownName()).matches();
        }
        try (InputStream in = Decompressed.of(StoredFiles.open(file.path()))) {
            return !LogRewriter.isExport(in);
        } catch (IOException unreadable) {
            return true;
        }
    }

    /** Copies several logs at once, and returns them in their order. A copy replaces an earlier one. */
    List<Copied> copyAll(List<CapturedFile> logs, int threads, LongConsumer progress) throws IOException, OutputRefused {
        ExecutorService pool = Executors.newFixedThreadPool(threads, SecondThread.daemons("text-logs"));
        try {
            List<FutureTask<Copied>> copies = new ArrayList<>();
            for (CapturedFile log : logs) {
                int earlier = copies.size();
                copies.add(new FutureTask<>(() -> {
                    Placeholders hidden = new Placeholders(log.name(), run,
                        () -> copies.subList(0, earlier).forEach(SecondThread::await));
                    Optional<String> name = copy(log, hidden);
                    progress.accept(log.length());
                    return new Copied(log, name, hidden.lacksOtherText);
                }));
            }
            copies.forEach(pool::execute);
            return results(copies);
        } finally {
            pool.shutdownNow();
        }
    }

    private static List<Copied> results(List<FutureTask<Copied>> copies) throws IOException, OutputRefused {
        List<Copied> results = new ArrayList<>();
        try {
            for (Future<Copied> one : copies) {
                results.add(one.get());
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof OutputRefused refused) {
                throw refused;
            }
            if (failed.getCause() instanceof IOException unreadable) {
                throw unreadable;
            }
            SecondThread.await(copies.get(results.size()));
        }
        return results;
    }

    private Optional<String> copy(CapturedFile file, Placeholders hidden) throws IOException, OutputRefused {
        InputStream opened;
        try {
            opened = Decompressed.of(StoredFiles.open(file.path()));
        } catch (IOException unreadable) {
            copy.add(file.name() + RedactionMarks.UNREAD, SystemReason.of(unreadable));
            return Optional.empty();
        }
        try (InputStream in = opened) {
            boolean isPlain = Decompressed.isPlain(in);
            String name = file.name() + (!isPlain && file.name().matches("(?s).*\\.(xz|zstd?|bz2|lz4)") ? ".gz" : "");
            copy.write(file.path(), name, (out, positions) -> {
                if (isPlain) {
                    plain(hidden, in, out);
                } else {
                    packed(hidden, in, out);
                }
            });
            return Optional.of(copy.inFolder(name));
        }
    }

    /** A log in a form that cannot be read, such as Base64, ends with a marker. */
    private void plain(Placeholders hidden, InputStream in, OutputStream out) throws IOException {
        if (!copyLines(hidden, in, out)) {
            out.write((LogRewriter.MARKER + " [RaftManager ...]\n").repeat(2).getBytes(StandardCharsets.UTF_8));
        }
    }

    /** A file that is cut or damaged stays so: its copy lacks the end that gzip needs. */
    private void packed(Placeholders hidden, InputStream in, OutputStream out) throws IOException {
        GZIPOutputStream gzip = new GZIPOutputStream(out, BLOCK, true);
        OutputStream buffered = new BufferedOutputStream(gzip, BLOCK);
        boolean isWhole = copyLines(hidden, in, buffered);
        buffered.flush();
        if (isWhole) {
            gzip.finish();
        }
    }

    /** False if the rest cannot be read. */
    private boolean copyLines(Placeholders hidden, InputStream in, OutputStream out) throws IOException {
        try {
            PlainLines plainLines = new PlainLines(hidden.words);
            LogRewriter.rewrite(in, () -> new LogEditor(hidden, plainLines), line -> write(line, out));
            return true;
        } catch (IOException unreadable) {
            return false;
        } catch (UncheckedIOException notWritten) {
            throw notWritten.getCause();
        }
    }

    private void write(String line, OutputStream out) {
        try {
            out.write(run.inLines().in(line).getBytes(StandardCharsets.UTF_8));
            out.write('\n');
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
