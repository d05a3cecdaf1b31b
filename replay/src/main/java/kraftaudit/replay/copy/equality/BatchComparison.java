package kraftaudit.replay.copy.equality;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.reader.batch.Batch;
import kraftaudit.reader.batch.Batches;
import kraftaudit.reader.batch.Fingerprints;
import kraftaudit.reader.batch.Scan;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.EpochRange;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.traces.StrayElection;

/**
 * Compares the batches that two copies hold at the same offsets and epochs. The sums in {@link Fingerprints} compare all windows
 * that both hold completely. The rest at the edges, and the window in which they differ, is compared using only the headers.
 */
public record BatchComparison(CopyHistory one, CopyHistory other) {

    private static final int OFFSETS_AT_ONCE = 1 << 16;

    /** @param one empty if no batch of the first copy begins where that of the other does */
    public record Difference(Optional<Batch> one, Batch other) {
    }

    /**
     * False if two copies differ, or one cannot be read again. Not every pair is compared: a copy that agrees with a longer
     * one, which has all its records, agrees with whatever that one agrees with.
     */
    public static boolean allAgree(List<CopyHistory> copies) {
        List<CopyHistory> longestFirst = copies.stream().filter(copy -> !copy.held().isEmpty())
            .sorted(Comparator.comparingLong(copy -> copy.held().startOffset() - copy.held().endOffset())).toList();
        List<CopyHistory> distinct = new ArrayList<>();
        for (CopyHistory copy : longestFirst) {
            List<CopyHistory> near = distinct.stream().filter(other -> !other.held().isApartFrom(copy.held())).toList();
            Optional<CopyHistory> cover = near.stream().filter(longer -> covers(longer.held(), copy.held())).findFirst();
            if (!cover.map(List::of).orElse(near).stream().allMatch(other -> new BatchComparison(other, copy).agrees())) {
                return false;
            }
            if (cover.isEmpty()) {
                distinct.add(copy);
            }
        }
        return true;
    }

    private static boolean covers(HeldOffsets longer, HeldOffsets shorter) {
        long shared = longer.overlaps(shorter).stream().filter(HeldOffsets.Overlap::isShared)
            .mapToLong(overlap -> overlap.to() - overlap.from()).sum();
        return shared == shorter.ranges().stream().mapToLong(range -> range.endOffset() - range.baseOffset()).sum();
    }

    private boolean agrees() {
        try {
            return firstDifference().isEmpty();
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Whether both hold some offset in the same epoch. */
    public boolean overlap() {
        return !shared().isEmpty();
    }

    /** @throws IOException if a segment cannot be read again */
    public Optional<Difference> firstDifference() throws IOException {
        List<EpochRange> ranges = StrayElection.isIn(one) || StrayElection.isIn(other) ? afterFirstRecord()
            : toWalk(shared(), Fingerprints.firstDifference(fingerprints(one), fingerprints(other)));
        for (EpochRange range : ranges) {
            Optional<Difference> different = firstDifference(range);
            if (different.isPresent()) {
                return different;
            }
        }
        return Optional.empty();
    }

    /** The sums show only the first difference, which is known then. So all the rest is walked, a part at a time. */
    private List<EpochRange> afterFirstRecord() {
        List<EpochRange> parts = new ArrayList<>();
        for (EpochRange range : shared()) {
            for (long from = Math.max(1, range.baseOffset()); from < range.endOffset(); from += OFFSETS_AT_ONCE) {
                parts.add(new EpochRange(from, Math.min(range.endOffset(), from + OFFSETS_AT_ONCE), -1));
            }
        }
        return parts;
    }

    /** The ranges that both hold in the same epochs, with neighbours joined. */
    private List<EpochRange> shared() {
        List<EpochRange> shared = new ArrayList<>();
        for (HeldOffsets.Overlap overlap : one.held().overlaps(other.held())) {
            int last = shared.size() - 1;
            if (!overlap.isShared()) {
                continue;
            }
            if (last >= 0 && shared.get(last).endOffset() == overlap.from()) {
                shared.set(last, new EpochRange(shared.get(last).baseOffset(), overlap.to(), -1));
            } else {
                shared.add(new EpochRange(overlap.from(), overlap.to(), -1));
            }
        }
        return shared;
    }

    /**
     * The parts of the shared ranges that the sums do not cover, and the window in which they differ, in the order of
     * offsets.
     */
    private List<EpochRange> toWalk(List<EpochRange> shared, Optional<Fingerprints.Window> window) {
        long size = List.of(one, other).stream().flatMap(r -> fingerprints(r).stream()).flatMap(f -> f.windows().stream())
            .mapToLong(w -> w.endOffset() - w.offset()).max().orElse(1);
        List<EpochRange> ranges = new ArrayList<>();
        for (EpochRange range : shared) {
            long first = (range.baseOffset() + size - 1) / size * size;
            long last = range.endOffset() / size * size;
            if (first >= last) {
                ranges.add(range);
            } else {
                ranges.add(new EpochRange(range.baseOffset(), first, -1));
                window.filter(w -> w.offset() >= range.baseOffset() && w.endOffset() <= range.endOffset())
                    .ifPresent(w -> ranges.add(new EpochRange(w.offset(), w.endOffset(), -1)));
                ranges.add(new EpochRange(last, range.endOffset(), -1));
            }
        }
        return ranges.stream().filter(r -> r.baseOffset() < r.endOffset()).toList();
    }

    private Optional<Difference> firstDifference(EpochRange range) throws IOException {
        Map<Long, Batch> mine = new HashMap<>();
        for (Scan segment : one.scan().segments()) {
            Batches batches = Batches.open(segment, range.baseOffset(), range.endOffset());
            while (batches.nextBatch()) {
                mine.put(batches.baseOffset(), batches.batch());
            }
        }
        for (Scan segment : other.scan().segments()) {
            Batches batches = Batches.open(segment, range.baseOffset(), range.endOffset());
            while (batches.nextBatch()) {
                Batch there = mine.get(batches.baseOffset());
                // If a batch begins before the range, only one side may have its base offset, because the other log
                // begins here.
                boolean both = batches.baseOffset() >= range.baseOffset()
                    && one.held().has(batches.baseOffset(), batches.epoch());
                if (both && (there == null || !there.sameContent(batches.batch()))) {
                    return Optional.of(new Difference(Optional.ofNullable(there), batches.batch()));
                }
            }
        }
        return Optional.empty();
    }

    public static List<Fingerprints> fingerprints(CopyHistory copy) {
        return copy.scan().segments().stream().map(Scan::fingerprints).toList();
    }
}
