package kraftaudit.audit.diagnosis;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.AuditReport;
import kraftaudit.audit.ClusterReport;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.members.VoterRequest;
import kraftaudit.audit.nodes.Nodes;
import kraftaudit.audit.settings.Releases;
import kraftaudit.audit.words.IncidentWords;

/**
 * The plan that leads to other voters. Its starts pass the same gate as those of any plan.
 *
 * @param outlook paragraphs that stand before the steps
 * @param steps   without a safe plan, a single hold that says why
 */
public record VoterPlan(boolean isPossible, List<String> outlook, List<PlanStep> steps) {
    @SuppressWarnings("exports")
    public static VoterPlan of(AuditReport report, ClusterReport cluster, VoterRequest request) {
        Optional<String> obstacle = request.obstacle().map(IncidentWords::sentence)
            .or(() -> comesFirst(report, new RoutePlaces(request.actions())));
        if (obstacle.isPresent()) {
            return refusal(cluster, request,
                hold(request, obstacle.get() + " This command says what can be done now.").tool("plan", ""));
        }
        Optional<String> limit = request.limit();
        if (limit.isPresent()) {
            Action outline = Action.of(Action.Type.HOLD, limit.get() + " " + request.outline());
            return new VoterPlan(false, List.of("The change " + request.change() + " can only be outlined."),
                plan(cluster, List.of(outline)).steps());
        }
        Plan plan = plan(cluster, Repairs.of(cluster.analysis(), request.actions()).actions());
        if (!plan.tasks().isEmpty() || plan.actions().stream().anyMatch(action -> action.type().holdsBack())) {
            // The plain plan need not start the nodes, so referring to it could lead back here.
            return refusal(cluster, request, hold(request,
                "Starting the nodes as they are could lose messages or metadata. Get the quorum "
                + "running first, with the steps of `kraft-audit plan --stopped=IDS` for the nodes that are down. Then plan "
                + "this change from new copies."));
        }
        return new VoterPlan(true, Stream.concat(request.warning().stream(), request.outlook().stream()).toList(),
            plan.steps());
    }

    /** Another diagnosis that forbids a start, or that needs the files of a node repaired. */
    private static Optional<String> comesFirst(AuditReport report, RoutePlaces route) {
        return new Grouping(report).ranked().stream().filter(group -> !group.isOfMembers())
            .filter(group -> group.lead().urgency() == Urgency.ACT_NOW || group.actions().stream()
                .filter(action -> !route.answers(action))
                .anyMatch(action -> action.type().holdsBack() || action.type() == Action.Type.KEEP_DOWN))
            .findFirst().map(group -> "Another problem has to be fixed first:  " + group.lead().summary());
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
        return Plan.of(Nodes.of(analysis), Nodes.model(analysis).cluster(), worded, cluster.clusterId(), "", 1);
    }
}
