package kraftaudit.audit.redact;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import kraftaudit.audit.compression.Decompressed;
import kraftaudit.audit.files.OutputRefused;
import kraftaudit.audit.loglines.ValueFinder;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.SystemReason;
import kraftaudit.reader.stored.RedactionMarks;
import kraftaudit.reader.stored.StoredFiles;
import kraftaudit.reader.text.LogRewriter;

/** Copies text logs as UTF-8. A compressed log is written with gzip. */
final class TextLogCopy {
    private static final int BLOCK = 1 << 16;
    private static final Pattern DOCUMENT = Pattern.compile("(?is).*\\.(md|rst|adoc|java|scala|py|sh)");
    private static final Pattern MAY_BE_EXPORT = Pattern.compile("(?is).*\\.(html?|ya?ml)");

    private final Copy copy;
    private final Removals removals;
    private final LineKinds kinds;
    private final Map<String, String> placeholders;
    private final ValueFinder finder;
    private final PlainEntries plainEntries = new PlainEntries();

    /** @param placeholders by the spelling of a value that has to be removed wherever it stands */
    TextLogCopy(Copy copy, Removals removals, LineKinds kinds, Map<String, String> placeholders) {
        this.copy = copy;
        this.removals = removals;
        this.kinds = kinds;
        this.placeholders = placeholders;
        finder = new ValueFinder(placeholders.keySet());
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

    /** Returns the name of the copy, which replaces an earlier one; empty if the file cannot be opened. */
    Optional<String> copy(CapturedFile file) throws IOException, OutputRefused {
        InputStream opened;
        try {
            opened = Decompressed.of(StoredFiles.open(file.path()));
        } catch (IOException unreadable) {
            copy.add(file.name() + RedactionMarks.UNREAD, SystemReason.of(unreadable));
            kinds.hasMasked = true;
            return Optional.empty();
        }
        try (InputStream in = opened) {
            boolean isPlain = Decompressed.isPlain(in);
            String name = file.name() + (!isPlain && file.name().matches("(?s).*\\.(xz|zstd?|bz2|lz4)") ? ".gz" : "");
            copy.write(file.path(), name, (out, positions) -> {
                if (isPlain) {
                    plain(file, in, out);
                } else {
                    packed(file, in, out);
                }
            });
            return Optional.of(copy.inFolder(name));
        }
    }

    /** A log in a form that cannot be read, such as Base64, ends with a marker. */
    private void plain(CapturedFile file, InputStream in, OutputStream out) throws IOException {
        if (!copyLines(file, in, out)) {
            out.write((LogRewriter.MARKER + " [RaftManager ...]\n").repeat(2).getBytes(StandardCharsets.UTF_8));
        }
    }

    /** A file that is cut or damaged stays so: its copy lacks the end that gzip needs. */
    private void packed(CapturedFile file, InputStream in, OutputStream out) throws IOException {
        GZIPOutputStream gzip = new GZIPOutputStream(out, BLOCK, true);
        OutputStream buffered = new BufferedOutputStream(gzip, BLOCK);
        boolean isWhole = copyLines(file, in, buffered);
        buffered.flush();
        if (isWhole) {
            gzip.finish();
        }
    }

    /** False if the rest cannot be read. */
    private boolean copyLines(CapturedFile file, InputStream in, OutputStream out) throws IOException {
        try {
            boolean keptForm = LogRewriter.rewrite(in, () -> new LogEditor(file.name(), removals, kinds, plainEntries),
                line -> write(line, out));
            kinds.hasMasked |= !keptForm;
            return true;
        } catch (IOException unreadable) {
            kinds.hasMasked = true;
            return false;
        } catch (UncheckedIOException notWritten) {
            throw notWritten.getCause();
        }
    }

    private void write(String line, OutputStream out) {
        try {
            out.write(placeholders.isEmpty() ? line.getBytes(StandardCharsets.UTF_8)
                : finder.replaceAll(Removals.asBytes(line), placeholders::get).getBytes(StandardCharsets.ISO_8859_1));
            out.write('\n');
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
