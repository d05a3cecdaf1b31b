package kraftaudit.reader.space;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.reader.folder.OpenFile;
import kraftaudit.reader.folder.SegmentHeaders;
import kraftaudit.reader.folder.TimeEntry;

/** A partition folder that was copied. Only lengths, indexes, producer snapshots and batch headers are read. Not thread-safe. */
final class CopiedFiles implements FolderFiles {
    private final Path folder;
    private final File directory;
    private final List<Long> bases;
    private final boolean clean;
    private final Map<Integer, LargestTimestamp> timestamps = new HashMap<>();
    private final long[] lengths;
    /** Null until it is asked for. */
    private FolderBytes bytes;

    /** The lengths of the segments, and the sums of all files. */
    record Sizes(long[] lengths, FolderBytes bytes) {
    }

    /** @param clean whether the broker stopped in order */
    CopiedFiles(Path folder, List<Long> bases, boolean clean) {
        this.folder = folder;
        directory = folder.toFile();
        this.bases = bases;
        this.clean = clean;
        lengths = new long[bases.size()];
        Arrays.fill(lengths, -1);
    }

    Sizes sizes() {
        FolderBytes sums = bytes();
        return new Sizes(lengths.clone(), sums);
    }

    /** Takes over what another object has measured in the same folder. */
    void know(Sizes measured) {
        System.arraycopy(measured.lengths(), 0, lengths, 0, lengths.length);
        bytes = measured.bytes();
    }

    @Override
    public List<Long> segments() {
        return bases;
    }

    @Override
    public long length(int segment) {
        if (lengths[segment] < 0) {
            lengths[segment] = length(SegmentHeaders.name(bases.get(segment), ".log"));
        }
        return lengths[segment];
    }

    private long length(String name) {
        return new File(directory, name).length();
    }

    @Override
    public LargestTimestamp largestTimestamp(int segment) {
        return timestamps.computeIfAbsent(segment, this::readTimestamp);
    }

    private LargestTimestamp readTimestamp(int segment) {
        long base = bases.get(segment);
        Path path = folder.resolve(SegmentHeaders.name(base, TimeEntry.ENDING));
        if (!path.toFile().exists()) {
            return LargestTimestamp.UNKNOWN;
        }
        try (OpenFile index = new OpenFile(path)) {
            Optional<TimeEntry> last = TimeEntry.last(index);
            boolean closed = clean || segment < bases.size() - 1 && last.filter(TimeEntry::isZero).isEmpty();
            if (closed) {
                return LargestTimestamp.of(last.map(TimeEntry::timestamp).orElse(-1L), true);
            }
            return withLastBatches(base, TimeEntry.lastWritten(index).map(TimeEntry::timestamp).orElse(-1L));
        } catch (IOException unreadable) {
            return LargestTimestamp.UNKNOWN;
        }
    }

    /** Kafka adds to both indexes at the same time, so only the batches after the last indexed one can be later. */
    private LargestTimestamp withLastBatches(long base, long indexed) throws IOException {
        long largest = indexed;
        try (SegmentHeaders headers = new SegmentHeaders(folder, base)) {
            headers.skipTowards(Long.MAX_VALUE);
            boolean whole = indexed >= 0 || headers.position() == 0;
            for (Optional<SegmentHeaders.Header> next = headers.next(); next.isPresent(); next = headers.next()) {
                largest = Math.max(largest, next.get().lastTime());
            }
            boolean ended = headers.isAtEnd() || headers.flaw().equals(Optional.of(SegmentHeaders.Flaw.TORN));
            return LargestTimestamp.of(largest, whole && ended);
        }
    }

    @Override
    public OptionalLong firstTimestamp(int segment) {
        try (SegmentHeaders headers = new SegmentHeaders(folder, bases.get(segment))) {
            return headers.next().stream().mapToLong(SegmentHeaders.Header::lastTime).findFirst();
        } catch (IOException unreadable) {
            return OptionalLong.empty();
        }
    }

    private List<String> names() {
        String[] names = directory.list();
        return names == null ? List.of() : Arrays.asList(names);
    }

    @Override
    public FolderBytes bytes() {
        if (bytes == null) {
            bytes = sumUp();
        }
        return bytes;
    }

    /** The function {@code files} of {@code collect.sh} sorts files in the same way. */
    private FolderBytes sumUp() {
        long segments = 0;
        for (int i = 0; i < bases.size(); i++) {
            segments += length(i);
        }
        String active = bases.isEmpty() ? "0" : SegmentHeaders.name(bases.getLast(), ".");
        long indexes = 0;
        long deleted = 0;
        long cleaned = 0;
        long other = 0;
        for (String name : names()) {
            boolean ofSegment = name.startsWith("0");
            if (ofSegment && (name.endsWith(".index") || name.endsWith(TimeEntry.ENDING))) {
                indexes += name.startsWith(active) ? 0 : length(name);
            } else if (ofSegment && name.endsWith(".deleted")) {
                deleted += length(name);
            } else if (ofSegment && name.endsWith(".cleaned")) {
                cleaned += length(name);
            } else if (SegmentHeaders.base(name, ".log").isEmpty()) {
                other += length(name);
            }
        }
        return new FolderBytes(segments, indexes, deleted, cleaned, other);
    }

    @Override
    public OptionalLong lastStableOffset() {
        OptionalLong snapshot = names().stream().flatMapToLong(name -> SegmentHeaders.base(name, ".snapshot").stream()).max();
        return snapshot.isEmpty() ? OptionalLong.empty() : OpenTransactions.lastStableOffset(folder, bases, snapshot.getAsLong());
    }

    /** The bytes of a folder that is no partition's, or whose segments are not known yet. */
    static FolderBytes bytesOf(Path folder) {
        List<Long> bases = new CopiedFiles(folder, List.of(), false).names().stream()
            .flatMapToLong(name -> SegmentHeaders.base(name, ".log").stream()).sorted().boxed().toList();
        return new CopiedFiles(folder, bases, false).bytes();
    }
}
