package kraftaudit.audit.watermarks;

import java.util.Optional;
import kraftaudit.replay.VoterSource;

/**
 * The committed voters at a time. Kafka does not store when its high watermark moved, so only bounds are known.
 *
 * @param atLeast  the high watermark that the records of that time prove; 0 if they prove none
 * @param atMost   where the copied log ended then
 * @param earliest the answer at {@code atLeast}; empty at 0
 * @param latest   the answer at {@code atMost}
 */
public record AnswerThen(long atLeast, long atMost, Optional<VoterAnswer> earliest, VoterAnswer latest) {
    /** Whether the latest voters come from a record that may not have been committed yet. */
    public boolean isOpen() {
        return latest.ids().isPresent() && latest.span().source() != VoterSource.STATIC && latest.span().from() > atLeast;
    }
}
