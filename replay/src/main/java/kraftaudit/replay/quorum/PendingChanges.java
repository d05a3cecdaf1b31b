package kraftaudit.replay.quorum;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import kraftaudit.replay.Branch;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.quorum.QuorumAnswer.Change;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.evidence.QuorumEvidence;
import kraftaudit.replay.quorum.timing.Stalls;
import kraftaudit.replay.quorum.watermark.Stall;
import kraftaudit.replay.quorum.watermark.VoterAnswer;
import kraftaudit.replay.quorum.watermark.Watermarks;

/**
 * Finds the voter change that a leader had written, but not committed.
 *
 * @param discarded the changes that are known to be lost. Text logs can show that where the proofs do not
 */
record PendingChanges(Watermarks watermarks, QuorumEvidence quorum, List<QuorumChange> discarded) {
    /**
     * The change that a leader had written at this high watermark. If a change at offset 46 stalled, the high watermark stayed at
     * 46 while the log ended at 47 or later. Once the stall is over, the higher high watermarks are ordinary ones.
     */
    Optional<Change> at(long highWatermark, VoterAnswer voters) {
        Optional<Stall> stall = Stalls.of(quorum).atHighWatermark(highWatermark).filter(any -> voters.branch().isMain());
        if (stall.isPresent()) {
            return stall.map(Change::of);
        }
        return appendedAt(highWatermark).flatMap(written -> between(written, voters));
    }

    /** The change that leads to some written voters, unless it keeps the same nodes. */
    Optional<Change> between(VoterAnswer written, VoterAnswer committed) {
        boolean isLost = isDiscarded(written.span()) || written.span().status().isEmpty() && written.below() == Status.LOST;
        boolean areOtherNodes = committed.ids().isPresent() && !committed.ids().equals(written.ids());
        return written.ids().filter(ids -> areOtherNodes)
            .map(ids -> isLost ? Change.lost(ids) : Change.pending(written.verdict(), ids));
    }

    private boolean isDiscarded(VoterSpan span) {
        return span.record().filter(record -> discarded.stream().anyMatch(change -> change.place() == record.offset()
            && change.epoch().equals(OptionalInt.of(record.epoch())))).isPresent();
    }

    /**
     * The voters that the leader had certainly written before the high watermark moved on. It moves on from 40 because record 40
     * is replicated, so that record's batch had been written. If a later leader replaced record 40, the first leader's own
     * records are on another branch.
     */
    private Optional<VoterAnswer> appendedAt(long highWatermark) {
        Optional<Branch> tail = watermarks.tail(highWatermark);
        if (tail.isPresent()) {
            return Watermarks.of(quorum, tail.get()).evenIfLost(tail.get().held().endBelow(highWatermark));
        }
        return watermarks.at(highWatermark)
            .flatMap(committed -> watermarks.evenIfLost(committed.lastAppended(highWatermark) + 1));
    }
}
