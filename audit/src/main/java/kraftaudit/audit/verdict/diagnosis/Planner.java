package kraftaudit.audit.verdict.diagnosis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.remedy.Task;
import kraftaudit.replay.account.nodes.QuorumAtEnd;
import kraftaudit.replay.plan.crash.Liveness;

/** Merges and orders the actions for one cluster, and drops those whose precondition fails. */
final class Planner {
    private final Nodes nodes;
    private final List<Action> actions;
    /** The nodes that the plan must not start. */
    private final Set<Integer> held;
    private final boolean quorumWorks;
    private final RoutePlaces route;

    private Planner(Nodes nodes, List<Action> actions) {
        this.nodes = nodes;
        route = new RoutePlaces(actions);
        this.actions = Stream.concat(actions.stream().filter(action -> !action.isOfRoute()),
            Stream.of(Action.start(route.electors())).filter(start -> !start.nodes().isEmpty())).toList();
        held = Plan.heldBack(nodes, actions);
        quorumWorks = has(Type.RECOVER_QUORUM)
            || nodes.quorum().worksWithout(held) && (route.elects() || !nodes.quorum().electionsFail());
    }

    /** @param actions those of the most urgent diagnosis first */
    static List<Action> ordered(Nodes nodes, List<Action> actions) {
        List<Action> plan = new Planner(nodes, actions).plan();
        List<Action> waiting = forgetfulLast(nodes.quorum(), plan);
        return waiting.isEmpty() ? plan : new Planner(nodes, Stream.concat(actions.stream(), waiting.stream()).toList()).plan();
    }

    /**
     * A voter with an older disk can help to elect a leader that lacks committed records, and one without its last vote can vote
     * twice. So it starts once there is a leader. A plan that already has an order of starts keeps it. After a repair, only a
     * controller that has it can win.
     */
    private static List<Action> forgetfulLast(QuorumAtEnd quorum, List<Action> plan) {
        List<Integer> started = plan.stream().filter(action -> action.type() == Type.START)
            .flatMap(action -> action.nodes().stream()).toList();
        Stream<Integer> withoutVote = plan.stream().filter(action -> action.purpose() == Purpose.Simple.QUORUM_STATE)
            .flatMap(action -> action.nodes().stream()).filter(quorum.voters()::contains);
        List<Integer> forgetful = Stream.concat(quorum.forgetful().stream(), withoutVote).filter(started::contains).toList();
        boolean ordered = plan.stream().anyMatch(action -> action.type() == Type.WAIT || action.type() == Type.START_LAST
            || action.type() == Type.REPAIR_METADATA);
        List<Integer> absent = quorum.down().stream().filter(id -> forgetful.contains(id) || !started.contains(id)).toList();
        if (forgetful.isEmpty() || ordered || !quorum.hasNoLeader() || !quorum.worksWithout(absent)) {
            return List.of();
        }
        return List.of(Action.WAIT_FOR_LEADER, Action.of(Type.START_LAST, forgetful, ""));
    }

    private boolean has(Type type) {
        return actions.stream().anyMatch(action -> action.type() == type);
    }

    private Stream<Integer> nodesOf(Type type) {
        return actions.stream().filter(action -> action.type() == type).flatMap(action -> action.nodes().stream());
    }

    private List<Action> plan() {
        List<Action> plan = new ArrayList<>(merged(Stream.concat(actions.stream(), Stream.of(Action.start(impliedStarts())))
            .flatMap(action -> possible(action).stream()).toList()));
        Optional<Action> verification = verification(plan);
        plan.removeIf(action -> action.type() == Type.VERIFY);
        if (has(Type.RECOVER_QUORUM) && plan.stream().anyMatch(Planner::holdsAllNodes)) {
            // The recovery sets the voters itself.
            plan.removeIf(action -> action.purpose() == Purpose.Simple.REFERRAL && action.nodes().isEmpty());
        }
        if (has(Type.REPAIR_METADATA)) {
            // These copies only get a refusal. The audit of new ones, after the repair, makes the offer again.
            plan.removeIf(action -> action.purpose() instanceof Purpose.Repetition);
        }
        verification.ifPresent(plan::add);
        List<Integer> scripted = plan.stream().filter(action -> !action.tasks().isEmpty())
            .flatMap(action -> action.nodes().stream()).toList();
        if (!has(Type.WRITE_SCRIPT) && plan.stream().anyMatch(action -> !action.tasks().isEmpty())) {
            plan.add(Action.of(Type.WRITE_SCRIPT, scripted, ""));
        }
        plan.sort(Comparator.comparing(Action::type));
        List<Integer> restarted = withPendingSettings(plan);
        List<Integer> stopped = nodesOf(Type.STOP).toList();
        plan.removeIf(action -> action.isStopOf(stopped));
        return new SettingsRestart(nodes, restarted).into(plan, sorted -> route.into(sorted, held, stopped));
    }

    private static boolean holdsAllNodes(Action action) {
        return action.type() == Type.HOLD && action.nodes().isEmpty() && action.purpose() != Purpose.Simple.REFERRAL;
    }

    /** A changed setting only applies from the next start on. */
    private List<Integer> withPendingSettings(List<Action> plan) {
        Set<Integer> started = plan.stream().filter(action -> action.type().precondition() == Action.Precondition.MAY_START)
            .filter(action -> !action.mayBeSkipped()).flatMap(action -> action.nodes().stream()).collect(Collectors.toSet());
        List<Integer> waiting = nodesOf(Type.CHANGE_SETTING).filter(node -> !started.contains(node) && !held.contains(node))
            .filter(node -> !nodes.liveness(node).mayBeDown()).toList();
        return has(Type.RECOVER_QUORUM) || has(Type.PLACE_RECOVERED_LOG) ? List.of() : waiting;
    }

    /**
     * Verifies every change that gives no receipt itself, and whatever else an action of this type asks for. Such a check no
     * longer fits a node whose files are repaired.
     */
    private Optional<Action> verification(List<Action> plan) {
        List<Integer> repaired = nodesOf(Type.REPAIR_FILES).toList();
        List<Task> checks = new ArrayList<>();
        Set<Integer> changed = new HashSet<>();
        for (Action action : plan.stream().filter(one -> one.type().compareTo(Type.VERIFY) <= 0).toList()) {
            for (Task task : action.tasks().stream().filter(one -> one.done().isPresent()).toList()) {
                Task.Done done = task.done().get();
                changed.add(done.node());
                if (action.type() == Type.VERIFY ? !repaired.contains(done.node()) : !done.hasReceipt()) {
                    checks.add(task.verification());
                }
            }
        }
        boolean starts = plan.stream().anyMatch(action -> action.type() == Type.START);
        if (!has(Type.RELEASE_CONTROLLERS) && (!starts || changed.size() < 2)) {
            return Optional.empty();
        }
        return Optional.of(new Action(Type.VERIFY, checks.stream().map(task -> task.done().orElseThrow().node()).toList(), "",
            List.of(), checks));
    }

    /** Several findings can ask for the very same task, which is done once. */
    private static List<Action> merged(List<Action> actions) {
        Map<Object, List<Action>> alike = new LinkedHashMap<>();
        for (Action action : actions) {
            Object own = action.tasks().isEmpty() ? alike.size() : action.tasks();
            boolean standsAlone = action.purpose() == Purpose.Simple.OWN || action.purpose() == Purpose.Simple.REFERRAL;
            Object purpose = standsAlone ? own : action.purpose();
            alike.computeIfAbsent(List.of(action.type(), purpose), any -> new ArrayList<>()).add(action);
        }
        return alike.values().stream().map(Planner::merge).toList();
    }

    private static Action merge(List<Action> alike) {
        Action all = alike.stream().reduce(Action::and).orElseThrow();
        String text = alike.stream().map(Action::text).filter(words -> !words.isEmpty()).distinct()
            .collect(Collectors.joining(" "));
        return all.saying(text);
    }

    /** Nodes that were kept down start again, and with them the voters that they need and what a shutdown left down. */
    private List<Integer> impliedStarts() {
        List<Integer> starts = new ArrayList<>(nodesOf(Type.KEEP_DOWN).toList());
        boolean startsAny = Stream.concat(nodesOf(Type.START), starts.stream()).anyMatch(node -> !held.contains(node));
        List<Integer> brokers = nodes.shutDown().stream().filter(nodes.brokers()::contains).toList();
        boolean onlyStartIsLeft = held.isEmpty() && !brokers.isEmpty() && nodes.examined().containsAll(brokers);
        if (startsAny || onlyStartIsLeft || has(Type.ADMINISTER) && nodes.quorum().hasNoLeader()) {
            starts.addAll(nodes.shutDown());
            starts.addAll(nodes.quorum().down());
            // A controller has no partitions to show that it crashed with the brokers. It is started "if it is down".
            nodes.quorum().voters().stream().filter(id -> nodes.liveness(id) == Liveness.ENDS_WITH_CRASH).forEach(starts::add);
        }
        return starts;
    }

    /** The action with only the nodes for which it makes sense; empty if there are none. */
    private Optional<Action> possible(Action action) {
        return switch (action.type().precondition()) {
            case NONE -> action.type() == Type.KEEP_DOWN ? only(action, node -> !held.contains(node))
                : Optional.of(action).filter(any -> !startsHeldNode(action));
            case MAY_START -> only(action, node -> mayStart(action, node));
            case QUORUM_LEADER -> Optional.of(action).filter(any -> quorumWorks && (action.type() != Type.WAIT
                || Stream.concat(nodesOf(Type.START), nodesOf(Type.KEEP_DOWN)).noneMatch(held::contains)));
        };
    }

    /** If the copies do not name the nodes of such an action, it can be any. */
    private boolean startsHeldNode(Action action) {
        return action.starts() && !Collections.disjoint(held, action.nodes().isEmpty() ? nodes.all() : action.nodes());
    }

    private boolean mayStart(Action action, int node) {
        if (held.contains(node) || route.reserves(node) && !route.leavesStartOf(node, held)
            || !quorumWorks && !isVoterOfPossibleQuorum(node)) {
            return false;
        }
        boolean last = nodesOf(Type.START_LAST).anyMatch(id -> id == node);
        if (action.type() == Type.START) {
            return !last && isDownByThen(node);
        }
        if (action.type() == Type.RESTART) {
            boolean restartsAnyway = action.purpose() == Purpose.Simple.PLAIN && actions.stream()
                .filter(other -> other.type() == Type.RESTART && other.purpose() != Purpose.Simple.PLAIN && !other.mayBeSkipped())
                .anyMatch(other -> other.nodes().contains(node));
            boolean routeRestarts = action.purpose() == Purpose.Simple.PLAIN && held.isEmpty() && !has(Type.RECOVER_QUORUM)
                && route.beginsWithRestartOf(node);
            return !last && !restartsAnyway && !routeRestarts && !isStarted(node);
        }
        // If a node that has to lead first is held back, the last ones would lead in its place.
        return action.type() != Type.START_LAST || nodesOf(Type.START).noneMatch(held::contains);
    }

    private boolean isStarted(int node) {
        return nodesOf(Type.START).anyMatch(id -> id == node) && isDownByThen(node);
    }

    private boolean isDownByThen(int node) {
        boolean isStoppedFirst = route.electors().contains(node)
            || Stream.concat(nodesOf(Type.KEEP_DOWN), nodesOf(Type.SHUT_DOWN)).anyMatch(id -> id == node);
        return nodes.liveness(node) != Liveness.RUNNING || isStoppedFirst;
    }

    private boolean isVoterOfPossibleQuorum(int node) {
        return nodes.quorum().voters().contains(node) && nodes.quorum().worksWithout(held);
    }

    private static Optional<Action> only(Action action, Predicate<Integer> wanted) {
        List<Integer> left = action.nodes().stream().filter(wanted).toList();
        return left.isEmpty() ? Optional.empty() : Optional.of(action.on(left));
    }
}
