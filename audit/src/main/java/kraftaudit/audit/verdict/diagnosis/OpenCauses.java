package kraftaudit.audit.verdict.diagnosis;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.CommonClock;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.remedy.Action;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.plan.members.Ids;

/** The trouble of a cluster whose cause the files do not show, and where to look for it. Such trouble can come back. */
final class OpenCauses {

    private static final int MOST_TIMES = 3;

    private OpenCauses() {
    }

    /** One step for all the incidents that have no step of their own. */
    static Optional<Action> step(List<Group> groups, Analysis analysis) {
        Nodes nodes = Nodes.of(analysis);
        List<Group> open = groups.stream().filter(OpenCauses::isUnexplained).toList();
        if (open.isEmpty()) {
            return Optional.empty();
        }
        List<Group> named = open.stream().limit(MOST_TIMES).toList();
        List<Integer> all = named.stream().flatMap(group -> suspects(group, nodes).stream()).distinct().sorted().toList();
        Set<String> times = new LinkedHashSet<>();
        for (Group group : named) {
            List<Integer> own = suspects(group, nodes);
            Incident incident = group.incident().orElseThrow();
            times.add(Times.second(CommonClock.at(analysis, incident.began()).of(incident))
                + (own.equals(all) || own.isEmpty() ? "" : " (" + nodes.brief(own) + ")"));
        }
        return Optional.of(Action.of(Action.Type.FOLLOW_UP, all, "Check server.log and the system logs around "
            + English.and(List.copyOf(times)) + "."
            + (open.size() > named.size() ? " `kraft-audit incidents` has the other times." : "")));
    }

    static boolean isUnexplained(Group group) {
        Urgency urgency = group.lead().urgency();
        boolean isIncident = urgency == Urgency.OVER ? group.incident().isPresent()
            : urgency.isPressing() && group.isOneIncident();
        return isIncident && group.actions().isEmpty() && !group.blame().kind().isShown()
            && group.findings().stream().noneMatch(finding -> finding.is(RuleId.R03));
    }

    /** The nodes whose logs may have the cause. */
    static List<Integer> suspects(Group group, Nodes nodes) {
        boolean onlyLackedLeader = group.incident()
            .filter(one -> one.type() == Incident.Type.NO_QUORUM_LEADER && one.absences().isEmpty()).isPresent();
        if (onlyLackedLeader) {
            // A leader also stops writing when it loses its followers.
            return Ids.union(group.nodes(), nodes.quorum().voters());
        }
        return Stream.of(group.blame().nodes(), group.nodes()).filter(ids -> !ids.isEmpty()).findFirst()
            .orElse(nodes.quorum().voters());
    }
}
