package kraftaudit.replay.branch;

import java.util.List;
import java.util.Optional;
import kraftaudit.reader.event.VersionRange;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.copy.traces.StaticList;

/**
 * The voters of a static quorum, which the log does not record.
 *
 * @param ids    ascending; empty if no source names them, or sources contradict each other
 * @param source where they come from, one clause without a full stop, such as "quorum-state of node1"
 * @param agree  whether all sources in the capture name the same ids
 * @param claim  what the user or the quorum-state files say, even if the log's LeaderChange record contradicts it
 */
public record StaticVoters(List<Integer> ids, String source, boolean agree, Optional<Claim> claim) {
    /** Whether a majority of these voters need not have a node in common with one of the others. */
    public boolean mayMiss(StaticVoters other) {
        return !agree || !other.agree || mayMiss(other.ids);
    }

    /** The same for a list of ids, as far as both are known. */
    public boolean mayMiss(List<Integer> others) {
        return StaticList.canElectApart(ids, others);
    }

    /**
     * A list of static voters from outside the log.
     *
     * @param ids    ascending
     * @param source one clause without a full stop
     */
    public record Claim(List<Integer> ids, String source) {
        public Claim {
            ids = List.copyOf(ids);
        }
    }

    /** Static voters as a set: only their ids are known. */
    public static VoterSet fixedSet(List<Integer> ids) {
        return new VoterSet(ids.stream().map(id -> new Voter(id, DirectoryId.ZERO, List.of(), new VersionRange(0, 0))).toList());
    }
}
