package kraftaudit.audit.timing;

import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.replay.Branch;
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

    public static Stream<Proof> of(Branch branch) {
        return branch.proofs().stream().filter(proof -> BY_RECORDS.contains(proof.kind()) && proof.timestamp() >= 0);
    }

    /** A record that was lost later still proves what had been committed before its branch left the main one. */
    public static Stream<Proof> beforeFork(Branch other) {
        return of(other).filter(proof -> proof.isFirm() && proof.endOffset() <= other.forkOffset().orElse(0));
    }
}
