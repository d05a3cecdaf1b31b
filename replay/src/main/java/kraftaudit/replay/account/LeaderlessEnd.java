package kraftaudit.replay.account;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kraftaudit.replay.account.facts.When;
import kraftaudit.replay.account.faults.Leadership;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.account.nodes.Sighting;
import kraftaudit.replay.account.nodes.Term;

/**
 * Finds a quorum that is still without a leader when it is copied, without any text log. The notes of {@code collect} have to
 * show that a voter ran without a leader, and that a majority had no further record well after the last one.
 */
final class LeaderlessEnd {
    private LeaderlessEnd() {
    }

    static boolean isShown(Leadership leadership, List<NodeEnd> ends, Map<Integer, Sighting> sightings) {
        long due = leadership.at(When.NEVER).filter(Term::paced).map(term -> term.last() + Leadership.PATIENCE_MS)
            .orElse(When.NEVER);
        List<Integer> voters = leadership.votersAt(When.NEVER);
        List<Integer> copiedLater = voters.stream()
            .filter(node -> Stream.ofNullable(sightings.get(node)).anyMatch(seen -> seen.wasCopiedAfter(due))).toList();
        return 2 * copiedLater.size() > voters.size()
            && ends.stream().noneMatch(end -> end.vote() == NodeEnd.Vote.LEADS || end.vote() == NodeEnd.Vote.FOLLOWS)
            && ends.stream().anyMatch(end -> end.vote() == NodeEnd.Vote.NO_LEADER && copiedLater.contains(end.id())
                && sightings.get(end.id()).ranAfter(due));
    }
}
