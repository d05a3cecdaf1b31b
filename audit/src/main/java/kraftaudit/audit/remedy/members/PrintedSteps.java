package kraftaudit.audit.remedy.members;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import kraftaudit.audit.remedy.Action;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.plan.members.Invariants;
import kraftaudit.replay.plan.members.Member;
import kraftaudit.replay.plan.members.Move;
import kraftaudit.replay.plan.members.Move.Kind;
import kraftaudit.replay.plan.members.Quorum;
import kraftaudit.replay.plan.members.Route.Obstacle;

/**
 * Applies a finished plan to the model of the quorum. By then, the steps of a route stand between the starts and restarts of
 * other diagnoses, and some may have been dropped.
 *
 * @param actions   the same steps; those that cost the quorum its leader say so
 * @param objection the first invariant that they break, as a clause
 */
public record PrintedSteps(List<Action> actions, Optional<String> objection) {
    /** @param copied the quorum as the files show it */
    public static PrintedSteps check(Optional<Quorum> copied, List<Action> plan) {
        // A route also knows the machines that do not exist yet.
        Optional<Quorum> ofRoute = plan.stream().flatMap(action -> action.move().stream()).map(Move::before).findFirst();
        if (ofRoute.isEmpty() && copied.isEmpty()) {
            return new PrintedSteps(plan, Optional.empty());
        }
        Quorum quorum = ofRoute.orElseGet(copied::get);
        List<Action> checked = new ArrayList<>();
        Set<Move> done = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Action action : plan) {
            boolean interrupts = false;
            for (Move move : moves(action, quorum, done)) {
                Move here = new Move(move.kind(), move.nodes(), move.list(), move.interrupts(), quorum);
                Quorum after = here.after();
                Optional<Obstacle> broken = action.isOfRoute() ? Invariants.brokenBy(here, after)
                    : Invariants.endangersRecords(here, after);
                // Without a route, the starts follow repairs that only the crash gate knows.
                if (broken.isPresent() && ofRoute.isPresent()) {
                    return new PrintedSteps(plan, broken.map(ConcernWords::of));
                }
                if (action.isOfRoute() && overlooksStart(move, here)) {
                    return new PrintedSteps(plan, Optional.of("the steps would start a node and then treat it as stopped"));
                }
                interrupts |= !action.isOfRoute() && move.kind() == Kind.RESTART && takesMajority(quorum, move.nodes());
                quorum = after;
            }
            checked.add(interrupts ? announcingOutage(action) : action);
        }
        return new PrintedSteps(checked, Optional.empty());
    }

    /** Whether a voter change assumes that a node is down, although that node has been started and is affected by the change. */
    private static boolean overlooksStart(Move planned, Move printed) {
        List<Integer> started = Ids.common(planned.before().ids(member -> member.process() == Member.Process.DOWN),
            printed.before().ids(Member::isRunning));
        return planned.kind() == Kind.REMOVE
            && !Collections.disjoint(started, Ids.union(planned.nodes(), printed.before().strandedBrokers()));
    }

    /** Another diagnosis restarts its nodes one at a time. */
    private static List<Move> moves(Action action, Quorum quorum, Set<Move> done) {
        if (action.isOfRoute()) {
            return action.move().filter(done::add).stream().toList();
        }
        Optional<Kind> kind = switch (action.type()) {
            case START, START_LAST -> Optional.of(Kind.START);
            case RESTART, RESTART_WITH_SETTING, REPAIR_IN_TURN -> Optional.of(Kind.RESTART);
            case STOP, SHUT_DOWN, KEEP_DOWN -> Optional.of(Kind.STOP);
            default -> Optional.empty();
        };
        return kind.stream().flatMap(known -> action.nodes().stream().filter(id -> quorum.find(id).isPresent())
            .map(id -> new Move(known, List.of(id), List.of(), false, quorum))).toList();
    }

    /** A voter of which the files show nothing may well work, so it is no reason to announce an outage. */
    private static boolean takesMajority(Quorum quorum, List<Integer> nodes) {
        return quorum.toleratedAtBest() == 0 && Invariants.interrupts(quorum, nodes);
    }

    private static Action announcingOutage(Action restart) {
        return restart.saying((restart.text().isEmpty() ? "Restart Kafka, on one node at a time." : restart.text())
            + Action.OUTAGE);
    }
}
