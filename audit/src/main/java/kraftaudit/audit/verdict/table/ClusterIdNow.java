package kraftaudit.audit.verdict.table;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.Need;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.reader.capture.FileKind;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.copy.CheckpointFacts;
import kraftaudit.replay.copy.LogState;
import kraftaudit.replay.quorum.clusterid.ClusterIdCheck;
import kraftaudit.replay.quorum.clusterid.ClusterIdCheck.Result;
import kraftaudit.replay.quorum.clusterid.ClusterIdSpans;

/**
 * The cluster id check at the end of the log. If it fails anywhere, it fails here too.
 *
 * @param level     the metadata.version; empty if it is unknown or none was set yet
 * @param id        the recorded cluster id
 * @param bootstrap the file that has both, if no node has run yet
 */
public record ClusterIdNow(Result result, Optional<Integer> level, Optional<String> id, Optional<CheckpointFacts> bootstrap) {
    public static ClusterIdNow of(CheckedLog table) {
        QuorumRow last = table.rows().getLast();
        ClusterIdNow now = bootstrap(table.cluster().cluster()).map(file -> formatted(table.cluster(), file))
            .orElseGet(() -> new ClusterIdNow(last.clusterIdResult(), last.facts().flatMap(QuorumRow.Facts::level),
                last.facts().flatMap(QuorumRow.Facts::clusterId), Optional.empty()));
        return table.failsClusterId() ? new ClusterIdNow(Result.FAIL, now.level, now.id, now.bootstrap) : now;
    }

    /** One version of KIP-1262 allows a voter without a cluster.id, so M15 only leaves the check undecided. */
    static boolean isFailedBy(Finding finding) {
        return finding.rule().needs().contains(Need.PROFILE) && finding.severity() != Severity.NOTE
            && !finding.is(RuleId.M15);
    }

    /** The result in the terms of a row. */
    public ClusterIdCheck check(List<RuleId> brokenRules) {
        if (brokenRules.contains(RuleId.M13)) {
            return ClusterIdCheck.PREMATURE;
        }
        return switch (result) {
            case PASS -> ClusterIdCheck.MATCHES;
            case FAIL -> id.isEmpty() && !brokenRules.isEmpty() ? ClusterIdCheck.MISSING : ClusterIdCheck.DIFFERS;
            case NOT_APPLICABLE -> ClusterIdCheck.NOT_REQUIRED;
            case UNDECIDED -> ClusterIdCheck.UNKNOWN;
        };
    }

    private static ClusterIdNow formatted(ClusterReport report, CheckpointFacts file) {
        return new ClusterIdNow(ClusterIdSpans.asFormatted(report.cluster(), file, report.analysis().profile()).result(),
            Optional.of(file.features().get(LogState.METADATA_VERSION)), file.clusterIds().stream().findFirst(),
            Optional.of(file));
    }

    private static Optional<CheckpointFacts> bootstrap(CaptureHistory cluster) {
        if (cluster.copies().stream().anyMatch(copy -> copy.scan().hadLog())) {
            return Optional.empty();
        }
        Stream<CheckpointFacts> withoutLog = cluster.others().stream()
            .filter(other -> other.scan().directory().one(FileKind.BROKER_CHECKPOINT).isEmpty())
            .flatMap(other -> other.bootstraps().stream());
        return Stream.concat(withoutLog, cluster.copies().stream().flatMap(copy -> copy.bootstraps().stream()))
            .filter(file -> file.usable() && file.features().containsKey(LogState.METADATA_VERSION)).findFirst();
    }
}
