package kraftaudit.reader.collect;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.YearMonth;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import kraftaudit.reader.collect.CollectedCopy.Located;
import kraftaudit.reader.collect.CollectedCopy.Position;
import kraftaudit.reader.collect.Journal.Reason;
import kraftaudit.reader.collect.Notice.Kind;
import kraftaudit.reader.folder.SegmentHeaders;

/**
 * Keeps a {@link CollectedCopy} up to date with one of Kafka's log directories. It repeats these steps until it has caught up:
 *
 * <ol>
 * <li>Read the next chunk, and then {@code quorum-state} and {@code meta.properties}.
 * <li>Check that Kafka's log still has that chunk and the batch before it. A file can shrink and grow between two reads.
 * <li>Write {@code quorum-state}, and then the chunk. Wherever a kill strikes, the copy's state is no older than its log, which
 *     the proof by a majority needs.
 * </ol>
 *
 * <p>If Kafka has truncated its log, our tail moves to a small copy of its own. A copy lies on only one branch of the history, so
 * the tail would otherwise take weeks of committed records with it. If the logs have nothing in common, a new copy begins.
 */
final class DirectoryFollower {
    private final Destination destination;
    private final Path source;
    private final Consumer<Notice> notices;
    private final JournalWriter journal;
    private final CheckpointKeeper checkpoints;
    private final TermWatcher terms;
    private final String progressFile;
    /** The damage that is not in the journal yet. */
    private final Map<Path, Long> damage = new TreeMap<>();
    private Optional<CollectedCopy> current = Optional.empty();
    private Instant since = Instant.EPOCH;
    /** The newest record that was collected from this node, for when its copy is gone. */
    private Optional<NewestRecord> collected = Optional.empty();

    private enum Result {
        CAUGHT_UP,
        /** Kafka's log no longer continues the copy. */
        DIVERGED,
        /** The next segment does not continue the earlier ones, as after a fetched snapshot. */
        RESTARTED
    }

    /** Bytes that were read from one of Kafka's segments. */
    private record Read(long segment, Chunk chunk, byte[] bytes) {
    }

    DirectoryFollower(Destination destination, Path source, Consumer<Notice> notices) {
        this.destination = destination;
        this.source = source;
        this.notices = notices;
        journal = new JournalWriter(destination);
        checkpoints = new CheckpointKeeper(destination, notices, this::noteDamage);
        terms = new TermWatcher(source);
        progressFile = "directory-" + UUID.nameUUIDFromBytes(source.toString().getBytes(StandardCharsets.UTF_8));
    }

    TermWatcher terms() {
        return terms;
    }

    /** Returns the copy, which has caught up with Kafka. */
    CollectedCopy collect(Optional<NewestRecord> before, Instant now) throws IOException {
        collected = before;
        destination.space().require(0);
        try {
            if (current.isEmpty() || !current.get().isAsWritten() || destination.isSealed(monthOf(current.get()))) {
                resume(now);
            }
            if (current.isPresent()) {
                advance(now);
            } else {
                begin(0, now);
            }
            if (!damage.isEmpty()) {
                journal.damaged(current.orElseThrow().directory(), damage, now);
                damage.clear();
            }
            return current.orElseThrow();
        } catch (IOException failure) {
            // The next attempt reads from the files how far this one came.
            current = Optional.empty();
            destination.clearUnfinished();
            throw failure;
        }
    }

    private YearMonth monthOf(CollectedCopy copy) {
        return destination.monthOf(copy.directory()).orElseThrow();
    }

    private boolean coversItsMonth(CollectedCopy copy) {
        return copy.newest().filter(record -> !record.time().isBefore(Months.end(monthOf(copy)))).isPresent();
    }

    private void resume(Instant now) throws IOException {
        current = Optional.empty();
        Properties saved = destination.load(progressFile);
        try {
            Path directory = destination.root().resolve(saved.getProperty("copy", "")).normalize();
            long segment = Long.parseLong(saved.getProperty("segment"));
            Position origin = new Position(segment, Long.parseLong(saved.getProperty("byte")));
            since = Instant.ofEpochMilli(Long.parseLong(saved.getProperty("since")));
            boolean isOpen = destination.monthOf(directory).filter(month -> !destination.isSealed(month)).isPresent();
            if (Files.notExists(directory)) {
                reportDeleted(directory, now);
            } else if (isOpen && !LogListing.of(directory).segments().isEmpty()) {
                current = Optional.of(new CollectedCopy(destination, directory, origin));
                journal.addUnlisted(directory, now);
            }
        } catch (NoSuchFileException | IllegalArgumentException nothingToContinue) {
            // This is the first run, or the month was deleted. A new copy begins.
        }
    }

    /** Old months may be deleted. The current one may have held the only record of a lost change. */
    private void reportDeleted(Path copy, Instant now) throws IOException {
        YearMonth open = destination.openMonth(now);
        if (destination.monthOf(copy).equals(Optional.of(open)) && journal.addDeleted(copy, Months.start(open), now)) {
            notices.accept(new Notice(Kind.FINDING, copy + " was deleted before its month was sealed; a new copy begins"));
        }
    }

    private void advance(Instant now) throws IOException {
        LogListing log = LogListing.withDeleted(source);
        CollectedCopy copy = current.orElseThrow();
        if (!isContinuedBy(copy, log)) {
            if (copy.isPrefixOf(log.deletedSegment(copy.end().segment()))) {
                pull(copy, log, true, now);
            }
            if (!followTruncation(copy, now)) {
                begin(0, now);
                return;
            }
            log = LogListing.of(source);
        }
        // The next month begins at the last checkpoint of this one. To be complete by itself, it needs one from before midnight.
        if (!monthOf(copy).equals(destination.openMonth(now)) && !coversItsMonth(copy)) {
            checkpoints.keepNewest(copy, log, copy.endOffset());
        }
        switch (pull(copy, log, false, now)) {
            case CAUGHT_UP -> {
                checkpoints.keepFirst(copy, log, copy.endOffset());
                if (!coversItsMonth(copy)) {
                    checkpoints.keepDaily(copy, log);
                }
                noteRound(copy, now);
                turnMonth(copy, now);
            }
            case RESTARTED -> begin(log.segments().higherKey(copy.end().segment()), now);
            default -> throw changed();
        }
    }

    /** A month ends with the first record after midnight, because only that shows that no earlier one is missing. */
    private void turnMonth(CollectedCopy copy, Instant now) throws IOException {
        YearMonth month = monthOf(copy);
        YearMonth open = destination.openMonth(now);
        boolean isFinished = month.isBefore(open) && (coversItsMonth(copy) || Months.isOverdue(month, now));
        boolean clockWasAhead = month.isAfter(open);
        if (isFinished || clockWasAhead) {
            Path unfinished = destination.cleared("copy");
            Position origin = copy.writeExcerpt(unfinished);
            // Readers order the copies of a node by the times in their notes.
            writeNotes(new CollectedCopy(destination, unfinished, origin), Sightings.NONE.after(now, Map.of()),
                now.plusMillis(1));
            switchTo(publish(unfinished, open, Reason.NEW_MONTH, now), origin, now);
        }
    }

    private boolean isContinuedBy(CollectedCopy copy, LogListing log) throws IOException {
        return copy.isPrefixOf(log.segment(copy.end().segment())) && isSameDisk(copy, NodeState.of(source));
    }

    private static boolean isSameDisk(CollectedCopy copy, NodeState state) {
        return copy.state().isContinuedBy(state);
    }

    /** False if this is no truncation: the disk is another, nothing is in common, or the log went back behind a checkpoint. */
    private boolean followTruncation(CollectedCopy copy, Instant now) throws IOException {
        LogListing log = LogListing.of(source);
        Optional<Located> common = isSameDisk(copy, NodeState.of(source)) ? copy.lastCommonBatch(log) : Optional.empty();
        if (common.isEmpty() || common.get().batch().end() < copy.lastCheckpointEnd()) {
            return false;
        }
        long offset = common.get().batch().end();
        if (!coversItsMonth(copy)) {
            checkpoints.keepNewest(copy, log, offset);
        }
        Path kept = setAside(copy, Reason.TRUNCATED, now);
        copy.truncateAfter(common.get());
        notices.accept(new Notice(Kind.EVENT,
            source + ": Kafka truncated its log at offset " + offset + "; the tail is in " + kept));
        return true;
    }

    private Path setAside(CollectedCopy copy, Reason reason, Instant now) throws IOException {
        Path unfinished = destination.cleared("excerpt");
        copy.writeExcerpt(unfinished);
        return publish(unfinished, destination.monthOf(copy.directory()).orElse(destination.openMonth(now)), reason, now);
    }

    /** Starts a new copy with Kafka's first segment at or above an offset. */
    private void begin(long offset, Instant now) throws IOException {
        LogListing log = LogListing.withCleaned(source);
        Long base = log.segments().ceilingKey(offset);
        if (base == null || log.segments().lastKey() == 0 && Chunk.at(log.segment(0), 0, 0, true).isEmpty()) {
            throw new FileSystemException(source.toString(), null, "the metadata log has no records yet");
        }
        Path unfinished = destination.cleared("copy");
        for (String name : CollectedCopy.FIXED_FILES) {
            if (Files.exists(source.resolve(name))) {
                destination.copy(source.resolve(name), 0, unfinished.resolve(name));
            }
        }
        destination.append(unfinished.resolve(source.relativize(log.folder())).resolve(SegmentHeaders.name(base, ".log")),
            new byte[0]);
        Position origin = new Position(base, 0);
        CollectedCopy copy = new CollectedCopy(destination, unfinished, origin);
        checkpoints.keepFirst(copy, log, Long.MAX_VALUE);
        Result result = pull(copy, log, false, now);
        if (result == Result.DIVERGED) {
            throw changed();
        }
        since = now;
        noteRound(copy, now);
        if (result == Result.CAUGHT_UP) {
            checkpoints.keepDaily(copy, log);
        }
        Reason reason = reasonFor(copy);
        Path directory = publish(unfinished, destination.openMonth(now), reason, now);
        if (reason == Reason.LOG_REPLACED) {
            notices.accept(new Notice(Kind.EVENT, source + ": Kafka's log no longer continues the collected one, as after a "
                + "restore, a wipe or a fetched snapshot; both are kept"));
        }
        long end = current.map(CollectedCopy::endOffset).or(() -> collected.map(record -> record.offset() + 1)).orElse(base);
        if (end < base && reason != Reason.NEW_DISK) {
            journal.missed(directory, end, base - 1, now);
            notices.accept(new Notice(Kind.FINDING,
                source + ": offsets " + end + " to " + (base - 1) + " were missed; the node does not have them"));
        }
        switchTo(directory, origin, now);
        if (result == Result.RESTARTED) {
            begin(log.segments().higherKey(copy.end().segment()), now);
        }
    }

    private Reason reasonFor(CollectedCopy next) {
        if (current.isEmpty()) {
            return collected.isEmpty() ? Reason.FIRST_RUN : Reason.NOT_CONTINUED;
        }
        if (!isSameDisk(current.get(), next.state())) {
            return Reason.NEW_DISK;
        }
        return current.get().endOffset() < next.startOffset() ? Reason.GAP : Reason.LOG_REPLACED;
    }

    private void switchTo(Path directory, Position origin, Instant now) throws IOException {
        Properties progress = new Properties();
        progress.putAll(Map.of("copy", destination.root().relativize(directory).toString(), "segment", "" + origin.segment(),
            "byte", "" + origin.bytes(), "since", "" + since.toEpochMilli()));
        destination.save(progressFile, progress);
        if (current.isPresent()) {
            journal.ended(current.get().directory(), now);
        }
        notices.accept(new Notice(Kind.EVENT, source + ": collecting into " + directory));
        current = Optional.of(new CollectedCopy(destination, directory, origin));
    }

    private Path publish(Path unfinished, YearMonth month, Reason reason, Instant now) throws IOException {
        String suffix = reason == Reason.TRUNCATED || reason == Reason.LEADER ? "-" + reason.word() : "";
        Path node = destination.folder(month).resolve(NodeState.of(unfinished).folderName());
        Path name = Destination.unused(node.resolve(Destination.stamp(now) + suffix));
        destination.publish(unfinished, name);
        journal.began(name, reason, now);
        return name;
    }

    /** @param deleted whether to read only the rest of the current segment, which a truncation has deleted */
    private Result pull(CollectedCopy copy, LogListing log, boolean deleted, Instant now) throws IOException {
        long first = copy.end().segment();
        LongFunction<Path> files = deleted ? log::deletedSegment : log::segment;
        List<Long> segments = deleted ? List.of(first) : List.copyOf(log.segments().tailMap(first).keySet());
        if (!segments.contains(first)) {
            return Result.DIVERGED;
        }
        for (long segment : segments) {
            if (segment != first && !continues(copy, log, segment)) {
                return Result.RESTARTED;
            }
            boolean active = segment == segments.getLast();
            // What a busy node appends in the meantime is left for the next round.
            long length = Files.size(files.apply(segment));
            Optional<Read> read;
            do {
                read = read(files.apply(segment), segment, segment == copy.end().segment() ? copy.end().bytes() : 0, active);
                NodeState state = NodeState.of(source);
                if (!copy.isPrefixOf(files.apply(copy.end().segment())) || !isSameDisk(copy, state)) {
                    return Result.DIVERGED;
                }
                keepState(copy, state, now);
                if (read.isPresent()) {
                    keep(copy, read.get(), files.apply(segment));
                }
            } while (read.isPresent() && read.get().chunk().to() < length);
        }
        return Result.CAUGHT_UP;
    }

    /** A hole between two live segments is a fault of the node, so the copy gets it too. */
    private static boolean continues(CollectedCopy copy, LogListing log, long segment) {
        boolean afterDeleted = LogListing.isDeleted(log.segment(copy.end().segment()));
        return log.checkpointAt(segment).map(copy::endsAt).orElse(!afterDeleted || segment == copy.endOffset());
    }

    /** Reads the bytes before and after it checks them, so that a truncation in between cannot look like damage. */
    private Optional<Read> read(Path file, long segment, long position, boolean active) throws IOException {
        Optional<Chunk> chunk = Chunk.at(file, segment, position, active);
        if (chunk.isEmpty()) {
            return Optional.empty();
        }
        long count = chunk.get().to() - position;
        byte[] bytes = Chunk.read(file, position, count);
        if (bytes.length < count || !chunk.get().isStillIn(file, segment, active)
            || !Arrays.equals(bytes, Chunk.read(file, position, count))) {
            throw changed();
        }
        return Optional.of(new Read(segment, chunk.get(), bytes));
    }

    private void keep(CollectedCopy copy, Read read, Path file) throws IOException {
        copy.append(read.segment(), read.chunk(), read.bytes());
        if (read.chunk().last().isEmpty()) {
            noteDamage(file, read.chunk().from());
        }
    }

    private void noteDamage(Path file, long position) {
        damage.putIfAbsent(file, position);
        notices.accept(Notice.damage(file, position));
    }

    private void keepState(CollectedCopy copy, NodeState state, Instant now) throws IOException {
        if (!state.identity().equals(copy.state().identity())) {
            copy.setIdentity(state);
        }
        if (!state.quorumState().equals(copy.state().quorumState())) {
            if (copy.stateIsOnlyProofOfVoters()) {
                setAside(copy, Reason.LEADER, now);
            }
            copy.setState(state);
        } else {
            copy.confirmState(state);
        }
    }

    private void noteRound(CollectedCopy copy, Instant now) throws IOException {
        Sightings before = Sightings.in(Seal.textOf(copy.directory().resolve(CollectedNotes.FILE)).orElse(""));
        writeNotes(copy, before.after(now, terms.afterRound(copy)), now);
    }

    private void writeNotes(CollectedCopy copy, Sightings seen, Instant now) throws IOException {
        destination.record(copy.directory().resolve(CollectedNotes.FILE), CollectedNotes.of(source, since, now, copy, seen));
    }

    private IOException changed() {
        return new FileSystemException(source.toString(), null, "the log kept changing while it was read");
    }
}
