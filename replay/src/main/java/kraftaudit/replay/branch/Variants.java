package kraftaudit.replay.branch;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import kraftaudit.reader.batch.Batch;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.equality.BatchComparison;

/**
 * Finds copies that hold different batches at the same offset and epoch, and notes that in their {@link HeldOffsets}. Everything
 * that asks where two logs diverge then takes them for two branches.
 */
public final class Variants {

    private Variants() {
    }

    /** A copy is the same as an earlier one below an offset, and has another batch there. */
    private record Parting(int from, long offset, long batch) {
        /** Whether two copies are known to differ first at this offset, so that a comparison would find nothing new. */
        boolean excludes(Parting other) {
            return from == other.from && offset == other.offset && batch != other.batch;
        }
    }

    /** The same copies in the same order. */
    public static List<CopyHistory> marked(List<CopyHistory> copies) {
        if (BatchComparison.allAgree(copies)) {
            return copies;
        }
        List<Map<Long, Long>> variants = copies.stream().<Map<Long, Long>>map(copy -> new HashMap<>()).toList();
        Parting[] partings = new Parting[copies.size()];
        for (int i = 0; i < copies.size(); i++) {
            for (int j = i + 1; j < copies.size(); j++) {
                if (partings[i] != null && partings[j] != null && partings[i].excludes(partings[j])) {
                    continue;
                }
                Optional<BatchComparison.Difference> found = difference(copies.get(i), copies.get(j));
                if (found.isPresent()) {
                    long offset = found.get().other().baseOffset();
                    variants.get(i).put(offset, found.get().one().map(Variants::identity).orElse(-1L));
                    variants.get(j).put(offset, identity(found.get().other()));
                    if (partings[j] == null && hasAllBelow(offset, copies.get(i).held(), copies.get(j).held())) {
                        partings[j] = new Parting(i, offset, identity(found.get().other()));
                    }
                }
            }
        }
        return IntStream.range(0, copies.size()).mapToObj(i -> with(copies.get(i), variants.get(i))).toList();
    }

    private static Optional<BatchComparison.Difference> difference(CopyHistory one, CopyHistory other) {
        if (one.held().isApartFrom(other.held())) {
            return Optional.empty();
        }
        try {
            return new BatchComparison(one, other).firstDifference();
        } catch (IOException unreadable) {
            // The audit's rule on equal bytes meets the same failure, and reports it.
            return Optional.empty();
        }
    }

    private static boolean hasAllBelow(long offset, HeldOffsets one, HeldOffsets other) {
        long shared = one.overlaps(other).stream().filter(HeldOffsets.Overlap::isShared)
            .mapToLong(overlap -> Math.max(0, Math.min(offset, overlap.to()) - overlap.from())).sum();
        return shared == offset - other.startOffset();
    }

    private static long identity(Batch batch) {
        return batch.checksum() & 0xffff_ffffL;
    }

    private static CopyHistory with(CopyHistory copy, Map<Long, Long> variants) {
        return new CopyHistory(copy.id(), copy.scan(), new HeldOffsets(copy.held().ranges(), copy.held().firstBreak(), variants),
            copy.epochs(), copy.state(), copy.checkpoints(), copy.bootstraps());
    }
}
