package kraftaudit.audit.facts.replicas;

import java.util.List;
import java.util.OptionalLong;
import kraftaudit.reader.identity.LeaderEpochs;

/** Finds where a follower truncates, from the leader epochs of both logs, as Kafka's replication does. */
final class Fork {
    private Fork() {
    }

    /** The follower's end if nothing is cut; empty if the leader's epochs do not go beyond the follower's. */
    static OptionalLong of(List<LeaderEpochs.Start> follower, long followerEnd, List<LeaderEpochs.Start> leader) {
        OptionalLong fork = OptionalLong.empty();
        long end = followerEnd;
        for (int i = follower.size() - 1; i >= 0; i--) {
            if (follower.get(i).startOffset() >= end) {
                continue;
            }
            int epoch = follower.get(i).epoch();
            int next = firstAbove(leader, epoch);
            if (next == leader.size()) {
                break;
            }
            int common = next == 0 ? epoch : leader.get(next - 1).epoch();
            end = Math.min(end, leader.get(next).startOffset());
            if (common == epoch) {
                return OptionalLong.of(end);
            }
            end = Math.min(end, follower.get(firstAbove(follower, common)).startOffset());
            fork = OptionalLong.of(end);
        }
        return fork;
    }

    /** For a follower of which only the last batch is known. The logs may have diverged earlier. */
    static OptionalLong atLatest(int lastEpoch, List<LeaderEpochs.Start> leader) {
        int next = firstAbove(leader, lastEpoch);
        return lastEpoch < 0 || next == leader.size() ? OptionalLong.empty() : OptionalLong.of(leader.get(next).startOffset());
    }

    private static int firstAbove(List<LeaderEpochs.Start> starts, int epoch) {
        int index = 0;
        while (index < starts.size() && starts.get(index).epoch() <= epoch) {
            index++;
        }
        return index;
    }
}
