package kraftaudit.replay.lineage;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kraftaudit.replay.copy.traces.RaftMessage;
import kraftaudit.replay.textlog.NodeLog;

/**
 * A high watermark that a node logged.
 *
 * @param epoch  the records below it were committed in this epoch, or in an earlier one
 * @param time   when the quorum was in that epoch
 * @param voters those that the node logged for the epoch; empty if it logged none
 */
record LoggedCommit(long highWatermark, int epoch, long time, List<Integer> voters, NodeLog.RaftLine line) {
    /** Leaves out the lines that may be forged, and those whose time zone is unknown. */
    static List<LoggedCommit> in(NodeLog log) {
        List<LoggedCommit> all = new ArrayList<>();
        Map<Integer, Long> entered = new HashMap<>();
        Map<Integer, List<Integer>> voters = new HashMap<>();
        long lastLeft = -1;
        for (NodeLog.RaftLine line : log.raftLines()) {
            if (line.mayBeForged() || line.time().utc().isEmpty()) {
                continue;
            }
            long time = line.time().millis();
            switch (line.message()) {
                case RaftMessage.Committed commit -> all.add(new LoggedCommit(commit.endOffset(), commit.epoch(), time,
                    voters.getOrDefault(commit.epoch(), List.of()), line));
                case RaftMessage.Entered now -> entered.put(now.epoch(), time);
                case RaftMessage.Led led -> voters.put(led.epoch(), led.voters());
                case RaftMessage.Followed followed -> voters.put(followed.epoch(), followed.voters());
                case RaftMessage.Left left -> {
                    // A follower can stay in an epoch until it hears of the next leader, and then keeps its high watermark.
                    long since = left.led() ? time : entered.getOrDefault(left.epoch(), time);
                    if (left.highWatermark() != lastLeft) {
                        all.add(new LoggedCommit(left.highWatermark(), left.epoch(), since,
                            voters.getOrDefault(left.epoch(), List.of()), line));
                    }
                    lastLeft = left.highWatermark();
                }
                case RaftMessage.OfLog _, RaftMessage.Initialized _, RaftMessage.Wrote _, RaftMessage.Waits _,
                    RaftMessage.OfFollowers _, RaftMessage.OfController _, RaftMessage.Configured _, RaftMessage.LastLine _,
                    RaftMessage.Break _ -> { }
            }
        }
        return all;
    }
}
