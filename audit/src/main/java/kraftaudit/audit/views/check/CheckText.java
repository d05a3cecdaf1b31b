package kraftaudit.audit.views.check;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.answers.Compliance.Result;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.rules.Control;
import kraftaudit.audit.verdict.compliance.ComplianceWords;
import kraftaudit.audit.verdict.compliance.Decision;
import kraftaudit.audit.verdict.compliance.Judgement;
import kraftaudit.audit.verdict.compliance.NextStep;
import kraftaudit.audit.views.voters.LinesText;
import kraftaudit.reader.collect.RedactedCopy;

/** The text of {@code check}: the verdict, and below it the controls or the history. */
public final class CheckText {
    private static final int LABEL = "Next  ".length();

    private final Set<List<String>> shown = new HashSet<>();
    private final Style style;
    private final Page page;

    public CheckText(Style style) {
        this.style = style;
        page = new Page(style);
    }

    /**
     * The controls of each cluster, with the evidence for those that did not pass, and what to do next.
     *
     * @param command gives the command line of this run with other options
     */
    public String controls(List<Checked> clusters, Function<List<String>, String> command) {
        verdict(clusters);
        for (Checked cluster : clusters) {
            heading(cluster);
            Decision decision = cluster.decision();
            page.table(2, rows(decision));
            decision.controls().forEach(this::evidence);
            labelled("Note", decision.compliance().notes());
            labelled("Next", decision.steps().stream().map(NextStep::text).toList());
            if (!decision.periods().isEmpty()) {
                page.line(LABEL, LABEL, "Or check a part of the period that passes:");
                decision.periods().forEach(period -> page.command(LABEL + 2, command.apply(period.options())));
            }
        }
        return page.toString();
    }

    private static List<List<String>> rows(Decision decision) {
        List<List<String>> rows = new ArrayList<>();
        Iterator<String> reasons = ComplianceWords
            .withoutRepeats(decision.controls().values().stream().map(Judgement::details).toList()).iterator();
        decision.controls().forEach((control, own) ->
            rows.add(List.of(ComplianceWords.word(own.result()), control.title(), reasons.next())));
        return rows;
    }

    private void evidence(Control control, Judgement judgement) {
        if (judgement.preventsPass() && !judgement.evidence().isEmpty() && shown.add(judgement.evidence())) {
            page.heading("Why \"" + control.title() + "\" did not pass");
            judgement.firstEvidence().forEach(source -> page.line(2, 4, "- " + source));
        }
    }

    private void labelled(String label, List<String> paragraphs) {
        if (!paragraphs.isEmpty()) {
            page.blank().line(0, LABEL, label + "  " + paragraphs.get(0));
            paragraphs.stream().skip(1).forEach(paragraph -> page.line(LABEL, LABEL, paragraph));
        }
    }

    public String history(List<Checked> clusters) {
        verdict(clusters);
        for (Checked cluster : clusters) {
            heading(cluster);
            if (!cluster.lines().isEmpty()) {
                LinesText.write(page.blank(), style, cluster.lines(), false);
                page.blank();
            }
            cluster.notes().forEach(note -> page.line(0, 2, note));
            cluster.decision().statements().forEach(statement -> page.line(0, 2, statement));
            labelled("Next", cluster.compliance().nextSteps());
        }
        return page.toString();
    }

    /** One row for each cluster. */
    public String overview(List<Checked> clusters) {
        verdict(clusters);
        List<List<String>> rows = new ArrayList<>(List.of(List.of("verdict", "capture", "reason")));
        for (Checked cluster : clusters) {
            Compliance result = cluster.compliance();
            Stream<String> reason = result.verdict() == Result.PASS ? Stream.empty()
                : Stream.of(result.summary(), result.nextSteps().get(0));
            Stream<String> notice = cluster.isOfRedactedCopy() ? Stream.of(RedactedCopy.NOTICE) : Stream.empty();
            rows.add(List.of(result.verdict().name(), cluster.capture().orElse(""), Stream.of(reason,
                cluster.decision().statements().stream(), notice).flatMap(some -> some).collect(Collectors.joining(" "))));
        }
        return page.blank().table(0, rows).toString();
    }

    private void verdict(List<Checked> clusters) {
        Result verdict = Checked.verdictOf(clusters);
        Page.Mark mark = switch (verdict) {
            case PASS, NOT_APPLICABLE -> Page.Mark.GOOD;
            case FAIL -> Page.Mark.BAD;
            case INCOMPLETE -> Page.Mark.ODD;
        };
        page.line(mark, verdict.name(), 0, verdict.name().length() + 2,
            "  " + ComplianceWords.summary(clusters.stream().map(Checked::compliance).toList()));
    }

    private void heading(Checked cluster) {
        page.blank().line(0, 2, cluster.capture().map(name -> name + ": ").orElse("")
            + Names.cluster(cluster.compliance().clusterId()) + ", " + cluster.decision().period());
    }
}
