package kraftaudit.replay;

import java.util.List;
import java.util.stream.Stream;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.proof.Proof;
import kraftaudit.replay.proof.ProofKind;

/** What the proofs and the copies show about the record or the checkpoint that has a set of voters. */
record VoterEvidence(CaptureHistory history, Branch branch, Cause cause) {
    Status status() {
        if (cause.kind() == Cause.Kind.RECORD) {
            return history.status(cause.offset(), cause.epoch());
        } else if (cause.kind() == Cause.Kind.ZERO_CHECKPOINT) {
            return Status.UNPROVEN;
        }
        return isAheadOfLog() || cause.offset() < branch.provenEnd() ? Status.PROVEN : Status.UNPROVEN;
    }

    /** The name of such a checkpoint proves what it says, whatever happens to the log below. */
    private boolean isAheadOfLog() {
        return cause.kind() == Cause.Kind.CHECKPOINT && cause.offset() >= branch.held().endOffset();
    }

    /** The kinds of proof that show the status. For a lost record, they are those of the branch that replaced it. */
    List<ProofKind> proofs() {
        Status status = status();
        if (status == Status.UNPROVEN) {
            return List.of();
        } else if (status == Status.PROVEN && !branch.proofsOf(cause.offset()).isEmpty()) {
            return branch.proofsOf(cause.offset()).stream().map(Proof::kind).toList();
        } else if (isAheadOfLog()) {
            return List.of(ProofKind.CHECKPOINT);
        }
        return history.branches().stream().filter(other -> other != branch)
            .flatMap(other -> status == Status.LOST ? excluding(other) : covering(other))
            .map(Proof::kind).distinct().sorted().toList();
    }

    private Stream<Proof> excluding(Branch other) {
        if (!other.excludes(cause.offset(), cause.epoch())) {
            return Stream.empty();
        }
        return other.proofs().stream()
            .filter(proof -> proof.epoch().orElse(-1) > cause.epoch() || proof.endOffset() > cause.offset());
    }

    private Stream<Proof> covering(Branch other) {
        if (!other.held().has(cause.offset(), cause.epoch())) {
            return Stream.empty();
        }
        return other.proofs().stream().filter(proof -> proof.endOffset() > cause.offset());
    }

    /** The names of the copies that have it. */
    List<String> holders() {
        if (cause.kind() == Cause.Kind.ZERO_CHECKPOINT) {
            return List.of(cause.copy());
        }
        List<String> holders = history.copies().stream().filter(this::isHeldBy).map(copy -> copy.id().name()).toList();
        return holders.isEmpty() ? branch.copies() : holders;
    }

    private boolean isHeldBy(CopyHistory copy) {
        return copy.held().has(cause.offset(), cause.epoch()) || copy.checkpoints().stream()
            .anyMatch(file -> file.id().endOffset() - 1 == cause.offset() && file.id().epoch() == cause.epoch());
    }
}
