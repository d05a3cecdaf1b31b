package kraftaudit.audit.views.loglines;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.regex.Pattern;
import kraftaudit.reader.capture.Decompressed;
import kraftaudit.reader.stored.StoredFiles;
import kraftaudit.reader.text.Entry;
import kraftaudit.reader.text.EntryReader;
import kraftaudit.replay.textlog.LogLine;
import kraftaudit.replay.textlog.LogTime;

/**
 * A part of a text log that can be read by itself. A compressed file, or the export of another tool, is a single block.
 *
 * @param position  of its first byte in the file
 * @param firstLine the number of its first line, from 1
 * @param from      the time of its earliest line, as in {@link LinePosition}
 * @param until     the time of its latest line
 * @param isPlain   whether its bytes are its text in UTF-8
 */
record Block(LogSource source, long position, long length, long firstLine, long from, long until, boolean isPlain) {
    private static final int LARGEST_SEARCHED = 1 << 22;
    private static final Pattern NO_WORD = Pattern.compile("[^a-z0-9]+");

    /** An entry with its place. Its text is raw. */
    record Found(LogSource source, Entry entry, LogTime time, LinePosition position) {
    }

    /**
     * Passes each entry to the listener. One without a time gets the time of the entry before it.
     *
     * @param read gets the number of the file's bytes that were read, and returns whether to go on
     */
    void read(Consumer<Found> listener, LongPredicate read) throws IOException {
        try (InputStream file = StoredFiles.open(source.file().path())) {
            file.skipNBytes(position);
            try (InputStream in = Decompressed.of(new Part(file, length, read))) {
                LogTime[] latest = {LogTime.UNKNOWN};
                // The audit reports a file that is damaged part of the way. The lines before the damage are still shown.
                Consumer<Entry> placed = entry -> {
                    latest[0] = entry.stamp().isKnown() ? source.time(entry.stamp()) : latest[0];
                    LogLine line = new LogLine(source.file().name(), firstLine + entry.line() - 1);
                    listener.accept(new Found(source, entry, latest[0], new LinePosition(latest[0].millis(), line)));
                };
                if (isPlain) {
                    EntryReader.readPart(in, placed);
                } else {
                    EntryReader.read(in, placed);
                }
            }
        }
    }

    /**
     * Whether it lacks the longest word of a text, which is many times quicker to see than to parse it. JSON and other wrappers
     * escape punctuation, but leave words as they are.
     */
    boolean cannotHave(String text) throws IOException {
        String word = NO_WORD.splitAsStream(text.toLowerCase(Locale.ROOT)).max(Comparator.comparingInt(String::length))
            .orElse("");
        if (!isPlain || length > LARGEST_SEARCHED || word.isEmpty()) {
            return false;
        }
        byte[] bytes = new byte[(int) length];
        try (InputStream file = StoredFiles.open(source.file().path())) {
            file.skipNBytes(position);
            file.readNBytes(bytes, 0, bytes.length);
        }
        for (int i = 0; i < bytes.length; i++) {
            // This turns letters into lower case, and keeps the digits.
            bytes[i] |= ' ';
        }
        return !new String(bytes, StandardCharsets.ISO_8859_1).contains(word);
    }

    /** How far its lines are from a time, in milliseconds. */
    long distanceTo(long time) {
        return Math.max(0, Math.max(from - time, time - until));
    }

    /** The next bytes of a stream. It ends early when it is told to. */
    private static final class Part extends InputStream {
        private final InputStream in;
        private final LongPredicate read;
        private long left;

        Part(InputStream in, long length, LongPredicate read) {
            this.in = in;
            this.read = read;
            left = length;
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            int count = left == 0 ? -1 : in.read(bytes, from, (int) Math.min(length, left));
            if (count > 0) {
                left = read.test(count) ? left - count : 0;
            }
            return count;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        /** GZIPInputStream only looks for a further member of a file if there is more to read. */
        @Override
        public int available() {
            return (int) Math.min(left, 1);
        }
    }
}
