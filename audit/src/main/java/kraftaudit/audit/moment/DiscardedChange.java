package kraftaudit.audit.moment;

import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.replay.copy.Cause;

/**
 * A voter change that the quorum went on without. The metadata log may have no trace of it, or leave it undecided.
 *
 * @param epoch   empty if that is unknown, like {@code written}
 * @param voters  ids of the voters that it asked for
 */
public record DiscardedChange(long offset, OptionalInt epoch, OptionalLong written, List<Integer> voters) {
    public DiscardedChange {
        voters = List.copyOf(voters);
    }

    /** A record that the copies have, so that its voters need not be repeated here. */
    public static DiscardedChange of(Cause record) {
        return new DiscardedChange(record.offset(), OptionalInt.of(record.epoch()), OptionalLong.empty(), List.of());
    }
}
