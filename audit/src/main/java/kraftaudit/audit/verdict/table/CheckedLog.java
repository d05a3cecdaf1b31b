package kraftaudit.audit.verdict.table;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.replay.quorum.clusterid.ClusterIdCheck;

/** The rows of a cluster's main branch. */
public interface CheckedLog {
    ClusterReport cluster();

    List<QuorumRow> rows();

    /** High watermarks in a row with one result of the cluster id check. Both bounds are inclusive. */
    record Stretch(long first, long last, ClusterIdCheck.Result result) {
    }

    /** Without the times of the rows, for which the log has to be read again. */
    static CheckedLog undated(ClusterReport cluster) {
        record Undated(ClusterReport cluster, List<QuorumRow> rows) implements CheckedLog {
        }

        return new Undated(cluster, atLeastOne(cluster.cluster().main().map(main -> new QuorumRows(cluster, main).undated())
            .orElse(List.of())));
    }

    /** Without a log, one row says so. */
    static List<QuorumRow> atLeastOne(List<QuorumRow> rows) {
        return rows.isEmpty() ? List.of(QuorumRow.outsideLog(QuorumRow.Place.NO_LOG)) : List.copyOf(rows);
    }

    /** Whether the cluster id check fails at a high watermark, by one of its rules, or between the nodes. */
    default boolean failsClusterId() {
        return stretches().stream().anyMatch(stretch -> stretch.result() == ClusterIdCheck.Result.FAIL)
            || !brokenClusterIdRules().isEmpty() || cluster().cluster().clusterIds().size() > 1;
    }

    default List<RuleId> brokenClusterIdRules() {
        return cluster().findings().stream().filter(ClusterIdNow::isFailedBy).map(Finding::key).distinct()
                .sorted(Comparator.comparing(RuleId::name)).toList();
    }

    default List<Stretch> stretches() {
        List<Stretch> all = new ArrayList<>();
        for (QuorumRow row : rows().stream().filter(inLog -> inLog.first().isPresent()).toList()) {
            int end = all.size() - 1;
            boolean goesOn = end >= 0 && all.get(end).result() == row.clusterIdResult();
            all.add(new Stretch(goesOn ? all.remove(end).first() : row.first().orElseThrow(), row.last().orElseThrow(),
                row.clusterIdResult()));
        }
        return all;
    }
}
