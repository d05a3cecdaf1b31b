package kraftaudit.reader.node;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kraftaudit.reader.capture.CapturedFile;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.reader.folder.ListedFolder;
import kraftaudit.reader.folder.OpenFile;
import kraftaudit.reader.folder.SegmentHeaders;
import kraftaudit.reader.folder.TimeEntry;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.reader.identity.IdentityFiles;
import kraftaudit.reader.identity.LeaderEpochs;
import kraftaudit.reader.node.PartitionFolder.Flaw;
import kraftaudit.reader.text.ByteOrderMarks;

/** Gathers what is known about one partition folder, from the disk or from the listing of {@code collect}. */
final class FolderReading {
    private static final String TOPIC_ID = "partition.metadata";
    private static final String EPOCHS = "leader-epoch-checkpoint";
    private static final int LONGEST_SMALL_FILE = 4 << 20;
    private static final int LONGEST_REPEATED = 64;

    private final CapturedFile file;
    private final FolderName name;
    private final Parsed known;
    private final List<String> names = new ArrayList<>();
    private final List<Long> segments = new ArrayList<>();
    private final List<Flaw> flaws = new ArrayList<>();
    private Optional<DirectoryId> topicId = Optional.empty();
    private List<LeaderEpochs.Start> epochs = List.of();
    private Optional<PartitionFolder.Tail> tail = Optional.empty();
    private long end;
    private boolean exact;
    private int lastEpoch = -1;
    private boolean stoppedInOrder;
    /** Whether the time index of the segment with a base offset ends in zeros. */
    private LongPredicate isPadded = base -> false;

    /** The small files of one log directory that were parsed already, by content. Many folders have the same. Thread-safe. */
    static final class Parsed {
        private final Map<ByteBuffer, Optional<DirectoryId>> topicIds = new ConcurrentHashMap<>();
        private final Map<ByteBuffer, Optional<LeaderEpochs>> epochs = new ConcurrentHashMap<>();

        private static <T> T once(Map<ByteBuffer, T> known, byte[] bytes, Supplier<T> parse) {
            return bytes.length > LONGEST_REPEATED ? parse.get()
                : known.computeIfAbsent(ByteBuffer.wrap(bytes), key -> parse.get());
        }
    }

    FolderReading(CapturedFile file, FolderName name, Parsed known) {
        this.known = known;
        this.file = file;
        this.name = name;
    }

    /** @param clean whether the broker stopped in order */
    FolderReading fromDisk(boolean clean) {
        if (file.kind() != FileKind.TOPIC_DIRECTORY || !list()) {
            unread("");
            return this;
        }
        for (String own : names) {
            if (own.equals(TOPIC_ID) || own.equals(EPOCHS)) {
                readSmall(own);
            }
        }
        SortedSet<Long> bases = new TreeSet<>();
        names.forEach(own -> SegmentHeaders.segment(own).ifPresent(bases::add));
        segments.addAll(bases);
        stoppedInOrder = clean;
        Set<String> present = new HashSet<>(names);
        isPadded = base -> endsInZeros(SegmentHeaders.name(base, TimeEntry.ENDING), present);
        exact = !segments.isEmpty();
        int last = segments.size() - 1;
        while (last >= 0 && !readTail(segments.get(last), clean)) {
            last--;
        }
        return this;
    }

    private boolean list() {
        // This takes half the time, but fails on a path that the locale cannot spell.
        String[] quick = file.path().toFile().list();
        if (quick != null) {
            Collections.addAll(names, quick);
            return true;
        }
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(file.path())) {
            entries.forEach(entry -> names.add(entry.getFileName().toString()));
            return true;
        } catch (IOException | DirectoryIteratorException unreadable) {
            return false;
        }
    }

    private void readSmall(String own) {
        try {
            small(own, OpenFile.start(file.path().resolve(own), LONGEST_SMALL_FILE + 1));
        } catch (IOException unreadable) {
            unread(own);
        }
    }

    private void unread(String own) {
        flaws.add(new Flaw(Flaw.Type.UNREAD, own, 0));
    }

    private void small(String own, byte[] bytes) {
        boolean parsed;
        if (own.equals(TOPIC_ID)) {
            topicId = Parsed.once(known.topicIds, bytes, () -> IdentityFiles.topicIdOf(file, bytes));
            parsed = topicId.isPresent();
        } else {
            Optional<LeaderEpochs> read = Parsed.once(known.epochs, bytes,
                () -> IdentityFiles.leaderEpochsOf(file, bytes).value());
            epochs = read.map(LeaderEpochs::starts).orElse(List.of());
            parsed = read.isPresent();
        }
        if (!parsed) {
            flaws.add(new Flaw(bytes.length > LONGEST_SMALL_FILE ? Flaw.Type.UNREAD : Flaw.Type.MALFORMED, own, 0));
        }
        Optional<Charset> mark = ByteOrderMarks.of(bytes);
        if (mark.isPresent() && !parsed) {
            flaws.add(new Flaw(Flaw.Type.BYTE_ORDER_MARK, own, 0));
        } else if (mark.isPresent() && mark.get() != StandardCharsets.UTF_8) {
            flaws.add(new Flaw(Flaw.Type.UTF_16, own, 0));
        }
    }

    /** @param clean whether the broker stopped in order */
    FolderReading fromListing(ListedFolder listed, boolean clean) {
        stoppedInOrder = clean;
        isPadded = base -> listed.lastEntry(base).filter(TimeEntry::isZero).isPresent();
        listed.unread().forEach(this::unread);
        listed.smallFiles().forEach(this::small);
        for (ListedFolder.File own : listed.files()) {
            SegmentHeaders.segment(own.name()).ifPresent(base -> {
                if (!segments.isEmpty() && segments.getLast() == base) {
                    return;
                }
                exact = segments.isEmpty() && own.length() == 0;
                segments.add(base);
                end = Math.max(end, base + Long.signum(own.length()));
                tail = own.length() > 0 ? Optional.of(new PartitionFolder.Tail(base, own.length())) : tail;
            });
        }
        listed.verified().ifPresent(log -> {
            end = log.end();
            lastEpoch = log.lastEpoch();
            exact = true;
        });
        if (clean && name.mark() == FolderName.Mark.NONE && tail.isPresent() && listed.endsInZeros(tail.get().base())) {
            flaws.add(new Flaw(Flaw.Type.UNTRIMMED_INDEX, SegmentHeaders.name(tail.get().base(), TimeEntry.ENDING), 0));
        }
        for (ListedFolder.Flaw noted : listed.flaws()) {
            Flaw.Type type = Stream.of(Flaw.Type.values()).filter(one -> one.name().equals(noted.type())).findFirst()
                .orElse(Flaw.Type.UNREAD);
            Flaw flaw = new Flaw(type, noted.file(), noted.position());
            if (!flaws.contains(flaw)) {
                flaws.add(flaw);
            }
        }
        return this;
    }

    /** Returns false if the segment has no batch, so that the last one is in an earlier segment. */
    private boolean readTail(long base, boolean clean) {
        end = Math.max(end, base);
        boolean found = false;
        try (SegmentHeaders headers = new SegmentHeaders(file.path(), base)) {
            if (tail.isEmpty() && headers.length() > 0) {
                tail = Optional.of(new PartitionFolder.Tail(base, headers.length()));
            }
            headers.skipTowards(Long.MAX_VALUE);
            long reached = base;
            for (Optional<SegmentHeaders.Header> next = headers.next(); next.isPresent(); next = headers.next()) {
                reached = next.get().end();
                lastEpoch = next.get().epoch();
                found = true;
            }
            // Messages from before Kafka 0.11 are not counted, but where one begins, the log has at least one more.
            boolean oldFormat = !headers.isAtEnd() && headers.flaw().isEmpty();
            end = Math.max(end, oldFormat ? reached + 1 : reached);
            boolean torn = headers.flaw().equals(Optional.of(SegmentHeaders.Flaw.TORN));
            // A crash or a copy can catch a write halfway. Kafka cuts that off.
            boolean halfWritten = !clean && torn;
            if (headers.flaw().isPresent() && !halfWritten) {
                flaws.add(new Flaw(torn ? Flaw.Type.TORN : Flaw.Type.BAD_HEADER, SegmentHeaders.name(base, ".log"),
                    headers.position()));
            }
            exact &= headers.isAtEnd() || halfWritten;
            if (found && clean && name.mark() == FolderName.Mark.NONE) {
                checkTimeIndex(base);
            }
            return found || !exact || halfWritten && base != segments.getLast();
        } catch (IOException unreadable) {
            unread(SegmentHeaders.name(base, ".log"));
            exact = false;
            return true;
        }
    }

    private boolean endsInZeros(String own, Set<String> present) {
        if (!present.contains(own)) {
            return false;
        }
        try (OpenFile index = new OpenFile(file.path().resolve(own))) {
            return index.length() > TimeEntry.LENGTH && TimeEntry.last(index).filter(TimeEntry::isZero).isPresent();
        } catch (IOException unreadable) {
            unread(own);
            return false;
        }
    }

    private void checkTimeIndex(long base) {
        if (isPadded.test(base)) {
            Flaw flaw = new Flaw(Flaw.Type.UNTRIMMED_INDEX, SegmentHeaders.name(base, TimeEntry.ENDING), 0);
            if (!flaws.contains(flaw)) {
                flaws.add(flaw);
            }
        }
    }

    /** Kafka only builds the indexes of the segments that it recovers. It trusts those of the others. */
    private void checkRolledSegments(long recoveryPoint) {
        for (int next = 1; next < segments.size() && (stoppedInOrder || segments.get(next) <= recoveryPoint); next++) {
            checkTimeIndex(segments.get(next - 1));
        }
    }

    PartitionFolder finish(OffsetCheckpoints offsets) {
        if (name.mark() == FolderName.Mark.NONE) {
            checkRolledSegments(offsets.recoveryPoint(name.partition()));
        }
        // The checkpoints go by name, so beside a renamed folder the line can be its namesake's.
        String key = name.mark() == FolderName.Mark.NONE ? name.partition() : "";
        OptionalLong highWatermark = offsets.highWatermark(key);
        if (!exact && flaws.stream().allMatch(flaw -> flaw.type() == Flaw.Type.UNTRIMMED_INDEX)) {
            end = Math.max(end, Math.max(highWatermark.orElse(0), offsets.recoveryPoint(key)));
            epochs.forEach(start -> end = Math.max(end, start.startOffset()));
            epochs.stream().filter(start -> start.startOffset() < end).forEach(start -> lastEpoch = start.epoch());
        }
        long start = Math.min(end, Math.max(segments.isEmpty() ? 0 : segments.getFirst(), offsets.logStart(key)));
        flaws.sort(Comparator.comparing(Flaw::file));
        return new PartitionFolder(file, name, topicId, epochs, segments,
            new PartitionFolder.Extent(start, end, exact, lastEpoch), highWatermark, flaws, tail);
    }
}
