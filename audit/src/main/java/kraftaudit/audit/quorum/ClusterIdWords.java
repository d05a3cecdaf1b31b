package kraftaudit.audit.quorum;

import java.util.List;
import java.util.Optional;
import kraftaudit.audit.English;
import kraftaudit.audit.Finding;
import kraftaudit.audit.Need;
import kraftaudit.audit.Severity;
import kraftaudit.audit.answers.ClusterIdSpan;
import kraftaudit.audit.answers.ClusterIdSpan.Result;
import kraftaudit.audit.words.Names;

/** The cluster id check of a whole table in one clause. The terminal, the report and the window all print this one. */
public final class ClusterIdWords {
    private static final int RANGES_NAMED = 3;

    private ClusterIdWords() {
    }

    /** Whether the check fails in a row, or in a file or on a branch that no row covers. */
    public static boolean fails(QuorumTable table) {
        return !spans(table, Result.FAIL).isEmpty() || !brokenRules(table).isEmpty()
            || table.cluster().cluster().clusterIds().size() > 1;
    }

    /** Such as {@code passes at high watermarks 26 to 122}. */
    public static String summary(QuorumTable table) {
        if (fails(table)) {
            return failure(table);
        }
        List<QuorumRow> examined = table.rows().stream().filter(row -> row.facts().isPresent()).toList();
        List<QuorumRow> decided = examined.stream().filter(row -> row.clusterIdResult() != Result.UNDECIDED).toList();
        if (decided.isEmpty()) {
            return "undecided, because the copies do not show the metadata.version or the record";
        }
        String undecided = decided.size() == examined.size() ? "" : ", and undecided at " + where(table, Result.UNDECIDED);
        if (!spans(table, Result.PASS).isEmpty()) {
            return "passes at " + where(table, Result.PASS) + undecided;
        }
        QuorumRow.Facts last = decided.get(decided.size() - 1).facts().orElseThrow();
        return "not applicable " + (last.level().isEmpty() ? "before a metadata.version is set"
            : "at metadata.version " + QuorumWords.level(last)) + undecided;
    }

    private static String failure(QuorumTable table) {
        String provisional = table.cluster().analysis().profile().tentative() ? " (provisional)" : "";
        Optional<QuorumRow> first = table.rows().stream().filter(row -> row.clusterIdResult() == Result.FAIL).findFirst();
        List<String> rules = brokenRules(table);
        String byRule = (rules.size() == 1 ? "rule " : "rules ") + English.and(rules) + Names.verb(rules.size(), "is", "are")
            + " broken";
        if (first.isPresent()) {
            return "FAILS at " + where(table, Result.FAIL) + provisional + ", because "
                + QuorumWords.whyCheckDidNotPass(first.get().facts().orElseThrow().check()).orElse(byRule);
        }
        return rules.isEmpty() ? "FAILS, because the nodes have different cluster ids in meta.properties"
            : "FAILS outside the rows of the table" + provisional + ", because " + byRule;
    }

    private static List<String> brokenRules(QuorumTable table) {
        return table.cluster().findings().stream()
            .filter(finding -> finding.rule().needs().contains(Need.PROFILE) && finding.severity() != Severity.NOTE)
            .map(Finding::ruleId).distinct().sorted().toList();
    }

    private static List<ClusterIdSpan> spans(QuorumTable table, Result result) {
        return table.clusterIdCheck().stream().filter(span -> span.result() == result).toList();
    }

    private static String where(QuorumTable table, Result result) {
        List<ClusterIdSpan> spans = spans(table, result);
        if (spans.size() > RANGES_NAMED) {
            return spans.size() + " ranges of high watermarks between " + Names.number(spans.get(0).first()) + " and "
                + Names.number(spans.get(spans.size() - 1).last());
        }
        boolean single = spans.size() == 1 && spans.get(0).first() == spans.get(0).last();
        return (single ? "high watermark " : "high watermarks ")
            + English.and(spans.stream().map(span -> QuorumWords.range(span.first(), span.last())).toList());
    }
}
