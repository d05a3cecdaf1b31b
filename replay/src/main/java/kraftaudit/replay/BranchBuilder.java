package kraftaudit.replay;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;

/** Builds the history of a cluster: its branches, each with its proofs and voters. */
final class BranchBuilder {
    private BranchBuilder() {
    }

    /** @param copies copies of one cluster, sorted by node id */
    static CaptureHistory history(List<String> clusterIds, List<CopyHistory> copies, List<CaptureHistory.OtherDirectory> others,
                                  List<String> tiedByIdOnly, ReplayOptions options, List<BranchRecords> branches) {
        List<Proof> proofs = ProofFinder.proofs(copies, branches, options);
        boolean conflict = ProofReach.conflict(proofs);
        List<Branch> bare = new ArrayList<>();
        for (BranchRecords branch : branches) {
            List<Proof> here = ProofFinder.with(ProofReach.applicable(branch, proofs),
                ProofReach.shared(branch, branches, proofs));
            if (branches.size() == 1 && !conflict) {
                here = ProofFinder.with(here, checkpointsAhead(branch, here, proofs));
            }
            List<String> on = branch.on().stream().map(r -> r.id().name()).toList();
            bare.add(new Branch(branch.held(), branch.state(), on, on, OptionalLong.empty(), false, ProofReach.needed(here),
                List.of(), StaticVoterFinder.of(branch, options), branch.contradictions()));
        }
        bare.sort(Comparator.<Branch>comparingInt(b -> b.proofs().stream().mapToInt(p -> p.epoch().orElse(-1)).max().orElse(-1))
            .reversed()
            .thenComparing(Comparator.comparingLong(Branch::provenEnd).reversed()));
        CaptureHistory half = new CaptureHistory(clusterIds, copies, bare, others, conflict, tiedByIdOnly, options);
        return new CaptureHistory(clusterIds, copies, withSpans(half), others, conflict, tiedByIdOnly, options);
    }

    /** There is one committed history. So if all records of a branch are proven, every later checkpoint continues it. */
    private static List<Proof> checkpointsAhead(BranchRecords branch, List<Proof> here, List<Proof> all) {
        long end = here.stream().mapToLong(Proof::endOffset).max().orElse(0);
        return end < branch.held().endOffset() ? List.of()
            : all.stream().filter(proof -> proof.kind() == ProofKind.CHECKPOINT && proof.endOffset() > end).toList();
    }

    private static List<Branch> withSpans(CaptureHistory half) {
        List<Branch> branches = new ArrayList<>();
        for (Branch branch : half.branches()) {
            OptionalLong fork = branches.isEmpty() ? OptionalLong.empty() : fork(branch, branches);
            long end = Math.max(branch.held().endOffset(), newestCheckpoint(half, branch));
            boolean ownStaticSet = fork.isPresent() && !branch.staticVoters().ids().equals(branches.get(0).staticVoters().ids());
            List<VoterSpan> spans = VoterSpans.of(half, branch, fork.orElse(-1), end, ownStaticSet);
            branches.add(new Branch(branch.held(), branch.state(), branch.copies(), holders(half, branch, fork), fork,
                fork.isPresent() && !parts(branch, branches), branch.proofs(), spans, branch.staticVoters(),
                branch.contradictions()));
        }
        return branches;
    }

    private static List<String> holders(CaptureHistory half, Branch branch, OptionalLong fork) {
        List<String> behind = branch.copies().stream().filter(name -> fork.isPresent()
            && half.copy(name).filter(copy -> copy.held().endOffset() > fork.getAsLong()).isPresent()).toList();
        return behind.isEmpty() ? branch.copies() : behind;
    }

    private static boolean parts(Branch branch, List<Branch> before) {
        return before.stream().anyMatch(b -> b.held().divergence(branch.held()).isPresent());
    }

    private static OptionalLong fork(Branch branch, List<Branch> before) {
        OptionalLong withMain = before.get(0).held().divergence(branch.held());
        return withMain.isPresent() ? withMain : before.stream().map(b -> b.held().divergence(branch.held()))
            .filter(OptionalLong::isPresent).findFirst().orElse(OptionalLong.of(branch.held().startOffset()));
    }

    private static long newestCheckpoint(CaptureHistory half, Branch branch) {
        return half.copies().stream().filter(r -> branch.copies().contains(r.id().name()))
            .flatMap(r -> r.checkpoints().stream()).filter(CheckpointFacts::usable).mapToLong(c -> c.id().endOffset()).max()
            .orElse(0);
    }
}
