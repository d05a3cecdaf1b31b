package kraftaudit.gui.exports;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.output.casefile.PostMortemHtml;
import kraftaudit.audit.print.HtmlPage;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.audit.views.incidents.ChosenIncidents;
import kraftaudit.audit.views.timeline.Axis;
import kraftaudit.audit.views.timeline.drawing.Viewport;
import kraftaudit.audit.views.timeline.exports.Plate;
import kraftaudit.audit.views.timeline.exports.TimelineSvg;
import kraftaudit.gui.explore.Happening;
import kraftaudit.gui.explore.Story;
import kraftaudit.gui.selection.Exploration;
import kraftaudit.gui.widgets.FactGrid;
import kraftaudit.reader.collect.RedactedCopy;
import kraftaudit.replay.account.facts.IncidentAccount;
import kraftaudit.replay.account.nodes.Interval;

/** One HTML document: the visible range as a picture, the page of the incident, and the user's notes in its chronology. */
record PostMortemFile(Exported view) {
    /** Without a selected incident, it has the worst of those in view. */
    private static final int MOST_PAGES = 10;

    String html() {
        Exploration exploration = view.exploration();
        Analysis analysis = exploration.explorer().analysis();
        String cluster = Names.cluster(exploration.model().whole().clusterId());
        Plate plate = Export.plate(view);
        HtmlPage page = new HtmlPage().begin("Post-mortem: " + cluster, "Post-mortem: " + cluster).element("h1", "Post-mortem");
        if (view.services().isOfRedactedCopy()) {
            page.element("p", RedactedCopy.NOTICE);
        }
        page.open("figure").raw(TimelineSvg.svg(plate, "")).close("figure");

        Story story = exploration.subject().get();
        Viewport shown = exploration.model().viewport().get().on(Axis.TIME, exploration.model().whole());
        Interval inView = new Interval((long) shown.from(), (long) shown.to());
        List<IncidentAccount> incidents = story.isTold() ? story.account().stream().toList()
            : exploration.explorer().stories().incidents().stream().filter(incident -> incident.time().overlaps(inView)).toList();
        story.diagnosis().filter(its -> incidents.isEmpty() || its.urgency() != Urgency.OVER)
            .ifPresent(its -> diagnosis(page, its));
        ChosenIncidents chosen = ChosenIncidents.of(analysis);
        incidents.stream().limit(MOST_PAGES).forEach(incident -> PostMortemHtml.incident(page, incident, chosen,
            Optional.empty(), rows -> withNotes(rows, incidents.size() > 1 ? incident.time() : incident.time().with(inView))));
        if (incidents.size() > MOST_PAGES) {
            page.element("p", "The picture has " + Names.count(incidents.size() - MOST_PAGES, "more incident") + ".");
        } else if (incidents.isEmpty()) {
            List<PostMortemHtml.Row> rows = Happening.of(story, exploration.explorer()).stream()
                .filter(row -> inView.overlaps(Interval.at(row.time())))
                .map(row -> new PostMortemHtml.Row(row.time(), row.what(), row.basis(), row.source())).toList();
            PostMortemHtml.chronology(page.element("h3", "Chronology"), withNotes(rows, inView));
        }
        return page.end();
    }

    private static void diagnosis(HtmlPage page, Diagnosis diagnosis) {
        page.element("h3", diagnosis.urgency().label() + ": " + FactGrid.unmarked(diagnosis.summary()));
        diagnosis.why().forEach(page::prose);
    }

    private List<PostMortemHtml.Row> withNotes(List<PostMortemHtml.Row> rows, Interval time) {
        Stream<PostMortemHtml.Row> notes = view.exploration().model().notesByTime().entrySet().stream()
            .filter(at -> time.overlaps(Interval.at(at.getKey())))
            .flatMap(at -> at.getValue().stream().map(text -> new PostMortemHtml.Row(at.getKey(), text, "note", "")));
        return Stream.concat(rows.stream(), notes).sorted(Comparator.comparingLong(PostMortemHtml.Row::time)).toList();
    }
}
