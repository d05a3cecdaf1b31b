package kraftaudit.audit.views.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.print.Table;
import kraftaudit.audit.rules.Family;
import kraftaudit.audit.rules.Rule;
import kraftaudit.audit.rules.catalogue.Rules;
import kraftaudit.audit.verdict.diagnosis.RulePage;

/** The list of rules, and the page of each rule. */
public final class RulesReport {
    public static final Table<Rule> TABLE = Table.<Rule>empty()
        .with("rule_id", Rule::id)
        .with("title", Rule::title)
        .with("severity", Rule::severity)
        .with("needs", rule -> rule.needs().stream().map(need -> need.thing()).toList())
        .with("explained_by", Rule::explainedBy);

    private RulesReport() {
    }

    /** The list as text, by family. */
    public static String text(Style style) {
        Page page = new Page(style);
        page.line(0, 2, Rules.ALL.size() + " rules. `rules ID` explains a rule, why it should hold, and what to do if it is "
            + "broken.");
        for (Family family : Family.values()) {
            page.heading(family + "  " + family.title());
            List<List<String>> rows = new ArrayList<>();
            Rules.ALL.stream().filter(rule -> rule.family() == family)
                .forEach(rule -> rows.add(List.of(rule.id(), rule.severity().name(), rule.title())));
            page.table(2, rows);
        }
        return page.toString();
    }

    /** The page of a rule in Markdown, with its severity and needs below the title; empty if the build has no page. */
    public static Optional<String> page(Rule rule) {
        String page = RulePage.of(rule).text();
        int title = page.indexOf('\n') + 1;
        return page.isEmpty() ? Optional.empty()
            : Optional.of(page.substring(0, title) + "\n" + row(rule) + "\n" + page.substring(title));
    }

    private static String row(Rule rule) {
        String needs = rule.needs().isEmpty() ? ""
            : " Needs " + String.join(" and ", rule.needs().stream().map(need -> need.thing()).toList()) + ".";
        String explained = rule.explainedBy().isEmpty() ? ""
            : " Findings of " + English.list(rule.explainedBy()) + " come first: they can explain those of this rule.";
        return Page.wrap("Severity " + rule.severity() + "." + needs + explained, Style.WIDTH, Style.WIDTH).stream()
            .collect(java.util.stream.Collectors.joining("\n", "", "\n"));
    }
}
