package kraftaudit.audit.watermarks;

import java.util.List;
import java.util.Optional;
import kraftaudit.replay.Assumption;
import kraftaudit.replay.Proof;

/**
 * The committed voters at a time. Kafka does not store when its high watermark moved, so only bounds are known.
 *
 * @param atLeast  the high watermark that the records of that time prove; 0 if they prove none
 * @param atMost   where the copied log ended then
 * @param earliest the answer at {@code atLeast}; empty at 0
 * @param latest   the answer at the {@link #highWatermark}
 * @param onTrack  whether this log is proven to have been the quorum's then. A leader that is cut off goes on writing, while
 *                 another one can change the voters
 * @param pending  the answer in the log of the leader of that time, if it had written other voters that this branch lacks, or
 *                 that had stalled
 * @param stall    the change that had stalled then
 */
public record AnswerThen(long atLeast, long atMost, Optional<VoterAnswer> earliest, VoterAnswer latest, boolean onTrack,
    Optional<VoterAnswer> pending, Optional<Stall> stall) {
    /** The highest that the high watermark can have been. Unlike {@code atMost}, this can rest on a text log. */
    public long highWatermark() {
        return stall.map(Stall::highWatermark).orElse(atMost);
    }

    public Standing standing() {
        return latest.standing() == Standing.COMMITTED && (isOpen() || !onTrack) ? Standing.UNDECIDED : latest.standing();
    }

    /** What Kafka can have broken without a trace, if only such a proof shows that the voters were committed by then. */
    public List<Assumption> assumptions() {
        List<Proof> proofs = latest.branch().proofs().stream().filter(proof -> proof.kind().exposed() && proof.shownAt() < atMost
            && proof.endOffset() >= latest.span().from() && proof.endOffset() <= atLeast).toList();
        return proofs.stream().anyMatch(Proof::isFirm) ? List.of() : proofs.stream().limit(1)
            .flatMap(proof -> proof.assumptions().stream()).filter(Assumption::canBreakUnseen).toList();
    }

    /** The voters of a change that was in progress. */
    public Optional<List<Integer>> appended() {
        return pending.flatMap(VoterAnswer::ids);
    }

    /** Whether a change had been written that is not known to have been committed by then. */
    public boolean isChanging() {
        return isOpen() || stall.isPresent();
    }

    /** Whether the latest voters come from a record that may not have been committed yet. */
    public boolean isOpen() {
        return latest.ids().isPresent() && !latest.assumed() && latest.span().from() > atLeast;
    }
}
