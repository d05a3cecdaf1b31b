package kraftaudit.replay.quorum.timing;

import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import kraftaudit.replay.copy.Cause;
import kraftaudit.replay.copy.VoterSet;

/**
 * The record of a voter change.
 *
 * @param epoch  of the leader that wrote it; empty if that is unknown
 * @param time   when it was written; empty if that is unknown
 * @param voters ids of the new voters, ascending
 */
public record WrittenChange(long offset, OptionalInt epoch, OptionalLong time, List<Integer> voters) {
    public WrittenChange {
        voters = List.copyOf(voters);
    }

    /** The change that a voters record makes. */
    public static WrittenChange of(Cause record, VoterSet voters) {
        return new WrittenChange(record.offset(), OptionalInt.of(record.epoch()), OptionalLong.of(record.timestamp()),
            List.copyOf(voters.ids()));
    }

    int majority() {
        return voters.size() / 2 + 1;
    }
}
