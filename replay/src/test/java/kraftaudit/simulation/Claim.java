package kraftaudit.simulation;

import java.util.List;
import kraftaudit.replay.Branch;
import kraftaudit.replay.proof.Assumption;
import kraftaudit.replay.proof.Proof;

/**
 * The claim that a record, and with it everything below it in its log, is committed.
 *
 * @param kind        the rule that makes the claim
 * @param durable     true for "can no longer be lost", false for "a leader's high watermark had passed it"
 * @param assumptions the assumptions that it names
 */
record Claim(String kind, boolean durable, long offset, int epoch, List<Assumption> assumptions) {
    Claim {
        assumptions = List.copyOf(assumptions);
    }

    /** A claim without assumptions. */
    Claim(String kind, boolean durable, long offset, int epoch) {
        this(kind, durable, offset, epoch, List.of());
    }

    /** What a proof of the product says about the last record that it covers. */
    static Claim of(Branch branch, Proof proof) {
        long offset = proof.endOffset() - 1;
        return new Claim(proof.kind().name(), !proof.kind().exposed(), offset,
            branch.held().epochAt(offset).orElse(proof.epoch().orElse(-1)), proof.assumptions());
    }
}
