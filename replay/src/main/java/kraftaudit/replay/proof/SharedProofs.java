package kraftaudit.replay.proof;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import kraftaudit.replay.branch.BranchRecords;

/**
 * What other branches prove about the part that a branch shares with them, which ends where they diverge. A proof says nothing
 * about the offsets below a contradiction.
 */
public final class SharedProofs {
    private final List<BranchRecords> branches;
    private final List<Proof> proofs;
    private final Map<BranchRecords, List<Covering>> covering = new IdentityHashMap<>();

    /** @param end exclusive, of the branch's records that the proof covers */
    private record Covering(Proof proof, long end) {
    }

    public SharedProofs(List<BranchRecords> branches, List<Proof> proofs) {
        this.branches = branches;
        this.proofs = proofs;
    }

    public List<Proof> of(BranchRecords branch) {
        List<Proof> shared = new ArrayList<>();
        for (BranchRecords other : branches) {
            long fork = other.held().divergence(branch.held()).orElse(0);
            OptionalInt epoch = fork == 0 ? OptionalInt.empty() : branch.held().epochAt(fork - 1);
            if (epoch.isPresent() && other.held().epochAt(fork - 1).equals(epoch)) {
                addUpTo(fork, epoch, other, shared);
            }
        }
        return shared;
    }

    private void addUpTo(long fork, OptionalInt epoch, BranchRecords other, List<Proof> shared) {
        long end = other.contradictions().stream().filter(at -> at >= fork).findFirst().orElse(Long.MAX_VALUE);
        // They all end at the fork, so only the earliest of each kind is needed.
        Map<List<Object>, Long> earliest = new HashMap<>();
        for (Covering one : covering.computeIfAbsent(other, this::covering)) {
            Proof proof = one.proof();
            if (proof.endOffset() > fork && one.end() > fork && one.end() <= end
                && earliest.merge(List.of(proof.kind(), proof.isFirm()), proof.shownAt(), Math::min) == proof.shownAt()) {
                shared.add(new Proof(proof.kind(), fork, epoch, proof.shownAt(), proof.timestamp(), proof.evidence(),
                    proof.assumptions()));
            }
        }
    }

    private List<Covering> covering(BranchRecords branch) {
        return proofs.stream().map(proof -> new Covering(proof, ProofReach.heldOn(branch, proof))).filter(one -> one.end() > 0)
            .toList();
    }
}
