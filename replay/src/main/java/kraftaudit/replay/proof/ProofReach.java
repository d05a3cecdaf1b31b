package kraftaudit.replay.proof;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import kraftaudit.replay.branch.BranchRecords;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.HeldOffsets;

/** Decides which proofs apply to which branch, how far they reach, and which of them are worth keeping. */
public final class ProofReach {
    private ProofReach() {
    }

    /** Exclusive end of the records of a branch that these proofs cover. */
    static long provenEnd(BranchRecords branch, List<Proof> proofs) {
        return proofs.stream().mapToLong(proof -> heldOn(branch, proof)).max().orElse(0);
    }

    public static List<Proof> applicable(BranchRecords branch, List<Proof> proofs) {
        List<Proof> on = new ArrayList<>();
        for (Proof proof : proofs) {
            long end = provenOn(branch, proof);
            if (end > 0) {
                on.add(new Proof(proof.kind(), end, proof.epoch(), proof.shownAt(), proof.timestamp(), proof.evidence(),
                    proof.assumptions()));
            }
        }
        return on;
    }

    /**
     * Exclusive end of what a proof covers on a branch, 0 if it does not apply. This is the end of the proof itself, unless
     * there are records of a later epoch below it: then the branch leaves the proven history there.
     */
    private static long provenOn(BranchRecords branch, Proof proof) {
        long heldEnd = heldOn(branch, proof);
        long offset = proof.endOffset() - 1;
        HeldOffsets held = branch.held();
        if (isForeign(proof, branch) || held.isEmpty() || offset < held.startOffset() || offset >= held.endOffset()
            || held.epochAt(offset).isPresent()) {
            return heldEnd;
        }
        // No copy holds the proven record itself, but the branch continues above it.
        int below = held.epochAt(held.endBelow(offset) - 1).getAsInt();
        int epoch = proof.epoch().orElse(-1);
        return below == epoch || below < epoch && ownCopy(branch, proof) ? proof.endOffset() : heldEnd;
    }

    /**
     * Exclusive end of the branch's records that a proof covers, or the end of the proof if the branch has no records below
     * it. An epoch has only one leader. So the branch's records that have the epoch of the proven record, at or below it,
     * belong to the same history.
     */
    static long heldOn(BranchRecords branch, Proof proof) {
        HeldOffsets held = branch.held();
        long offset = proof.endOffset() - 1;
        if (held.isEmpty() || held.startOffset() > offset) {
            return ownCopy(branch, proof) ? proof.endOffset() : 0;
        }
        if (proof.epoch().isEmpty() || isForeign(proof, branch)) {
            return 0;
        }
        // The checkpoint was written after the log was copied, so no log has the rest of the branch.
        boolean ahead = offset >= held.endOffset() && held.lastEpoch().equals(proof.epoch());
        return ahead ? proof.endOffset() : held.endOfEpoch(proof.epoch().getAsInt(), offset);
    }

    private static boolean ownCopy(BranchRecords branch, Proof proof) {
        for (Evidence evidence : proof.evidence()) {
            for (CopyHistory copy : branch.on()) {
                if (copy.id().name().equals(evidence.copy())) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Removes proofs that add nothing: another one of the same kind covers as much, is shown no later in the log, and assumes
     * no more.
     */
    public static List<Proof> needed(List<Proof> proofs) {
        List<Proof> needed = new ArrayList<>(frontier(proofs.stream().filter(Proof::isFirm).toList()));
        frontier(proofs).stream().filter(proof -> !proof.isFirm()).forEach(needed::add);
        needed.sort(Comparator.comparing(Proof::kind).thenComparingLong(Proof::shownAt).thenComparingLong(Proof::endOffset));
        return needed;
    }

    /** For each kind, the proofs that cover more than any other shown no later in the log. */
    private static List<Proof> frontier(List<Proof> proofs) {
        List<Proof> sorted = new ArrayList<>(proofs);
        sorted.sort(Comparator.comparing(Proof::kind).thenComparingLong(Proof::shownAt)
            .thenComparing(Comparator.comparingLong(Proof::endOffset).reversed())
            .thenComparing(proof -> !proof.isFirm()));
        List<List<Proof>> kept = new ArrayList<>();
        for (Proof proof : sorted) {
            Proof last = kept.isEmpty() ? null : kept.get(kept.size() - 1).get(0);
            if (last == null || last.kind() != proof.kind() || proof.endOffset() > last.endOffset()) {
                kept.add(new ArrayList<>(List.of(proof)));
            } else if (last.shownAt() == proof.shownAt() && last.endOffset() == proof.endOffset()
                && last.epoch().equals(proof.epoch()) && last.isFirm() == proof.isFirm()) {
                kept.get(kept.size() - 1).add(proof);
            }
        }
        return kept.stream().map(ProofReach::merged).toList();
    }

    /** The first of equal proofs, with the evidence of all. */
    private static Proof merged(List<Proof> equal) {
        Proof first = equal.get(0);
        return equal.size() == 1 ? first : new Proof(first.kind(), first.endOffset(), first.epoch(), first.shownAt(),
            first.timestamp(), equal.stream().flatMap(proof -> proof.evidence().stream()).distinct().toList(),
                    first.assumptions());
    }

    /**
     * Removes the proofs of these kinds that others contradict, if they assume something that Kafka can break without a trace.
     * What is assumed was false then, which is more likely than a split quorum.
     */
    static void leaveOutContradicted(List<Proof> proofs, Set<ProofKind> kinds) {
        Predicate<Proof> doubtful = proof -> kinds.contains(proof.kind()) && !proof.isFirm() && proof.epoch().isPresent();
        List<Proof> others = proofs.stream().filter(doubtful.negate()).toList();
        if (conflict(others)) {
            return;
        }
        // Epochs never decrease with the offset, so only the nearest proof on each side matters.
        TreeMap<Long, Integer> epochs = new TreeMap<>();
        others.stream().filter(p -> p.epoch().isPresent()).forEach(p -> epochs.put(p.endOffset(), p.epoch().getAsInt()));
        proofs.removeIf(doubtful.and(p -> !fits(epochs.floorEntry(p.endOffset()), p, false)
            || !fits(epochs.ceilingEntry(p.endOffset()), p, true)));
    }

    private static boolean fits(Map.Entry<Long, Integer> other, Proof proof, boolean above) {
        int epoch = proof.epoch().getAsInt();
        return other == null || (other.getKey() == proof.endOffset() ? other.getValue() == epoch
            : above ? other.getValue() >= epoch : other.getValue() <= epoch);
    }

    /** Whether two branches that fork within an epoch are both proven beyond that. */
    public static boolean conflictWithinEpoch(List<BranchRecords> branches, List<Proof> proofs) {
        for (BranchRecords one : branches) {
            for (BranchRecords other : branches) {
                OptionalLong fork = one.held().forkWithinEpoch(other.held());
                if (fork.isPresent() && Math.min(provenEnd(one, proofs), provenEnd(other, proofs)) > fork.getAsLong()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether two proofs exclude each other. Committed records form one log, and its epochs never decrease. */
    public static boolean conflict(List<Proof> proofs) {
        List<Proof> byEnd = proofs.stream().filter(p -> p.epoch().isPresent())
            .sorted(Comparator.comparingLong(Proof::endOffset).thenComparingInt(p -> p.epoch().getAsInt())).toList();
        for (int i = 1; i < byEnd.size(); i++) {
            Proof before = byEnd.get(i - 1);
            Proof after = byEnd.get(i);
            if (after.epoch().getAsInt() < before.epoch().getAsInt()
                || after.endOffset() == before.endOffset() && after.epoch().getAsInt() != before.epoch().getAsInt()) {
                return true;
            }
        }
        return false;
    }

    /** Whether a proof is about other records than those that a branch has at the same offsets and epochs. */
    private static boolean isForeign(Proof proof, BranchRecords branch) {
        return proof.evidence().stream().anyMatch(evidence -> branch.differsBelow(evidence.copy(), proof.endOffset()));
    }
}
