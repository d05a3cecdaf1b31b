package kraftaudit.audit.verdict.diagnosis;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.lineage.BreakIncidents;
import kraftaudit.audit.facts.lineage.BreakWords;
import kraftaudit.audit.facts.nodes.ClusterEnd;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.remedy.Action;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.copy.order.CopyDates;
import kraftaudit.replay.lineage.LaterLog;
import kraftaudit.replay.plan.members.Ids;
import kraftaudit.replay.plan.members.Move;

/**
 * Keeps a plan from starting a node that may still have the log from before a restore or a wipe. A voter with that log can win
 * an election with its higher epoch, and the running controllers then halt. Any other node discards what only it still has.
 */
public final class StaleNodes {
    private final Analysis analysis;
    private final Nodes nodes;
    private final LaterLog log;

    private StaleNodes(Analysis analysis, LaterLog log) {
        this.analysis = analysis;
        this.log = log;
        nodes = Nodes.of(analysis);
    }

    /** Empty unless the cluster has such a node. */
    static Optional<StaleNodes> of(Analysis analysis) {
        return LaterLog.of(analysis.lineage()).map(log -> new StaleNodes(analysis, log)).filter(stale -> !stale.ids().isEmpty());
    }

    /**
     * The actions of an audit, with a step that keeps the stale nodes stopped that they would start. If the audit reports the
     * break, that step also covers the stale voters without another step, because the operator is about to start them anyway.
     */
    static List<Action> heldIn(Analysis period, List<Action> wanted) {
        Optional<Action> hold = of(period.whole()).flatMap(stale -> {
            boolean isReported = stale.log.start().isIn(period.times());
            return stale.hold(Ids.union(stale.startedBy(wanted), isReported ? stale.votersWithoutStep(wanted) : List.of()));
        });
        return Stream.concat(hold.stream(), wanted.stream()).toList();
    }

    /**
     * The voters and brokers that may still have the committed records that the last restore or wipe undid. Empty if that was a
     * recovery, whose loss the operator has accepted.
     */
    public static List<Integer> withUndoneRecords(Analysis analysis) {
        return LaterLog.of(analysis.lineage()).filter(log -> log.start().lostCommits())
            .map(log -> new StaleNodes(analysis, log))
            .map(stale -> stale.unseen(Ids.union(stale.nodes.quorum().voters(), stale.nodes.brokers()).stream()))
            .orElse(List.of());
    }

    private List<Integer> ids() {
        Stream<Integer> copiedEarlier = analysis.lineage().earlier().stream()
            .flatMap(generation -> generation.history().copies().stream()).flatMap(copy -> copy.id().nodeId().stream().boxed());
        return unseen(Stream.concat(nodes.quorum().voters().stream(), copiedEarlier));
    }

    private List<Integer> unseen(Stream<Integer> candidates) {
        return candidates.filter(id -> !log.seen().contains(id) && !hasServedSince(id)).distinct().sorted().toList();
    }

    /** A broker that was not fenced soon after the break has followed the later log, even if retention has deleted the signs. */
    private boolean hasServedSince(int id) {
        long fencedBy = log.time() + BreakIncidents.FENCED_WITHIN_MS;
        return nodes.brokers().contains(id) && ClusterEnd.of(analysis).nodes().stream().filter(node -> node.id() == id)
            .anyMatch(node -> (node.state() == NodeEnd.State.UP ? analysis.last().timestamp() : node.since()) > fencedBy);
    }

    /** The stale nodes that a plan of these actions starts without giving them a new disk. */
    List<Integer> startedBy(List<Action> wanted) {
        List<Action> plan = Planner.ordered(nodes, Repairs.of(analysis, wanted).actions());
        List<Integer> formatted = plan.stream().flatMap(action -> action.move().stream())
            .filter(move -> move.kind() == Move.Kind.FORMAT).flatMap(move -> move.nodes().stream()).toList();
        List<Integer> started = plan.stream().filter(action -> action.starts() || action.move().filter(Move::starts).isPresent())
            .flatMap(action -> action.nodes().stream()).toList();
        return Ids.minus(Ids.common(ids(), started), formatted);
    }

    private List<Integer> votersWithoutStep(List<Action> wanted) {
        Set<Integer> held = Plan.heldBack(nodes, wanted);
        List<Integer> inRoute = wanted.stream().filter(Action::isOfRoute).flatMap(action -> action.nodes().stream()).toList();
        return Ids.common(ids(), nodes.quorum().voters()).stream().filter(id -> !held.contains(id) && !inRoute.contains(id))
            .toList();
    }

    /** Empty for no nodes. */
    Optional<Action> hold(List<Integer> stale) {
        if (stale.isEmpty()) {
            return Optional.empty();
        }
        Action hold = Action.of(Action.Type.HOLD, stale, "Do not start Kafka. " + danger(stale) + " " + request(stale));
        List<Integer> others = Ids.minus(nodes.quorum().voters(), stale);
        if (others.equals(nodes.quorum().voters()) || !nodes.quorum().worksWithout(stale)) {
            return Optional.of(hold);
        }
        return Optional.of(hold.saying(hold.text() + " If the disk is gone for good, run this command for the next steps.")
            .planningVoters(others));
    }

    private String request(List<Integer> stale) {
        boolean hasUndatedCopy = analysis.cluster().series().current().stream()
            .anyMatch(copy -> stale.contains(copy.id().nodeId().orElse(-1)) && CopyDates.of(copy).noted().isEmpty());
        return hasUndatedCopy ? "Nothing shows that its copy is from after that. Copy the log directory with `kraft-audit "
            + "collect`, which records the time, and repeat the audit." : "Copy the log directory, and repeat the audit with it.";
    }

    private String danger(List<Integer> stale) {
        boolean votes = !Ids.common(stale, nodes.quorum().voters()).isEmpty();
        return "The disk may still have the metadata log from before " + BreakWords.name(log.start()) + ". "
            + (votes ? "A voter with that log can become the leader, and the other controllers then halt."
                : "A start would discard those records.");
    }
}
