package kraftaudit.replay.plan.members;

import java.util.List;
import kraftaudit.replay.plan.members.Member.Disk;
import kraftaudit.replay.plan.members.Member.Log;
import kraftaudit.replay.plan.members.Member.Process;
import kraftaudit.replay.plan.members.Member.Role;
import kraftaudit.replay.plan.members.Member.Trait;
import kraftaudit.replay.plan.members.Move.Kind;
import kraftaudit.replay.plan.members.Quorum.Ability;

/**
 * Changes the voters of a dynamic quorum that has a leader. Voters that do not work leave first, and those that do leave last,
 * so a majority works throughout. Kafka does not check that itself.
 */
final class DynamicChanges {
    private final Draft draft;
    private final Target target;
    private final Quorum first;
    private final List<Integer> leaving;
    private final BootstrapLists lists;

    DynamicChanges(Draft draft) {
        this.draft = draft;
        target = draft.target();
        first = draft.now();
        leaving = Ids.minus(first.voters(), target.voters());
        lists = new BootstrapLists(draft);
    }

    void reachTarget() {
        List<Integer> restarted = draft.restartRemovedLeaders(any -> true);
        if (!restarted.isEmpty()) {
            draft.take(Kind.AWAIT, Ids.union(draft.now().voters(DynamicChanges::follows), restarted));
        }
        lists.verifyUnknown();
        correctDeadAddresses();
        bringBackVoters();
        lists.reconnectBrokers();
        revealLeader();
        removeFailedVoters();
        addVoters();
        correctWorkingVoters();
        renewSpares();
        lists.redirectObservers();
        removeWorkingVoters();
        lists.updateSettings();
    }

    /** Kafka's tools cannot reach a leader at such an address. Any of these voters can be elected, so all restart first. */
    private void correctDeadAddresses() {
        List<Integer> unreachable = first.voters(voter -> voter.has(Trait.DEAD_ADDRESS) && follows(voter) && keepsItsSeat(voter));
        unreachable.forEach(id -> draft.prepare(id, lists.current()));
        draft.run(unreachable);
        draft.take(Kind.AWAIT, unreachable);
    }

    /** Each voter that returns makes the later steps safer, and needs no voter change. */
    private void bringBackVoters() {
        List<Integer> returning = first.voters(voter -> target.wants(voter) && !follows(voter) && keepsItsSeat(voter));
        draft.emptyLast(returning).forEach(id -> draft.bringIn(id, lists.current()));
    }

    /** The voter changes need Kafka's tools, which find only a leader that has registered. */
    private void revealLeader() {
        first.leader().filter(this::isHiddenLeader).ifPresent(id -> draft.follow(id, lists.current()));
    }

    /** A failed voter only raises the majority. One of which the files show nothing may work, so it stays for now. */
    private void removeFailedVoters() {
        draft.among(leaving, voter -> !follows(voter) && !mayWorkUnseen(voter)
            || voter.hasMoved() && draft.now().survivesStopOf(List.of())).forEach(this::retire);
    }

    private boolean mayWorkUnseen(Member voter) {
        return voter.process() == Process.UNKNOWN && !first.missing().contains(voter.id());
    }

    /** A node that has caught up never costs the majority. Voters that need a new entry come first, as they do not work now. */
    private void addVoters() {
        draft.among(target.voters(), member -> first.isVoter(member) && !follows(member)).forEach(this::admit);
        Ids.minus(target.voters(), first.voters()).forEach(this::admit);
        draft.among(Ids.common(leaving, draft.now().voters()), this::mayWorkUnseen).forEach(this::retire);
    }

    /** A new disk, address or setting takes a voter away for a while, so it waits until the quorum is strongest. */
    private void correctWorkingVoters() {
        for (int id : draft.leaderLast(target.voters())) {
            if (keepsItsSeat(draft.now().member(id))) {
                draft.bringIn(id, lists.current());
            } else {
                admit(id);
            }
        }
    }

    /** An observer with a cloned or foreign disk would be a danger if somebody added it later. */
    private void renewSpares() {
        draft.among(Ids.minus(first.spares(), target.voters()), spare -> spare.needsNewDisk() && !spare.has(Trait.AUTO_JOIN))
            .forEach(id -> draft.bringIn(id, lists.current()));
    }

    /** By now their successors vote, and the brokers know them. */
    private void removeWorkingVoters() {
        draft.leaderLast(Ids.common(leaving, draft.now().voters())).forEach(this::retire);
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
        boolean changesAddress = voter.hasMoved() || voter.has(Trait.MOVING) || voter.has(Trait.LOOPBACK)
            || voter.has(Trait.BORROWED_ADDRESS);
        return voter.disk() != Disk.REPLACED && !voter.needsNewDisk() && (!changesAddress || startUpdatesAddress);
    }

    /** Makes a node a voter with the disk and the address that it is to have. Kafka wants an old entry removed first. */
    private void admit(int id) {
        Member member = draft.now().member(id);
        if (draft.now().voters().equals(List.of(id))) {
            // The only voter cannot leave, and records a new address itself.
            draft.prepare(id, lists.current());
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
        draft.bringIn(id, lists.current());
        draft.outgrowTails();
        draft.take(draft.now().member(id).has(Trait.AUTO_JOIN) ? Kind.AWAIT_JOIN : Kind.ADD, id);
        confirmVoters();
    }

    private void remove(int id) {
        lists.prepareRemovalOf(id);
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
        confirmVoters();
    }

    /** A change can fail unnoticed, because an observer catches up too. And a leader that has removed itself resigns. */
    private void confirmVoters() {
        draft.take(Kind.AWAIT, draft.now().voters(DynamicChanges::follows));
    }

    /** A node that is also a broker goes on as a broker only. */
    private void retire(int id) {
        remove(id);
        Member member = draft.now().member(id);
        if (member.role() == Role.CONTROLLER) {
            draft.take(Kind.STOP, draft.among(List.of(id), node -> node.process() != Process.DOWN));
        } else if (!member.needsNewDisk()) {
            draft.take(Kind.DEMOTE, List.of(id), lists.current());
            draft.run(draft.among(List.of(id), Member::mayServe));
        }
    }
}
