package kraftaudit.replay.plan.members;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import kraftaudit.replay.plan.members.Member.Disk;
import kraftaudit.replay.plan.members.Member.Log;
import kraftaudit.replay.plan.members.Member.Process;
import kraftaudit.replay.plan.members.Member.Role;
import kraftaudit.replay.plan.members.Member.Trait;
import kraftaudit.replay.plan.members.Move.Kind;
import kraftaudit.replay.plan.members.Quorum.Ability;
import kraftaudit.replay.plan.members.Quorum.Phase;
import kraftaudit.replay.plan.members.Route.Obstacle;

/** Derives the steps from a quorum to a target: end what is dangerous, get a leader, and then change one thing at a time. */
public final class RoutePlanner {
    private RoutePlanner() {
    }

    public static Route plan(Quorum quorum, Target target) {
        Optional<Obstacle> impossible = impossible(quorum, target);
        if (impossible.isPresent()) {
            return new Route(target, List.of(), impossible);
        }
        Route route = firstSafe(quorum, target, false);
        if (route.interrupts() && !quorum.voters(voter -> voter.process() == Process.UNKNOWN).isEmpty()) {
            // It is better to ask whether such a voter works than to plan an outage because it may not.
            Route relying = firstSafe(quorum, target, true);
            if (relying.obstacle().isEmpty() && !relying.interrupts()) {
                return relying;
            }
        }
        if (route.obstacle().isEmpty()) {
            return route;
        }
        Draft urgent = new Draft(quorum, target);
        avertDangers(urgent);
        return new Route(target, urgent.route().moves(), route.obstacle());
    }

    /** @param reliesOnAll whether the first check includes every voter that may work */
    private static Route firstSafe(Quorum quorum, Target target, boolean reliesOnAll) {
        Route route = plan(quorum, target, reliesOnAll, StaticChanges::atOnce);
        if (route.obstacle().isPresent() && !quorum.isDynamic()) {
            route = plan(quorum, target, reliesOnAll, StaticChanges::oneByOne);
        }
        if (route.obstacle().isPresent() && !quorum.isDynamic()) {
            route = plan(quorum, target, reliesOnAll, StaticChanges::outdatedFirst);
        }
        return route;
    }

    private static Optional<Obstacle> impossible(Quorum quorum, Target target) {
        if (quorum.phase() == Phase.SPLIT) {
            return Optional.of(Obstacle.SPLIT);
        }
        if (!quorum.ids(Member::isController).containsAll(target.voters())) {
            return Optional.of(Obstacle.NOT_A_CONTROLLER);
        }
        if (target.becomesDynamic() && !quorum.isDynamic() && !quorum.can(Ability.BECOMES_DYNAMIC)) {
            return Optional.of(Obstacle.STAYS_STATIC);
        }
        List<Integer> cutOff = quorum.voters(voter -> voter.has(Trait.CUT_OFF));
        if (quorum.phase() == Phase.LEADERLESS && !cutOff.isEmpty()) {
            return Optional.of(Obstacle.CUT_OFF);
        }
        return Optional.empty();
    }

    private static Route plan(Quorum quorum, Target target, boolean reliesOnAll, BiConsumer<Draft, List<Integer>> resize) {
        Draft draft = new Draft(quorum, target);
        List<Integer> presumed = Ids.minus(quorum.voters(), quorum.voters(RoutePlanner::cannotFollow));
        boolean mayBeLed = quorum.phase() == Phase.LED || quorum.phase() == Phase.NOT_SHOWN;
        if (quorum.phase() == Phase.NEVER_FORMED) {
            found(draft);
        } else if (mayBeLed && presumed.size() >= Quorum.majorityOf(quorum.voters())) {
            avertDangers(draft);
            // The check needs Kafka's tool, which fails while such a node leads. One with auto-join would change the voters.
            draft.restartRemovedLeaders(node -> !quorum.wouldJoin(node));
            draft.take(Kind.VERIFY, Ids.union(toVerify(draft, presumed), reliesOnAll ? presumed : List.of()));
            draft.keepFromJoining(member -> !target.wants(member));
        } else {
            draft = new Draft(quorum.beforeElection(), target);
            avertDangers(draft);
            if (!Election.hold(draft)) {
                draft.take(Kind.RECOVER, quorum.voters(), target.voters());
                return draft.route();
            }
        }
        if (!quorum.isDynamic() && draft.now().working().equals(quorum.voters())) {
            // These restarts cost no outage as long as no voter has left.
            draft.authorizeNewcomers();
        }
        if (!quorum.isDynamic() && target.becomesDynamic()) {
            // Kafka needs the directory id of every voter for this, so one that is gone has to leave first.
            resize.accept(draft, draft.now().voters(voter -> voter.counts() || target.wants(voter)));
            draft.outgrowTails();
            draft.take(Kind.MAKE_DYNAMIC, draft.now().voters());
        }
        if (draft.now().isDynamic()) {
            new DynamicChanges(draft).reachTarget();
        } else {
            resize.accept(draft, target.voters());
        }
        for (int broker : draft.now().ids(member -> !member.isController() && member.disk() == Disk.FOREIGN)) {
            draft.bringIn(broker, target.voters());
        }
        stopUnused(draft, quorum);
        Ids.minus(quorum.voters(), target.voters()).forEach(draft::unregister);
        draft.finish();
        return draft.route();
    }

    /** Controllers that could strengthen the quorum, and are not wanted for that, would pass for a change that is half done. */
    private static void stopUnused(Draft draft, Quorum first) {
        List<Integer> formerVoters = first.voters(voter -> !voter.needsNewDisk());
        Quorum end = draft.now();
        List<Integer> unused = draft.among(Ids.common(end.spares(), first.spares()), spare -> spare.isRunning()
            && spare.role() == Role.CONTROLLER);
        if (!end.isDynamic() || end.allowedFailures() > (end.voters().size() - 1) / 2) {
            draft.take(Kind.STOP, draft.among(unused, spare -> end.isDynamic() || spare.has(Trait.OTHER_KIND)));
        }
        draft.take(Kind.LEAVE_OUT, Ids.minus(draft.now().ids(member -> member.isController() && member.process() == Process.DOWN
            && !end.isVoter(member) && !member.has(Trait.FORMER_VOTER) && (member.needsNewDisk() || !end.isDynamic())),
            formerVoters));
    }

    private static boolean cannotFollow(Member voter) {
        boolean mayHaveItsDisk = voter.disk() == Disk.OWN || voter.disk() == Disk.NOT_COPIED;
        return voter.isAway() || !mayHaveItsDisk || voter.log() == Log.EMPTY || voter.log() == Log.UNSAVED
            || voter.has(Trait.NO_ROLE);
    }

    /**
     * A controller that is to leave may be dead without a sign in the files, so the plan relies on it only if it has to. A
     * combined node would have been fenced.
     */
    private static List<Integer> toVerify(Draft draft, List<Integer> presumed) {
        List<Integer> needed = draft.among(presumed, voter -> voter.log() == Log.CAUGHT_UP && voter.isRunning()
            || draft.target().wants(voter) && !voter.hasWrongSettings() && !voter.hasMoved()
            || voter.role() == Role.COMBINED);
        List<Integer> joining = draft.among(draft.target().voters(), member -> member.counts() && member.log() == Log.CAUGHT_UP);
        return Ids.union(needed.size() >= Quorum.majorityOf(draft.now().voters()) ? needed : presumed, joining);
    }

    private static void avertDangers(Draft draft) {
        Quorum quorum = draft.now();
        draft.take(Kind.SAVE, quorum.ids(member -> member.log() == Log.UNSAVED));
        draft.take(Kind.STOP_TWIN, quorum.ids(member -> member.has(Trait.TWIN)));
        draft.take(Kind.STOP, quorum.ids(member -> member.disk() == Disk.FOREIGN || member.has(Trait.EPOCH_AHEAD)));
    }

    /** No controller has a record, so nothing can be lost. One of them begins alone. */
    private static void found(Draft draft) {
        List<Integer> controllers = draft.now().ids(Member::isController);
        int first = draft.target().voters().get(0);
        draft.take(Kind.STOP, controllers);
        controllers.forEach(draft::empty);
        draft.take(Kind.CONFIGURE, draft.among(List.of(first), Member::hasWrongSettings), draft.target().voters());
        draft.take(Kind.FORMAT_FIRST, first);
        draft.take(Kind.START, first);
        draft.take(Kind.AWAIT, first);
    }
}
