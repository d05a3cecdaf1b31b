package kraftaudit.replay.proof;

import java.util.List;
import java.util.OptionalInt;

/**
 * A reason why the log of a branch is committed up to an offset.
 *
 * @param kind        kind of proof
 * @param endOffset   everything below it is covered; at least 1
 * @param epoch       epoch of the record at {@code endOffset - 1}, which identifies the branch; empty if the proof is only
 *                    for the copy's own branch
 * @param shownAt     log offset of the evidence; its distance to the proven record says how long the record was open. For
 *                    copies as a whole, their end offset
 * @param timestamp   time of the evidence in milliseconds since 1970, -1 for none
 * @param evidence    where the proof comes from
 * @param assumptions what it assumes
 */
public record Proof(ProofKind kind, long endOffset, OptionalInt epoch, long shownAt, long timestamp, List<Evidence> evidence,
                    List<Assumption> assumptions) {
    public Proof {
        evidence = List.copyOf(evidence);
        assumptions = List.copyOf(assumptions);
        if (endOffset < 1) {
            throw new IllegalArgumentException("proof of nothing: end offset " + endOffset);
        }
    }

    /** Whether none of its assumptions can be broken by Kafka itself without a trace in the files. */
    public boolean isFirm() {
        for (Assumption assumption : assumptions) {
            if (assumption.canBreakUnseen()) {
                return false;
            }
        }
        return true;
    }

    /** Without the kind, whose hash differs from run to run. */
    @Override
    public int hashCode() {
        return 31 * Long.hashCode(endOffset) + Long.hashCode(shownAt);
    }
}
