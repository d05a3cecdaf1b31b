package kraftaudit.replay.plan.members;

import java.util.List;
import java.util.stream.Stream;
import kraftaudit.replay.plan.members.Member.Disk;
import kraftaudit.replay.plan.members.Member.Log;
import kraftaudit.replay.plan.members.Member.Process;
import kraftaudit.replay.plan.members.Member.Role;
import kraftaudit.replay.plan.members.Member.Trait;
import kraftaudit.replay.plan.members.Quorum.Phase;

/** Something that is wrong with the members of a quorum. */
public record Concern(Type type, List<Integer> nodes) {
    public Concern {
        nodes = List.copyOf(nodes);
    }

    /** The gravest first. */
    public enum Type {
        UNSAVED,
        TWIN,
        FOREIGN,
        NEVER_FORMED,
        /** The removal of these voters was written, and the remaining ones have no majority. */
        REMOVAL_TOOK_MAJORITY,
        /** There is no leader, and starting the copied voters is not enough for one. */
        NO_MAJORITY,
        /** The leader's own removal is committed, and it has not resigned. */
        LEADS_WITHOUT_VOTE,
        NO_ROLE,
        MOVED,
        /** Controllers of a static quorum have another list than its last leader. */
        LISTS_DIFFER,
        CLONE,
        DYNAMIC_FORMAT,
        OTHER_ID,
        NEW_DISK,
        EMPTY_VOTER,
        LOOPBACK,
        BORROWED_ADDRESS,
        DEAD_ADDRESS,
        UNAUTHORIZED,
        REFUSED,
        WRONG_ADDRESSES,
        /** The settings of these brokers are right, but they started with earlier ones. */
        STALE_BOOTSTRAP,
        STORED_VOTERS,
        /** Controllers have no list of voters, although the quorum is static. */
        NO_LIST,
        BROKER_LIST,
        REJOINED,
        /** It tolerates fewer failures than its controllers would allow. */
        BELOW_STRENGTH
    }

    /** Empty for a sound quorum, and for one that only has to be started. A split is not a matter of members. */
    public static List<Concern> of(Quorum quorum) {
        if (quorum.phase() == Phase.SPLIT) {
            return List.of();
        }
        Stream<Type> types = quorum.phase() == Phase.NEVER_FORMED ? Stream.of(Type.NEVER_FORMED) : Stream.of(Type.values());
        return types.map(type -> new Concern(type, nodes(type, quorum))).filter(concern -> !concern.nodes.isEmpty()).toList();
    }

    private static List<Integer> nodes(Type type, Quorum quorum) {
        boolean isLeaderless = quorum.phase() == Phase.LEADERLESS;
        return switch (type) {
            case UNSAVED -> quorum.ids(member -> member.log() == Log.UNSAVED);
            case TWIN -> having(quorum, Trait.TWIN);
            case FOREIGN -> quorum.ids(member -> member.disk() == Disk.FOREIGN);
            case NEVER_FORMED -> quorum.ids(member -> quorum.phase() == Phase.NEVER_FORMED && member.isController());
            case REMOVAL_TOOK_MAJORITY -> quorum.ids(member -> isLeaderless && quorum.toleratedAtBest() < 0 && member.isRunning()
                && !quorum.isVoter(member) && quorum.committed().contains(member.id()));
            case NO_MAJORITY -> isLeaderless ? withoutMajority(quorum) : List.of();
            case LEADS_WITHOUT_VOTE -> isLeaderless ? List.of() : quorum.removedLeaders();
            case NO_ROLE -> having(quorum, Trait.NO_ROLE);
            case MOVED -> quorum.voters(Member::hasMoved);
            case LISTS_DIFFER -> quorum.ids(member -> member.isController() && hasOtherList(quorum, member));
            case CLONE -> having(quorum, Trait.CLONE);
            case DYNAMIC_FORMAT -> quorum.voters(voter -> voter.has(Trait.DYNAMIC_FORMAT));
            case OTHER_ID -> Ids.minus(having(quorum, Trait.OTHER_ID), having(quorum, Trait.CLONE));
            case NEW_DISK -> quorum.voters(voter -> voter.disk() == Disk.REPLACED && !voter.has(Trait.CLONE));
            case EMPTY_VOTER -> quorum.voters(voter -> voter.disk() == Disk.BLANK
                || voter.disk() == Disk.OWN && voter.log() == Log.EMPTY && !voter.isRunning()
                && voter.process() != Process.SILENT);
            case LOOPBACK -> quorum.voters(voter -> voter.has(Trait.LOOPBACK));
            case BORROWED_ADDRESS -> quorum.voters(voter -> voter.has(Trait.BORROWED_ADDRESS));
            case DEAD_ADDRESS -> quorum.voters(voter -> voter.has(Trait.DEAD_ADDRESS));
            case UNAUTHORIZED -> having(quorum, Trait.UNAUTHORIZED);
            case STALE_BOOTSTRAP -> quorum.ids(member -> quorum.hasStaleBootstrap(member) && !member.has(Trait.WRONG_ADDRESSES));
            case REFUSED -> quorum.ids(member -> member.has(Trait.REFUSED) && (!member.has(Trait.FORMER_VOTER)
                || isInUse(quorum, member)));
            case WRONG_ADDRESSES -> quorum.ids(member -> isInUse(quorum, member) && member.has(Trait.WRONG_ADDRESSES)
                && (!quorum.isDynamic() || quorum.isVoter(member) || !member.isRunning() || member.log() != Log.CAUGHT_UP));
            case STORED_VOTERS -> quorum.ids(member -> isInUse(quorum, member) && quorum.refusesStoredVoters(member));
            case NO_LIST -> quorum.ids(member -> !quorum.isDynamic() && member.isController() && isInUse(quorum, member)
                && member.has(Trait.OTHER_KIND));
            case BROKER_LIST -> quorum.ids(member -> !member.isController() && hasOtherList(quorum, member));
            case REJOINED -> quorum.voters(voter -> quorum.phase() == Phase.LED && voter.has(Trait.REJOINED) && voter.isAway());
            case BELOW_STRENGTH -> belowStrength(quorum);
        };
    }

    private static List<Integer> having(Quorum quorum, Trait trait) {
        return quorum.ids(member -> member.has(trait));
    }

    private static boolean isInUse(Quorum quorum, Member member) {
        return quorum.isVoter(member) || member.role() != Role.CONTROLLER || member.isRunning()
            || member.process() == Process.SILENT && !member.has(Trait.FORMER_VOTER);
    }

    private static boolean hasOtherList(Quorum quorum, Member member) {
        if (quorum.isDynamic() || member.disk() == Disk.FOREIGN || member.has(Trait.FORMER_VOTER) && !isInUse(quorum, member)) {
            return false;
        }
        return Stream.of(member.configured(), member.isRunning() ? member.inForce() : List.<Integer>of())
            .anyMatch(list -> !list.isEmpty() && !list.equals(quorum.voters()));
    }

    /** A voter that was not copied is only missing if something shows that it is away. */
    private static List<Integer> withoutMajority(Quorum quorum) {
        List<Integer> gone = Ids.minus(quorum.missing(), quorum.holders());
        return quorum.voters().size() - gone.size() < Quorum.majorityOf(quorum.voters()) ? gone : List.of();
    }

    private static List<Integer> belowStrength(Quorum quorum) {
        return quorum.phase() == Phase.LED && quorum.toleratedAtBest() < quorum.allowedFailures()
            ? Ids.union(quorum.missing(), quorum.spares())
            : List.of();
    }
}
