package kraftaudit.replay.plan.members;

import java.util.ArrayList;
import java.util.List;
import kraftaudit.replay.plan.members.Member.Trait;

/** Changes the voters of a static quorum that has a leader, by restarting its nodes with another list. */
final class StaticChanges {
    private StaticChanges() {
    }

    /** With one round of restarts. The invariants refuse that if the old and the new list can elect leaders apart. */
    static void atOnce(Draft draft, List<Integer> wanted) {
        List<Integer> leaving = Ids.minus(draft.now().voters(), wanted);
        // The broker of a leaving voter has to be back at once, and its fetches still count for those with the old list.
        boolean keepsBroker = !draft.among(leaving, StaticRound::servesPartitions).isEmpty();
        // A voter that works is only emptied while all have the same list.
        boolean emptiesVoter = !draft.now().voters(voter -> voter.has(Trait.DYNAMIC_FORMAT)).isEmpty();
        if (keepsBroker || emptiesVoter) {
            oneByOne(draft, wanted);
        } else {
            StaticRound.roll(draft, wanted, wanted);
        }
    }

    /** With a round for each voter. The majorities of two lists that differ by one voter always overlap. */
    static void oneByOne(Draft draft, List<Integer> wanted) {
        List<Integer> list = draft.now().voters();
        StaticRound.roll(draft, list, wanted);
        List<Integer> leaving = Ids.minus(list, wanted);
        List<Integer> dead = draft.among(leaving, voter -> !voter.counts());
        List<Integer> changes = new ArrayList<>(dead);
        changes.addAll(Ids.minus(wanted, list));
        changes.addAll(draft.leaderLast(Ids.minus(leaving, dead)));
        for (int id : changes) {
            list = list.contains(id) ? Ids.minus(list, List.of(id)) : Ids.union(list, List.of(id));
            StaticRound.roll(draft, list, wanted);
        }
    }

    /** A voter with an outdated list could win the votes of those that come back, so it restarts first, even at an outage. */
    static void outdatedFirst(Draft draft, List<Integer> wanted) {
        List<Integer> list = draft.now().voters();
        draft.now().voters(voter -> voter.counts() && !voter.inForce().equals(list)).forEach(id -> draft.follow(id, list));
        oneByOne(draft, wanted);
    }
}
