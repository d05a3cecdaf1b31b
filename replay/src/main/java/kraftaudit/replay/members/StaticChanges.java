package kraftaudit.replay.members;

import java.util.ArrayList;
import java.util.List;
import kraftaudit.replay.members.Member.Disk;
import kraftaudit.replay.members.Member.Log;
import kraftaudit.replay.members.Member.Process;
import kraftaudit.replay.members.Member.Role;
import kraftaudit.replay.members.Member.Trait;
import kraftaudit.replay.members.Move.Kind;

/** Changes the voters of a static quorum that has a leader, by restarting its nodes with another list. */
final class StaticChanges {
    private StaticChanges() {
    }

    /** With one round of restarts. The invariants refuse that if the old and the new list can elect leaders apart. */
    static void atOnce(Draft draft, List<Integer> wanted) {
        List<Integer> leaving = Ids.minus(draft.now().voters(), wanted);
        // The broker of a leaving voter has to be back at once, and its fetches still count for those with the old list.
        boolean keepsBroker = !draft.among(leaving, StaticChanges::servesPartitions).isEmpty();
        // A voter that works is only emptied while all have the same list.
        boolean emptiesVoter = !draft.now().voters(voter -> voter.has(Trait.DYNAMIC_FORMAT)).isEmpty();
        if (keepsBroker || emptiesVoter) {
            oneByOne(draft, wanted);
        } else {
            roll(draft, wanted, wanted);
        }
    }

    private static boolean servesPartitions(Member member) {
        return member.role() == Role.COMBINED && (!member.isAway() || member.disk() != Disk.NOT_COPIED);
    }

    /** With a round for each voter. The majorities of two lists that differ by one voter always overlap. */
    static void oneByOne(Draft draft, List<Integer> wanted) {
        List<Integer> list = draft.now().voters();
        roll(draft, list, wanted);
        List<Integer> leaving = Ids.minus(list, wanted);
        List<Integer> dead = draft.among(leaving, voter -> !voter.counts());
        List<Integer> changes = new ArrayList<>(dead);
        changes.addAll(Ids.minus(wanted, list));
        changes.addAll(draft.leaderLast(Ids.minus(leaving, dead)));
        for (int id : changes) {
            list = list.contains(id) ? Ids.minus(list, List.of(id)) : Ids.union(list, List.of(id));
            roll(draft, list, wanted);
        }
    }

    /** A voter with an outdated list could win the votes of those that come back, so it restarts first, even at an outage. */
    static void outdatedFirst(Draft draft, List<Integer> wanted) {
        List<Integer> list = draft.now().voters();
        draft.now().voters(voter -> voter.counts() && !voter.inForce().equals(list)).forEach(id -> draft.follow(id, list));
        oneByOne(draft, wanted);
    }

    private static void roll(Draft draft, List<Integer> list, List<Integer> wanted) {
        // Voters that look for each other in the wrong place keep their leader, but may not elect the next one.
        spreadAddresses(draft, draft.now().voters(voter -> voter.has(Trait.WRONG_ADDRESSES)));
        List<Integer> staying = draft.among(list, member -> member.counts() || wanted.contains(member.id()));
        List<Integer> leaving = draft.now().ids(member -> member.isController() && !list.contains(member.id())
            && (draft.now().isVoter(member) || mayVote(member)));
        List<Integer> stillBrokers = draft.among(Ids.minus(leaving, wanted), StaticChanges::servesPartitions);
        boolean changesList = !draft.now().listsInForce().equals(List.of(list));
        // A voter that leaves in a later round may be running unseen, and could elect a leader by its old list.
        List<Integer> unseen = draft.among(Ids.minus(list, staying),
            member -> member.process() == Process.UNKNOWN && !member.inForce().equals(list));
        List<Integer> needed = stopIfSpare(draft, Ids.union(leaving, unseen));
        spreadAddresses(draft, draft.among(list, member -> member.has(Trait.MOVING)));
        if (needed.isEmpty()) {
            stillBrokers.forEach(id -> draft.bringIn(id, Ids.union(list, wanted)));
            redirectBrokers(draft, list, wanted);
        }
        draft.among(staying, member -> member.counts() && member.log() != Log.CAUGHT_UP).forEach(id -> draft.follow(id, list));
        draft.emptyLast(draft.among(staying, member -> !member.counts())).forEach(id -> draft.bringIn(id, list));
        draft.among(Ids.common(staying, wanted), member -> member.has(Trait.DYNAMIC_FORMAT))
            .forEach(id -> draft.bringIn(id, list));
        draft.leaderLast(staying).forEach(id -> draft.follow(id, list));
        draft.take(Kind.STOP, needed);
        if (changesList) {
            // What the old list has committed until now has to be on the new voters too.
            draft.take(Kind.AWAIT, staying);
        }
        // A clone that votes is only emptied at the end, when all voters work and have one list.
        draft.among(staying, member -> member.needsNewDisk() && list.equals(wanted)).forEach(id -> draft.bringIn(id, list));
        if (!needed.isEmpty()) {
            stillBrokers.forEach(id -> draft.bringIn(id, Ids.union(list, wanted)));
            redirectBrokers(draft, list, wanted);
        }
    }

    /** A broker that is down will be started again, with whatever list it has. */
    private static boolean mayVote(Member member) {
        return member.inForce().contains(member.id()) && (member.process() != Process.DOWN || servesPartitions(member));
    }

    /** Returns the nodes that have to keep running for now, because the old list has no majority without them. */
    private static List<Integer> stopIfSpare(Draft draft, List<Integer> leaving) {
        List<Integer> counted = draft.among(leaving, Member::counts);
        List<Integer> rest = Ids.minus(draft.now().voters(voter -> voter.counts() && voter.log() == Log.CAUGHT_UP), leaving);
        boolean areSpare = rest.size() >= Quorum.majorityOf(draft.now().voters()) && draft.now().survivesStopOf(leaving);
        List<Integer> needed = areSpare ? List.of() : Ids.common(counted, draft.now().voters());
        List<Integer> stopped = Ids.minus(leaving, needed);
        boolean mayHaveFetched = !draft.among(stopped, member -> member.process() != Process.DOWN).isEmpty();
        draft.take(Kind.STOP, stopped);
        if (mayHaveFetched) {
            draft.take(Kind.AWAIT, Ids.union(rest, needed));
        }
        return needed;
    }

    /** Until all voters know a new address, an election can fail. So they restart without waiting for each other. */
    private static void spreadAddresses(Draft draft, List<Integer> concerned) {
        List<Integer> running = draft.now().voters(Member::counts);
        if (Ids.common(running, concerned).isEmpty()) {
            return;
        }
        // A voter with another list comes first, because it could meanwhile elect a leader that the others do not know.
        List<Integer> list = draft.now().voters();
        for (List<Integer> some : List.of(draft.among(running, voter -> !voter.inForce().equals(list)), running)) {
            some.forEach(id -> draft.prepare(id, list));
            draft.run(some);
        }
        draft.take(Kind.AWAIT, running);
    }

    /** A broker has to know every controller that can lead. Its list elects nobody, so it may run ahead of the rounds. */
    private static void redirectBrokers(Draft draft, List<Integer> list, List<Integer> wanted) {
        List<Integer> all = Ids.union(list, wanted);
        draft.redirect(draft.now().ids(broker -> {
            if (broker.isController() || broker.needsNewDisk()) {
                return false;
            }
            if (broker.has(Trait.OTHER_KIND)) {
                return broker.hasWrongSettings();
            }
            boolean isExact = broker.inForce().equals(all) && !draft.needsSettings(broker, all);
            return list.equals(wanted) ? !isExact : !broker.inForce().containsAll(list);
        }), all);
    }
}
