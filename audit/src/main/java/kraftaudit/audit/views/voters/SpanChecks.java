package kraftaudit.audit.views.voters;

import java.util.Comparator;
import java.util.List;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumRows;
import kraftaudit.replay.Branch;
import kraftaudit.replay.quorum.clusterid.ClusterIdCheck;

/** The cluster id check of a range of high watermarks, for a table whose rows follow only the voters. */
final class SpanChecks {
    private static final List<ClusterIdCheck.Result> WORST_FIRST = List.of(ClusterIdCheck.Result.FAIL,
        ClusterIdCheck.Result.UNDECIDED, ClusterIdCheck.Result.PASS, ClusterIdCheck.Result.NOT_APPLICABLE);

    private final List<QuorumRow> rows;

    SpanChecks(ClusterReport report, Branch branch) {
        rows = report.outcomes().isEmpty() ? List.of() : new QuorumRows(report, branch).undated();
    }

    /** The worst result, named as in {@code quorum-history.csv}; empty if no high watermark of the range was examined. */
    String between(long first, long last) {
        List<QuorumRow> within = rows.stream()
            .filter(row -> row.first().orElseThrow() <= last && first <= row.last().orElseThrow()).toList();
        if (within.stream().allMatch(row -> row.facts().isEmpty())) {
            return "";
        }
        ClusterIdCheck.Result worst = within.stream().map(QuorumRow::clusterIdResult)
            .min(Comparator.comparingInt(WORST_FIRST::indexOf)).orElseThrow();
        return worst == ClusterIdCheck.Result.UNDECIDED ? Compliance.Result.INCOMPLETE.name() : worst.name();
    }
}
