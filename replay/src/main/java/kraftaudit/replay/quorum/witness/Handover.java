package kraftaudit.replay.quorum.witness;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kraftaudit.reader.batch.Run;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.LogPieces;
import kraftaudit.replay.account.nodes.Interval;

/**
 * The place in the log where one epoch ends and the next one begins, or a gap between the copies, which can hide such a place.
 * Times are in milliseconds since 1970.
 *
 * @param oldEnd     the end of the records before it. It is below the offset only at a gap
 * @param offset     of the first record of the new epoch, or after the gap
 * @param lastRecord when the old leader wrote its last record that the log has kept
 * @param began      when the new leader wrote its first record
 * @param election   that record; empty if a tool began the epoch
 */
public record Handover(long oldEnd, long offset, int oldEpoch, int newEpoch, long lastRecord, long began,
    Optional<Event.LeaderChange> election) {

    /** The clocks of two nodes may differ by this much. It is too short to stop, restore and start a quorum. */
    static final long CLOCKS_DIFFER_MS = 5_000;

    /** Those that the copies show from both sides, and the gaps within one epoch. The oldest comes first. */
    static List<Handover> all(CaptureHistory cluster, Branch main) {
        Map<Long, Event.LeaderChange> elections = new HashMap<>();
        main.state().elections().forEach(election -> elections.put(election.at().offset(), election));
        List<Run> log = LogPieces.of(cluster, main).stream().map(LogPieces.Piece::run).toList();
        List<Handover> all = new ArrayList<>();
        for (int i = 1; i < log.size(); i++) {
            Run before = log.get(i - 1);
            Run after = log.get(i);
            boolean isSameEpoch = after.epoch() == before.epoch();
            if (isSameEpoch ? after.baseOffset() > before.endOffset() : after.baseOffset() == before.endOffset()) {
                all.add(new Handover(before.endOffset(), after.baseOffset(), before.epoch(), after.epoch(),
                    before.lastTimestamp(), after.firstBatch().timestamp(),
                    Optional.ofNullable(elections.get(after.baseOffset()))));
            }
        }
        return all;
    }

    public boolean isGap() {
        return oldEnd < offset;
    }

    /** The time without a record. The two leaders have different clocks, so the later record can have the earlier time. */
    public Interval pause() {
        return Interval.at(lastRecord).with(Interval.at(began));
    }

    /** Whether both records have a time, and there was less than this between them. */
    boolean isShorterThan(long millis) {
        return pause().hasEnd() && pause().last() - pause().first() < millis;
    }
}
