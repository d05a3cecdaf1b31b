package kraftaudit.replay.quorum.watermark;

import java.util.List;
import java.util.Optional;
import kraftaudit.reader.event.RecordAt;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.VoterSet;

/**
 * A voter change that its leader wrote, but could not commit. Kafka counts majorities among the new voters as soon as the record
 * is written, so the high watermark stops until enough of them have acknowledged it. Until then, the committed voters are the old
 * ones.
 *
 * @param record        the voters record
 * @param highWatermark the highest that the high watermark can have been during the stall; at most the offset of the record
 * @param waitsFor      ids of the new voters that had not acknowledged the record; empty if the evidence does not name them
 * @param isFinal       whether the record can no longer be lost
 * @param line          the line of a text log that shows the stall; empty if only stopped copies do
 * @param until         the stall lasted at least until then, in milliseconds since 1970
 * @param isOngoing     whether the copies show that the change is still not committed
 * @param nextElection  the first record of the next leader, if the stall outlasted its own leader and is not ongoing
 */
public record Stall(Cause record, VoterSet before, VoterSet after, long highWatermark, List<Integer> waitsFor, boolean isFinal,
    Sign sign, Optional<String> line, long until, boolean isOngoing, Optional<RecordAt> nextElection) {

    /** What shows it. */
    public enum Sign {
        /** So many new voters were stopped without the record that the others are no majority. */
        STOPPED_VOTERS,
        /** Its leader stepped down with a high watermark that does not include the record. */
        STEPPED_DOWN,
        /** Its leader logged such a high watermark, and went on leading. */
        LEADER_WAITED,
        /** So many new voters lack the record, and cannot be reached by its leader, that the others are no majority. */
        UNREACHABLE_VOTERS,
        /** The voters that completed the majority logged the record late. */
        LATE_VOTERS,
        /** So many voters were stopped, or fetched without getting further, that the others are no majority. */
        STUCK_VOTERS
    }

    public Stall {
        waitsFor = List.copyOf(waitsFor);
        if (highWatermark > record.offset()) {
            throw new IllegalArgumentException("high watermark " + highWatermark + " includes offset " + record.offset());
        }
    }

    /** Whether this is about the voters record with an offset and an epoch. */
    public boolean isOf(long offset, int epoch) {
        return record.offset() == offset && record.epoch() == epoch;
    }

    /** Whether its leader logged {@link #highWatermark}, so that this is the exact value. */
    public boolean isExact() {
        return sign == Sign.STEPPED_DOWN || sign == Sign.LEADER_WAITED;
    }

    /** Whether its leader was still leading, and waiting, at the end of the log. */
    public boolean leaderStillWaits() {
        return isOngoing && (sign == Sign.LEADER_WAITED || sign == Sign.UNREACHABLE_VOTERS);
    }

    /** The same stall, if it is also known to have lasted until a time. */
    public Stall lastingUntil(long time) {
        return new Stall(record, before, after, highWatermark, waitsFor, isFinal, sign, line, Math.max(until, time), isOngoing,
            nextElection);
    }

    /** For how many milliseconds it lasted at least. */
    public long lasted() {
        return Math.max(0, until - record.timestamp());
    }

    /** Whether the old voters had a majority without the awaited ones, and so would have worked without the change. */
    public boolean tookMajority() {
        return !waitsFor.isEmpty() && before.ids().stream().filter(id -> !waitsFor.contains(id)).count() >= before.majority();
    }
}
