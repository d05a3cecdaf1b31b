package kraftaudit.audit.views.loglines;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.function.LongPredicate;
import kraftaudit.reader.capture.Decompressed;
import kraftaudit.reader.stored.StoredFiles;
import kraftaudit.reader.text.Entry;
import kraftaudit.reader.text.EntryReader;
import kraftaudit.reader.text.Stamp;

/** Divides a text log into {@link Block}s. Of a long plain file, it only counts the lines and parses a few of them. */
final class BlockFinder {
    /** A block ends at the first entry after this many bytes. */
    static final int BLOCK = 1 << 17;
    /** Up to this many blocks, parsing all of them is quick, and gives their exact times even if the lines are out of order. */
    private static final int FEW = 16;
    private static final int LONGEST_HEAD = 1 << 12;
    /** If none of this many lines begins an entry, the block grows. */
    private static final int TRIES = 200;

    private final LogSource source;
    private final LongPredicate read;
    private long position;
    private long line = 1;

    /** Where a block begins, and the time of its first entry. */
    private record Start(long position, long line, long time) {
    }

    private BlockFinder(LogSource source, LongPredicate read) {
        this.source = source;
        this.read = read;
    }

    /** @param read as for {@link Block#read}. If it says to stop, the result is incomplete */
    static List<Block> of(LogSource source, LongPredicate read) throws IOException {
        return new BlockFinder(source, read).blocks();
    }

    private List<Block> blocks() throws IOException {
        if (!canBeReadInParts()) {
            return List.of(parsed(0, source.file().length(), 1, false));
        }
        List<Start> starts = starts();
        List<Block> blocks = new ArrayList<>();
        for (int i = 0; i < starts.size(); i++) {
            Start start = starts.get(i);
            boolean isLast = i == starts.size() - 1;
            long bytes = (isLast ? position : starts.get(i + 1).position()) - start.position();
            if (i == 0 || isLast || starts.size() <= FEW || starts.get(i + 1).time() < start.time()) {
                blocks.add(parsed(start.position(), bytes, start.line(), true));
            } else {
                blocks.add(new Block(source, start.position(), bytes, start.line(), start.time(), starts.get(i + 1).time(),
                    true));
            }
        }
        return blocks;
    }

    private boolean canBeReadInParts() throws IOException {
        try (InputStream in = Decompressed.of(StoredFiles.open(source.file().path()))) {
            return Decompressed.isPlain(in) && EntryReader.canBeReadInParts(in);
        }
    }

    /** The bytes of a plain block were already counted. */
    private Block parsed(long first, long length, long firstLine, boolean isPlain) throws IOException {
        LongSummaryStatistics times = new LongSummaryStatistics();
        new Block(source, first, length, firstLine, 0, 0, isPlain)
            .read(found -> times.accept(found.position().time()), count -> read.test(isPlain ? 0 : count));
        boolean isEmpty = times.getCount() == 0;
        return new Block(source, first, length, firstLine, isEmpty ? -1 : times.getMin(), isEmpty ? -1 : times.getMax(), isPlain);
    }

    private List<Start> starts() throws IOException {
        List<Start> starts = new ArrayList<>(List.of(new Start(0, 1, -1)));
        byte[] bytes = new byte[BLOCK];
        try (InputStream in = new BufferedInputStream(StoredFiles.open(source.file().path()), 2 * LONGEST_HEAD)) {
            int count = BLOCK;
            while (count == BLOCK && read.test(Math.min(BLOCK, source.file().length() - position))) {
                count = in.readNBytes(bytes, 0, BLOCK);
                position += count;
                line += lineBreaks(bytes, count);
                nextEntry(in).ifPresent(starts::add);
            }
        }
        return starts;
    }

    private static int lineBreaks(byte[] bytes, int count) {
        int breaks = 0;
        for (int i = 0; i < count; i++) {
            breaks += bytes[i] == '\n' ? 1 : 0;
        }
        return breaks;
    }

    /** Moves to the next line that begins an entry and has a time. */
    private Optional<Start> nextEntry(InputStream in) throws IOException {
        for (int tries = 0; tries < TRIES && skipLine(in); tries++) {
            in.mark(LONGEST_HEAD);
            byte[] head = in.readNBytes(LONGEST_HEAD);
            in.reset();
            Optional<Stamp> stamp = stampOfFirstLine(head);
            if (stamp.isPresent()) {
                return Optional.of(new Start(position, line, source.time(stamp.get()).millis()));
            }
        }
        return Optional.empty();
    }

    /** False at the end of the file. */
    private boolean skipLine(InputStream in) throws IOException {
        for (int next = in.read(); next >= 0; next = in.read()) {
            position++;
            if (next == '\n') {
                line++;
                return true;
            }
        }
        return false;
    }

    private static Optional<Stamp> stampOfFirstLine(byte[] head) {
        int length = 0;
        while (length < head.length && head[length] != '\n') {
            length++;
        }
        List<Entry> entries = new ArrayList<>();
        if (length > 0 && head[0] > ' ') {
            EntryReader.read(new ByteArrayInputStream(head, 0, length), entries::add);
        }
        // An exception's line can have a time too, from the container that wraps it.
        return entries.stream().filter(entry -> entry.origin() != Entry.Origin.JVM).map(Entry::stamp).filter(Stamp::isKnown)
            .findFirst();
    }
}
