package kraftaudit.replay.nodes;

import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kraftaudit.replay.crash.Liveness;

/**
 * Whether the quorum can have a leader at the end of the capture.
 *
 * @param voters      node ids of the last voters; empty if they are unknown
 * @param down        voters that are down, or show signs of it
 * @param campaigning voters that know no leader, in an epoch above that of every record
 * @param forgetful   voters whose disk has no metadata log, or an older one than they had: they can vote against what they once
 *                    acknowledged
 * @param epoch       the highest epoch in a quorum-state of those
 * @param lastEpoch   the epoch of the last record; 0 if there is none
 */
public record QuorumAtEnd(List<Integer> voters, List<Integer> down, List<Integer> campaigning, List<Integer> forgetful, int epoch,
                          int lastEpoch) {
    /** The quorum-state of one copy. */
    public record Ballot(int node, int epoch, boolean hasLeader) {
    }

    /**
     * What is known about one voter.
     *
     * @param stoppedFollowing whether its log ends long before the others, and not because it was copied early
     * @param hasNoLog         whether its log directories are here, without the metadata log that the quorum has written
     */
    public record Voter(int id, Liveness liveness, boolean stoppedFollowing, boolean hasNoLog) {
        /** Ending with a crash is a reason for caution, but no sign of its own. */
        boolean isDown() {
            return liveness.isKnownDown() || liveness == Liveness.LOST_TAIL || stoppedFollowing && liveness != Liveness.RUNNING;
        }

        boolean isForgetful() {
            return hasNoLog || liveness == Liveness.OLDER_DISK;
        }
    }

    /** A quorum that a recovery has just set up. */
    public static QuorumAtEnd recovered(List<Integer> voters) {
        return new QuorumAtEnd(voters, List.of(), List.of(), List.of(), 0, 0);
    }

    /** @param ballots those of observers too */
    public static QuorumAtEnd of(List<Voter> voters, List<Ballot> ballots, int lastEpoch) {
        List<Integer> ids = ids(voters, voter -> true);
        int ledEpoch = ballots.stream().filter(Ballot::hasLeader).mapToInt(Ballot::epoch).max().orElse(0);
        List<Ballot> open = ballots.stream()
            .filter(ballot -> ids.contains(ballot.node()) && ballot.epoch() > Math.max(lastEpoch, ledEpoch)).toList();
        return new QuorumAtEnd(ids, ids(voters, Voter::isDown), open.stream().map(Ballot::node).distinct().sorted().toList(),
            ids(voters, Voter::isForgetful), open.stream().mapToInt(Ballot::epoch).max().orElse(lastEpoch), lastEpoch);
    }

    private static List<Integer> ids(List<Voter> voters, Predicate<Voter> wanted) {
        return voters.stream().filter(wanted).map(Voter::id).toList();
    }

    /** Whether a majority remains without some nodes. It does if the voters are unknown. */
    public boolean worksWithout(Collection<Integer> nodes) {
        return voters.isEmpty() || voters.stream().filter(id -> !nodes.contains(id)).count() > voters.size() / 2;
    }

    public boolean hasNoLeader() {
        return !worksWithout(Stream.concat(down.stream(), campaigning.stream()).toList());
    }

    /** Whether a majority of the voters fails to elect a leader, although nothing shows that they are down. */
    public boolean electionsFail() {
        return epoch > lastEpoch + 1 && campaigning.stream().filter(id -> !down.contains(id)).count() > voters.size() / 2;
    }
}
