package kraftaudit.reader.collect;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftaudit.reader.batch.BatchHeader;
import kraftaudit.reader.capture.CheckpointId;
import kraftaudit.reader.capture.FileNames;
import kraftaudit.reader.folder.SoundBatches;
import kraftaudit.reader.folder.SoundBatches.Batch;

/**
 * One log directory in the destination. Its segments have the bytes of Kafka's, at the same positions, except that the first one
 * can lack its beginning. How far it has come is read from the files, so there is nothing to repair after a kill.
 */
final class CollectedCopy {
    /** Kafka does not change these after it has created them. */
    static final List<String> FIXED_FILES = List.of(NodeState.META_PROPERTIES, FileNames.METADATA_FOLDER + "/partition.metadata");
    private static final String EARLIER_STATES = "earlier-quorum-states.txt";

    private final Destination destination;
    private final Path directory;
    private final Position origin;
    private final LogListing files;
    private NodeState state;
    private long length;
    /** The last batch, or the damage with which the copy ends. */
    private byte[] tail = {};
    private Optional<CheckpointId> lastRecord = Optional.empty();
    private Optional<NewestRecord> newest = Optional.empty();

    /** A place in Kafka's log: the base offset of a segment, and a number of bytes from its start. */
    record Position(long segment, long bytes) {
    }

    /** A batch in the segment of this copy that has the given base offset. */
    record Located(long segment, Batch batch) {
    }

    /** @param origin where the copy begins in Kafka's log */
    CollectedCopy(Destination destination, Path directory, Position origin) throws IOException {
        this.destination = destination;
        this.directory = directory;
        this.origin = origin;
        files = LogListing.of(directory);
        state = NodeState.of(directory);
        findEnd();
    }

    /** A kill can leave the beginning of a batch, or an empty segment. Both are removed, and collected again. */
    private void findEnd() throws IOException {
        long base = files.segments().lastKey();
        Path file = files.segment(base);
        Chunk last = new Chunk(0, 0, Optional.empty());
        Optional<Chunk> next = Chunk.at(file, base, 0, true);
        while (next.isPresent()) {
            last = next.get();
            noteLastRecord(last, Chunk.read(file, last.lastPosition(), BatchHeader.LENGTH));
            next = Chunk.at(file, base, last.to(), true);
        }
        length = last.to();
        tail = Chunk.read(file, last.lastPosition(), length - last.lastPosition());
        if (length == 0 && files.segments().size() > 1) {
            Files.delete(files.segments().remove(base));
            findEnd();
        } else if (Files.size(file) > length) {
            destination.truncate(file, length);
        }
    }

    /** @param header of the chunk's last batch */
    private void noteLastRecord(Chunk chunk, byte[] header) {
        if (chunk.last().isPresent()) {
            Batch batch = chunk.last().get();
            lastRecord = Optional.of(new CheckpointId(batch.end(), batch.epoch()));
            newest = Optional.of(NewestRecord.of(batch, header));
        }
    }

    Optional<NewestRecord> newest() {
        return newest;
    }

    long startOffset() {
        return files.segments().firstKey();
    }

    boolean hasCheckpoint() {
        return !files.checkpoints().isEmpty();
    }

    Path directory() {
        return directory;
    }

    NodeState state() {
        return state;
    }

    /** Where the next byte is in Kafka's log. */
    Position end() {
        return inSource(files.segments().lastKey(), length);
    }

    /** Where the last batch begins in Kafka's log. */
    Position lastBatch() {
        return inSource(files.segments().lastKey(), length - tail.length);
    }

    long endOffset() {
        return lastRecord.map(CheckpointId::endOffset).orElse(files.segments().lastKey());
    }

    boolean endsAt(CheckpointId checkpoint) {
        return lastRecord.equals(Optional.of(checkpoint));
    }

    private Position inSource(long segment, long bytes) {
        return segment == files.segments().firstKey() ? new Position(origin.segment(), origin.bytes() + bytes)
            : new Position(segment, bytes);
    }

    /** False if somebody has removed or changed its last segment. */
    boolean isAsWritten() throws IOException {
        Path last = files.segments().lastEntry().getValue();
        return Files.exists(last) && Files.size(last) == length;
    }

    /** Whether Kafka's segment still has our last batch. Two logs that share a batch are equal before it. */
    boolean isPrefixOf(Path segment) throws IOException {
        return Files.exists(segment) && Arrays.equals(tail, Chunk.read(segment, end().bytes() - tail.length, tail.length));
    }

    void append(long sourceSegment, Chunk chunk, byte[] bytes) throws IOException {
        if (sourceSegment != end().segment()) {
            files.segments().put(sourceSegment, files.segment(sourceSegment));
            length = 0;
        }
        Path file = files.segments().lastEntry().getValue();
        if (length == 0) {
            destination.replace(file, bytes, Optional.empty());
        } else {
            destination.append(file, bytes);
        }
        length += bytes.length;
        tail = Arrays.copyOfRange(bytes, (int) (chunk.lastPosition() - chunk.from()), bytes.length);
        noteLastRecord(chunk, tail);
    }

    /** Takes over the keys that Kafka has added to {@code meta.properties}. */
    void setIdentity(NodeState next) throws IOException {
        destination.replace(directory.resolve(NodeState.META_PROPERTIES), next.meta().getBytes(StandardCharsets.ISO_8859_1),
            Optional.empty());
        state = new NodeState(next.identity(), next.meta(), state.quorumState(), state.quorumStateTime());
    }

    /** Replaces {@code quorum-state}, after adding the old version to a list. */
    void setState(NodeState next) throws IOException {
        if (state.quorumState().isPresent()) {
            String line = "written at " + state.quorumStateTime().orElseThrow() + ": " + state.quorumState().get() + "\n";
            destination.append(directory.resolve(EARLIER_STATES), line.getBytes(StandardCharsets.ISO_8859_1));
        }
        Path file = directory.resolve(NodeState.QUORUM_STATE);
        if (next.quorumState().isPresent()) {
            destination.replace(file, next.quorumState().get().getBytes(StandardCharsets.ISO_8859_1), next.quorumStateTime());
        } else {
            Files.deleteIfExists(file);
        }
        state = next;
    }

    /** Kafka's {@code quorum-state} equals ours. The older time counts, since moving our folder can have reset its times. */
    void confirmState(NodeState same) {
        if (same.quorumStateTime().filter(time -> time.compareTo(state.quorumStateTime().orElseThrow()) < 0).isPresent()) {
            state = same;
        }
    }

    /** Whether the node leads a static quorum since before this copy begins. Then only its quorum-state shows the voters. */
    boolean stateIsOnlyProofOfVoters() throws IOException {
        long base = files.segments().firstKey();
        if (base == 0 || state.quorumState().isEmpty()) {
            return false;
        }
        try (SoundBatches batches = new SoundBatches(files.segment(base), base)) {
            int firstEpoch = batches.next().map(Batch::epoch).orElse(-1);
            return NodeState.quorumStateIn(directory)
                .filter(own -> own.dataVersion() == 0 && own.leaderId().equals(state.nodeId()) && own.leaderEpoch() == firstEpoch)
                .isPresent();
        }
    }

    /** The newest of Kafka's checkpoints that ends within this copy, at or below an offset, and is newer than ours. */
    Optional<Path> newerCheckpoint(LogListing source, long upTo) {
        return Optional.ofNullable(source.checkpoints().floorEntry(upTo))
            .filter(found -> found.getKey() >= files.segments().firstKey() && found.getKey() > lastCheckpointEnd())
            .map(Map.Entry::getValue);
    }

    long lastCheckpointEnd() {
        return files.checkpoints().isEmpty() ? 0 : files.checkpoints().lastKey();
    }

    Instant lastCheckpointTime() throws IOException {
        return lastCheckpointEnd() == 0 ? Instant.MIN
            : Files.getLastModifiedTime(files.checkpoints().lastEntry().getValue()).toInstant();
    }

    Path addCheckpoint(Path source) throws IOException {
        Path own = files.folder().resolve(source.getFileName());
        destination.copy(source, 0, own);
        files.checkpoints().put(CheckpointId.parse(source.getFileName().toString()).orElseThrow().endOffset(), own);
        return own;
    }

    /** The last batch up to which Kafka's segment still has our bytes; empty if the two logs have nothing in common. */
    Optional<Located> lastCommonBatch(LogListing source) throws IOException {
        for (long segment : files.segments().descendingKeySet()) {
            Position start = inSource(segment, 0);
            if (source.segments().containsKey(start.segment())) {
                long equal = equalBytes(files.segment(segment), source.segment(start.segment()), start.bytes());
                Optional<Located> found = lastBatch(segment, batch -> batch.endPosition() <= equal);
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    private static long equalBytes(Path own, Path source, long skipped) throws IOException {
        int block = 1 << 16;
        for (long at = 0; true; at += block) {
            byte[] ours = Chunk.read(own, at, block);
            int mismatch = Arrays.mismatch(ours, Chunk.read(source, skipped + at, block));
            if (mismatch >= 0 || ours.length < block) {
                return at + (mismatch >= 0 ? mismatch : ours.length);
            }
        }
    }

    private Optional<Located> lastBatch(long segment, Predicate<Batch> wanted) throws IOException {
        Optional<Batch> last = Optional.empty();
        try (SoundBatches batches = new SoundBatches(files.segment(segment), segment)) {
            for (Optional<Batch> next = batches.next(); next.filter(wanted).isPresent(); next = batches.next()) {
                last = next;
            }
        }
        return last.map(batch -> new Located(segment, batch));
    }

    /**
     * Writes a log directory with the newest checkpoint, and the log from the last batch of that checkpoint on.
     *
     * @return where it begins in Kafka's log
     */
    Position writeExcerpt(Path to) throws IOException {
        long checkpoint = lastCheckpointEnd();
        Long holder = files.segments().lowerKey(checkpoint);
        Optional<Located> first = holder == null ? Optional.empty() : lastBatch(holder, batch -> batch.end() <= checkpoint);
        long segment = first.map(Located::segment).orElse(files.segments().firstKey());
        long position = first.map(found -> found.batch().position()).orElse(0L);
        long offset = first.map(found -> found.batch().offset()).orElse(segment);
        destination.copy(files.segment(segment), position, to.resolve(directory.relativize(files.segment(offset))));

        List<Path> whole = new ArrayList<>(files.segments().tailMap(segment, false).values());
        whole.addAll(files.checkpoints().tailMap(offset).values());
        Stream.concat(FIXED_FILES.stream(), Stream.of(CheckpointKeeper.BOOTSTRAP, NodeState.QUORUM_STATE, CollectedNotes.FILE))
            .map(directory::resolve).filter(Files::exists).forEach(whole::add);
        for (Path file : whole) {
            destination.copy(file, 0, to.resolve(directory.relativize(file)));
        }
        return inSource(segment, position);
    }

    /** Removes everything after a batch. An excerpt has to have it first. */
    void truncateAfter(Located kept) throws IOException {
        Path notes = directory.resolve(CollectedNotes.FILE);
        if (Files.exists(notes)) {
            Instant lastKept = NewestRecord.of(files.segment(kept.segment()), kept.batch()).time();
            destination.record(notes, CollectedNotes.truncatedAfter(notes, lastKept));
        }
        while (files.segments().lastKey() > kept.segment()) {
            Files.delete(files.segments().pollLastEntry().getValue());
        }
        destination.truncate(files.segment(kept.segment()), kept.batch().endPosition());
        findEnd();
    }
}
