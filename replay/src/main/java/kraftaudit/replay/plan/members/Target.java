package kraftaudit.replay.plan.members;

import java.util.List;
import kraftaudit.replay.plan.members.Member.Disk;
import kraftaudit.replay.plan.members.Member.Trait;
import kraftaudit.replay.plan.members.Quorum.Ability;
import kraftaudit.replay.plan.members.Quorum.Phase;

/**
 * The quorum that the operator wants.
 *
 * @param becomesDynamic whether a static quorum is to be made dynamic, which cannot be undone
 */
public record Target(List<Integer> voters, boolean becomesDynamic) {
    public Target {
        voters = voters.stream().distinct().sorted().toList();
    }

    /** What the files suggest. Where they leave a doubt, the voters stay. */
    public static Target shownBy(Quorum quorum) {
        if (quorum.phase() == Phase.NEVER_FORMED) {
            return new Target(quorum.ids(Member::isController), false);
        }
        return quorum.isDynamic() ? new Target(ofDynamic(quorum), false) : ofStatic(quorum);
    }

    private static List<Integer> ofDynamic(Quorum quorum) {
        boolean undoesRemoval = quorum.phase() == Phase.LEADERLESS;
        List<Integer> voters = undoesRemoval ? Ids.union(quorum.voters(), quorum.committed()) : quorum.voters();
        List<Integer> rejoined = quorum.voters(voter -> voter.has(Trait.REJOINED) && voter.isAway());
        if (quorum.phase() == Phase.LED) {
            voters = Ids.minus(voters, rejoined);
        }
        // A controller that founded a quorum of its own was meant to vote.
        voters = Ids.union(voters, Ids.common(quorum.spares(), quorum.ids(member -> member.disk() == Disk.FOREIGN)));
        List<Integer> spares = Ids.minus(quorum.spares(), voters);
        List<Integer> replaced = quorum.voters(voter -> voter.isAway() && voter.disk() == Disk.NOT_COPIED).stream()
            .limit(spares.size()).toList();
        voters = Ids.union(Ids.minus(voters, replaced), spares.subList(0, replaced.size()));
        spares = Ids.minus(spares, voters);
        // An even number of voters survives no more failures than one fewer.
        int useful = (voters.size() + spares.size()) % 2 == 0 ? spares.size() - 1 : spares.size();
        return Ids.union(voters, spares.subList(0, Math.max(0, useful)));
    }

    private static Target ofStatic(Quorum quorum) {
        List<List<Integer>> rolledOut = quorum.members().stream().filter(Member::isController).map(Member::configured).distinct()
            .filter(list -> isBeingRolledOut(quorum, list)).toList();
        if (rolledOut.size() == 1) {
            return new Target(rolledOut.get(0), false);
        }
        List<Integer> waiting = Ids.common(quorum.spares(), quorum.ids(member -> member.has(Trait.OTHER_KIND)));
        List<Integer> founders = Ids.common(quorum.spares(), quorum.ids(member -> member.disk() == Disk.FOREIGN));
        return new Target(Ids.union(quorum.voters(), Ids.union(waiting, founders)),
            !waiting.isEmpty() && quorum.can(Ability.BECOMES_DYNAMIC));
    }

    /** A list that leaves out a running voter, or names a controller that does not exist, can as well be a slip. */
    private static boolean isBeingRolledOut(Quorum quorum, List<Integer> list) {
        List<Integer> joining = Ids.minus(list, quorum.voters());
        List<Integer> leaving = Ids.minus(quorum.voters(), list);
        boolean joinersExist = quorum.ids(member -> member.isController() && member.disk() != Disk.NOT_COPIED
            && !member.has(Trait.FORMER_VOTER)).containsAll(joining);
        boolean leaversAreGone = quorum.ids(member -> member.isAway()
            && (quorum.phase() == Phase.LED || member.disk() == Disk.NOT_COPIED)).containsAll(leaving);
        return !Ids.common(list, quorum.voters()).isEmpty() && !list.equals(quorum.voters()) && joinersExist && leaversAreGone;
    }

    boolean wants(Member member) {
        return voters.contains(member.id());
    }
}
