package kraftaudit.audit;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.answers.PartitionLeaders;
import kraftaudit.audit.meaning.RuleId;
import kraftaudit.reader.record.Schemas;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.cluster.TextLogs;

/**
 * One cluster, and what every rule said about it.
 *
 * @param outcomes one for each rule about clusters, in the order of the catalogue
 * @param findings of these outcomes, root cause first
 * @param leaders  whether partitions had leaders
 * @param analysis the history of its metadata
 * @param textLogs those of its nodes
 */
public record ClusterReport(CaptureHistory cluster, List<RuleOutcome> outcomes, List<Finding> findings,
    PartitionLeaders leaders, Analysis analysis, TextLogs textLogs) {
    public ClusterReport {
        outcomes = List.copyOf(outcomes);
        findings = List.copyOf(findings);
    }

    /** Without text logs. */
    public ClusterReport(CaptureHistory cluster, List<RuleOutcome> outcomes, List<Finding> findings, PartitionLeaders leaders,
        Analysis analysis) {
        this(cluster, outcomes, findings, leaders, analysis, TextLogs.NONE);
    }

    /** With an analysis under the built-in profile. */
    public ClusterReport(CaptureHistory cluster, List<RuleOutcome> outcomes, List<Finding> findings, PartitionLeaders leaders) {
        this(cluster, outcomes, findings, leaders, new Analysis(cluster, Schemas.builtIn(), Profiles.builtIn().get(0)));
    }

    /** Collects the findings of the outcomes. */
    public ClusterReport(CaptureHistory cluster, List<RuleOutcome> outcomes, PartitionLeaders leaders) {
        this(cluster, outcomes, Audit.findingsOf(outcomes), leaders);
    }

    /** Names of the copies with a checkpoint whose state is wrong (C11). */
    public Set<String> wrongCheckpoints() {
        return findings.stream().filter(finding -> RuleId.C11.is(finding.ruleId()) && finding.severity() != Severity.NOTE)
            .map(finding -> finding.where().copy()).collect(Collectors.toSet());
    }

    /** The cluster id for outputs, from meta.properties. Several are joined by {@code ;}, and it is empty if none is known. */
    public String clusterId() {
        return String.join(";", cluster.clusterIds());
    }

    /** @deprecated use a constructor with partition leaders */
    @Deprecated
    public ClusterReport(CaptureHistory cluster, List<RuleOutcome> outcomes) {
        this(cluster, outcomes, PartitionLeaders.UNKNOWN);
    }

    /** @deprecated use a constructor with partition leaders */
    @Deprecated
    public ClusterReport(CaptureHistory cluster, List<RuleOutcome> outcomes, List<Finding> findings) {
        this(cluster, outcomes, findings, PartitionLeaders.UNKNOWN);
    }
}
