package kraftaudit.replay.proof;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import kraftaudit.replay.copy.HeldOffsets;

/**
 * Sorts the proofs of a branch by the offsets that they cover. A log with thousands of elections has as many proofs, and
 * every voter change asks for those that cover it.
 */
public final class ProofIndex {
    private static final int KINDS = ProofKind.values().length;

    /** Sorted by where they are shown in the log, earliest first. The index is the rank. */
    private final List<Proof> ranked;
    /**
     * For each kind, a map from the end of the held records that a proof covers to the lowest rank among the proofs that
     * reach this end or further.
     */
    private final List<TreeMap<Long, Integer>> held = maps();
    /** The same, with the ends of the proofs themselves. */
    private final List<TreeMap<Long, Integer>> whole = maps();
    /** For each end, the highest epoch of the proofs with this end or a lower one. */
    private final TreeMap<Long, Integer> highest = new TreeMap<>();
    /** For each end, the lowest epoch of the proofs with this end or a higher one. */
    private final TreeMap<Long, Integer> lowest = new TreeMap<>();
    /** Exclusive ends of the offsets where the branch contradicts its own later records. */
    private final TreeSet<Long> contradictions;

    public ProofIndex(HeldOffsets offsets, List<Proof> proofs, List<Long> contradictions) {
        this.contradictions = new TreeSet<>(contradictions);
        ranked = new ArrayList<>(proofs);
        ranked.sort(Comparator.comparingLong(Proof::shownAt).thenComparingLong(Proof::endOffset));
        for (int rank = 0; rank < ranked.size(); rank++) {
            Proof proof = ranked.get(rank);
            held.get(proof.kind().ordinal()).putIfAbsent(heldEnd(offsets, proof), rank);
            whole.get(proof.kind().ordinal()).putIfAbsent(proof.endOffset(), rank);
            if (proof.epoch().isPresent()) {
                int epoch = proof.epoch().getAsInt();
                highest.put(proof.endOffset(), Math.max(epoch, highest.getOrDefault(proof.endOffset(), epoch)));
                lowest.put(proof.endOffset(), Math.min(epoch, lowest.getOrDefault(proof.endOffset(), epoch)));
            }
        }
        held.forEach(ProofIndex::lowestFromHere);
        whole.forEach(ProofIndex::lowestFromHere);
        lowestFromHere(lowest);
        int most = Integer.MIN_VALUE;
        for (Map.Entry<Long, Integer> entry : highest.entrySet()) {
            most = Math.max(most, entry.getValue());
            entry.setValue(most);
        }
    }

    private static List<TreeMap<Long, Integer>> maps() {
        List<TreeMap<Long, Integer>> maps = new ArrayList<>();
        for (int kind = 0; kind < KINDS; kind++) {
            maps.add(new TreeMap<>());
        }
        return maps;
    }

    /** Gives each key the lowest value among its own and those of higher keys. */
    private static void lowestFromHere(TreeMap<Long, Integer> values) {
        int lowest = Integer.MAX_VALUE;
        for (Map.Entry<Long, Integer> entry : values.descendingMap().entrySet()) {
            lowest = Math.min(lowest, entry.getValue());
            entry.setValue(lowest);
        }
    }

    /** A proof names the epoch of one record. Of the records held below it, it covers those up to the last one of that epoch. */
    private static long heldEnd(HeldOffsets offsets, Proof proof) {
        return proof.epoch().isPresent() ? offsets.endOfEpoch(proof.epoch().getAsInt(), proof.endOffset() - 1) : 0;
    }

    /** Exclusive end of the proven records that some copy holds, 0 if there are none. */
    public long provenHeldEnd() {
        long end = 0;
        for (TreeMap<Long, Integer> byEnd : held) {
            end = byEnd.isEmpty() ? end : Math.max(end, byEnd.lastKey());
        }
        return end;
    }

    /** Whether the record at an offset of the branch is proven. */
    public boolean isProven(long offset) {
        for (TreeMap<Long, Integer> byEnd : held) {
            Long end = byEnd.higherKey(offset);
            if (end != null && reaches(offset, end)) {
                return true;
            }
        }
        return false;
    }

    /** Whether a proof with this end also covers an earlier offset. A contradiction between the two prevents that. */
    private boolean reaches(long offset, long end) {
        Long next = contradictions.higher(offset);
        return next == null || next >= end;
    }

    /**
     * For each kind of proof, the earliest one in the log that covers an offset; strongest kind first.
     *
     * @param isHeld whether the branch has a record at the offset
     */
    public List<Proof> covering(long offset, boolean isHeld) {
        List<Proof> covering = new ArrayList<>();
        for (TreeMap<Long, Integer> byEnd : isHeld ? held : whole) {
            Map.Entry<Long, Integer> first = byEnd.higherEntry(offset);
            if (first != null && reaches(offset, first.getKey())) {
                covering.add(ranked.get(first.getValue()));
            }
        }
        return List.copyOf(covering);
    }

    /** Whether a proof that ends at or below the record names a higher epoch, or one that ends at or above it a lower epoch. */
    public boolean excludes(long offset, int epoch) {
        Map.Entry<Long, Integer> below = highest.floorEntry(offset + 1);
        Map.Entry<Long, Integer> above = lowest.ceilingEntry(offset + 1);
        return below != null && below.getValue() > epoch || above != null && above.getValue() < epoch;
    }
}
