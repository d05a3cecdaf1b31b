package kraftaudit.audit.verdict.diagnosis;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.replicas.BrokerCopy;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Action.Type;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.remedy.repair.RepairActions;
import kraftaudit.audit.remedy.repair.RestartModel;
import kraftaudit.audit.remedy.repair.Traces;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.replay.plan.crash.ClusterAtEnd;
import kraftaudit.replay.plan.crash.Liveness;
import kraftaudit.replay.plan.crash.Repair;
import kraftaudit.replay.plan.crash.RepairPlanner;
import kraftaudit.replay.plan.crash.Step;

/**
 * The actions that the diagnoses ask for, with the repair that lets their starts lose nothing.
 *
 * @param repair    {@link Repair#NONE} if no node is started, or a plain start is safe
 * @param toConfirm the brokers of which the operator has to check that they have not crashed
 */
public record Repairs(List<Action> actions, Repair repair, List<Integer> toConfirm) {
    public static Repairs of(Analysis analysis, List<Action> asked) {
        if (!Traces.ofUnfinishedRecovery(analysis).isEmpty()) {
            // Its own plan has the repair, and every node is held until that is done.
            return new Repairs(asked, Repair.NONE, List.of());
        }
        Nodes nodes = Nodes.of(analysis);
        RestartModel model = RestartModel.of(analysis);
        List<Integer> emptyDisks = analysis.replicas().nodes().stream().filter(BrokerCopy::isUnformatted).map(BrokerCopy::id)
            .toList();
        RoutePlaces route = new RoutePlaces(asked);
        List<Action> open = asked.stream().filter(action -> !route.answers(action)).toList();
        return of(nodes, model.cluster(), analysis.recovery().isPresent(), emptyDisks, open,
            (repair, others) -> RepairActions.of(analysis, model, repair, nodes::name, others));
    }

    /**
     * The repair comes last, because it depends on which nodes the other actions hold back and which folders they change.
     *
     * @param carryingOut gives the actions for a repair, given the others
     */
    static Repairs of(Nodes nodes, ClusterAtEnd cluster, boolean recovering, List<Integer> emptyDisks, List<Action> asked,
        BiFunction<Repair, List<Action>, List<Action>> carryingOut) {
        if (asked.stream().anyMatch(action -> action.purpose() instanceof Purpose.Choice)) {
            // What has to be repaired depends on the side that is kept.
            return new Repairs(asked, Repair.NONE, List.of());
        }
        boolean onlyStartIsLeft = !recovering && hasWhollyCrashed(nodes) && asked.stream().map(Action::type)
            .allMatch(type -> type == Type.CHECK || type == Type.FOLLOW_UP);
        List<Action> wanted = onlyStartIsLeft ? with(asked, Action.start(nodes.all())) : asked;
        List<Step> steps = Planner.ordered(nodes, wanted).stream().flatMap(action -> action.effects().stream()).toList();
        boolean startsAny = recovering || !cluster.withTraces().isEmpty()
            || cluster.partitions().stream().anyMatch(partition -> partition.leadership().isStuck())
            || steps.stream().anyMatch(step -> step instanceof Step.Start && cluster.down().contains(step.node()));
        Repair repair = startsAny ? RepairPlanner.plan(cluster, steps, Plan.heldBack(nodes, wanted))
            : withoutStart(nodes, cluster, wanted, steps);
        List<Action> actions = new ArrayList<>(wanted);
        if (onlyStartIsLeft && repair.equals(Repair.NONE)) {
            String doubt = nodes.shutDown().containsAll(nodes.brokers())
                ? "The shutdown began in order, but .kafka_cleanshutdown is missing: it did not finish, or the copy "
                    + "has no hidden files."
                : "Messages from the last seconds before the crash may be gone without a trace.";
            actions.add(Action.of(Type.START, nodes.all(), "A normal start keeps every message that is on a disk. " + doubt));
        }
        // An empty disk must not be formatted yet, and a script would be out of date when the hold is lifted.
        List<Integer> held = repair.hold().map(Repair.Hold::held).orElse(List.of());
        actions.removeIf(action -> !action.type().isHarmless() && !action.nodes().isEmpty()
            && held.containsAll(action.nodes())
            && (!action.tasks().isEmpty() || !Collections.disjoint(emptyDisks, action.nodes())));
        if (repair.hold().isPresent()) {
            actions.removeIf(Repairs::isForLater);
        }
        // The repair gives its controllers their leader epochs itself.
        repair.blocked().forEach(id -> actions.removeIf(action -> action.effects().contains(new Step.RestoreEpochs(id))));
        actions.addAll(carryingOut.apply(repair, actions));
        if (!recovering && actions.stream().anyMatch(action -> action.type() == Type.KEEP_DOWN)) {
            actions.add(Action.keepDown(editedWhileDown(actions, cluster)));
        }
        boolean lacksMajority = repair.hold().filter(hold -> hold.obstacle() == Repair.Obstacle.NO_MAJORITY).isPresent();
        if (recovers(actions) || lacksMajority) {
            actions.removeIf(action -> action.type() == Type.REFETCH_METADATA);
        }
        boolean startsOne = Stream.concat(steps.stream().filter(Step.Start.class::isInstance).map(Step::node),
            repair.controllers().stream()).anyMatch(id -> cluster.down().contains(id) && !leftWorkingQuorum(nodes, id));
        // A dead broker that nobody has fenced shows that the quorum did not outlive it.
        boolean quorumMayReturn = startsOne || cluster.down().stream().anyMatch(id -> cluster.nodes().get(id).unfenced());
        List<Integer> toConfirm = quorumMayReturn && repair.hold().isEmpty() && !recovering ? nodes.unconfirmed() : List.of();
        if (!toConfirm.isEmpty()) {
            actions.add(confirm(nodes, toConfirm));
        }
        return new Repairs(actions, repair, toConfirm);
    }

    /** A dedicated broker that stopped cleanly is no sign of a crash, and its start cannot bring a quorum back. */
    private static boolean leftWorkingQuorum(Nodes nodes, int id) {
        List<Integer> voters = nodes.quorum().voters();
        boolean quorumWorks = !voters.isEmpty() && !nodes.quorum().hasNoLeader() && nodes.quorum().down().isEmpty();
        return quorumWorks && !voters.contains(id) && nodes.liveness(id) == Liveness.STOPPED_CLEANLY;
    }

    /** What is run once the cluster is back belongs to the plan that follows a hold, which knows more of the nodes. */
    private static boolean isForLater(Action action) {
        return action.type() == Type.FOLLOW_UP && !(action.tasks().isEmpty() && action.commands().isEmpty());
    }

    /** The partitions in which a plan leaves the operator a choice. There is none while it holds the nodes. */
    public static Set<String> offered(AuditReport report, Triage triage) {
        Set<String> partitions = new TreeSet<>();
        for (ClusterReport cluster : report.clusters()) {
            List<Step> steps = triage.effects().getOrDefault(cluster.clusterId(), List.of());
            if (!steps.isEmpty()) {
                List<Step> earlier = steps.stream().filter(Step.Serve.class::isInstance).toList();
                RepairPlanner.plan(RestartModel.of(cluster.analysis()).cluster(), earlier, Set.of()).choices()
                    .forEach(choice -> partitions.add(choice.partition()));
            }
        }
        return partitions;
    }

    /** The quorum can return, by a start or by itself, and then elect a broker that has lost messages. */
    private static Action confirm(Nodes nodes, List<Integer> brokers) {
        String check = nodes.quorum().hasNoLeader() ? "Check that " : "If the quorum has no leader, check that ";
        return Action.of(Type.CHECK, check + nodes.name(brokers) + Names.verb(brokers.size(), "has", "have") + " kept running. "
            + "A broker that has crashed can lose acknowledged messages when the quorum returns, even if it runs again. "
            + "Stop such a broker, and repeat the audit with --stopped=IDS.");
    }

    /** A step that keeps only some of them stopped would suggest that the others may start. */
    private static List<Integer> editedWhileDown(List<Action> actions, ClusterAtEnd cluster) {
        return actions.stream().filter(action -> action.type() == Type.REPAIR_FILES && !action.tasks().isEmpty())
            .flatMap(action -> action.nodes().stream()).filter(cluster.down()::contains).toList();
    }

    private static boolean recovers(List<Action> actions) {
        return actions.stream().anyMatch(action -> action.type() == Type.RECOVER_QUORUM);
    }

    /**
     * If too few voters have a sound log, they can never elect a leader, so waiting does not help. A quorum that works goes on
     * without the nodes that are held, so what only they have is saved now.
     */
    private static Repair withoutStart(Nodes nodes, ClusterAtEnd cluster, List<Action> wanted, List<Step> steps) {
        List<Integer> faulty = wanted.stream().filter(action -> action.type() == Type.REFETCH_METADATA)
            .flatMap(action -> action.nodes().stream()).filter(nodes.quorum().voters()::contains).toList();
        boolean tooFewAreSound = cluster.hasUnfitMajority() || !faulty.isEmpty() && !nodes.quorum().worksWithout(faulty);
        if (tooFewAreSound && !recovers(wanted)) {
            return RepairPlanner.withoutMajority(cluster, faulty);
        }
        boolean quorumGoesOn = cluster.isMajority(cluster.running()) && !recovers(wanted)
            && wanted.stream().anyMatch(action -> action.type() == Type.KEEP_DOWN);
        return quorumGoesOn ? RepairPlanner.onlySaving(cluster, steps) : Repair.NONE;
    }

    private static List<Action> with(List<Action> actions, Action last) {
        return Stream.concat(actions.stream(), Stream.of(last)).toList();
    }

    /** Whether all nodes are known to be down, not all of them cleanly, and the folders of every broker were examined. */
    private static boolean hasWhollyCrashed(Nodes nodes) {
        return nodes.all().stream().allMatch(id -> nodes.liveness(id).isKnownDown())
            && nodes.brokers().stream().anyMatch(id -> nodes.liveness(id).mayHaveLostWrites())
            && nodes.examined().containsAll(nodes.brokers());
    }
}
