package kraftaudit.replay;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import kraftaudit.reader.event.Place;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.replay.copy.CopyHistory;

/** Collects all proofs from the files of a cluster, whatever branch they are for. */
final class ProofFinder {
    private ProofFinder() {
    }

    static List<Proof> proofs(List<CopyHistory> copies, List<BranchRecords> branches, ReplayOptions options) {
        List<Proof> proofs = new ArrayList<>(FileProofs.checkpoints(copies));
        for (CopyHistory copy : copies) {
            proofs.addAll(FileProofs.logStart(copy, copies));
            proofs.addAll(FileProofs.cutEpoch(copy, copies));
        }
        Optional<Set<Integer>> controllers = Quorum.allControllers(copies);
        for (BranchRecords branch : branches) {
            // A change that follows a record which never had its majority was not waiting for it.
            Quorum quorum = new Quorum(branch, copies, StaticVoterFinder.of(branch, options), controllers);
            LogProofs.of(branch).stream()
                .filter(proof -> proof.isFirm() || !options.stopped() || !quorum.lacksMajority(proof.endOffset() - 1))
                .forEach(proofs::add);
        }
        proofs.addAll(BrokerProofs.of(branches, List.copyOf(proofs)));
        // A stale leader can have given a broker the same epoch number as its successor.
        ProofReach.leaveOutContradicted(proofs, Set.of(ProofKind.BROKER_EVENT));
        List<Proof> ofCopies = new ArrayList<>();
        List<Proof> firm = proofs.stream().filter(Proof::isFirm).toList();
        // A majority also assumes that no voter change was queued.
        List<Proof> byChange = proofs.stream().filter(p -> p.kind() == ProofKind.LATER_CHANGE).toList();
        for (BranchRecords branch : branches) {
            long firmEnd = ProofReach.provenEnd(branch, firm);
            long changedEnd = ProofReach.provenEnd(branch, byChange);
            Quorum quorum = new Quorum(branch, copies, StaticVoterFinder.of(branch, options), controllers);
            ofCopies.addAll(new MajorityProofs(quorum).proofs(Math.max(firmEnd, changedEnd)));
            if (options.stopped()) {
                WholeQuorumProof.of(quorum, firmEnd).ifPresent(ofCopies::add);
            }
        }
        proofs.addAll(ofCopies);
        proofs.addAll(ofEachCapture(copies, branches, options));
        // A leader that was cut off can append two queued voter changes, of which neither is committed.
        ProofReach.leaveOutContradicted(proofs, Set.of(ProofKind.BROKER_EVENT, ProofKind.LATER_CHANGE));
        boolean conflict = ProofReach.conflict(proofs);
        options.highWatermark().flatMap(h -> operator(h, branches))
            .filter(p -> conflict || !ProofReach.conflict(with(proofs, List.of(p)))).ifPresent(proofs::add);
        return proofs;
    }

    /** What a quorum could no longer lose at one time stays committed, whatever its voters are and hold at another. */
    private static List<Proof> ofEachCapture(List<CopyHistory> copies, List<BranchRecords> branches, ReplayOptions options) {
        return branches.isEmpty() ? List.of() : new Series(copies).captures().stream()
            .flatMap(capture -> proofs(capture, BranchFinder.of(capture, branches.get(0).clusterIdKey()),
                new ReplayOptions(options.stopped() && capture.stream().noneMatch(ProofFinder::wasRunning), Optional.empty(),
                    options.staticVoters())).stream())
            .filter(proof -> !proof.kind().exposed()).toList();
    }

    /** Daily captures of running nodes can lie beside the one that was taken after they stopped. */
    private static boolean wasRunning(CopyHistory copy) {
        return copy.scan().copyNotes().flatMap(FileReading::value).filter(notes -> notes.kafka() == CopyNotes.Kafka.RUNNING)
            .isPresent();
    }

    static List<Proof> with(List<Proof> proofs, List<Proof> more) {
        List<Proof> all = new ArrayList<>(proofs);
        all.addAll(more);
        return all;
    }

    /** The high watermark that the user supplied, if it identifies one branch. */
    private static Optional<Proof> operator(ReplayOptions.OperatorWatermark supplied, List<BranchRecords> branches) {
        long offset = supplied.highWatermark() - 1;
        TreeSet<Integer> epochs = new TreeSet<>();
        branches.forEach(l -> l.held().epochAt(offset).ifPresent(epochs::add));
        OptionalInt epoch = supplied.epoch().isPresent() ? supplied.epoch()
            : epochs.size() == 1 ? OptionalInt.of(epochs.first()) : OptionalInt.empty();
        if (epoch.isEmpty() || !epochs.contains(epoch.getAsInt())
            || branches.stream().anyMatch(branch -> branch.held().isDisputedAt(offset))) {
            return Optional.empty();
        }
        return Optional.of(new Proof(ProofKind.OPERATOR, supplied.highWatermark(), epoch, supplied.highWatermark(), -1,
            List.of(new Evidence("", new Place("--high-watermark", 0, 0), OptionalLong.of(offset))),
            List.of(Assumption.OPERATOR_WORD)));
    }
}
