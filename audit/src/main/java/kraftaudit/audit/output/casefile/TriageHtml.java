package kraftaudit.audit.output.casefile;

import java.util.ArrayList;
import java.util.List;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.HtmlPage;
import kraftaudit.audit.rules.nodefacts.NodeFact;
import kraftaudit.audit.verdict.answers.NextCommand;
import kraftaudit.audit.verdict.diagnosis.Triage;
import kraftaudit.audit.views.audit.AnswersText;

/** The diagnoses and the plan in {@code report.html}. */
final class TriageHtml {
    private TriageHtml() {
    }

    static void write(HtmlPage page, Triage triage, List<NodeFact> facts) {
        if (!triage.diagnoses().isEmpty()) {
            page.element("h2", "Diagnoses, the most urgent first");
            List<List<String>> rows = new ArrayList<>(List.of(List.of("urgency", "what is wrong", "why", "rules")));
            triage.diagnoses().forEach(diagnosis -> rows.add(List.of(diagnosis.urgency().label(), diagnosis.summary(),
                diagnosis.cause(), English.list(diagnosis.rules()))));
            page.table("diagnoses prose", rows, List.of(), List.of());
        }
        if (!facts.isEmpty()) {
            page.element("h2", NodeFact.HEADING);
            facts.forEach(fact -> page.element("p", fact.sentence()));
        }
        if (!triage.plan().isEmpty()) {
            page.element("h2", "What to do");
            page.open("ol");
            for (PlanStep step : triage.plan()) {
                page.open("li");
                page.prose(step.text());
                step.commands().forEach(command -> page.element("pre", command));
                page.close("li");
            }
            page.close("ol");
        }
        if (triage.plan().stream().flatMap(step -> step.commands().stream()).anyMatch(NextCommand::needsPaths)) {
            page.prose(AnswersText.COPIES);
        }
    }
}
