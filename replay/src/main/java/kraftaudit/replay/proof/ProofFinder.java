package kraftaudit.replay.proof;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import kraftaudit.reader.event.Place;
import kraftaudit.reader.identity.CopyNotes;
import kraftaudit.reader.identity.FileReading;
import kraftaudit.replay.branch.BranchFinder;
import kraftaudit.replay.branch.BranchRecords;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.branch.Series;
import kraftaudit.replay.branch.StaticVoterFinder;
import kraftaudit.replay.copy.CopyHistory;

/**
 * Collects the proofs that the files of a cluster give, for all branches. {@link ProofKind} lists the kinds. A proof is
 * <i>firm</i> if Kafka cannot have broken its assumptions without a trace. One that is not firm has to agree with the others.
 */
public final class ProofFinder {
    private final List<CopyHistory> copies;
    private final List<BranchRecords> branches;
    private final ReplayOptions options;
    private final Optional<Set<Integer>> controllers;

    private ProofFinder(List<CopyHistory> copies, List<BranchRecords> branches, ReplayOptions options) {
        this.copies = copies;
        this.branches = branches;
        this.options = options;
        controllers = Quorum.allControllers(copies);
    }

    public static List<Proof> proofs(List<CopyHistory> copies, List<BranchRecords> branches, ReplayOptions options) {
        return new ProofFinder(copies, branches, options).all();
    }

    /** The order matters, because the proofs by brokers and by majorities build on the earlier ones. */
    private List<Proof> all() {
        List<Proof> proofs = new ArrayList<>(byFiles());
        proofs.addAll(byLeadersRecords());
        proofs.addAll(BrokerProofs.of(branches, List.copyOf(proofs)));
        // Two leaders can have given a broker the same epoch, so its record may prove the other leader's registration.
        ProofReach.leaveOutContradicted(proofs, Set.of(ProofKind.BROKER_EVENT));

        proofs.addAll(byMajorities(proofs));
        proofs.addAll(byMajoritiesOfEachCapture());
        // A leader that was cut off can append two queued voter changes, and the second then does not prove the first.
        ProofReach.leaveOutContradicted(proofs, Set.of(ProofKind.BROKER_EVENT, ProofKind.LATER_CHANGE));

        byOperator(proofs).ifPresent(proofs::add);
        return proofs;
    }

    /** A node writes a checkpoint of committed records only, and deletes only segments that a checkpoint covers. */
    private List<Proof> byFiles() {
        List<Proof> proofs = new ArrayList<>(FileProofs.checkpoints(copies));
        for (CopyHistory copy : copies) {
            proofs.addAll(FileProofs.logStart(copy, copies));
            proofs.addAll(FileProofs.cutEpoch(copy, copies));
        }
        return proofs;
    }

    /** A leader writes some records only after earlier ones are committed. Stopped voters can show that it did not wait. */
    private List<Proof> byLeadersRecords() {
        List<Proof> proofs = new ArrayList<>();
        for (BranchRecords branch : branches) {
            Quorum quorum = quorumOf(branch);
            for (Proof proof : LogProofs.of(branch)) {
                boolean isRefuted = !proof.isFirm() && options.stopped() && quorum.lacksMajority(proof.endOffset() - 1);
                if (!isRefuted) {
                    proofs.add(proof);
                }
            }
        }
        return proofs;
    }

    /** A record can no longer be lost if every possible leader has it. The earlier proofs show who the voters are. */
    private List<Proof> byMajorities(List<Proof> earlier) {
        List<Proof> firm = earlier.stream().filter(Proof::isFirm).toList();
        // A majority assumes anyway that no voter change was queued, so it can build on proofs that assume the same.
        List<Proof> byChanges = earlier.stream().filter(proof -> proof.kind() == ProofKind.LATER_CHANGE).toList();
        List<Proof> proofs = new ArrayList<>();
        for (BranchRecords branch : branches) {
            Quorum quorum = quorumOf(branch);
            long firmEnd = ProofReach.provenEnd(branch, firm);
            proofs.addAll(new MajorityProofs(quorum).proofs(Math.max(firmEnd, ProofReach.provenEnd(branch, byChanges))));
            if (options.stopped()) {
                WholeQuorumProof.of(quorum, firmEnd).ifPresent(proofs::add);
            }
        }
        return proofs;
    }

    private Quorum quorumOf(BranchRecords branch) {
        return new Quorum(branch, copies, StaticVoterFinder.of(branch, options), controllers);
    }

    /**
     * If the nodes were copied at several times, the copies of each time are also judged by themselves. What a quorum could no
     * longer lose then stays committed, whatever its voters hold later. The other kinds of proof have been found already. The
     * recursion ends there, because the copies of one time have no further captures.
     */
    private List<Proof> byMajoritiesOfEachCapture() {
        if (branches.isEmpty()) {
            return List.of();
        }
        List<Proof> proofs = new ArrayList<>();
        for (List<CopyHistory> capture : new Series(copies, List.of()).captures()) {
            boolean wasStopped = options.stopped() && capture.stream().noneMatch(ProofFinder::wasRunning);
            ReplayOptions then = new ReplayOptions(wasStopped, Optional.empty(), options.staticVoters());
            proofs(capture, BranchFinder.of(capture, branches.get(0).clusterIdKey()), then).stream()
                .filter(ProofFinder::isByMajority).forEach(proofs::add);
        }
        return proofs;
    }

    private static boolean isByMajority(Proof proof) {
        return proof.kind() == ProofKind.MAJORITY || proof.kind() == ProofKind.WHOLE_QUORUM;
    }

    /** Daily captures of running nodes can lie beside the one that was taken after they stopped. */
    private static boolean wasRunning(CopyHistory copy) {
        return copy.scan().copyNotes().flatMap(FileReading::value).filter(notes -> notes.kafka() == CopyNotes.Kafka.RUNNING)
            .isPresent();
    }

    /** The value of {@code --high-watermark}, unless it alone would make two branches committed. */
    private Optional<Proof> byOperator(List<Proof> others) {
        return options.highWatermark().flatMap(this::supplied).filter(proof -> !createsConflict(proof, others));
    }

    private static boolean createsConflict(Proof proof, List<Proof> others) {
        return !ProofReach.conflict(others) && ProofReach.conflict(with(others, List.of(proof)));
    }

    /** Empty unless the high watermark identifies one branch. */
    private Optional<Proof> supplied(ReplayOptions.OperatorWatermark supplied) {
        long offset = supplied.highWatermark() - 1;
        List<Integer> epochs = branches.stream().flatMap(branch -> branch.held().epochAt(offset).stream().boxed()).distinct()
            .filter(epoch -> supplied.epoch().orElse(epoch) == epoch).toList();
        if (epochs.size() != 1 || branches.stream().anyMatch(branch -> branch.held().isDisputedAt(offset))) {
            return Optional.empty();
        }
        OptionalInt epoch = OptionalInt.of(epochs.get(0));
        return Optional.of(new Proof(ProofKind.OPERATOR, supplied.highWatermark(), epoch, supplied.highWatermark(), -1,
            List.of(new Evidence("", new Place("--high-watermark", 0, 0), OptionalLong.of(offset))),
            List.of(Assumption.OPERATOR_WORD)));
    }

    public static List<Proof> with(List<Proof> proofs, List<Proof> more) {
        List<Proof> all = new ArrayList<>(proofs);
        all.addAll(more);
        return all;
    }
}
