package kraftaudit.replay.copy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.reader.batch.Sorted;

/**
 * The offsets that a log (or several copies together) holds in sound batches, with their epochs.
 *
 * @param ranges     by base offset, without overlaps; neighbours of the same epoch are joined
 * @param firstBreak the lowest offset that is missing because of damage or a gap. Kafka would drop everything after it on a
 *                   restart. Empty if there is none
 * @param variants   for each offset at which another copy has a different batch in the same epoch, the checksum of this log's
 *                   batch. That happens when a controller is restored from an older disk and leads an epoch a second time
 */
public record HeldOffsets(List<EpochRange> ranges, OptionalLong firstBreak, Map<Long, Long> variants) {
    /** A log whose records no other copy disputes. */
    public HeldOffsets(List<EpochRange> ranges, OptionalLong firstBreak) {
        this(ranges, firstBreak, Map.of());
    }
    public HeldOffsets {
        List<EpochRange> sorted = new ArrayList<>(ranges);
        sorted.sort(Comparator.comparingLong(EpochRange::baseOffset));
        List<EpochRange> joined = new ArrayList<>();
        for (EpochRange range : sorted) {
            EpochRange last = joined.isEmpty() ? null : joined.get(joined.size() - 1);
            if (last != null && range.baseOffset() < last.endOffset()) {
                throw new IllegalArgumentException("ranges overlap at " + range.baseOffset());
            }
            if (last != null && last.endOffset() == range.baseOffset() && last.epoch() == range.epoch()) {
                joined.set(joined.size() - 1, new EpochRange(last.baseOffset(), range.endOffset(), last.epoch()));
            } else {
                joined.add(range);
            }
        }
        ranges = List.copyOf(joined);
        variants = Map.copyOf(variants);
    }

    /** Whether no record is held. */
    public boolean isEmpty() {
        return ranges.isEmpty();
    }

    /** First offset held, 0 if there is none. */
    public long startOffset() {
        return ranges.isEmpty() ? 0 : ranges.get(0).baseOffset();
    }

    /** Exclusive end of the last offset held, 0 if there is none. */
    public long endOffset() {
        return ranges.isEmpty() ? 0 : ranges.get(ranges.size() - 1).endOffset();
    }

    /** Epoch of the last record held; empty if there is none. */
    public OptionalInt lastEpoch() {
        return ranges.isEmpty() ? OptionalInt.empty() : OptionalInt.of(ranges.get(ranges.size() - 1).epoch());
    }

    /** Epoch of the record at an offset; empty if it is not held. */
    public OptionalInt epochAt(long offset) {
        int index = indexAtOrBelow(offset);
        return index >= 0 && offset < ranges.get(index).endOffset() ? OptionalInt.of(ranges.get(index).epoch())
            : OptionalInt.empty();
    }

    private int indexAtOrBelow(long offset) {
        return Sorted.first(ranges.size(), i -> ranges.get(i).baseOffset() > offset) - 1;
    }

    /** Exclusive end of the records of an epoch that are held at or below an offset; 0 if there are none. */
    public long endOfEpoch(int epoch, long offset) {
        // Epochs never decrease along a log.
        int last = Sorted.first(indexAtOrBelow(offset) + 1, i -> ranges.get(i).epoch() > epoch) - 1;
        return last >= 0 && ranges.get(last).epoch() == epoch ? Math.min(ranges.get(last).endOffset(), offset + 1) : 0;
    }

    /** The first range that ends after an offset. The offset must be below the end of the log. */
    public EpochRange atOrAbove(long offset) {
        int index = indexAtOrBelow(offset);
        return index >= 0 && offset < ranges.get(index).endOffset() ? ranges.get(index) : ranges.get(index + 1);
    }

    /** Exclusive end of the last range that begins at or below an offset. The offset must not be below the first one held. */
    public long endBelow(long offset) {
        return ranges.get(indexAtOrBelow(offset)).endOffset();
    }

    /** Offsets {@code [from, to)} that two logs hold, each in one epoch. */
    public record Overlap(long from, long to, int epoch, int otherEpoch) {
        /** Whether the records are the same: an epoch has only one leader. */
        public boolean isShared() {
            return epoch == otherEpoch;
        }
    }

    /** The offsets that both logs hold, in order. */
    public List<Overlap> overlaps(HeldOffsets other) {
        List<Overlap> overlaps = new ArrayList<>();
        int i = 0;
        int j = 0;
        while (i < ranges.size() && j < other.ranges.size()) {
            EpochRange mine = ranges.get(i);
            EpochRange theirs = other.ranges.get(j);
            long from = Math.max(mine.baseOffset(), theirs.baseOffset());
            long to = Math.min(mine.endOffset(), theirs.endOffset());
            if (from < to) {
                overlaps.add(new Overlap(from, to, mine.epoch(), theirs.epoch()));
            }
            if (mine.endOffset() <= theirs.endOffset()) {
                i++;
            } else {
                j++;
            }
        }
        return overlaps;
    }

    /** Whether one of the two logs ends before the other begins. */
    public boolean isApartFrom(HeldOffsets other) {
        return endOffset() <= other.startOffset() || other.endOffset() <= startOffset();
    }

    /** First offset that the two logs hold in different epochs or with different batches; empty if they never disagree. */
    public OptionalLong divergence(HeldOffsets other) {
        if (isApartFrom(other)) {
            return OptionalLong.empty();
        }
        OptionalLong byEpoch = overlaps(other).stream().filter(overlap -> !overlap.isShared()).mapToLong(Overlap::from)
            .findFirst();
        OptionalLong byBatch = forkWithinEpoch(other);
        return byBatch.isPresent() && byBatch.getAsLong() < byEpoch.orElse(Long.MAX_VALUE) ? byBatch : byEpoch;
    }

    /** First offset at which the two logs hold different batches of the same epoch. */
    public OptionalLong forkWithinEpoch(HeldOffsets other) {
        if (variants.isEmpty()) {
            return OptionalLong.empty();
        }
        return variants.entrySet().stream()
            .filter(own -> !own.getValue().equals(other.variants.getOrDefault(own.getKey(), own.getValue())))
            .mapToLong(Map.Entry::getKey).min();
    }

    /** Whether offset and epoch alone do not identify this log's record, because another copy went its own way before. */
    public boolean isDisputedAt(long offset) {
        return !variants.isEmpty() && Collections.min(variants.keySet()) <= offset;
    }

    /**
     * Exclusive end of the records that both logs certainly share. An epoch has only one leader, so two logs with records of
     * the same epoch agree up to the point where the shorter one ends in that epoch. Without a common epoch, nothing shows
     * what they share, even if they agree on some offsets.
     */
    public long sharedEnd(HeldOffsets other) {
        int i = ranges.size() - 1;
        int j = other.ranges.size() - 1;
        while (i >= 0 && j >= 0) {
            int mine = ranges.get(i).epoch();
            int theirs = other.ranges.get(j).epoch();
            if (mine == theirs) {
                long end = Math.min(ranges.get(i).endOffset(), other.ranges.get(j).endOffset());
                return Math.min(end, forkWithinEpoch(other).orElse(end));
            }
            i -= mine > theirs ? 1 : 0;
            j -= theirs > mine ? 1 : 0;
        }
        return 0;
    }

    /** The ranges {@code [from, to)} between the first and the last offset held that are not held, in order. */
    public List<EpochRange> gaps() {
        List<EpochRange> gaps = new ArrayList<>();
        for (int i = 1; i < ranges.size(); i++) {
            if (ranges.get(i - 1).endOffset() < ranges.get(i).baseOffset()) {
                gaps.add(new EpochRange(ranges.get(i - 1).endOffset(), ranges.get(i).baseOffset(), -1));
            }
        }
        return gaps;
    }

    /** Whether it holds the record that an epoch wrote at an offset. */
    public boolean has(long offset, int epoch) {
        return epochAt(offset).equals(OptionalInt.of(epoch));
    }
}
