package kraftaudit.audit.answers;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.watermarks.Elected;
import kraftaudit.audit.watermarks.Leaders;
import kraftaudit.reader.event.Place;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CopyHistory;

/**
 * The leader of an epoch, and what names it.
 *
 * @param id        node id
 * @param epoch     the epoch
 * @param offset    of its LeaderChange record; empty if only a quorum-state names it, which shows that it was elected, but not
 *                  that it wrote anything
 * @param timestamp of that record, milliseconds since 1970; -1 is none
 * @param copy      name of the copy that shows it
 * @param place     the record, or the quorum-state
 */
public record Leader(int id, int epoch, OptionalLong offset, long timestamp, String copy, Place place) {
    /** The leader of an epoch: by the LeaderChange record of a branch, or by any copy's quorum-state. */
    public static Optional<Leader> of(CaptureHistory history, Branch branch, int epoch) {
        return Optional.ofNullable(all(history, branch).get(epoch));
    }

    /** The known leader of each epoch. A LeaderChange record takes precedence over a quorum-state. */
    public static Map<Integer, Leader> all(CaptureHistory history, Branch branch) {
        Map<Integer, Leader> leaders = new HashMap<>();
        Leaders.all(history, branch).forEach((epoch, leader) -> leaders.put(epoch, from(leader)));
        return leaders;
    }

    /** The first leader of a later epoch that wrote to a branch. */
    public static Optional<Leader> after(CaptureHistory history, Branch branch, int epoch) {
        return all(history, branch).values().stream().filter(leader -> leader.epoch() > epoch && leader.offset().isPresent())
            .min(Comparator.comparingInt(Leader::epoch));
    }

    /** The leader that a copy's quorum-state names. */
    public static Optional<Leader> named(CopyHistory copy) {
        return Leaders.named(copy).map(Leader::from);
    }

    static Leader from(Elected leader) {
        return new Leader(leader.id(), leader.epoch(), leader.offset(), leader.timestamp(), leader.copy(), leader.place());
    }
}
