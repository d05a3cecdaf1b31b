package kraftaudit.audit.check;

import java.util.ArrayList;
import java.util.List;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.answers.Compliance.Result;
import kraftaudit.audit.compliance.ComplianceWords;
import kraftaudit.audit.report.Page;
import kraftaudit.audit.report.Style;
import kraftaudit.audit.report.Words;
import kraftaudit.audit.voters.LinesText;

/** The text of {@code check}: the verdict, and below it the controls or the history. */
public final class CheckText {
    private final Style style;
    private final Page page;

    public CheckText(Style style) {
        this.style = style;
        page = new Page(style);
    }

    /** The controls of each cluster, with the evidence for those that failed. */
    public String controls(List<Checked> clusters) {
        verdict(clusters);
        for (Checked cluster : clusters) {
            heading(cluster);
            List<Compliance.Control> controls = cluster.compliance().controls();
            page.table(2, controls.stream()
                .map(one -> List.of(ComplianceWords.word(one.result()), one.title(), one.details())).toList());
            controls.stream().filter(one -> one.result() == Result.FAIL && !one.evidence().isEmpty()).forEach(this::evidence);
        }
        return page.blank().line(0, 2, "--history shows the voters over time, with every change and gap.").toString();
    }

    private void evidence(Compliance.Control failed) {
        page.heading("Evidence for the failed control \"" + failed.title() + "\"");
        for (String clause : failed.evidence().split("; ")) {
            page.line(2, 4, "- " + clause);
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
        }
        return page.toString();
    }

    /** One row for each cluster. */
    public String overview(List<Checked> clusters) {
        verdict(clusters);
        List<List<String>> rows = new ArrayList<>(List.of(List.of("verdict", "capture", "reason")));
        for (Checked cluster : clusters) {
            Compliance result = cluster.compliance();
            rows.add(List.of(result.verdict().name(), cluster.capture().orElse(""),
                result.verdict() == Result.PASS ? "" : result.summary()));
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
            + Words.cluster(cluster.compliance().clusterId()) + ", " + ComplianceWords.period(cluster.compliance()));
    }
}
