package kraftaudit.replay.plan.members;

import java.util.List;
import kraftaudit.replay.plan.members.Member.Disk;
import kraftaudit.replay.plan.members.Member.Log;
import kraftaudit.replay.plan.members.Member.Process;
import kraftaudit.replay.plan.members.Member.Role;
import kraftaudit.replay.plan.members.Member.Trait;
import kraftaudit.replay.plan.members.Move.Kind;

/** Gets a quorum a leader that has every committed record. */
final class Election {
    private Election() {
    }

    /** False if no such majority can be had. The voters that could elect a leader without the records are then stopped. */
    static boolean hold(Draft draft) {
        Quorum quorum = draft.now();
        List<Integer> electors = electors(quorum, draft.target());
        draft.take(Kind.STOP, Ids.minus(draft.now().ids(member -> member.process() != Process.DOWN && mayMislead(quorum, member)),
            electors));
        if (electors.isEmpty()) {
            return false;
        }
        draft.take(Kind.VERIFY_PROCESS, draft.among(electors, voter -> voter.isRunning() && voter.has(Trait.PRESUMED_RUNNING)));
        // Auto-join would change the voters as soon as there is a leader.
        draft.keepFromJoining(member -> true);
        List<Integer> reachable = draft.among(electors, voter -> !voter.hasMoved());
        if (reachable.size() >= Quorum.majorityOf(quorum.voters())) {
            electors = reachable;
        } else if (quorum.voters().size() > 1) {
            draft.take(Kind.RESTORE_ADDRESS, draft.among(electors, voter -> voter.has(Trait.NEW_HOST)));
            draft.among(electors, Member::hasMoved).forEach(id -> draft.take(Kind.RESTORE_ADDRESS, id));
        }
        // A static voter that runs with another list must not see the others come back.
        draft.take(Kind.STOP, draft.among(electors, voter -> voter.process() != Process.DOWN && hasOtherList(quorum, voter)));
        draft.take(Kind.VERIFY_DISK, draft.among(electors, voter -> voter.disk() == Disk.NOT_COPIED));
        for (int id : electors) {
            Member voter = draft.now().member(id);
            if (voter.disk() == Disk.FOREIGN || voter.disk() == Disk.BLANK) {
                draft.empty(id);
            }
            // A dynamic voter changes its address under a leader, who can record it.
            if (!quorum.isDynamic() || !voter.has(Trait.MOVING)) {
                draft.prepare(id, quorum.voters());
            }
        }
        if (quorum.isDynamic()) {
            new BootstrapLists(draft).prepareStoppedBrokers(electors);
        }
        draft.run(electors);
        draft.take(Kind.AWAIT, electors);
        return true;
    }

    private static boolean mayMislead(Quorum quorum, Member member) {
        boolean votesEmpty = quorum.isVoter(member) && member.disk() == Disk.OWN && member.log() == Log.EMPTY;
        return votesEmpty || hasOtherList(quorum, member);
    }

    private static boolean hasOtherList(Quorum quorum, Member member) {
        return !quorum.isDynamic() && member.inForce().contains(member.id()) && !member.inForce().equals(quorum.voters());
    }

    /**
     * The voters to start; none if they are too few. A voter that was not copied counts only if it is still wanted. Of an even
     * number of voters, half have every committed record between them, so an empty one may complete their majority. That does not
     * hold during a voter change. A stopped combined node starts even if it is to leave, because its broker is needed.
     */
    private static List<Integer> electors(Quorum quorum, Target target) {
        int majority = Quorum.majorityOf(quorum.voters());
        List<Integer> holders = quorum.holders();
        List<Integer> willing = Ids.common(holders, quorum.ids(member -> member.isRunning() || target.wants(member)
            || member.role() == Role.COMBINED && member.process() == Process.DOWN));
        List<Integer> withUncopied = Ids.union(holders,
            quorum.voters(voter -> voter.disk() == Disk.NOT_COPIED && target.wants(voter)));
        for (List<Integer> some : List.of(willing, holders, withUncopied)) {
            if (some.size() >= majority) {
                return some;
            }
        }
        List<Integer> empty = quorum.voters(voter -> !withUncopied.contains(voter.id()) && !voter.has(Trait.FORGOT_LEADING)
            && (voter.disk() == Disk.OWN || !quorum.isDynamic() && voter.disk() != Disk.NOT_COPIED));
        if (2 * withUncopied.size() == quorum.voters().size() && quorum.voters().equals(quorum.committed()) && !empty.isEmpty()) {
            return Ids.union(withUncopied, empty.subList(0, 1));
        }
        return List.of();
    }
}
