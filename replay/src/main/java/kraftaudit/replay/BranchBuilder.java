package kraftaudit.replay;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.reader.capture.CheckpointId;
import kraftaudit.replay.branch.BranchFinder;
import kraftaudit.replay.branch.BranchRecords;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.branch.Series;
import kraftaudit.replay.branch.StaticVoterFinder;
import kraftaudit.replay.branch.StaticVoters;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.proof.Proof;
import kraftaudit.replay.proof.ProofFinder;
import kraftaudit.replay.proof.ProofKind;
import kraftaudit.replay.proof.ProofReach;
import kraftaudit.replay.proof.SharedProofs;

/** Builds the history of a cluster: its branches, each with its proofs and voters. */
final class BranchBuilder {
    private BranchBuilder() {
    }

    /** @param copies copies of one cluster, sorted by node id */
    static CaptureHistory history(List<String> clusterIds, List<CopyHistory> copies, List<CaptureHistory.OtherDirectory> others,
                                  List<String> tiedByIdOnly, ReplayOptions options, List<BranchRecords> branches,
                                  List<Proof> known) {
        List<Proof> proofs = ProofFinder.with(ProofFinder.proofs(copies, branches, options), known);
        boolean conflict = ProofReach.conflict(proofs) || ProofReach.conflictWithinEpoch(branches, proofs);
        Series series = new Series(copies, others.stream().map(CaptureHistory.OtherDirectory::scan).toList());
        SharedProofs shared = new SharedProofs(branches, proofs);
        List<Branch> bare = new ArrayList<>();
        for (BranchRecords branch : branches) {
            List<Proof> here = ProofFinder.with(ProofReach.applicable(branch, proofs), shared.of(branch));
            if (branches.size() == 1 && !conflict) {
                here = ProofFinder.with(here, checkpointsAhead(branch, here, proofs));
            }
            bare.add(bare(branch, here, StaticVoterFinder.of(branch, options), List.of(branch), series));
        }
        bare.sort(Comparator.<Branch>comparingInt(b -> b.proofs().stream().mapToInt(p -> p.epoch().orElse(-1)).max().orElse(-1))
            .reversed()
            .thenComparing(Comparator.comparingLong(Branch::provenEnd).reversed()));
        if (!conflict && bare.size() > 1 && (series.hasSeveralTimes() || series.hasSeveralDates()
            || bare.stream().skip(1).anyMatch(BranchBuilder::hasMajority))) {
            joinAcrossGaps(bare, copies, options);
        }
        CaptureHistory half = new CaptureHistory(clusterIds, copies, bare, others, conflict, tiedByIdOnly, options);
        return with(half, withSpans(half));
    }

    /** Finds the voters again. No proof depends on a text log. */
    static CaptureHistory withLogged(CaptureHistory history, LoggedByLeaders logged) {
        if (logged.isEmpty()) {
            return history;
        }
        CaptureHistory half = with(history, history.branches().stream().map(branch -> branch.with(logged)).toList());
        return with(half, withSpans(half));
    }

    static CaptureHistory withMain(CaptureHistory history, String copy) {
        List<Branch> branches = new ArrayList<>(history.branches());
        branches.sort(Comparator.comparing(branch -> !branch.copies().contains(copy)));
        // If an epoch was used again, the epochs and offsets of all proofs can fit into one log.
        boolean conflict = history.conflict() || branches.stream().anyMatch(other -> other.held()
            .divergence(branches.get(0).held()).stream().anyMatch(fork -> fork < other.provenEnd()));
        if (!conflict) {
            return history;
        }
        branches.replaceAll(branch -> byItself(branch, history));
        CaptureHistory half = new CaptureHistory(history.clusterIds(), history.copies(), branches, history.others(), true,
            history.tiedByIdOnly(), history.options());
        return with(half, withSpans(half));
    }

    /** With only the proofs of its own copies. One from another generation can name an epoch that this branch has too. */
    private static Branch byItself(Branch branch, CaptureHistory all) {
        List<CopyHistory> own = all.copies().stream().filter(copy -> branch.copies().contains(copy.id().name())).toList();
        if (own.isEmpty()) {
            return branch.with(branch.logged());
        }
        Branch alone = history(all.clusterIds(), own, List.of(), List.of(), all.options(),
            BranchFinder.of(own, branch.parts().get(0).clusterIdKey()), List.of()).main().orElseThrow();
        return new Branch(branch.held(), branch.state(), branch.copies(), branch.copies(), OptionalLong.empty(), false,
            alone.proofs(), List.of(), branch.staticVoters(), alone.contradictions(), branch.parts(), branch.series(),
            branch.logged());
    }

    private static CaptureHistory with(CaptureHistory history, List<Branch> branches) {
        return new CaptureHistory(history.clusterIds(), history.copies(), branches, history.others(), history.conflict(),
            history.tiedByIdOnly(), history.options());
    }

    private static Branch bare(BranchRecords records, List<Proof> proofs, StaticVoters fixed, List<BranchRecords> parts,
        Series series) {
        List<String> on = records.on().stream().map(r -> r.id().name()).toList();
        return new Branch(records.held(), records.state(), on, on, OptionalLong.empty(), false, ProofReach.needed(proofs),
            List.of(), fixed, records.contradictions(), parts, series, LoggedByLeaders.NOTHING);
    }

    /** Old copies of a majority are an earlier capture. One old copy may only be that of a node which has been down since. */
    private static boolean hasMajority(Branch branch) {
        Set<Integer> voters = branch.state().voters().at(branch.held().endOffset() - 1).value().<Set<Integer>>map(VoterSet::ids)
            .orElseGet(() -> Set.copyOf(branch.staticVoters().ids()));
        return branch.parts().get(0).on().stream().flatMapToInt(copy -> copy.id().nodeId().stream()).filter(voters::contains)
            .distinct().count() > voters.size() / 2;
    }

    /** Makes the captures before a gap a part of the main branch. Each record keeps the status that it has without that. */
    private static void joinAcrossGaps(List<Branch> ranked, List<CopyHistory> copies, ReplayOptions options) {
        List<Branch> chain = new ArrayList<>(ranked.subList(0, 1));
        for (Branch branch : ranked) {
            HeldOffsets before = branch.held();
            HeldOffsets after = chain.get(chain.size() - 1).held();
            // Without a gap between them, the later proofs would cover the earlier records, so both must be proven there.
            boolean adjoins = before.endOffset() == after.startOffset() && branch.isProven(before.endOffset() - 1)
                && chain.get(chain.size() - 1).isProven(after.startOffset());
            if (!before.isEmpty() && (before.endOffset() < after.startOffset() || adjoins && !after.isEmpty())
                && before.lastEpoch().getAsInt() < after.ranges().get(0).epoch()
                && ranked.stream().noneMatch(other -> other.excludes(before.endOffset() - 1, before.lastEpoch().getAsInt()))) {
                chain.add(branch);
            }
        }
        if (chain.size() > 1) {
            List<BranchRecords> parts = chain.stream().flatMap(branch -> branch.parts().stream()).toList();
            BranchRecords joined = BranchFinder.joined(parts, copies);
            ranked.removeAll(chain);
            ranked.add(0, bare(joined, chain.stream().flatMap(branch -> branch.proofs().stream()).toList(),
                StaticVoterFinder.of(joined, options), parts, chain.get(0).series()));
        }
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
            List<VoterSpan> spans = VoterSpans.of(half, branch, fork.orElse(-1), end(half, branch), false);
            if (fork.isEmpty() && !half.conflict()) {
                for (Branch other : half.branches().subList(1, half.branches().size())) {
                    spans = ProvenVoters.filledIn(spans, other, VoterSpans.of(half, other, -1, endOfFiles(half, other), false));
                }
            }
            branches.add(new Branch(branch.held(), branch.state(), branch.copies(), holders(half, branch, fork), fork,
                fork.isPresent() && !parts(branch, branches), branch.proofs(), spans, branch.staticVoters(),
                branch.contradictions(), branch.parts(), branch.series(), branch.logged()));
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

    /**
     * The highest high watermark of a branch: the end of its log, or of a checkpoint that can continue it. A copy that ends
     * before a fork is on both branches, but a checkpoint ahead of its log is not.
     */
    static long end(CaptureHistory half, Branch branch) {
        long held = branch.held().endOffset();
        long end = checkpoints(half, branch).filter(id -> id.endOffset() > held && !continuesAnother(half, branch, id))
            .mapToLong(CheckpointId::endOffset).max().orElse(held);
        return end > held && isDeadEnd(half, branch) ? held : end;
    }

    /** The same with every checkpoint of its copies. What those say was committed, on whichever branch. */
    private static long endOfFiles(CaptureHistory half, Branch branch) {
        return checkpoints(half, branch).mapToLong(CheckpointId::endOffset).reduce(branch.held().endOffset(), Math::max);
    }

    private static Stream<CheckpointId> checkpoints(CaptureHistory half, Branch branch) {
        return half.named(branch.copies())
            .flatMap(r -> r.checkpoints().stream()).filter(CheckpointFacts::usable).map(CheckpointFacts::id);
    }

    /** Whether the leader of a checkpoint's epoch wrote to another branch after that had parted from this one. */
    private static boolean continuesAnother(CaptureHistory half, Branch branch, CheckpointId id) {
        return !branch.held().lastEpoch().equals(OptionalInt.of(id.epoch())) && half.branches().stream().map(Branch::held)
            .anyMatch(other -> other.endOfEpoch(id.epoch(), id.endOffset() - 1)
                > other.divergence(branch.held()).orElse(Long.MAX_VALUE));
    }

    /** Whether a branch beside the main one has a lost record, so that nothing was committed on top of it. */
    private static boolean isDeadEnd(CaptureHistory half, Branch branch) {
        return branch != half.branches().get(0) && branch.held().ranges().stream()
            .anyMatch(range -> half.status(range.baseOffset(), range.epoch()) == Status.LOST
                || half.status(range.endOffset() - 1, range.epoch()) == Status.LOST);
    }
}
