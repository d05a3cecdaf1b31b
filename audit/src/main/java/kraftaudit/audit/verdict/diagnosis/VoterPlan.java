package kraftaudit.audit.verdict.diagnosis;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.settings.Releases;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.members.PrintedSteps;
import kraftaudit.audit.remedy.members.VoterRequest;
import kraftaudit.audit.remedy.repair.RestartModel;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.replay.plan.crash.Repair;
import kraftaudit.replay.plan.members.Ids;

/**
 * The plan that leads to other voters. Its starts pass the same gate as those of any plan.
 *
 * @param outlook paragraphs that stand before the steps
 * @param steps   without a safe plan, a single hold that says why
 */
public record VoterPlan(boolean isPossible, List<String> outlook, List<PlanStep> steps) {
    public static VoterPlan of(AuditReport report, ClusterReport cluster, VoterRequest request) {
        Optional<Group> first = request.obstacle().isPresent() ? Optional.empty() : comesFirst(report, request.actions());
        Optional<Action> ofBreak = first.flatMap(group -> holdAfterBreak(cluster.analysis(), group));
        if (ofBreak.isPresent()) {
            return refusal(cluster, request, ofBreak.get());
        }
        Optional<String> obstacle = request.obstacle().map(IncidentWords::sentence)
            .or(() -> first.map(group -> "Another problem has to be fixed first: " + group.lead().summary()));
        if (obstacle.isPresent()) {
            return refusal(cluster, request,
                hold(request, obstacle.get() + " This command gives the steps for any present problem.").tool("plan", ""));
        }
        Optional<Action> stale = StaleNodes.of(cluster.analysis())
            .flatMap(nodes -> nodes.hold(nodes.startedBy(request.actions())));
        if (stale.isPresent()) {
            return refusal(cluster, request, stale.get());
        }
        Optional<String> limit = request.limit();
        if (limit.isPresent()) {
            Action outline = Action.of(Action.Type.HOLD, limit.get() + " " + request.outline());
            return new VoterPlan(false, List.of("The change " + request.change() + " can only be outlined."),
                plan(cluster, List.of(outline)).steps());
        }
        Repairs repairs = Repairs.of(cluster.analysis(), request.actions());
        Plan plan = plan(cluster, repairs.actions());
        if (!plan.tasks().isEmpty() || plan.actions().stream().anyMatch(action -> action.type().holdsBack())) {
            // The plain plan need not start the nodes, so referring to it could lead back here.
            return refusal(cluster, request, hold(request, unseenDisks(request, repairs)
                .orElseGet(() -> whyStartFirst(cluster.analysis(), repairs)) + " Then plan this change from new copies."));
        }
        return new VoterPlan(true, Stream.concat(request.warning().stream(), request.outlook().stream()).toList(),
            plan.steps());
    }

    /** Whether a broker's start loses messages is decided from its disks, also if they are new. */
    private static Optional<String> unseenDisks(VoterRequest request, Repairs repairs) {
        return repairs.repair().hold().filter(hold -> hold.obstacle() == Repair.Obstacle.LOGS_UNKNOWN)
            .map(hold -> Ids.common(hold.nodes(), request.newMachines())).filter(nodes -> !nodes.isEmpty())
            .map(nodes -> "The disks of " + Names.nodes("broker", nodes) + " were not copied, so it is unknown whether a start "
                + "loses messages. Set up the new machine with its server.properties and empty log directories, but do not "
                + "format or start it. Add its archive from `kraft-audit collect` to those of the other nodes.");
    }

    /** A plan that starts the quorum also starts the stopped brokers, which the route takes to be down throughout. */
    private static String whyStartFirst(Analysis analysis, Repairs repairs) {
        return PrintedSteps.check(Optional.empty(), Planner.ordered(Nodes.of(analysis), repairs.actions())).objection()
            .filter(any -> repairs.repair().equals(Repair.NONE))
            .map(objection -> "One plan cannot both start this cluster and change its voters, because " + objection
                + ". Follow any steps of `kraft-audit plan --stopped=IDS`, and start the cluster with its present voters.")
            .orElse("Starting the nodes as they are could lose messages or metadata. Get the quorum running first, with the "
                + "steps of `kraft-audit plan --stopped=IDS` for the nodes that are down.");
    }

    /** Another diagnosis that forbids a start, or that needs the files of a node repaired. */
    private static Optional<Group> comesFirst(AuditReport report, List<Action> steps) {
        RoutePlaces route = new RoutePlaces(steps);
        // A recovery repairs the partitions itself, and without a quorum nothing else can.
        boolean recovers = steps.stream().anyMatch(step -> step.type() == Action.Type.RECOVER_QUORUM);
        return new Grouping(report).ranked().stream().filter(group -> !group.isOfMembers())
            .filter(group -> !recovers || group.lead().partitions().isEmpty())
            .filter(group -> group.lead().urgency() == Urgency.ACT_NOW || group.actions().stream()
                .filter(action -> !route.answers(action))
                .anyMatch(action -> action.type().holdsBack() || action.type() == Action.Type.KEEP_DOWN))
            .findFirst();
    }

    /** The plain plan refers to this one for the voters that have missed a restore, so this one must not refer back. */
    private static Optional<Action> holdAfterBreak(Analysis analysis, Group group) {
        return group.actions().stream().filter(action -> action.type() == Action.Type.HOLD && !action.nodes().isEmpty())
            .filter(any -> StaleNodes.of(analysis).isPresent()).findFirst()
            .map(hold -> hold.saying(hold.text() + " Change no voter until then. " + group.lead().summary()));
    }

    private static Action hold(VoterRequest request, String reason) {
        return Action.of(Action.Type.HOLD, request.warning().map(text -> text + " ").orElse("") + "Change no voter. " + reason);
    }

    private static VoterPlan refusal(ClusterReport cluster, VoterRequest request, Action hold) {
        return new VoterPlan(false, List.of("There is no safe plan " + request.change() + " yet."),
            plan(cluster, List.of(hold)).steps());
    }

    private static Plan plan(ClusterReport cluster, List<Action> actions) {
        Analysis analysis = cluster.analysis();
        List<Action> worded = Releases.isConfluent(analysis) ? actions.stream().map(Action::forConfluent).toList() : actions;
        return Plan.of(Nodes.of(analysis), RestartModel.of(analysis).cluster(), worded, cluster.clusterId(), "", 1);
    }
}
