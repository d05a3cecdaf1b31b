package kraftaudit.replay.branch;

import java.util.List;
import java.util.Map;
import kraftaudit.reader.batch.Sorted;
import kraftaudit.reader.event.Event;
import kraftaudit.replay.copy.CopyHistory;
import kraftaudit.replay.copy.HeldOffsets;
import kraftaudit.replay.copy.LogEvents;
import kraftaudit.replay.copy.LogState;

/**
 * What the copies of one branch hold together, before anything is proven.
 *
 * @param held           the offsets that any copy holds
 * @param on             the copies whose whole log is on the branch, longest first
 * @param state          the state that their events produce, each from the first of these copies that holds it
 * @param contradictions exclusive ends of the offsets that do not belong to the records above them, in order
 * @param forks          by the name of a copy, where it leaves this branch, if both go on to use the same epoch
 * @param clusterIdKey   api key of the profile
 */
public record BranchRecords(HeldOffsets held, List<CopyHistory> on, LogState state, List<Long> contradictions,
    Map<String, Long> forks, int clusterIdKey) {
    public LogEvents events() {
        return state.events();
    }

    /**
     * Whether a node can have missed a voters record. For that, it must have held another leader's records at the same place
     * before. This is impossible if all voters records are from the very first epoch.
     */
    public boolean votersCanBeMissed() {
        return held.startOffset() > 0 || events().only(Event.Voters.class).anyMatch(voters -> voters.at().epoch() > 1);
    }

    /** Whether a record says something about those before another one. It does not if there is a contradiction between them. */
    public boolean belongs(long shownAt, long endOffset) {
        int next = Sorted.first(contradictions.size(), i -> contradictions.get(i) >= endOffset);
        return next == contradictions.size() || contradictions.get(next) > shownAt;
    }

    /** Whether a copy has other records below an offset than this branch has at the same offsets and epochs. */
    public boolean differsBelow(String copy, long endOffset) {
        return forks.getOrDefault(copy, Long.MAX_VALUE) < endOffset;
    }

    /** Whether the whole log of a copy is on this branch. */
    public boolean has(CopyHistory copy) {
        for (CopyHistory one : on) {
            if (one == copy) {
                return true;
            }
        }
        return false;
    }
}
