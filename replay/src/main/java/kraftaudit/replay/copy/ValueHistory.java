package kraftaudit.replay.copy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The history of one value, such as the voters, while a log is replayed. Changes must be made in offset order. */
final class ValueHistory<T> {
    private final HeldOffsets held;
    private final List<Step<T>> steps = new ArrayList<>();

    /** @param first the value before the log, at offset -1 */
    ValueHistory(HeldOffsets held, Step<T> first) {
        this.held = held;
        steps.add(first);
    }

    /** Sets the value from the offset on at which its record takes effect. */
    void set(T value, MetadataTransactions.Effective where) {
        add(new Step<>(where.offset(), true, Optional.of(value), Causes.record(where.at()), Causes.record(where.record())));
    }

    /** Makes the value unknown from the offset of the cause on. If it is unknown already, the first cause stays. */
    void forget(Cause cause) {
        if (last().known()) {
            add(new Step<>(cause.offset(), false, Optional.empty(), cause, cause));
        }
    }

    /** Takes the value from a checkpoint, unless the records or another copy of that checkpoint already show it. */
    void restore(Optional<T> value, Cause checkpoint) {
        long offset = checkpoint.offset();
        if (!needsCheckpointAt(offset)) {
            return;
        }
        boolean isGapBefore = !held.isEmpty() && held.endOffset() < offset;
        if (isGapBefore) {
            forget(Causes.missingFrom(held.endOffset()));
        }
        add(new Step<>(unchangedSince(offset), true, value, checkpoint, checkpoint));
        boolean isGapAfter = held.epochAt(offset + 1).isEmpty();
        if (isGapAfter) {
            forget(Causes.missingFrom(offset + 1));
        }
    }

    Steps<T> steps() {
        return new Steps<>(steps);
    }

    private boolean needsCheckpointAt(long offset) {
        if (!last().known()) {
            // Another copy of the checkpoint can have been applied already, followed by a gap.
            return last().offset() <= offset;
        }
        boolean isAheadOfLog = held.isEmpty() || offset >= held.endOffset();
        return isAheadOfLog && last().offset() < offset;
    }

    /**
     * The first offset at which the value was already that of a checkpoint. No record since the last step has set it, so it was
     * the same as far back as the log holds every offset, and just before the first of them.
     */
    private long unchangedSince(long checkpointOffset) {
        if (last().known()) {
            return checkpointOffset;
        }
        long since = checkpointOffset;
        List<EpochRange> ranges = held.ranges();
        for (int i = ranges.size() - 1; i >= 0; i--) {
            EpochRange range = ranges.get(i);
            if (range.baseOffset() <= since && since < range.endOffset()) {
                since = range.baseOffset() - 1;
            }
        }
        return Math.max(last().offset(), since);
    }

    private Step<T> last() {
        return steps.getLast();
    }

    /** A step replaces an earlier one at the same offset. */
    private void add(Step<T> step) {
        if (last().offset() == step.offset()) {
            steps.removeLast();
        }
        steps.add(step);
    }
}
