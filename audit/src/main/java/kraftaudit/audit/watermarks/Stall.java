package kraftaudit.audit.watermarks;

import java.util.List;
import java.util.Optional;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.VoterSet;

/**
 * A voter change that its leader wrote, but could not commit. Kafka counts majorities among the new voters as soon as the record
 * is written, so the high watermark stops until enough of them have it. Until then, the committed voters are the old ones.
 *
 * @param record        the voters record
 * @param highWatermark the highest that the high watermark can have been during the stall; at most the offset of the record
 * @param waitsFor      ids of the new voters that lacked the record; empty if the evidence does not name them
 * @param isFinal       whether the record can no longer be lost
 * @param tookMajority  whether a majority of the old voters had the record, so that the quorum would have worked without it
 * @param line          the line of its leader's text log that shows the stall; empty if it is ongoing, which stopped copies show
 * @param nextElection  the first record of the next leader, who can commit the change; empty if no copy has one, or if the stall
 *                      is ongoing
 */
public record Stall(Cause record, VoterSet before, VoterSet after, long highWatermark, List<Integer> waitsFor, boolean isFinal,
    boolean tookMajority, Optional<String> line, Optional<RecordAt> nextElection) {
    public Stall {
        waitsFor = List.copyOf(waitsFor);
    }

    /** Whether the copies show that the change is still not committed. Otherwise the stall is only known from a text log. */
    public boolean isOngoing() {
        return line.isEmpty();
    }

    /** Whether the change was stalled while the log had this exclusive end. */
    public boolean covers(long logEnd) {
        return logEnd > record.offset() && nextElection.stream().allMatch(election -> logEnd <= election.offset());
    }

    /** Whether this is about the voters record with an offset and an epoch. */
    public boolean isOf(long offset, int epoch) {
        return record.offset() == offset && record.epoch() == epoch;
    }
}
