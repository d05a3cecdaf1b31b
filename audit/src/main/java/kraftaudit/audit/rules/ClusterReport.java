package kraftaudit.audit.rules;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.Severity;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.cluster.TextLogs;

/**
 * One cluster, and what every rule said about it.
 *
 * @param outcomes one for each rule about clusters, in the order of the catalogue
 * @param findings of these outcomes, root cause first
 * @param analysis the history of its metadata
 * @param textLogs those of its nodes
 */
public record ClusterReport(CaptureHistory cluster, List<RuleOutcome> outcomes, List<Finding> findings,
    Analysis analysis, TextLogs textLogs) {
    /** Names of the copies with a checkpoint whose state is wrong (C11). */
    public Set<String> wrongCheckpoints() {
        return findings.stream().filter(finding -> finding.is(RuleId.C11) && finding.severity() != Severity.NOTE)
            .map(finding -> finding.where().copy()).collect(Collectors.toSet());
    }

    /** The cluster id for outputs, from meta.properties. Several are joined by {@code ;}, and it is empty if none is known. */
    public String clusterId() {
        return String.join(";", cluster.clusterIds());
    }
}
