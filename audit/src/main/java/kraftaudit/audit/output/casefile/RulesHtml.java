package kraftaudit.audit.output.casefile;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.HtmlPage;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Family;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.rules.Outcome;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.RuleOutcome;
import kraftaudit.audit.views.audit.RulesReport;
import kraftaudit.audit.views.audit.Words;

/** The outcomes in the HTML report: counts for each family, and in full only what is broken or undecided. */
final class RulesHtml {
    private static final int OF_ONE_RULE = 20;

    private final HtmlPage page;
    private final AuditReport report;
    private int number;

    RulesHtml(HtmlPage page, AuditReport report) {
        this.page = page;
        this.report = report;
    }

    void write() {
        page.section("rules", "Results of the rules");
        if (report.clusters().size() == 1) {
            part(report.outcomes(), report.findings());
        } else {
            for (ClusterReport cluster : report.clusters()) {
                page.element("h3", Words.cluster(cluster.cluster()));
                part(cluster.outcomes(), cluster.findings());
            }
            page.element("h3", "The capture as a whole");
            part(report.shared(), report.sharedFindings());
        }
        List<Rule> broken = report.findings().stream().map(Finding::rule).distinct().toList();
        if (!broken.isEmpty()) {
            page.element("h3", "What the broken rules mean");
        }
        for (Rule rule : broken) {
            page.open("div", "rule", "rule-" + rule.id());
            page.element("h4", rule.id() + ", what should hold: " + rule.title());
            RulesReport.page(rule).ifPresent(markdown -> page.markdownSection(markdown, "What it means"));
            page.close("div");
        }
        page.close("section");
    }

    private void part(List<RuleOutcome> outcomes, List<Finding> findings) {
        families(outcomes);
        findings(findings);
        undecided(outcomes);
    }

    private void families(List<RuleOutcome> outcomes) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("rules about", "held", "not applicable", "undecided", "broken"));
        for (Family family : Family.values()) {
            List<RuleOutcome> own = outcomes.stream().filter(outcome -> outcome.rule().family() == family).toList();
            if (!own.isEmpty()) {
                rows.add(List.of(family.title(), count(own, Outcome.Held.class::isInstance, false),
                    count(own, Outcome.NotApplicable.class::isInstance, false),
                    count(own, Outcome.Undecided.class::isInstance, true), count(own, Outcome.Broken.class::isInstance, true)));
            }
        }
        page.table("whole", rows, List.of(), List.of());
    }

    private static String count(List<RuleOutcome> outcomes, Predicate<Outcome> kind, boolean named) {
        List<String> ids = outcomes.stream().filter(outcome -> kind.test(outcome.outcome())).map(outcome -> outcome.rule().id())
            .toList();
        return ids.size() + (named && !ids.isEmpty() ? " (" + English.list(ids) + ")" : "");
    }

    private void findings(List<Finding> findings) {
        if (findings.isEmpty()) {
            return;
        }
        page.element("h3", "Findings, root cause first");
        Map<String, Integer> ofRule = new HashMap<>();
        long left = 0;
        for (Finding finding : findings) {
            if (ofRule.merge(finding.ruleId(), 1, Integer::sum) <= OF_ONE_RULE) {
                finding(finding);
            } else {
                left += finding.count();
            }
        }
        if (left > 0) {
            page.element("p", "findings.csv has " + Names.count(left, "more finding") + " of these rules.");
        }
    }

    private void finding(Finding finding) {
        page.open("article", finding.severity().word(), "finding-" + ++number);
        page.open("p").inline("strong", PageOneHtml.sign(finding.severity()) + " " + finding.severity() + " ")
            .link("#rule-" + finding.ruleId(), finding.ruleId()).coded(" " + finding.message()).close("p");
        String where = Words.where(finding.where());
        if (!where.isEmpty()) {
            page.open("p", "small").text("Evidence: " + where).close("p");
        }
        page.close("article");
    }

    /** One cause, such as a gap, often leaves several rules undecided. They share a row. */
    private void undecided(List<RuleOutcome> outcomes) {
        List<String> reasons = outcomes.stream().map(RuleOutcome::undecided).filter(why -> !why.isEmpty()).distinct().toList();
        if (reasons.isEmpty()) {
            return;
        }
        page.element("h3", "What could not be decided");
        List<List<String>> rows = new ArrayList<>(List.of(List.of("what should hold", "what is undecided")));
        for (String why : reasons) {
            List<String> rules = outcomes.stream().filter(outcome -> why.equals(outcome.undecided()))
                .map(outcome -> outcome.rule().id() + " " + outcome.rule().title() + ".").toList();
            rows.add(List.of(String.join(" ", rules), why));
        }
        page.table("open prose", rows, List.of(), List.of());
    }
}
