package kraftaudit.replay.members;

import java.util.Collections;
import java.util.List;
import kraftaudit.replay.members.Member.Disk;
import kraftaudit.replay.members.Member.Log;
import kraftaudit.replay.members.Member.Process;
import kraftaudit.replay.members.Member.Role;
import kraftaudit.replay.members.Member.Trait;
import kraftaudit.replay.members.Move.Kind;
import kraftaudit.replay.members.Quorum.Ability;

/**
 * Changes the voters of a dynamic quorum that has a leader. Voters that do not work leave first, and those that do leave last,
 * so a majority works throughout. Kafka does not check that itself.
 */
final class DynamicChanges {
    private final Draft draft;
    private final Target target;
    private final List<Integer> leaving;

    DynamicChanges(Draft draft) {
        this.draft = draft;
        target = draft.target();
        leaving = Ids.minus(draft.now().voters(), target.voters());
    }

    void reachTarget() {
        Quorum first = draft.now();
        List<Integer> returning = first.voters(voter -> target.wants(voter) && !follows(voter) && keepsItsSeat(voter));
        draft.emptyLast(returning).forEach(id -> draft.bringIn(id, bootstrap()));
        first.leader().filter(this::isHiddenLeader).ifPresent(id -> draft.follow(id, bootstrap()));
        draft.among(leaving, voter -> !follows(voter) || voter.hasMoved() && draft.now().survivesStopOf(List.of()))
            .forEach(this::retire);
        draft.among(target.voters(), member -> first.isVoter(member) && !follows(member)).forEach(this::admit);
        Ids.minus(target.voters(), first.voters()).forEach(this::admit);
        for (int id : draft.leaderLast(target.voters())) {
            if (keepsItsSeat(draft.now().member(id))) {
                draft.bringIn(id, bootstrap());
            } else {
                admit(id);
            }
        }
        draft.among(Ids.minus(first.spares(), target.voters()), spare -> spare.needsNewDisk() && !spare.has(Trait.AUTO_JOIN))
            .forEach(id -> draft.bringIn(id, bootstrap()));
        draft.redirect(draft.now().ids(member -> staysAsObserver(member) && losesTouch(member)), target.voters());
        draft.leaderLast(Ids.common(leaving, draft.now().voters())).forEach(this::retire);
        boolean movesAny = !first.ids(member -> member.has(Trait.MOVING) || member.has(Trait.NEW_MACHINE)).isEmpty();
        if (!first.voters().equals(target.voters()) || target.becomesDynamic() || movesAny) {
            draft.take(Kind.CONFIGURE, draft.now().ids(member -> (target.wants(member) || staysAsObserver(member))
                && (member.has(Trait.OTHER_KIND) || !member.configured().containsAll(target.voters()))), target.voters());
        }
    }

    private boolean isHiddenLeader(int leader) {
        return draft.now().voters(voter -> voter.isHidden() && follows(voter) && keepsItsSeat(voter)).contains(leader);
    }

    private static boolean follows(Member member) {
        return member.counts() && member.log() == Log.CAUGHT_UP;
    }

    /** Whether its entry in the voters record is right, or becomes so by a start. */
    private boolean keepsItsSeat(Member voter) {
        boolean startUpdatesAddress = draft.now().can(Ability.UPDATES_ADDRESSES) && voter.process() == Process.DOWN;
        boolean changesAddress = voter.hasMoved() || voter.has(Trait.MOVING) || voter.has(Trait.LOOPBACK);
        return voter.disk() != Disk.REPLACED && !voter.needsNewDisk() && (!changesAddress || startUpdatesAddress);
    }

    /** Makes a node a voter with the disk and the address that it is to have. Kafka wants an old entry removed first. */
    private void admit(int id) {
        Member member = draft.now().member(id);
        if (draft.now().voters().equals(List.of(id))) {
            // The only voter cannot leave, and records a new address itself.
            draft.prepare(id, bootstrap());
            draft.takeAnnounced(Kind.RESTART, List.of(id));
            draft.take(Kind.AWAIT, id);
            return;
        }
        boolean replacesItself = member.has(Trait.AUTO_JOIN) && member.disk() != Disk.OWN;
        if (draft.now().isVoter(member) && !replacesItself) {
            remove(id);
        }
        if (member.has(Trait.AUTO_JOIN)) {
            draft.outgrowTails();
        }
        draft.bringIn(id, bootstrap());
        draft.outgrowTails();
        draft.take(draft.now().member(id).has(Trait.AUTO_JOIN) ? Kind.AWAIT_JOIN : Kind.ADD, id);
    }

    private void remove(int id) {
        Member voter = draft.now().member(id);
        boolean hasToRun = voter.role() == Role.COMBINED && voter.isRunning() || Invariants.interrupts(draft.now(), List.of(id));
        if (voter.has(Trait.AUTO_JOIN) && hasToRun) {
            draft.endAutoJoin(id);
            draft.take(Kind.AWAIT, id);
        } else if (voter.has(Trait.AUTO_JOIN) && voter.process() != Process.DOWN) {
            draft.take(Kind.STOP, id);
            draft.take(Kind.AWAIT, draft.now().voters(DynamicChanges::follows));
        }
        draft.outgrowTails();
        draft.take(Kind.REMOVE, id);
        // A leader that has removed itself resigns, and any voter that worked can have been the leader.
        if (draft.now().member(id).isRunning() && voter.counts()) {
            draft.take(Kind.AWAIT, draft.now().voters(DynamicChanges::follows));
        }
    }

    /** A node that is also a broker keeps running. */
    private void retire(int id) {
        remove(id);
        Member member = draft.now().member(id);
        if (member.role() == Role.CONTROLLER) {
            draft.take(Kind.STOP, draft.among(List.of(id), node -> node.process() != Process.DOWN));
            if (draft.now().can(Ability.UNREGISTERS) && member.has(Trait.REGISTERED)) {
                draft.take(Kind.UNREGISTER, id);
            }
        }
    }

    private boolean staysAsObserver(Member member) {
        return !draft.now().isVoter(member) && !member.needsNewDisk() && (member.role() != Role.CONTROLLER || member.isRunning()
            || member.hasWrongSettings() && !member.has(Trait.RETIRED) && !leaving.contains(member.id()));
    }

    /** An observer asks only its last leader and its bootstrap servers. */
    private boolean losesTouch(Member member) {
        return member.hasWrongSettings()
            || !member.configured().isEmpty() && Collections.disjoint(member.configured(), target.voters());
    }

    /** The wanted voters, and today's too as long as none of the wanted ones votes. */
    private List<Integer> bootstrap() {
        List<Integer> working = draft.now().voters(Member::counts);
        return Collections.disjoint(working, target.voters()) ? Ids.union(working, target.voters()) : target.voters();
    }
}
