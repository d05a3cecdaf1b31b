package kraftaudit.audit.output.casefile;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kraftaudit.audit.output.evidence.Reading;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.HtmlPage;
import kraftaudit.audit.print.Names;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Strain;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.answers.Undecided;
import kraftaudit.audit.views.audit.ClusterText;
import kraftaudit.audit.views.audit.ProofText;
import kraftaudit.audit.views.audit.VotersText;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.replay.Branch;
import kraftaudit.replay.CaptureHistory;

/** The section of the HTML report about what was read, and what the proofs rest on. */
record MethodHtml(HtmlPage page, AuditReport report, Answers answers) {
    private static final int COPIES = 12;

    void write(List<PeriodSection> periods) {
        page.section("method", "Evidence and proofs");
        evidence();
        for (int i = 0; i < report.clusters().size(); i++) {
            ClusterReport cluster = report.clusters().get(i);
            if (report.clusters().size() > 1) {
                page.element("h3", Words.cluster(cluster.cluster()));
            }
            copies(cluster.cluster());
            cluster.cluster().main().ifPresent(main -> proofs(cluster, main));
            Undecided undecided = answers.clusters().get(i).undecided();
            if (!undecided.things().isEmpty()) {
                page.prose("Undecided: " + undecided.answer() + "; " + undecided.reason() + ".");
            }
        }
        periods.forEach(period -> period.write(page));
        page.close("section");
    }

    private void evidence() {
        Map<Reading, Long> counts = report.capture().files().stream()
            .collect(Collectors.groupingBy(Reading::of, TreeMap::new, Collectors.counting()));
        List<List<String>> rows = new ArrayList<>(List.of(List.of("evidence", "number", "what the audit reads")));
        counts.forEach((reading, count) -> rows.add(List.of(reading.files(), Names.number(count), reading.words())));
        page.table(rows, List.of());
    }

    private void copies(CaptureHistory cluster) {
        List<List<String>> rows = ClusterText.copies(cluster);
        if (cluster.copies().size() > COPIES) {
            page.element("p", "The history was put together from " + Names.count(cluster.copies().size(), "copy")
                + ", which report.txt lists.");
        } else if (rows.size() > 1) {
            page.table(rows, List.of());
        }
    }

    private void proofs(ClusterReport cluster, Branch main) {
        if (main.provenEnd() == 0) {
            return;
        }
        List<String> clauses = new ArrayList<>(List.of(VotersText.bound(main)));
        clauses.addAll(ProofText.assumptions(VotersText.boundProofs(main), main.spans(),
            Strain.of(cluster.cluster(), cluster.findings())));
        page.element("p", English.sentences(clauses) + ".");
    }
}
