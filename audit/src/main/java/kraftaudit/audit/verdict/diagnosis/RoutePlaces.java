package kraftaudit.audit.verdict.diagnosis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.replay.plan.members.Member;
import kraftaudit.replay.plan.members.Move;

/**
 * Fits the steps that change the quorum's members into a plan. Their order is part of their safety, so none is merged or moved.
 */
final class RoutePlaces {
    private final List<Action> route;

    RoutePlaces(List<Action> actions) {
        route = actions.stream().filter(Action::isOfRoute).toList();
    }

    /** Whether a hold only refers to the planner, and the route takes care of its nodes. */
    boolean answers(Action hold) {
        List<Integer> awaited = route.stream().filter(action -> action.type() == Type.WAIT)
            .flatMap(action -> action.nodes().stream()).toList();
        return hold.purpose() == Purpose.Simple.REFERRAL && !hold.nodes().isEmpty() && awaited.containsAll(hold.nodes());
    }

    private static Purpose.Membership place(Action action) {
        return (Purpose.Membership) action.purpose();
    }

    private List<Action> in(Type slot) {
        return route.stream().filter(action -> place(action).slot() == slot).toList();
    }

    /** The start that gives the quorum a leader is an ordinary one. */
    List<Integer> electors() {
        return in(Type.START).stream().flatMap(action -> action.nodes().stream()).toList();
    }

    /** Whether no other step may start a node, because the route starts it itself, stops it or retires it. */
    boolean reserves(int node) {
        if (electors().contains(node) || isCountedOn(node)) {
            return false;
        }
        return retiresStopped(node) || route.stream().anyMatch(action -> action.nodes().contains(node)
            && (Set.of(Type.START, Type.START_LAST, Type.SHUT_DOWN).contains(action.type()) || reconnects(action, node)));
    }

    /** Whether the route would only have started a node, but is left out of the plan because another one is held. */
    boolean leavesStartOf(int node, Set<Integer> held) {
        return meets(held) && route.stream().filter(action -> action.nodes().contains(node))
            .allMatch(action -> Set.of(Type.CHECK, Type.START, Type.WAIT).contains(action.type())) && !retiresStopped(node);
    }

    private boolean meets(Set<Integer> held) {
        return elects() && route.stream().anyMatch(action -> !Collections.disjoint(action.nodes(), held));
    }

    /** The route has no step that stops a leaving controller which is already down. */
    private boolean retiresStopped(int node) {
        List<Move> moves = route.stream().flatMap(action -> action.move().stream()).toList();
        return !moves.isEmpty() && !moves.getLast().after().voters().contains(node) && moves.getFirst().before()
            .voters(voter -> voter.role() == Member.Role.CONTROLLER && voter.process() == Member.Process.DOWN).contains(node);
    }

    /** A broker that cannot find the leader looks down to the other diagnoses, but needs a restart and no start. */
    private static boolean reconnects(Action action, int node) {
        return action.move().filter(move -> move.starts() && move.before().hasStaleBootstrap(move.before().member(node)))
            .isPresent();
    }

    /** Whether the route needs a node at work before it stops it. */
    private boolean isCountedOn(int node) {
        return route.stream().filter(action -> action.nodes().contains(node)).findFirst()
            .filter(first -> first.type() == Type.WAIT || first.type() == Type.CHECK && place(first).slot() == Type.CHECK)
            .isPresent();
    }

    /** Whether the route restarts a node before it changes anything else. */
    boolean beginsWithRestartOf(int node) {
        return route.stream().filter(action -> action.type() != Type.CHECK && action.type() != Type.WAIT)
            .filter(action -> action.move().isPresent()).findFirst()
            .filter(first -> first.type() == Type.RESTART && first.nodes().contains(node)).isPresent();
    }

    /** Whether the route brings a leader about, which the voters do not manage by themselves. */
    boolean elects() {
        return !in(Type.ADMINISTER).isEmpty();
    }

    /**
     * If another diagnosis holds a node of the route, or turns to a recovery, only what averts a danger is left.
     *
     * @param stopped the nodes that the plan stops first, and leaves to the next plan
     */
    List<Action> into(List<Action> sorted, Set<Integer> held, List<Integer> stopped) {
        boolean recovers = sorted.stream().anyMatch(action -> action.type() == Type.RECOVER_QUORUM);
        boolean isOverruled = recovers || meets(held);
        List<Action> plan = new ArrayList<>(sorted);
        if (!isOverruled) {
            plan.addAll(before(Type.ADMINISTER, sorted), in(Type.ADMINISTER));
            plan.addAll(before(Type.RECOVER_QUORUM, sorted), in(Type.RECOVER_QUORUM));
        } else if (!recovers) {
            plan.addAll(before(Type.CHECK, sorted), preparations(held, stopped));
        }
        plan.addAll(before(Type.CHECK, sorted), in(Type.CHECK).stream()
            .filter(action -> !isOverruled || action.type() != Type.CHECK && !action.isStopOf(stopped)).toList());
        return plan;
    }

    /**
     * What the route does to the held nodes that it stops first, short of starting them. The partitions of a node can only be
     * examined once a foreign metadata log is out of the way, so the hold would never end without this.
     */
    private List<Action> preparations(Set<Integer> held, List<Integer> stopped) {
        return in(Type.CHECK).stream().filter(action -> action.type() == Type.SHUT_DOWN && !action.isStopOf(stopped))
            .flatMap(action -> action.nodes().stream())
            .distinct().filter(held::contains).flatMap(node -> route.stream().filter(action -> action.nodes().contains(node))
                .takeWhile(action -> !action.starts())
                .filter(action -> action.type() == Type.REPAIR_FILES || action.type() == Type.CHANGE_SETTING)).distinct()
                .toList();
    }

    private static int before(Type slot, List<Action> sorted) {
        return (int) sorted.stream().takeWhile(action -> action.type().compareTo(slot) < 0).count();
    }
}
