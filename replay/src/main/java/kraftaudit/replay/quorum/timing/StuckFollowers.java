package kraftaudit.replay.quorum.timing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.quorum.watermark.Estimate;
import kraftaudit.replay.textlog.NodeLog.RaftLine;

/**
 * Finds the hints that a follower kept fetching without getting further. Such a follower keeps its leader from resigning, and
 * explains why that leader commits late or not at all.
 */
public final class StuckFollowers {
    private final Map<Integer, List<Hint>> byEpoch = new HashMap<>();

    /** @param first when the follower was first seen to be stuck, on its own clock */
    record Hint(int node, Sign sign, long first, long last) {
        /** A follower that is still stuck complains again after the next fetch timeout. */
        boolean lastsUntil(long time, long timeout) {
            return last + Estimate.FETCH_TIMEOUTS_OF_LAG * timeout >= time;
        }
    }

    /** What kept a follower from getting further. */
    public enum Sign {
        /** From Kafka 4.0 on, a follower whose fetches time out asks for votes, and then returns to its leader. */
        TIMED_OUT,
        FAILED_TO_APPEND
    }

    StuckFollowers() {
    }

    /** @param lines those of one node, in their order */
    void read(int node, List<RaftLine> lines) {
        int epoch = -1;
        RaftLine left = null;
        RaftLine failed = null;
        for (RaftLine line : lines.stream().filter(one -> one.time().utc().isPresent()).toList()) {
            switch (line.message()) {
                case RaftMessage.Left own when !own.led() -> left = line;
                case RaftMessage.Entered entered -> {
                    if (left != null && ((RaftMessage.Left) left.message()).epoch() == entered.epoch()) {
                        add(entered.epoch(), new Hint(node, Sign.TIMED_OUT, left.time().millis(), line.time().millis()));
                    }
                    epoch = entered.epoch();
                    left = null;
                }
                case RaftMessage.FailedAppend _ -> {
                    // Only the first and the last of its repetitions are kept.
                    failed = failed == null ? line : failed;
                    add(epoch, new Hint(node, Sign.FAILED_TO_APPEND, failed.time().millis(), line.time().millis()));
                }
                case RaftMessage.Break kind when kind == RaftMessage.Break.START -> {
                    left = null;
                    failed = null;
                }
                case RaftMessage.OfLog _, RaftMessage.OfRole _, RaftMessage.OfWatermark _, RaftMessage.OfFollowers _,
                    RaftMessage.OfController _, RaftMessage.Configured _, RaftMessage.LastLine _, RaftMessage.Break _ -> { }
            }
        }
    }

    void add(int epoch, Hint hint) {
        byEpoch.computeIfAbsent(epoch, first -> new ArrayList<>()).add(hint);
    }

    List<Hint> of(int epoch) {
        return byEpoch.getOrDefault(epoch, List.of());
    }
}
