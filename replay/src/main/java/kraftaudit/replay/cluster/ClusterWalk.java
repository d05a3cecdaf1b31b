package kraftaudit.replay.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import kraftaudit.reader.batch.Run;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogPieces;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.state.Change;
import kraftaudit.replay.state.CheckpointCheck;
import kraftaudit.replay.state.ClusterState;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Origin;
import kraftaudit.replay.state.PartitionChange;
import kraftaudit.replay.state.StateFold;
import kraftaudit.replay.state.Unreplayable;

/** Walks once along a branch, to its own end. */
public final class ClusterWalk {
    private final StateFold fold;
    private final HeldOffsets held;
    private final List<Observer> observers;
    private final CheckpointCheck check;
    private final List<Change> changes = new ArrayList<>();
    private final List<PartitionChange> partitions = new ArrayList<>();
    private final List<Change> acrossGap = new ArrayList<>();
    private final List<Coverage.Hole> holes = new ArrayList<>();
    private Origin first;
    private Origin last;
    /** From where no checkpoint shows the state; -1 if one does, or none is needed. */
    private long blindFrom;
    private long firstNotUnderstood;
    private long lastNotUnderstood;
    private long notUnderstood;

    /**
     * What a walk found besides what its observers keep.
     *
     * @param end  the state at the end of the branch
     * @param last the last record, or the checkpoint that is ahead of it
     */
    public record Result(ClusterState end, Origin last, Coverage coverage, List<CheckpointCheck.Result> checkpoints,
        List<Unreplayable> unreplayable) {
        public Result {
            checkpoints = List.copyOf(checkpoints);
            unreplayable = List.copyOf(unreplayable);
        }
    }

    private ClusterWalk(StateFold fold, HeldOffsets held, List<Observer> observers) {
        this.fold = fold;
        this.held = held;
        this.observers = observers;
        this.check = new CheckpointCheck(fold);
        this.blindFrom = fold.isComplete() ? -1 : fold.position();
    }

    /**
     * @param compared which checkpoints to compare with the log
     * @throws IOException when a file cannot be read any more
     */
    public static Result along(CaptureHistory history, Branch branch, StateFold fold, List<Observer> observers,
        Predicate<CheckpointFacts> compared) throws IOException {
        ClusterWalk walk = new ClusterWalk(fold, branch.held(), observers);
        Change.Listener listener = walk.new Collector();
        List<CheckpointCheck.Result> results = new ArrayList<>();
        for (CheckpointFacts checkpoint : fold.checkpoints()) {
            if (compared.test(checkpoint)) {
                fold.advance(checkpoint.id().endOffset(), listener);
                walk.check.compare(checkpoint).ifPresent(results::add);
            }
        }
        fold.advance(Long.MAX_VALUE, listener);
        listener.decided();
        return new Result(fold.state(), fold.last(), walk.coverage(LogPieces.of(history, branch)), results, fold.unreplayable());
    }

    private Coverage coverage(List<LogPieces.Piece> log) {
        if (log.isEmpty()) {
            return Coverage.none(Coverage.Reason.NO_LOG);
        }
        endBlindness(held.endOffset());
        for (EpochRange gap : held.gaps()) {
            hole(Coverage.Reason.GAP, gap.baseOffset(), gap.endOffset());
        }
        hole(Coverage.Reason.GAP, held.endOffset(), fold.position());
        if (notUnderstood > 0) {
            holes.add(new Coverage.Hole(Coverage.Reason.NOT_UNDERSTOOD, firstNotUnderstood, lastNotUnderstood + 1,
                notUnderstood));
        }
        Run begin = log.getFirst().run();
        Run end = log.getLast().run();
        return new Coverage(Optional.of(new Origin(held.startOffset(), begin.epoch(), begin.firstBatch().timestamp(), false)),
            Optional.of(new Origin(held.endOffset() - 1, end.epoch(), end.lastTimestamp(), false)), holes);
    }

    private void hole(Coverage.Reason reason, long from, long to) {
        if (from < to) {
            holes.add(new Coverage.Hole(reason, from, to, to - from));
        }
    }

    private void endBlindness(long end) {
        if (blindFrom >= 0 && blindFrom < Math.min(end, held.endOffset())) {
            hole(Coverage.Reason.NO_CHECKPOINT, Math.max(blindFrom, held.atOrAbove(blindFrom).baseOffset()),
                Math.min(end, held.endBelow(end - 1)));
        }
        blindFrom = -1;
    }

    /** Collects changes into decisions. */
    private final class Collector implements Change.Listener {
        @Override
        public void changed(Change change) {
            if (change.at().checkpoint()) {
                acrossGap.add(change);
            } else if (change.entity().kind() == Kind.UNKNOWN) {
                lastNotUnderstood = change.at().offset();
                firstNotUnderstood = notUnderstood++ == 0 ? lastNotUnderstood : firstNotUnderstood;
            } else {
                check.changed(change);
                changes.add(change);
                reached(change.at());
            }
        }

        @Override
        public void partitionChanged(PartitionChange change) {
            partitions.add(change);
        }

        private void reached(Origin at) {
            if (first == null || at.offset() >= last.offset()) {
                last = at;
            }
            if (first == null || at.offset() < first.offset()) {
                first = at;
            }
        }

        @Override
        public void decided() {
            if (!partitions.isEmpty()) {
                reached(partitions.getFirst().at());
                reached(partitions.getLast().at());
            }
            if (first == null) {
                return;
            }
            Decision decision = new Decision(first, last, changes, partitions);
            for (Observer observer : observers) {
                observer.decided(decision, fold.state());
            }
            changes.clear();
            partitions.clear();
            first = null;
        }

        @Override
        public void missing(Origin lastHeld) {
            decided();
            blindFrom = blindFrom < 0 ? lastHeld.offset() + 1 : blindFrom;
            observers.forEach(observer -> observer.missing(lastHeld));
        }

        @Override
        public void restored(Origin checkpoint) {
            decided();
            endBlindness(checkpoint.offset() + 1);
            check.restored(checkpoint);
            observers.forEach(observer -> observer.restored(checkpoint, fold.state(), acrossGap));
            acrossGap.clear();
        }
    }
}
