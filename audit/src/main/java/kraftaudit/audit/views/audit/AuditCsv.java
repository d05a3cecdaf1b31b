package kraftaudit.audit.views.audit;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Table;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleOutcome;
import kraftaudit.reader.event.Place;

/** {@code audit} as CSV: a row for each finding, and a row for each rule without findings. */
public final class AuditCsv {
    private static final Table<Where> WHERE = Table.<Where>empty()
        .with("copy", Where::copy, "The copy that shows the finding.")
        .with("offset", Where::offset)
        .with("epoch", Where::epoch)
        .with("timestamp", where -> Times.iso(where.timestamp()))
        .with("file", where -> where.place().map(Place::file), "The file that shows the finding.")
        .with("position", where -> where.place().map(Place::position), "The first byte of the place in that file.")
        .with("length", where -> where.place().map(Place::length), "How many bytes the place has.");
    public static final Table<Row> TABLE = Table.<Row>empty()
        .with("cluster_id", Row::clusterId)
        .with("rule_id", row -> row.rule().map(Rule::id), "The rule. The command `explain` describes it.")
        .with("title", row -> row.rule().map(Rule::title), "What should be true.")
        .with("severity", row -> row.finding().map(Finding::severity).or(() -> row.rule().map(Rule::severity)),
            "VIOLATION if safety is at stake, IRREGULAR if something needs attention, or NOTE.")
        .with("outcome", row -> row.outcome().map(known -> known.outcome().word()).orElse("not audited"),
            "held, broken, not applicable or undecided.")
        .with("examined", row -> row.outcome().map(known -> Words.examined(known.outcome())),
            "How many things the rule checked.")
        .withOptional(WHERE, row -> row.finding().map(Finding::where))
        .with("subject", row -> row.finding().map(Finding::subject), "What was judged.")
        .with("expected", row -> row.finding().map(Finding::expected), "What the rule expects.")
        .with("found", row -> row.finding().map(Finding::found), "What is there.")
        .with("message", Row::message, "The finding as a sentence, or why the rule is undecided or does not apply.");
    public static final Table<Row> FINDINGS = TABLE
        .with("locator", row -> row.finding().map(Words::locator),
            "Only in findings.csv: the place, as `kraft-audit dump` accepts it.");

    private AuditCsv() {
    }

    /** @param outcome empty for a capture that could not be audited */
    public record Row(String clusterId, Optional<RuleOutcome> outcome, Optional<Finding> finding, String message) {
        static Row of(String clusterId, RuleOutcome outcome, Optional<Finding> finding) {
            return new Row(clusterId, Optional.of(outcome), finding,
                finding.map(outcome.rule()::message).or(() -> Words.why(outcome.outcome())).orElse(""));
        }

        Optional<Rule> rule() {
            return outcome.map(RuleOutcome::rule);
        }
    }

    /** The table. If the capture holds several clusters, findings about the whole capture have no cluster id. */
    public static String render(AuditReport report, boolean raw) {
        return TABLE.csv(CsvForm.of(raw, report.capture()), outcomeRows(report));
    }

    /** Only the findings, root cause first. A last column holds their locators. */
    public static String findings(AuditReport report, boolean raw) {
        return FINDINGS.csv(CsvForm.of(raw, report.capture()), findingRows(report));
    }

    /** A table with the name of its capture. The tables of several captures are joined, so they all need the same columns. */
    static String ofCapture(Table<Row> table, String capture, boolean raw, Stream<Row> rows) {
        return table.with("capture", row -> capture).csv(CsvForm.of(raw), rows);
    }

    static Stream<Row> outcomeRows(AuditReport report) {
        return Stream.concat(report.clusters().stream().flatMap(cluster -> rows(cluster.clusterId(), cluster.outcomes())),
            rows(report.sharedClusterId(), report.shared()));
    }

    static Stream<Row> findingRows(AuditReport report) {
        return Stream.concat(
            report.clusters().stream().flatMap(cluster -> rows(cluster.clusterId(), cluster.outcomes(), cluster.findings())),
            rows(report.sharedClusterId(), report.shared(), report.sharedFindings()));
    }

    private static Stream<Row> rows(String clusterId, List<RuleOutcome> outcomes) {
        return outcomes.stream().flatMap(outcome -> Table.orNone(outcome.findings()).map(one -> Row.of(clusterId, outcome, one)));
    }

    private static Stream<Row> rows(String clusterId, List<RuleOutcome> outcomes, List<Finding> findings) {
        return findings.stream().map(finding -> Row.of(clusterId,
            outcomes.stream().filter(o -> o.rule().id().equals(finding.ruleId())).findFirst().orElseThrow(),
                    Optional.of(finding)));
    }
}
