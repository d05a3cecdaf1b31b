package kraftaudit.audit.views.audit;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Where;
import kraftaudit.audit.print.Cells;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.Outcome;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleOutcome;
import kraftaudit.reader.event.Place;

/** {@code audit} as CSV: a row for each finding, and a row for each rule without findings. */
public final class AuditCsv {
    public static final List<String> HEADER = List.of("cluster_id", "rule_id", "title", "severity", "outcome", "examined", "copy",
        "offset", "epoch", "timestamp", "file", "position", "length", "subject", "expected", "found", "message");

    static final List<String> FINDINGS = Stream.concat(HEADER.stream(), Stream.of("locator")).toList();

    private AuditCsv() {
    }

    /** The table. If the capture holds several clusters, findings about the whole capture have no cluster id. */
    public static String render(AuditReport report, boolean raw) {
        return render(report, raw, Optional.empty());
    }

    /** As {@link #render(AuditReport, boolean)}, with the name of the capture in the last column. */
    static String render(AuditReport report, boolean raw, Optional<String> capture) {
        Cells cells = new Cells(form(report, raw, capture), HEADER, capture);
        for (ClusterReport cluster : report.clusters()) {
            cluster.outcomes().forEach(outcome -> rows(cells, cluster.clusterId(), outcome));
        }
        report.shared().forEach(outcome -> rows(cells, report.sharedClusterId(), outcome));
        return cells.toString();
    }

    /** The tables of several captures are joined, so they all need the same columns. */
    private static CsvForm form(AuditReport report, boolean raw, Optional<String> capture) {
        return capture.isEmpty() ? CsvForm.of(raw, report.capture()) : new CsvForm(raw, false);
    }

    /** Only the findings, root cause first. A last column holds their locators. */
    public static String findings(AuditReport report, boolean raw) {
        return findings(report, raw, Optional.empty());
    }

    static String findings(AuditReport report, boolean raw, Optional<String> capture) {
        Cells cells = new Cells(form(report, raw, capture), FINDINGS, capture);
        for (ClusterReport cluster : report.clusters()) {
            findings(cells, cluster.clusterId(), cluster.outcomes(), cluster.findings());
        }
        findings(cells, report.sharedClusterId(), report.shared(), report.sharedFindings());
        return cells.toString();
    }

    private static void findings(Cells cells, String clusterId, List<RuleOutcome> outcomes, List<Finding> findings) {
        for (Finding finding : findings) {
            RuleOutcome outcome = outcomes.stream().filter(o -> o.rule().id().equals(finding.ruleId())).findFirst().orElseThrow();
            finding(cells, clusterId, outcome, finding).text(Words.locator(finding)).end();
        }
    }

    private static void rows(Cells cells, String clusterId, RuleOutcome outcome) {
        Rule rule = outcome.rule();
        Outcome what = outcome.outcome();
        if (outcome.findings().isEmpty()) {
            head(cells, clusterId, rule, rule.severity().name(), what).empty(10).text(Words.why(what)).end();
        }
        outcome.findings().forEach(finding -> finding(cells, clusterId, outcome, finding).end());
    }

    private static Cells finding(Cells cells, String clusterId, RuleOutcome outcome, Finding finding) {
        Where where = finding.where();
        head(cells, clusterId, outcome.rule(), finding.severity().name(), outcome.outcome()).text(where.copy())
            .number(where.offset())
            .number(where.epoch()).text(Times.iso(where.timestamp())).text(where.place().map(Place::file));
        where.place().ifPresentOrElse(place -> cells.number(place.position()).number(place.length()), () -> cells.empty(2));
        return cells.text(finding.subject()).text(finding.expected()).text(finding.found())
            .text(outcome.rule().message(finding));
    }

    private static Cells head(Cells cells, String clusterId, Rule rule, String severity, Outcome what) {
        return cells.text(clusterId).text(rule.id()).text(rule.title()).text(severity).text(what.word())
            .number(Words.examined(what));
    }
}
