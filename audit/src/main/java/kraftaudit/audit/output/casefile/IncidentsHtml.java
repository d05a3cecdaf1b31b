package kraftaudit.audit.output.casefile;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.account.IncidentFactSheet;
import kraftaudit.audit.facts.account.PostMortem;
import kraftaudit.audit.facts.account.SpanWords;
import kraftaudit.audit.facts.trouble.StatedCause;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.HtmlPage;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.verdict.answers.Overview;
import kraftaudit.audit.views.incidents.ChosenIncidents;
import kraftaudit.audit.views.incidents.IncidentPages;
import kraftaudit.replay.health.Incident;

/** The list of a cluster's incidents in the HTML report, with the facts of those that have no post-mortem. */
final class IncidentsHtml {
    /** The worst ones get a chart; the list has more. */
    private static final int CHARTED = 3;
    private static final int LISTED = 25;
    private static final int NAMED = 5;

    private IncidentsHtml() {
    }

    static void write(HtmlPage page, Overview overview, Analysis analysis) {
        ChosenIncidents chosen = ChosenIncidents.of(analysis);
        IncidentPages pages = new IncidentPages(chosen);
        List<Incident> incidents = pages.withoutPage();
        List<String> others = pages.others();
        if (chosen.accounts().isEmpty() && others.isEmpty()) {
            page.element("p", overview.coverage().from().isEmpty() ? "No record of the log could be examined."
                : "The examined records show no incident.");
        }
        if (!chosen.accounts().isEmpty()) {
            List<List<String>> rows = new ArrayList<>(List.of(List.of("when", "what happened", "cause")));
            chosen.accounts().stream().limit(LISTED).forEach(account -> rows.add(List.of(SpanWords.period(account.span()),
                PostMortem.headline(account, analysis),
                PostMortem.cause(account, analysis).orElse("The files do not show it."))));
            page.table(rows, List.of());
        }
        if (others.size() > Math.min(CHARTED, incidents.size())) {
            page.open("ul");
            others.stream().limit(LISTED).forEach(sentence -> page.element("li", sentence));
            page.close("ul");
        }
        if (Math.max(chosen.accounts().size(), others.size()) > LISTED) {
            page.element("p", "These are the worst. incidents.csv has all.");
        }
        for (int i = 0; i < Math.min(CHARTED, incidents.size()); i++) {
            Incident incident = incidents.get(i);
            page.open("article", incident.lasts() ? "lasts" : "");
            page.element("h4", IncidentWords.sentence(IncidentWords.summary(incident))
                + (incident.lasts() ? " It is ongoing." : ""));
            if (Times.isTime(incident.from().timestamp()) && Times.isTime(incident.until().timestamp())) {
                page.open("figure").raw(new IncidentChart(incident, analysis.last()).svg()).close("figure");
            }
            page.facts(Stream.concat(IncidentFactSheet.of(incident, analysis, NAMED).stream(),
                StatedCause.facts(incident, NAMED).stream()).toList());
            page.close("article");
        }
        overview.changesRow().ifPresent(row -> page.raw("<p>").coded(row.question() + ": " + row.answer()).close("p"));
        overview.routine().ifPresent(routine -> page.element("p", "Routine: " + routine + (routine.endsWith(".") ? "" : ".")));
    }
}
