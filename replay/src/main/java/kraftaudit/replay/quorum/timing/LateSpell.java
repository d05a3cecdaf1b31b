package kraftaudit.replay.quorum.timing;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kraftaudit.replay.quorum.watermark.Waits.Wait;

/**
 * A time in which a leader kept writing, but committed late or not at all. It needs no voter change.
 *
 * @param offset    of the first record that waited
 * @param time      from that write until the last wait ended, or until the end of the log
 * @param longest   the longest wait of one write, in milliseconds
 * @param voters    node ids
 * @param stuck     the followers that are seen to have fetched without getting further
 * @param stopped   the followers that are stopped, if it is ongoing
 * @param hadBurst  whether the leader had written more than a fetch can bring
 */
public record LateSpell(int epoch, int leader, long offset, Wait time, long longest, boolean isOngoing, List<Integer> voters,
                        Map<Integer, StuckFollowers.Sign> stuck, List<Integer> stopped, boolean hadBurst) {
    public LateSpell {
        voters = List.copyOf(voters);
        stuck = Collections.unmodifiableMap(new TreeMap<>(stuck));
        stopped = List.copyOf(stopped);
    }

    /** The voters whose acknowledgements the leader waited for. */
    public List<Integer> followers() {
        return voters.stream().filter(id -> id != leader).toList();
    }

    /** How many of them it needed. */
    public int needed() {
        return voters.size() / 2 + (voters.contains(leader) ? 0 : 1);
    }
}
