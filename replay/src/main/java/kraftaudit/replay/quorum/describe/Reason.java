package kraftaudit.replay.quorum.describe;

import java.util.Optional;
import kraftaudit.replay.VoterSpan;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.lineage.Break;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.watermark.Outside;

/** Why a {@link Description} lists no committed voters, or where its current voters are known from. */
public sealed interface Reason {
    enum Plain implements Reason {
        /** No record and no quorum-state names a leader. */
        NO_LEADER_NAMED,
        /** The log shows no working leader at the time that was asked for. */
        NO_WORKING_LEADER,
        /** Only the first batch of the leader had been written. */
        JUST_ELECTED,
        /** A change was written so near the time that the difference of the clocks matters. */
        CLOCKS_DIFFER,
        /** The current voters are those of a change that was truncated later. */
        LOST_LATER
    }

    /** The cluster went on with another log. */
    record Replaced(Break by) implements Reason {
    }

    /** A break leaves open which log the cluster uses. */
    record LogInDoubt(QuorumAnswer present) implements Reason {
    }

    /** No copy has the records of the time that was asked for. */
    record NotExamined(Outside where) implements Reason {
    }

    /** Nothing proves that the high watermark passed the first record of the latest leader. */
    record EpochNotExposed(int epoch, long firstOffset, boolean isFinal) implements Reason {
    }

    /** The branch has no record of the latest leader. */
    record EpochWithoutRecord(int epoch) implements Reason {
    }

    record BeyondCopies(long highWatermark) implements Reason {
    }

    /** The span says where its voters come from, or why they are unknown. It is empty if the branch has none there. */
    record OfSpan(Optional<VoterSpan> span) implements Reason {
    }

    /** A record or a checkpoint names the voters. */
    record Written(Cause cause) implements Reason {
    }

    record NoVotersRecord(long upTo) implements Reason {
    }
}
