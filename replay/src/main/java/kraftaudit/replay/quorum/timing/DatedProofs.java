package kraftaudit.replay.quorum.timing;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.Proof;
import kraftaudit.replay.ProofKind;

/**
 * The proofs that also say by when something was committed. Only a record that a leader wrote does that. A checkpoint or a
 * majority of copies proves a commit without a time.
 */
public final class DatedProofs {
    private static final Set<ProofKind> BY_RECORDS = Set.of(ProofKind.EPOCH_DATA, ProofKind.LATER_CHANGE, ProofKind.BROKER_EVENT);

    private DatedProofs() {
    }

    /** In the order of the log. A record that was lost later still proves what had been committed before its fork. */
    public static List<Commit> bounds(CaptureHistory cluster, Branch branch) {
        Stream<Proof> ofOthers = cluster.branches().stream().filter(other -> branch.isMain() && !other.isMain())
            .flatMap(other -> of(other).filter(proof -> proof.isFirm() && proof.endOffset() <= other.forkOffset().orElse(0)));
        return Stream.concat(of(branch), ofOthers).sorted(Comparator.comparingLong(Proof::shownAt))
            .<Commit>map(Commit.ByRecord::new).toList();
    }

    private static Stream<Proof> of(Branch branch) {
        return branch.proofs().stream().filter(proof -> BY_RECORDS.contains(proof.kind()) && proof.timestamp() >= 0);
    }
}
