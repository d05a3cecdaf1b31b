package kraftaudit.replay.quorum.changes;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.Status;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.proof.Proof;
import kraftaudit.replay.proof.ProofKind;

/**
 * A copied record that sets the voters or kraft.version, with its proofs, for the reports that list such records. That includes
 * the first voters and a repeated set. The model of a voter change, from any source, is {@link QuorumChange}.
 *
 * @param change    the old and the new value
 * @param appended  the record, or a checkpoint if no copy holds the record, which is then at or below that offset
 * @param leader    leader of the epoch in which it was written; empty if nothing names it
 * @param status    whether the record was committed
 * @param proofs    proofs of the status, in the order of the log; for a lost record, those of the branch that excludes it; empty
 *                  for UNPROVEN
 * @param overlaps  offsets of earlier changes that were not proven when this one was appended, so that both may have been pending
 *                  at once; only the latest are kept, and changes in one batch count as one
 * @param holders   names of the copies that hold the record
 * @param logEnd    exclusive end of the branch
 */
public record Transition(Change change, Cause appended, OptionalInt leader, Status status, List<Proof> proofs,
    List<Long> overlaps, List<String> holders, long logEnd) {
    /** The old and the new value. */
    public sealed interface Change {
    }

    /**
     * @param before     empty if it is unknown, or if there was no recorded set
     * @param fixed      node ids of the static quorum that the record turned into a dynamic one; empty otherwise
     * @param knownFirst whether the value before is known: if so, an empty {@code before} means that this is the first recorded
     *                   set
     * @param formatted  whether {@code before} is what the first leader was formatted with, its zero checkpoint
     */
    public record Voters(Optional<VoterSet> before, List<Integer> fixed, boolean knownFirst, boolean formatted, VoterSet after)
        implements Change {
        /** The difference between two recorded sets; empty if there is no earlier one. */
        public Optional<VoterDifference> difference() {
            return before.map(set -> VoterDifference.between(set, after));
        }
    }

    /**
     * @param before    empty if unknown
     * @param formatted whether {@code before} is what the first leader was formatted with
     */
    public record KRaftVersion(OptionalInt before, boolean formatted, int after) implements Change {
    }

    /** Log offset of the record. */
    public long offset() {
        return appended.offset();
    }

    /** False for a checkpoint that is only the first to show a value. */
    public boolean isKnownChange() {
        return appended.kind() == Cause.Kind.RECORD || switch (change) {
            case Voters voters -> voters.before().isPresent();
            case KRaftVersion level -> level.before().isPresent();
        };
    }

    /** The node ids that it adds to the voters; empty unless it adds some and removes none. */
    public List<Integer> onlyAdded() {
        return ids(VoterDifference::removed).isEmpty() ? ids(VoterDifference::added) : List.of();
    }

    /** The node ids that it removes from the voters; empty unless it removes some and adds none. */
    public List<Integer> onlyRemoved() {
        return ids(VoterDifference::added).isEmpty() ? ids(VoterDifference::removed) : List.of();
    }

    private List<Integer> ids(Function<VoterDifference, List<Voter>> which) {
        Optional<VoterDifference> difference = change instanceof Voters voters ? voters.difference() : Optional.empty();
        return difference.map(which).orElse(List.of()).stream().map(Voter::id).toList();
    }

    /** The first proof in the log, of a proven record. */
    public Optional<Proof> firstProof() {
        return status == Status.PROVEN ? proofs.stream().findFirst() : Optional.empty();
    }

    /** The offset of the first proof, where the change is no longer pending; empty if nothing proves it. */
    public OptionalLong pendingTo() {
        return firstProof().map(proof -> OptionalLong.of(Math.max(shownAt(proof, logEnd), offset())))
            .orElse(OptionalLong.empty());
    }

    /** Where in the log a proof is. Proofs that compare whole copies count only at the end of the log. */
    public static long shownAt(Proof proof, long logEnd) {
        return proof.kind() == ProofKind.MAJORITY || proof.kind() == ProofKind.WHOLE_QUORUM ? logEnd : proof.shownAt();
    }

    /**
     * Milliseconds between the record and its first proof by the writers' clocks; empty if a time is missing or they run
     * backwards.
     */
    public OptionalLong pendingMs() {
        long from = appended.timestamp();
        long to = firstProof().map(Proof::timestamp).orElse(-1L);
        return from >= 0 && to >= from ? OptionalLong.of(to - from) : OptionalLong.empty();
    }
}
