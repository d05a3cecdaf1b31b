package kraftaudit.audit.views.audit;

import java.util.List;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.rules.start.NextStart;
import kraftaudit.audit.rules.start.Problem;

/** The fixes for the problems of nodes, with commands to paste. {@link TriageText} prints the plan that orders them. */
public final class FixText {
    private FixText() {
    }

    /** @param offline the steps for offline partitions */
    public static void write(Page page, NextStart start, List<Problem.Step> offline) {
        for (Problem problem : start.problems()) {
            page.blank().line(2, 7, problem.rule() + "  " + IncidentWords.sentence(start.words(problem)));
            steps(page, problem.fix());
        }
        steps(page, offline);
    }

    private static void steps(Page page, List<Problem.Step> steps) {
        for (Problem.Step step : steps) {
            page.line(7, 7, step.words());
            step.commands().lines().forEach(line -> page.command(9, line));
        }
    }
}
