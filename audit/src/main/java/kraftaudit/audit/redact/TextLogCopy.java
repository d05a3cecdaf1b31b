package kraftaudit.audit.redact;

import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.function.LongConsumer;
import java.util.zip.GZIPOutputStream;
import kraftaudit.audit.compression.Decompressed;
import kraftaudit.audit.files.OutputRefused;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.SystemReason;
import kraftaudit.reader.stored.RedactionMarks;
import kraftaudit.reader.stored.StoredFiles;

/** Copies one text log line by line. A compressed log is written with gzip, and one in UTF-16 as UTF-8. */
final class TextLogCopy {
    private static final int BLOCK = 1 << 16;
    /** The rest of a longer line is left out. An export can have a whole log in one line. */
    private static final int LONGEST_LINE = 32 << 20;
    /** A log that was truncated while Kafka wrote to it can have gigabytes of zeros. */
    private static final int MOST_ZEROS = 4096;

    private final LineMasker masker;
    private final boolean isCsv;
    private final LongConsumer progress;
    private final StringBuilder line = new StringBuilder();
    private boolean isWide;
    private int zeros;
    private long maskedLines;

    private TextLogCopy(LineMasker.Values values, boolean isCsv, LongConsumer progress) {
        this.isCsv = isCsv;
        this.progress = progress;
        masker = new LineMasker(values);
    }

    /** Returns the number of lines that it has changed. */
    static long copy(CapturedFile file, LineMasker.Values values, Copy copy, LongConsumer progress)
            throws IOException, OutputRefused {
        InputStream opened;
        try {
            opened = Decompressed.of(StoredFiles.open(file.path()));
        } catch (IOException unreadable) {
            copy.add(file.name() + RedactionMarks.UNREAD, SystemReason.of(unreadable));
            return 0;
        }
        TextLogCopy log = new TextLogCopy(values, file.ownName().contains(".csv"),
            Decompressed.isPlain(opened) ? progress : bytes -> { });
        try (InputStream in = opened) {
            if (Decompressed.isPlain(in)) {
                copy.write(file, (out, positions) -> log.plain(in, out));
            } else {
                boolean hasOtherEnding = file.name().matches("(?s).*\\.(xz|zstd?|bz2|lz4)");
                copy.write(file.path(), file.name() + (hasOtherEnding ? ".gz" : ""), (out, positions) -> log.packed(in, out));
                progress.accept(file.length());
            }
        }
        return log.maskedLines;
    }

    private void plain(InputStream in, OutputStream out) throws IOException {
        if (!copyLines(in, out)) {
            throw new IOException("a text log could not be read to its end");
        }
    }

    /** A file that is cut or damaged stays so: its copy lacks the end that gzip needs. */
    private void packed(InputStream in, OutputStream out) throws IOException {
        GZIPOutputStream gzip = new GZIPOutputStream(out, BLOCK, true);
        if (copyLines(in, gzip)) {
            gzip.finish();
        }
        gzip.flush();
    }

    /** False if the rest cannot be read. Then the last line is left out, because it may end inside a secret. */
    private boolean copyLines(InputStream source, OutputStream out) throws IOException {
        UntilDamage readable = new UntilDamage(source);
        InputStream in = new BufferedInputStream(readable, BLOCK);
        Reader text = new InputStreamReader(in, charsetOf(in));
        char[] block = new char[BLOCK];
        for (int count = text.read(block); count >= 0; count = text.read(block)) {
            take(block, count, out);
            progress.accept(count);
        }
        if (!readable.isDamaged) {
            endLine(out, "");
        }
        return !readable.isDamaged;
    }

    /** Ends at the first failure, so that the buffers above it lose nothing that was read before. */
    private static final class UntilDamage extends FilterInputStream {
        private boolean isDamaged;

        UntilDamage(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] bytes, int from, int length) {
            try {
                return isDamaged ? -1 : in.read(bytes, from, length);
            } catch (IOException damaged) {
                isDamaged = true;
                return -1;
            }
        }

        @Override
        public int available() {
            return 0;
        }
    }

    private Charset charsetOf(InputStream in) throws IOException {
        in.mark(4);
        String head = new String(in.readNBytes(4), StandardCharsets.ISO_8859_1);
        in.reset();
        boolean isLittle = head.matches("(?s)\u00ff\u00fe.*|[^\0]\0[^\0]\0");
        isWide = isLittle || head.matches("(?s)\u00fe\u00ff.*|\0[^\0]\0[^\0]");
        Charset wide = isLittle ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_16BE;
        return isWide ? wide : StandardCharsets.ISO_8859_1;
    }

    private void take(char[] block, int count, OutputStream out) throws IOException {
        int from = 0;
        for (int i = 0; i < count; i++) {
            zeros = block[i] == 0 ? Math.min(zeros, MOST_ZEROS) + 1 : 0;
            if (block[i] == '\n' || block[i] == '\r' || zeros > MOST_ZEROS) {
                append(block, from, i);
                from = i + 1;
                if (block[i] != 0) {
                    endLine(out, String.valueOf(block[i]));
                }
            }
        }
        append(block, from, count);
    }

    private void append(char[] block, int from, int to) {
        line.append(block, from, Math.min(to - from, LONGEST_LINE - line.length()));
    }

    private void endLine(OutputStream out, String lineBreak) throws IOException {
        String original = isWide ? Removals.asBytes(line.toString()) : line.toString();
        String masked = original.isEmpty() ? original : masker.masked(original);
        if (isCsv && !masked.equals(original) && (quotes(masked) + quotes(original)) % 2 == 1) {
            // Otherwise the cell would swallow the next rows.
            masked += '"';
        }
        maskedLines += masked.equals(original) ? 0 : 1;
        out.write((masked + lineBreak).getBytes(StandardCharsets.ISO_8859_1));
        line.setLength(0);
    }

    private static long quotes(String text) {
        return text.chars().filter(next -> next == '"').count();
    }
}
