package kraftaudit.replay.quorum.timing;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.reader.batch.Run;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.proof.Proof;
import kraftaudit.replay.proof.ProofKind;
import kraftaudit.replay.quorum.watermark.Bounds;

/** The proofs that also say by when something was committed. A majority of copies proves a commit without a time. */
public final class DatedProofs {
    private static final Set<ProofKind> BY_RECORDS = Set.of(ProofKind.EPOCH_DATA, ProofKind.LATER_CHANGE, ProofKind.BROKER_EVENT);

    private DatedProofs() {
    }

    /** In the order of the log. A record that was lost later still proves what had been committed before its fork. */
    public static List<Commit> bounds(CaptureHistory cluster, Branch branch) {
        Stream<Proof> ofOthers = cluster.branches().stream().filter(other -> branch.isMain() && !other.isMain())
            .flatMap(other -> of(other).filter(proof -> proof.isFirm() && proof.endOffset() <= other.forkOffset().orElse(0)));
        Stream<Commit> byRecords = Stream.concat(of(branch), ofOthers).sorted(Comparator.comparingLong(Proof::shownAt))
            .map(Commit.ByRecord::new);
        Set<Long> proven = branch.proofs().stream().filter(proof -> proof.kind() == ProofKind.CHECKPOINT).map(Proof::endOffset)
            .collect(Collectors.toSet());
        return Stream.concat(byRecords, branch.copies().stream().flatMap(name -> cluster.copy(name).stream())
            .flatMap(copy -> copy.checkpoints().stream())
            .filter(checkpoint -> checkpoint.usable() && proven.contains(checkpoint.id().endOffset()))
            .flatMap(checkpoint -> dated(checkpoint).stream())).toList();
    }

    private static Optional<Commit> dated(CheckpointFacts checkpoint) {
        return written(checkpoint).map(time -> new Commit.ByCheckpoint(checkpoint.id().endOffset(), time + Bounds.HIDDEN_SKEW_MS,
            checkpoint.file().name()));
    }

    /**
     * Its first batch has the time at which the node wrote it. If that is not after its last record, the node's clock is wrong.
     */
    static Optional<Long> written(CheckpointFacts checkpoint) {
        return checkpoint.scan().stream().flatMap(scan -> scan.regions().stream()).filter(Run.class::isInstance).findFirst()
            .map(first -> ((Run) first).firstBatch().timestamp())
            .filter(written -> checkpoint.timestamp() > 0 && written > checkpoint.timestamp());
    }

    private static Stream<Proof> of(Branch branch) {
        return branch.proofs().stream().filter(proof -> BY_RECORDS.contains(proof.kind()) && proof.timestamp() >= 0);
    }

    /** Whether a node wrote this checkpoint right after its last record, or may have. */
    static boolean hasPromptCheckpoint(CaptureHistory cluster, long endOffset) {
        return cluster.copies().stream().flatMap(copy -> copy.checkpoints().stream())
            .filter(checkpoint -> checkpoint.id().endOffset() == endOffset).anyMatch(checkpoint ->
                written(checkpoint).orElse(0L) <= checkpoint.timestamp() + Bounds.SLOWEST_FETCH_MS);
    }
}
