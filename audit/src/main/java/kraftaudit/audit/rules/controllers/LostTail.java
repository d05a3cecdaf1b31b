package kraftaudit.audit.rules.controllers;

import java.util.List;
import java.util.OptionalInt;

/**
 * The last records of a leader, which the next leader did not have. Times are in milliseconds since 1970.
 *
 * @param offset    the offset of the first lost record, where the next leader's epoch begins
 * @param lastKept  when the record before it was written
 * @param firstLost when the first lost record that the files show was written; negative if they show no time
 * @param elected   when the next leader was elected
 * @param missedBy  the voters that are shown to have had none of these records
 * @param fetchedBy the other controllers that are shown to have fetched some of them
 * @param isLong    whether the leader went on writing for longer than a healthy follower lags
 */
public record LostTail(int epoch, OptionalInt leader, long offset, long lastKept, long firstLost, long elected,
                       List<Integer> missedBy, List<Integer> fetchedBy, boolean isLong) implements MissedFetches {
    public LostTail {
        missedBy = List.copyOf(missedBy);
        fetchedBy = List.copyOf(fetchedBy);
    }

    @Override
    public long lastHeard() {
        return lastKept;
    }

    @Override
    public long firstMissed() {
        return Math.max(lastKept, firstLost);
    }
}
