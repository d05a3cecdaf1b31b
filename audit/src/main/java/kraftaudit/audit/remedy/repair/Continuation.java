package kraftaudit.audit.remedy.repair;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongPredicate;

/**
 * Whether the best metadata log can continue that of one voter.
 *
 * @param offset up to which the two logs are the same
 */
record Continuation(long offset, Optional<Refusal> refusal) {
    /** Why a voter cannot get the repair. */
    enum Refusal {
        /** Its log is empty, or cannot be read to its end. */
        DAMAGED,
        /** Its log ends after the best one, so the repair would take records away that may be committed. */
        ENDS_LATER,
        /** Kafka would start from a checkpoint that lies beyond the common part. */
        CHECKPOINT_BEYOND,
        /** The two logs share no record, so nothing shows that they fit together. */
        NO_OVERLAP,
        /** The common part ends within a batch of either log. */
        WITHIN_BATCH
    }

    /**
     * What the decision needs of one log.
     *
     * @param checkpointEnd that of the newest checkpoint from which Kafka can start, or 0
     * @param endsBatchAt   whether one of its batches ends at an offset
     */
    record Log(boolean readable, long start, long end, int lastEpoch, long checkpointEnd, LongPredicate endsBatchAt) {
        boolean endsAfter(Log other) {
            return lastEpoch == other.lastEpoch ? end > other.end : lastEpoch > other.lastEpoch;
        }
    }

    /**
     * @param divergence the first offset at which the logs have different records
     * @param overtaken  whether the voter's log ends with a repair that the quorum went on without, whose epoch means nothing
     */
    static Continuation of(Log voter, Log best, OptionalLong divergence, boolean overtaken) {
        long common = Math.min(Math.min(voter.end(), best.end()), divergence.orElse(Long.MAX_VALUE));
        return new Continuation(common, refusal(voter, best, common, overtaken));
    }

    private static Optional<Refusal> refusal(Log voter, Log best, long common, boolean overtaken) {
        if (!voter.readable()) {
            return Optional.of(Refusal.DAMAGED);
        } else if (voter.endsAfter(best) && !overtaken) {
            return Optional.of(Refusal.ENDS_LATER);
        } else if (voter.checkpointEnd() > common) {
            return Optional.of(Refusal.CHECKPOINT_BEYOND);
        } else if (common <= Math.max(voter.start(), best.start())) {
            return Optional.of(Refusal.NO_OVERLAP);
        } else if (!voter.endsBatchAt().test(common) || !best.endsBatchAt().test(common)) {
            return Optional.of(Refusal.WITHIN_BATCH);
        }
        return Optional.empty();
    }
}
