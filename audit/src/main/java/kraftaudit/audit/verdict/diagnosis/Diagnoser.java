package kraftaudit.audit.verdict.diagnosis;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kraftaudit.audit.Examined;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.ClusterEnd;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.facts.settings.Releases;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.remedy.Assessment;
import kraftaudit.audit.remedy.Attachment;
import kraftaudit.audit.remedy.Purpose;
import kraftaudit.audit.remedy.RootCause;
import kraftaudit.audit.remedy.RootCause.Shared;
import kraftaudit.audit.remedy.Script;
import kraftaudit.audit.remedy.SideRow;
import kraftaudit.audit.remedy.Task;
import kraftaudit.audit.remedy.members.Members;
import kraftaudit.audit.remedy.repair.RestartModel;
import kraftaudit.audit.remedy.tools.KafkaTools;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.start.MemberAdvice;
import kraftaudit.replay.account.nodes.NodeEnd;
import kraftaudit.replay.plan.crash.Step;

/** Makes the diagnoses and the plan for a report. */
public final class Diagnoser {
    /** Steps for only a part of what is wrong could do harm. */
    private static final Action AUDIT_PRESENT = Action.of(Action.Type.CHECK, "A problem that began after this period is still "
        + "ongoing. Before you start or change anything, run the audit without a period.").tool("audit", "");

    private final AuditReport report;
    private final String folder;
    private final boolean isWritten;
    private final List<PlanStep> steps = new ArrayList<>();
    private final Map<String, List<Task>> tasks = new LinkedHashMap<>();
    private final Set<Attachment> files = new LinkedHashSet<>();
    private final Map<String, List<Step>> effects = new HashMap<>();
    private final Map<String, Purpose.ChosenRecovery> recoveries = new HashMap<>();
    private final List<SideRow> sides = new ArrayList<>();

    private Diagnoser(AuditReport report, String folder, boolean isWritten) {
        this.report = report;
        this.folder = folder;
        this.isWritten = isWritten;
    }

    /** @param further for each cluster, what has to be said or done although it breaks no rule */
    public static Triage of(AuditReport report, Function<ClusterReport, List<Assessment>> further, ScriptFolder script) {
        Grouping grouping = new Grouping(report);
        report.clusters().forEach(cluster -> further.apply(cluster).forEach(assessment -> grouping.add(cluster, assessment)));
        report.clusters().forEach(grouping::retell);
        grouping.addLooks();
        List<Group> groups = grouping.ranked();
        Triage usual = new Diagnoser(report, Script.FOLDER, script.isWritten()).triage(groups, grouping.notes());
        String folder = script.name(report, usual);
        return folder.equals(Script.FOLDER) ? usual
            : new Diagnoser(report, folder, script.isWritten()).triage(groups, grouping.notes());
    }

    private Triage triage(List<Group> groups, List<Finding> notes) {
        // The cluster with the most urgent diagnosis gets the first steps. Histories with one cluster id have the same nodes.
        Map<String, ClusterReport> clusters = new LinkedHashMap<>();
        Stream.concat(groups.stream().flatMap(group -> group.cluster().stream()), report.clusters().stream())
            .filter(cluster -> !Members.of(cluster.analysis()).isOfOtherCluster() || groups.stream()
                .anyMatch(group -> group.cluster().orElse(null) == cluster))
            .forEach(cluster -> clusters.putIfAbsent(cluster.clusterId(), cluster));
        String first = clusters.keySet().stream().findFirst().orElse("");
        clusters.forEach((id, cluster) -> plan(cluster, clusters.size() > 1, actions(cluster, groups.stream()
            .filter(group -> group.cluster().map(ClusterReport::clusterId).orElse(first).equals(id)).toList(), groups)));
        List<Diagnosis> diagnoses = groups.stream().map(group -> group.diagnosis(ids -> group.cluster()
            .map(cluster -> Nodes.of(cluster.analysis()).name(ids)).orElseGet(() -> Names.nodes("node", ids)), groups)).toList();
        List<Examined> examined = report.clusters().stream()
            .flatMap(cluster -> Sources.of(cluster, groups).stream()).toList();
        Optional<Diagnosis> question = IntStream.range(0, groups.size())
            .filter(i -> groups.get(i).lead().rootCause() == Shared.RUNNING_OR_CRASHED).mapToObj(diagnoses::get)
            .findFirst().filter(any -> clusters.size() == 1);
        return new Triage(diagnoses, steps, examined, notes, tasks.isEmpty() ? Optional.empty() : Optional.of(Script.of(tasks)),
            List.copyOf(files), effects, recoveries, question, sides);
    }

    /** While messages can still be saved, the follow-up of an incident waits for the next audit. */
    private static List<Action> actions(ClusterReport cluster, List<Group> own, List<Group> all) {
        boolean emergency = all.stream().anyMatch(group -> group.lead().urgency() == Urgency.ACT_NOW);
        List<Action> actions = new ArrayList<>();
        List<Action> later = new ArrayList<>();
        List<Group> followedUp = new ArrayList<>();
        for (Group group : own) {
            Urgency urgency = group.lead().urgency();
            boolean isOver = urgency == Urgency.OVER && group.incident().isPresent();
            boolean canWait = emergency && (isOver || urgency == Urgency.DOWN && group.isOneIncident());
            Group headline = headline(all);
            if (group.isWeakness() && own.stream().anyMatch(Group::isOutage)) {
                group.actions().forEach(action -> later.add(afterOutage(action)));
                continue;
            }
            group.actions().stream().filter(action -> !canWait || action.type() != Action.Type.FOLLOW_UP)
                .forEach(action -> actions.add(labelled(action, group, headline)));
            if (mayLeaveTransactionOpen(group)) {
                actions.add(new KafkaTools(cluster.analysis()).findHanging());
            }
            if (!canWait) {
                followedUp.add(group);
            }
        }
        OpenCauses.step(followedUp, cluster.analysis())
            .map(step -> OpenCauses.isUnexplained(headline(all)) ? step : step.separately()).ifPresent(actions::add);
        actions.addAll(later);
        return actions.stream().flatMap(action -> withoutRetired(action, cluster.analysis()).stream())
            .map(action -> MemberAdvice.askingOnlyForMissing(action, cluster.analysis())).toList();
    }

    /** A restart for a setting could stop the only broker that still serves. */
    private static Action afterOutage(Action edit) {
        return Action.of(Action.Type.FOLLOW_UP, edit.nodes(), edit.text()
                + " Do that only when all nodes are up and in sync, and "
            + "then restart one node at a time.").about(edit.purpose()).separately();
    }

    /** Nobody has to look for a cause on a controller that is gone. */
    private static Optional<Action> withoutRetired(Action action, Analysis analysis) {
        if (action.type() != Action.Type.FOLLOW_UP || action.nodes().isEmpty() || !action.commands().isEmpty()) {
            return Optional.of(action);
        }
        List<Integer> left = action.nodes().stream().filter(node -> !analysis.absences().isRetired(node)).toList();
        return left.isEmpty() ? Optional.empty() : Optional.of(action.on(left));
    }

    /** Lost messages can include the marker that ends a transaction, or the coordinator's record of it. */
    private static boolean mayLeaveTransactionOpen(Group group) {
        Assessment lead = group.lead();
        boolean electedUncleanly = lead.rootCause() instanceof RootCause.LossIn part && !part.incident().unclean().isEmpty();
        boolean wentOnUnrepaired = lead.rootCause() == Shared.OVERTAKEN_REPAIR;
        boolean mayHaveLost = electedUncleanly || wentOnUnrepaired
            || lead.urgency() == Urgency.LOST && !lead.partitions().isEmpty()
                && !(lead.rootCause() instanceof RootCause.Unreplicated);
        return mayHaveLost && group.cluster().flatMap(cluster -> cluster.analysis().end())
            .flatMap(end -> end.topic("__transaction_state")).isPresent();
    }

    private static Group headline(List<Group> groups) {
        return groups.stream().filter(group -> group.lead().rootCause() != Shared.RUNNING_OR_CRASHED).findFirst()
            .orElse(groups.get(0));
    }

    /** A reader takes every step for the remedy of the headline, unless the step says otherwise. */
    private static Action labelled(Action action, Group group, Group headline) {
        boolean isPrecaution = action.type() == Action.Type.FOLLOW_UP && !action.text().isEmpty()
            && !group.lead().urgency().isPressing() && (!action.nodes().isEmpty() || group.incident().isPresent());
        return isPrecaution && group != headline ? action.separately() : action;
    }

    private void plan(ClusterReport cluster, boolean several, List<Action> actions) {
        String name = Names.clusterId(cluster.clusterId());
        Analysis analysis = cluster.analysis().whole();
        List<Integer> silent = StartsUnderWay.onlyFenced(analysis);
        List<Action> wanted = Stream.of(LeftoverCluster.hold(analysis).stream(), actions.stream(),
            StartsUnderWay.afterEdits(actions, silent).stream()).flatMap(some -> some).toList();
        List<Action> all = cluster.analysis().precedesTrouble() ? List.of(AUDIT_PRESENT)
            : Repairs.of(analysis, StaleNodes.heldIn(cluster.analysis(), wanted)).actions();
        List<Action> worded = Releases.isConfluent(analysis) ? all.stream().map(Action::forConfluent).toList() : all;
        Plan plan = Plan.of(Nodes.of(analysis), RestartModel.of(analysis).cluster(), Members.of(analysis).quorum(), worded,
            cluster.clusterId(), several ? "Cluster " + name + ": " : "", steps.size() + 1,
            new StepWords.Commands(analysis.upgrade(), Pods.of(analysis), folder, isWritten,
                ClusterEnd.of(analysis).in(NodeEnd.State.STARTING), ClusterEnd.of(analysis).in(NodeEnd.State.PERHAPS_STARTING),
                silent, analysis.lossAccepted()));
        files.addAll(plan.files());
        effects.put(cluster.clusterId(), plan.actions().stream().flatMap(action -> action.effects().stream()).toList());
        plan.recovery().ifPresent(recovery -> recoveries.put(cluster.clusterId(), recovery));
        sides.addAll(plan.sides());
        steps.addAll(plan.steps());
        tasks.putAll(plan.tasks());
    }
}
