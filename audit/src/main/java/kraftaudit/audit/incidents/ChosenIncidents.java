package kraftaudit.audit.incidents;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.ClusterReport;
import kraftaudit.audit.Finding;
import kraftaudit.audit.Severity;
import kraftaudit.audit.advice.RootCause;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.answers.Reconfiguration;
import kraftaudit.audit.controllers.MajorityWords;
import kraftaudit.audit.controllers.MissedFetches;
import kraftaudit.audit.history.Histories;
import kraftaudit.audit.nodes.Nodes;
import kraftaudit.audit.reconfiguration.Reconfigurations;
import kraftaudit.audit.replicas.Replicas;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.cluster.Coverage;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.nodes.Interval;
import kraftaudit.replay.state.Change;

/**
 * The faults and the routine of one cluster that a period and a filter choose. Each is told whole.
 *
 * @param incidents  worst first, then the routine
 * @param unrecorded the faults that are in no incident
 * @param changes    what people changed in the period
 * @param brokers    the ids of all the cluster's brokers
 * @param lostMajorities for a period without a leader, sentences on the voters that the leader lacked
 * @param truncatedChanges how many lost voter changes of the period only the text logs still show
 */
public record ChosenIncidents(CaptureHistory cluster, Coverage coverage, boolean assumedMinIsr, List<Incident> incidents,
    List<Unrecorded> unrecorded, List<Change> changes, Replicas replicas, List<Integer> brokers,
                              Map<Incident, List<String>> lostMajorities, long truncatedChanges) {

    /** All of them, or those of the period to which the analysis was narrowed. */
    public static ChosenIncidents of(Analysis period) {
        return of(period, FaultFilter.ALL);
    }

    public static ChosenIncidents of(Analysis period, FaultFilter filter) {
        List<Incident> incidents = period.incidents().stream().filter(filter::wants).map(Histories.of(period)::completed)
            .toList();
        Map<Incident, List<String>> lostMajorities = new IdentityHashMap<>();
        incidents.forEach(incident -> MissedFetches.before(incident, period.whole())
            .ifPresent(missed -> lostMajorities.put(incident, new MajorityWords(period.whole()).why(missed))));
        return new ChosenIncidents(period.cluster(), period.coverage(), period.health().assumedMinIsr(), incidents,
            Unrecorded.withQuorum(period).stream().filter(fault -> filter.wants(fault, period)).toList(),
            period.journal().changes().stream().filter(filter::wants).toList(), period.replicas(),
            Nodes.of(period).brokers(), Collections.unmodifiableMap(lostMajorities), truncatedChanges(period));
    }

    private static long truncatedChanges(Analysis period) {
        return Reconfigurations.of(period.whole()).all().stream()
            .filter(change -> change.outcome() == Reconfiguration.Outcome.LOST)
            .filter(change -> change.source() == Reconfiguration.Source.TEXT_LOG)
            .filter(change -> Interval.at(change.timestamp().orElse(-1)).overlaps(period.times())).count();
    }

    /** The highest severity that the audit gives these faults. Each of them is at least a note. */
    public Optional<Severity> worst(ClusterReport audit) {
        if (unrecorded.isEmpty() && incidents.stream().allMatch(Incident::planned)) {
            return Optional.empty();
        }
        Set<RootCause> shown = incidents.stream().map(RootCause::of).collect(Collectors.toSet());
        Histories histories = Histories.of(audit.analysis());
        Severity worst = Severity.NOTE;
        for (Finding finding : audit.findings()) {
            boolean ofIncident = finding.assessments().stream().flatMap(one -> one.incident().stream())
                .anyMatch(incident -> shown.contains(RootCause.of(histories.completed(incident))));
            boolean ofUnrecorded = finding.assessments().stream()
                .anyMatch(one -> unrecorded.stream().anyMatch(fault -> fault.isAssessedBy(one)));
            if ((ofIncident || ofUnrecorded) && finding.severity().atLeast(worst)) {
                worst = finding.severity();
            }
        }
        return Optional.of(worst);
    }

    String clusterId() {
        return String.join(";", cluster.clusterIds());
    }
}
