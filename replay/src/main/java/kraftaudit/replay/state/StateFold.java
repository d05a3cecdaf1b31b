package kraftaudit.replay.state;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntConsumer;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.record.Profile;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogPieces;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.HeldOffsets;

/**
 * Reads along a branch of the log and keeps the state of the cluster up to date. If the log does not begin at 0 or has a gap, the
 * next checkpoint supplies what is missing, from the first record that leads to it on (see {@link Backfill}). Without such a
 * checkpoint, the state keeps what was known before the gap, and what may have changed in it counts as doubted.
 *
 * <p>Close it after use: it keeps the file open that it read last.
 */
public final class StateFold implements AutoCloseable {
    private final HeldOffsets held;
    private final List<LogPieces.Piece> pieces;
    private final List<CheckpointFacts> checkpoints;
    private final Uncounted uncounted;
    private final EditQueue queue = new EditQueue();
    private final EditReader reader;
    /** Reads a part of each checkpoint that is compared. */
    private final EditReader helper;
    private final List<Unreplayable> unreplayable = new ArrayList<>();

    private ClusterState state;
    private long position;
    /** Whether anything was applied or loaded. */
    private boolean begun;
    private Optional<CheckpointFacts> base = Optional.empty();
    /** Present until the log reaches the checkpoint that the state was filled in from. */
    private Optional<Backfill> backfill = Optional.empty();
    /** The checkpoint that the state could not be filled in from. */
    private CheckpointFacts unfit;
    /** Of the checkpoint that was compared last, if that agreed; otherwise null. */
    private Agreement agreement;
    private int nextPiece;
    private IntConsumer progress = percent -> { };
    private long goal = Long.MAX_VALUE;
    private int percent = -1;
    /** How many offsets are read a second time, to fill in the state before a checkpoint. */
    private long readTwice;
    /** The file that was read last, and the piece of the log that was read in it. */
    private Batches open;
    private LogPieces.Piece openFor;

    /** @param partitions whether the state has partitions, which take most of the time to read */
    public StateFold(CaptureHistory history, Branch branch, Schemas schemas, Profile profile, boolean partitions,
            KeyNumbers keys) {
        this.held = branch.held();
        this.pieces = LogPieces.of(history, branch);
        this.checkpoints = checkpointsOf(history, branch);
        Schemas all = schemas.with(profile);
        RecordTypes types = new RecordTypes(profile.apiKey(), partitions, keys);
        long checkpointLength = checkpoints.isEmpty() ? 0 : checkpoints.get(checkpoints.size() - 1).file().length();
        this.reader = new EditReader(all, types, checkpointLength, queue);
        this.helper = new EditReader(all, types, checkpointLength, queue);
        this.uncounted = new Uncounted(branch.state().transactions(), held);
        this.position = pieces.isEmpty() ? 0 : pieces.get(0).from();
        this.begun = position == 0 && !pieces.isEmpty();
        this.state = new ClusterState(!begun);
    }

    /** The whole checkpoints on a branch, by end offset. */
    public static List<CheckpointFacts> checkpointsOf(CaptureHistory history, Branch branch) {
        return history.copies().stream().flatMap(copy -> copy.checkpoints().stream())
            .filter(facts -> facts.usable() && (branch.copies().contains(facts.copy()) || leadsTo(branch.held(), facts)))
            .sorted(Comparator.comparing(CheckpointFacts::id)).toList();
    }

    /** The state with every record below {@link #position} applied. It changes when the fold moves on. */
    public ClusterState state() {
        return state;
    }

    /**
     * The high watermark of the state. It is lower than the one asked for within a transaction, in a gap and after the end of the
     * log.
     */
    public long position() {
        return position;
    }

    /**
     * Whether the state is complete and certain. If the log begins late or has a gap, some values are unknown up to the next
     * checkpoint.
     */
    public boolean isComplete() {
        return !state.isPartial() && backfill.isEmpty();
    }

    /** The checkpoint that the state began with, or was filled in from; empty if the log was enough. */
    public Optional<CheckpointFacts> base() {
        return base;
    }

    /** The whole checkpoints on the branch, by end offset. */
    public List<CheckpointFacts> checkpoints() {
        return checkpoints;
    }

    /** Records so far that Kafka cannot replay: the first of the log, and the first after each checkpoint. */
    public List<Unreplayable> unreplayable() {
        return List.copyOf(unreplayable);
    }

    /** Whether the branch holds the last record that a checkpoint covers. */
    boolean leadsTo(CheckpointFacts checkpoint) {
        return leadsTo(held, checkpoint);
    }

    private static boolean leadsTo(HeldOffsets held, CheckpointFacts checkpoint) {
        return held.epochAt(checkpoint.id().endOffset() - 1).equals(OptionalInt.of(checkpoint.id().epoch()));
    }

    /** From now on, tells how much of the way to a high watermark is done: a percentage below 100, whenever it has grown. */
    public void reportTo(IntConsumer listener, long highWatermark) {
        goal = Math.max(held.startOffset(), Math.min(highWatermark, held.endOffset()));
        progress = listener;
    }

    /** @param again how many of the offsets that are read twice were read the first time */
    private void report(long offset, long again) {
        long start = held.startOffset();
        int now = (int) Math.min(99, 100 * (offset - start + (double) again) / (goal - start + 1.0 + readTwice));
        if (now > percent) {
            percent = now;
            progress.accept(now);
        }
    }

    /**
     * From now on, a second thread applies records while the caller's reads the next ones. Listeners are then called on either of
     * them, but one call after the other and never after {@link #advance} has returned. The result is the same.
     */
    public void useSecondThread() {
        queue.useSecondThread();
    }

    /** Decodes every record. The result must be the same. */
    void readThoroughly() {
        reader.readThoroughly();
        helper.readThoroughly();
    }

    /**
     * Applies the records up to a high watermark, or to the log's end.
     *
     * @throws IOException when a file cannot be read any more
     */
    public void advance(long highWatermark, Change.Listener listener) throws IOException {
        long end = uncounted.visibleEnd(highWatermark);
        while (position <= end) {
            if (state.isPartial()) {
                restore(listener);
            }
            long log = nextPiece < pieces.size() ? pieces.get(nextPiece).from() : Long.MAX_VALUE;
            long checkpoint = isComplete() && log <= position ? Long.MAX_VALUE : endOfCheckpointAfter(position);
            if (log <= position && position < end) {
                records(Math.min(end, checkpoint), listener);
            } else if (log > position && (log < end || checkpoint <= end && checkpoint < Long.MAX_VALUE)) {
                passGap(Math.min(log, checkpoint), listener);
            } else {
                return;
            }
        }
    }

    private long endOfCheckpointAfter(long offset) {
        return offset == Long.MAX_VALUE ? offset : CheckpointFacts.firstFrom(checkpoints, offset + 1)
                .map(next -> next.id().endOffset())
            .orElse(Long.MAX_VALUE);
    }

    /** Applies the records of the next piece, up to an offset. */
    private void records(long to, Change.Listener listener) throws IOException {
        LogPieces.Piece piece = pieces.get(nextPiece);
        long end = Math.min(to, piece.to());
        reader.log(opened(piece, position, end), uncounted, new StateEditor(state, listener, this::cannotReplay),
            offset -> report(offset, readTwice));
        position = end;
        begun = true;
        nextPiece += end == piece.to() ? 1 : 0;
        if (backfill.isPresent() && position == base.orElseThrow().id().endOffset()) {
            backfill.get().arrived();
            backfill = Optional.empty();
        }
    }

    private void cannotReplay(Unreplayable fault) {
        if (unreplayable.isEmpty()
            || endOfCheckpointAfter(unreplayable.get(unreplayable.size() - 1).at().offset()) <= fault.at().offset()) {
            unreplayable.add(fault);
        }
    }

    /** Moves on to an offset. The records up to it are missing. */
    private void passGap(long to, Change.Listener listener) {
        if (begun) {
            listener.missing(last());
            state.passGap(to);
        }
        position = to;
    }

    /** The last record before the position, or the checkpoint that ends there. Valid at a gap and at the end of the log. */
    public Origin last() {
        if (nextPiece > 0 && pieces.get(nextPiece - 1).to() == position) {
            Run run = pieces.get(nextPiece - 1).run();
            return new Origin(position - 1, run.epoch(), run.lastTimestamp(), false);
        }
        return base.map(StateFold::origin).orElse(new Origin(position - 1, -1, -1, false));
    }

    private Batches opened(LogPieces.Piece piece, long from, long end) throws IOException {
        if (openFor == piece && from > piece.from()) {
            open.seekOn(from, end);
            return open;
        }
        if (openFor == null || openFor.scan() != piece.scan()) {
            open = Batches.open(piece.scan(), piece.from(), piece.to()).withoutNoOps();
        }
        openFor = piece;
        open.seek(List.of(piece.run()), from, end);
        return open;
    }

    /** Takes the state from the next checkpoint, if that ends here or the log leads to it without a gap. */
    private void restore(Change.Listener listener) throws IOException {
        CheckpointFacts checkpoint = CheckpointFacts.firstFrom(checkpoints, position).orElse(null);
        if (checkpoint != null && checkpoint.id().endOffset() == position) {
            replace(read(checkpoint), checkpoint, origin(checkpoint), listener);
        } else if (checkpoint != null && checkpoint != unfit && leadsTo(checkpoint)
            && holdsAllUpTo(checkpoint.id().endOffset())) {
            fillIn(checkpoint, listener);
        }
    }

    private boolean holdsAllUpTo(long end) {
        long reached = position;
        for (int i = nextPiece; i < pieces.size() && reached < end && pieces.get(i).from() <= reached; i++) {
            reached = pieces.get(i).to();
        }
        return reached >= end;
    }

    private void fillIn(CheckpointFacts checkpoint, Change.Listener listener) throws IOException {
        Run first = pieces.get(nextPiece).run();
        Origin origin = new Origin(position - 1, first.epoch(), first.firstBatch().timestamp(), true);
        Backfill filling = new Backfill(reader.checkpoint(checkpoint, origin), state, origin);
        long end = checkpoint.id().endOffset();
        readTwice += end - position;
        for (int i = nextPiece; i < pieces.size() && pieces.get(i).from() < end; i++) {
            LogPieces.Piece piece = pieces.get(i);
            reader.log(opened(piece, piece.from(), Math.min(end, piece.to())), uncounted, filling,
                offset -> report(position, readTwice - (end - offset)));
        }
        Optional<ClusterState> start = filling.start();
        if (start.isPresent()) {
            backfill = Optional.of(filling);
            replace(start.get(), checkpoint, origin, listener);
        } else {
            unfit = checkpoint;
        }
    }

    /** Changes in a gap before the new state are passed on here. */
    private void replace(ClusterState restored, CheckpointFacts checkpoint, Origin origin, Change.Listener listener) {
        ClusterState before = state;
        boolean wasWhole = base.isPresent() || begun && held.startOffset() == 0;
        state = restored;
        state.keepOrigins(before);
        base = Optional.of(checkpoint);
        begun = true;
        if (listener != Change.Listener.NONE) {
            if (wasWhole) {
                before.differences(state, origin, listener);
            }
            listener.restored(origin);
        }
    }

    static Origin origin(CheckpointFacts checkpoint) {
        return new Origin(checkpoint.id().endOffset() - 1, checkpoint.id().epoch(), checkpoint.timestamp(), true);
    }

    /**
     * False if the checkpoint differs from the state, or may do so.
     *
     * @param ignored the same in every call
     */
    boolean agrees(CheckpointFacts checkpoint, Set<String> ignored) throws IOException {
        Agreement check = agreement != null && agreement.isAbout(state) ? agreement : new Agreement(state, ignored);
        agreement = null;
        if (check.holdsFor(checkpoint.scan().orElseThrow(), reader, helper, queue)) {
            agreement = check;
        }
        return agreement != null;
    }

    /** The state in a checkpoint, without the log. */
    ClusterState read(CheckpointFacts checkpoint) throws IOException {
        return reader.checkpoint(checkpoint, origin(checkpoint));
    }

    /** Releases the file that was read last, and the second thread. */
    @Override
    public void close() {
        queue.close();
        open = null;
        openFor = null;
    }
}
