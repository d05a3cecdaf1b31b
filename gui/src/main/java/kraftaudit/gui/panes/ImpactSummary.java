package kraftaudit.gui.panes;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.facts.words.CoverageWords;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.verdict.answers.Overview;
import kraftaudit.audit.verdict.diagnosis.Diagnosis;
import kraftaudit.gui.explore.Excerpt;
import kraftaudit.gui.explore.Story;
import kraftaudit.gui.selection.Exploration;
import kraftaudit.gui.widgets.Paragraphs;
import kraftaudit.replay.cluster.Coverage;

/** Writes what happened to a topic, a partition or a broker. If nothing was found, it says what the files cannot show. */
record ImpactSummary(Exploration exploration, Coverage coverage) {
    void write(Paragraphs out, Excerpt excerpt) {
        List<Excerpt.Impact> all = excerpt.impacts();
        List<Diagnosis> naming = excerpt.diagnoses().stream()
            .filter(diagnosis -> all.stream().noneMatch(impact -> isSame(impact.story(), diagnosis)))
            .toList();
        if (!naming.isEmpty()) {
            out.text(naming.size() == 1 ? "A diagnosis names it." : naming.size() + " diagnoses name it.", "strong");
            out.list(naming, this::diagnosis);
        }
        Map<Boolean, List<Excerpt.Impact>> byPlanned = all.stream()
            .collect(Collectors.partitioningBy(Excerpt.Impact::isRoutine));
        int incidents = byPlanned.get(false).size();
        if (incidents > 0) {
            out.text("Affected by " + Names.count(incidents, "incident") + period() + ".", "strong");
            out.list(byPlanned.get(false), this::impact);
            out.text("A problem may have begun some seconds before the files show it.", "small");
        } else if (naming.isEmpty()) {
            nothingFound(out, excerpt.unsettled());
        }
        CoverageWords.sentence(coverage).ifPresent(sentence -> out.text(sentence, "small"));
        if (!byPlanned.get(true).isEmpty()) {
            out.heading("Routine");
            out.list(byPlanned.get(true), this::impact);
        }
    }

    private void nothingFound(Paragraphs out, List<Diagnosis> unsettled) {
        if (!unsettled.isEmpty()) {
            out.text("Whether it was affected is unknown. The files show no outage of it" + period() + ", but the cluster has "
                + Names.count(unsettled.size(), "open problem") + ".", "strong");
            out.list(unsettled, this::diagnosis);
        } else if (coverage.isComplete()) {
            out.text("The files show no incident that affected it" + period() + ".", "strong");
        } else {
            out.text("The records that could be examined show no outage of it" + period() + ".", "strong");
        }
        out.text("A broker that stops for a few seconds can leave no trace.", "small");
    }

    private String period() {
        return Overview.period(coverage).map(words -> " (examined: " + words + ")").orElse("");
    }

    private void diagnosis(Paragraphs out, Diagnosis diagnosis) {
        out.link(diagnosis.urgency().label() + "  " + diagnosis.summary(), () -> exploration.tell(exploration.explorer()
            .stories().of(diagnosis)));
    }

    private boolean isSame(Story story, Diagnosis diagnosis) {
        Story other = exploration.explorer().stories().of(diagnosis);
        return story.equals(other) || diagnosis.urgency() == Urgency.OVER && story.account().isPresent()
            && story.account().equals(other.account());
    }

    private void impact(Paragraphs out, Excerpt.Impact impact) {
        out.link(Times.second(impact.from()) + ": " + impact.words(), () -> exploration.tell(impact.story()));
        out.text(impact.cause(), "small");
    }
}
