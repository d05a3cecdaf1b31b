package kraftaudit.replay.plan.members;

import java.util.List;
import kraftaudit.replay.plan.members.Member.Disk;
import kraftaudit.replay.plan.members.Member.Log;
import kraftaudit.replay.plan.members.Member.Process;
import kraftaudit.replay.plan.members.Member.Role;
import kraftaudit.replay.plan.members.Member.Trait;
import kraftaudit.replay.plan.members.Move.Kind;
import kraftaudit.replay.plan.members.Quorum.Ability;

/** One round of restarts, after which all voters of a static quorum run with the same list. */
final class StaticRound {
    private final Draft draft;
    private final List<Integer> list;
    private final List<Integer> wanted;
    private final List<Integer> staying;
    private final List<Integer> leaving;
    private final List<Integer> stillBrokers;

    private StaticRound(Draft draft, List<Integer> list, List<Integer> wanted) {
        this.draft = draft;
        this.list = list;
        this.wanted = wanted;
        staying = draft.among(list, member -> member.counts() || wanted.contains(member.id()));
        leaving = draft.now().ids(member -> member.isController() && !list.contains(member.id())
            && (draft.now().isVoter(member) || mayVote(member)));
        stillBrokers = draft.among(Ids.minus(leaving, wanted), StaticRound::servesPartitions);
    }

    /**
     * @param list   the voters after this round
     * @param wanted those after the last round
     */
    static void roll(Draft draft, List<Integer> list, List<Integer> wanted) {
        new StaticRound(draft, list, wanted).roll();
    }

    private void roll() {
        correctAddresses();
        boolean changesList = !draft.now().listsInForce().equals(List.of(list));
        List<Integer> needed = stopLeavingVoters();
        spreadAddresses(draft.among(list, member -> member.has(Trait.MOVING)));
        if (needed.isEmpty()) {
            settleBrokers();
        } else {
            introduceNewVoters();
        }
        startMissingVoters();
        restartWorkingVoters();
        draft.take(Kind.STOP, needed);
        if (changesList) {
            // What the old list has committed until now has to be on the new voters too.
            draft.take(Kind.AWAIT, staying);
        }
        renewClones();
        if (!needed.isEmpty()) {
            settleBrokers();
        }
    }

    /** Voters that look for each other in the wrong place keep their leader, but may not elect the next one. */
    private void correctAddresses() {
        spreadAddresses(draft.now().voters(voter -> voter.has(Trait.WRONG_ADDRESSES) || voter.has(Trait.BORROWED_ADDRESS)
            || voter.has(Trait.DEAD_ADDRESS)));
    }

    /** They could elect a leader by the old list. So could a voter that leaves in a later round, and may be running unseen. */
    private List<Integer> stopLeavingVoters() {
        List<Integer> unseen = draft.among(Ids.minus(list, staying),
            member -> member.process() == Process.UNKNOWN && !member.inForce().equals(list));
        return stopIfSpare(Ids.union(leaving, unseen));
    }

    /** Once the leaving voters have stopped, their brokers return at once, and no broker needs them in its list. */
    private void settleBrokers() {
        stillBrokers.forEach(id -> draft.bringIn(id, Ids.union(list, wanted)));
        redirectBrokers();
    }

    /** While both an old and a new voter can lead, the brokers have to know both. */
    private void introduceNewVoters() {
        draft.redirect(draft.among(draft.now().observingBrokers(), broker -> !broker.has(Trait.OTHER_KIND)
            && !broker.inForce().containsAll(list)), Ids.union(draft.now().voters(Member::counts), Ids.union(list, wanted)));
    }

    /** They catch up under the old leader, so that the new list has a majority with the whole log before any election. */
    private void startMissingVoters() {
        draft.among(staying, member -> member.counts() && member.log() != Log.CAUGHT_UP).forEach(id -> draft.follow(id, list));
        draft.emptyLast(draft.among(staying, member -> !member.counts())).forEach(id -> draft.bringIn(id, list));
        draft.among(Ids.common(staying, wanted), member -> member.has(Trait.DYNAMIC_FORMAT))
            .forEach(id -> draft.bringIn(id, list));
    }

    /**
     * The leader comes last, because a new voter can win the election. That would fence each combined node that still has the old
     * list, so there the operator has to look who leads by then.
     */
    private void restartWorkingVoters() {
        List<Integer> outdated = draft.among(staying, member -> member.counts() && !member.inForce().equals(list));
        boolean risksBroker = !draft.among(outdated, node -> node.mayServe() && !node.inForce().containsAll(list)).isEmpty();
        if (risksBroker && outdated.size() > 1 && draft.now().can(Ability.IGNORES_STORED_VOTERS)) {
            draft.rollIfSafe(outdated, list);
        }
        draft.leaderLast(staying).forEach(id -> draft.follow(id, list));
    }

    /** A clone that votes is only emptied at the end, when all voters work and have one list. */
    private void renewClones() {
        draft.among(staying, member -> member.needsNewDisk() && list.equals(wanted)).forEach(id -> draft.bringIn(id, list));
    }

    static boolean servesPartitions(Member member) {
        return member.role() == Role.COMBINED && (!member.isAway() || member.disk() != Disk.NOT_COPIED);
    }

    /** A broker that is down will be started again, with whatever list it has. */
    private static boolean mayVote(Member member) {
        return member.inForce().contains(member.id()) && (member.process() != Process.DOWN || servesPartitions(member));
    }

    /** Returns the nodes that have to keep running for now, because the old list has no majority without them. */
    private List<Integer> stopIfSpare(List<Integer> nodes) {
        List<Integer> counted = draft.among(nodes, Member::counts);
        List<Integer> rest = Ids.minus(draft.now().voters(voter -> voter.counts() && voter.log() == Log.CAUGHT_UP), nodes);
        boolean areSpare = rest.size() >= Quorum.majorityOf(draft.now().voters()) && draft.now().survivesStopOf(nodes);
        List<Integer> needed = areSpare ? List.of() : Ids.common(counted, draft.now().voters());
        List<Integer> stopped = Ids.minus(nodes, needed);
        boolean mayHaveFetched = !draft.among(stopped, member -> member.process() != Process.DOWN).isEmpty();
        draft.take(Kind.STOP, stopped);
        if (mayHaveFetched) {
            draft.take(Kind.AWAIT, Ids.union(rest, needed));
        }
        return needed;
    }

    /** Until all voters know a new address, an election can fail. So they restart without waiting for each other. */
    private void spreadAddresses(List<Integer> concerned) {
        List<Integer> running = draft.now().voters(Member::counts);
        if (Ids.common(running, concerned).isEmpty()) {
            return;
        }
        // A voter with another list comes first, because it could meanwhile elect a leader that the others do not know.
        List<Integer> voters = draft.now().voters();
        for (List<Integer> some : List.of(draft.among(running, voter -> !voter.inForce().equals(voters)), running)) {
            some.forEach(id -> draft.prepare(id, voters));
            draft.run(some);
        }
        draft.take(Kind.AWAIT, running);
    }

    /** A broker has to know every controller that can lead. Its list elects nobody, so it may run ahead of the rounds. */
    private void redirectBrokers() {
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
