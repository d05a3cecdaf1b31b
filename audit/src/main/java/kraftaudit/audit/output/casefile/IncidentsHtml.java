package kraftaudit.audit.output.casefile;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.trouble.StatedCause;
import kraftaudit.audit.facts.words.IncidentFactSheet;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.HtmlPage;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.verdict.answers.Overview;
import kraftaudit.replay.health.Incident;

/** The incidents of a cluster in the HTML report. */
final class IncidentsHtml {
    /** The worst ones get a chart; the table lists more. */
    private static final int CHARTED = 3;
    private static final int LISTED = 25;
    private static final int NAMED = 5;

    private IncidentsHtml() {
    }

    static void write(HtmlPage page, Overview overview, Analysis analysis) {
        List<Incident> incidents = overview.incidents().stream().map(Overview.Account::incident).toList();
        if (incidents.isEmpty()) {
            page.element("p", overview.coverage().from().isEmpty() ? "No record of the log could be examined."
                : "The examined records show no incident.");
        }
        if (incidents.size() > CHARTED) {
            page.element("p", English.count(incidents.size(), "incident") + ", worst first"
                + (incidents.size() > LISTED ? "; incidents.csv has those after the first " + LISTED + "." : "."));
            List<List<String>> rows = new ArrayList<>(List.of(List.of("began", "for", "what happened")));
            incidents.stream().limit(LISTED).forEach(incident -> rows.add(List.of(Times.second(incident.began()),
                IncidentWords.duration(incident), IncidentWords.summary(incident))));
            page.table(rows, List.of());
        }
        for (int i = 0; i < Math.min(CHARTED, incidents.size()); i++) {
            Incident incident = incidents.get(i);
            page.open("article", incident.lasts() ? "lasts" : "");
            page.element("h4", (i + 1) + ". " + IncidentWords.sentence(IncidentWords.summary(incident))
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
