package kraftaudit.replay.plan.members;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.replay.plan.members.Member.Process;
import kraftaudit.replay.plan.members.Member.Role;
import kraftaudit.replay.plan.members.Member.Trait;
import kraftaudit.replay.plan.members.Move.Kind;

/**
 * Keeps the nodes that do not vote in touch with a dynamic quorum while its voters change. Such a node asks only its last leader
 * and the bootstrap servers with which it started, so a new list takes a restart.
 */
final class BootstrapLists {
    private final Draft draft;
    private final Target target;
    private final Quorum first;
    /** The controllers that get an address which no running node can know. */
    private final List<Integer> atNewAddress;

    BootstrapLists(Draft draft) {
        this.draft = draft;
        target = draft.target();
        first = draft.now();
        atNewAddress = first.ids(member -> member.has(Trait.MOVING) || member.has(Trait.NEW_MACHINE));
    }

    /** The wanted voters, and today's too as long as none of the wanted ones votes. */
    List<Integer> current() {
        return including(draft.now().voters(Member::counts));
    }

    private List<Integer> including(List<Integer> working) {
        return Collections.disjoint(working, target.voters()) ? Ids.union(working, target.voters()) : target.voters();
    }

    private boolean changesMembers() {
        return !first.voters().equals(target.voters()) || !atNewAddress.isEmpty();
    }

    /** Whether a list still has a running voter after as many failures as the new quorum tolerates. */
    private boolean suffices(List<Integer> list) {
        return Ids.common(list, target.voters()).size() > (target.voters().size() - 1) / 2;
    }

    /** A check saves the restart of a broker whose list is probably good enough. The others restart later. */
    void verifyUnknown() {
        List<Integer> lasting = Ids.minus(Ids.common(first.voters(), target.voters()), atNewAddress);
        if (changesMembers() && suffices(lasting)) {
            verify(Ids.union(first.observingBrokers(), first.voters(voter -> voter.mayServe() && !target.wants(voter))), lasting);
        }
    }

    private void verify(List<Integer> nodes, List<Integer> expected) {
        draft.take(Kind.VERIFY_LIST, draft.among(nodes, member -> member.inForce().isEmpty() && !member.hasWrongSettings()
            && first.member(member.id()).inForce().isEmpty()
            && (member.configured().isEmpty() || member.configured().containsAll(expected))), expected);
    }

    /** The stopped brokers start together with the quorum, so each has to know a voter that starts too, and stays. */
    void prepareStoppedBrokers(List<Integer> electors) {
        List<Integer> lasting = Ids.common(electors, target.voters());
        if (changesMembers()) {
            draft.take(Kind.CONFIGURE, first.ids(member -> member.role() == Role.BROKER && member.process() == Process.DOWN
                && !member.hasWrongSettings() && Collections.disjoint(member.configured(), lasting)), including(electors));
        }
    }

    /** A broker that knows no running voter is fenced, or will be at the next election, so it cannot wait for the changes. */
    void reconnectBrokers() {
        Quorum now = draft.now();
        List<Integer> stranded = Ids.union(now.ids(first::hasStaleBootstrap), now.strandedBrokers());
        draft.redirect(Ids.union(stranded, draft.among(now.observingBrokers(), this::mayMissElection)), current());
    }

    /** Whether a broker that needs a new list anyway could lose the leader before its turn, when one voter restarts. */
    private boolean mayMissElection(Member broker) {
        if (!losesTouch(broker)) {
            return false;
        }
        List<Integer> known = broker.inForce().isEmpty() ? broker.configured() : broker.inForce();
        if (known.isEmpty()) {
            return !draft.now().missing().isEmpty();
        }
        return draft.now().counting(Ids.common(known, first.voters())).size() < Math.min(2, draft.now().working().size());
    }

    /** Every broker has to know another working voter. That includes the broker of the node that is removed. */
    void prepareRemovalOf(int id) {
        Quorum now = draft.now();
        if (now.member(id).isAway()) {
            return;
        }
        List<Integer> others = now.voters(voter -> voter.counts() && voter.id() != id);
        List<Integer> brokers = Ids.union(now.observingBrokers(), draft.among(List.of(id), Member::mayServe));
        List<Integer> probablyKnown = Ids.minus(Ids.common(others, first.voters()), atNewAddress);
        if (!probablyKnown.isEmpty()) {
            verify(brokers, probablyKnown);
        }
        List<Integer> dependent = draft.among(brokers, broker -> Collections.disjoint(broker.inForce(), others));
        draft.redirect(Ids.minus(dependent, List.of(id)), including(others));
        if (dependent.contains(id)) {
            draft.redirect(List.of(id), including(others));
            draft.take(Kind.AWAIT, id);
        }
    }

    /** Comes after the additions, so that one restart is enough, and before the working voters leave. */
    void redirectObservers() {
        draft.redirect(draft.now().ids(member -> staysAsObserver(member) && losesTouch(member)), target.voters());
    }

    private boolean losesTouch(Member member) {
        if (member.hasWrongSettings() || member.mayServe() && changesMembers() && !suffices(member.inForce())) {
            return true;
        }
        return Stream.of(member.configured(), member.inForce())
            .anyMatch(list -> !list.isEmpty() && Collections.disjoint(list, target.voters()));
    }

    /** The remaining nodes can go on as they run, and get the whole list for their next start. */
    void updateSettings() {
        if (changesMembers() || target.becomesDynamic()) {
            draft.take(Kind.CONFIGURE, draft.now().ids(member -> (target.wants(member) || staysAsObserver(member))
                && (member.has(Trait.OTHER_KIND) || !member.configured().containsAll(target.voters()))), target.voters());
        }
    }

    private boolean staysAsObserver(Member member) {
        if (draft.now().isVoter(member) || member.needsNewDisk()) {
            return false;
        }
        boolean waitsForSettings = member.hasWrongSettings() && !member.has(Trait.FORMER_VOTER) && !first.isVoter(member);
        return member.role() != Role.CONTROLLER || member.isRunning() || waitsForSettings;
    }
}
