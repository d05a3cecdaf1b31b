package kraftaudit.audit.views.audit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Page;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.print.Style;
import kraftaudit.audit.print.Table;
import kraftaudit.audit.print.Table.Within;
import kraftaudit.audit.views.audit.CaptureSummary.Cluster;

/** Reports over many captures: a summary with a row for each cluster, and one CSV with the outcomes or findings of all. */
public final class CapturesReport {
    private static final Table<Cluster> COUNTS = Table.<Cluster>empty().with("violations", Cluster::violations)
        .with("irregular", Cluster::irregular).with("notes", Cluster::notes).with("undecided", Cluster::undecided)
        .with("copies", Cluster::copies).with("end_offset", Cluster::endOffset).with("proven_end", Cluster::provenEnd)
        .with("last_voters", Cluster::lastVoters);
    private static final Table<Cluster> ANSWERS = Table.<Cluster>empty().with("committed_voters", Cluster::committedVoters)
        .with("recover_from", Cluster::recoverFrom).with("folders", Cluster::folders).with("headline", Cluster::headline)
        .with("urgency", Cluster::urgency).with("diagnoses", one -> one.diagnoses().size());
    public static final Table<Within<CaptureSummary, Optional<Cluster>>> TABLE =
        Table.<Within<CaptureSummary, Optional<Cluster>>>empty()
            .with("capture", line -> line.parent().capture())
            .with("cluster_id", line -> line.row().map(Cluster::clusterId))
            .with("verdict", line -> line.row().map(Cluster::verdict).orElse("not audited"))
            .withOptional(COUNTS, Within::row)
            .with("problem", line -> line.parent().problem())
            .withOptional(ANSWERS, Within::row);

    private CapturesReport() {
    }

    /** Output of {@code audit --each}. */
    public record CapturesDocument(int schemaVersion, Product tool, String verdict, List<CaptureDocument> captures) {
    }

    /** @param problem why it could not be audited, null if it was */
    public record CaptureDocument(String capture, Optional<String> problem, int exitCode, List<Cluster> clusters,
                                  List<Documents.FindingDocument> findings) {
    }

    /** How many clusters got each verdict, on one line. */
    public static String verdict(List<CaptureSummary> captures) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        List.of("VIOLATION", "IRREGULAR", "NOTE", "NOTHING BROKEN").forEach(verdict -> counts.put(verdict, 0));
        int clusters = 0;
        int failed = 0;
        for (CaptureSummary capture : captures) {
            failed += capture.problem().isEmpty() ? 0 : 1;
            for (Cluster cluster : capture.clusters()) {
                clusters++;
                counts.merge(cluster.verdict(), 1, Integer::sum);
            }
        }
        List<String> words = new ArrayList<>();
        counts.forEach((verdict, count) -> {
            if (count > 0) {
                words.add(count + " " + (verdict.equals("NOTE") ? "NOTES ONLY" : verdict));
            }
        });
        return English.count(captures.size(), "capture") + ", " + English.count(clusters, "cluster")
            + (words.isEmpty() ? "" : ": " + String.join(", ", words))
            + (failed == 0 ? "" : "; " + failed + " could not be audited");
    }

    /** The summary as text. */
    public static String text(List<CaptureSummary> captures, Style style) {
        Page page = new Page(style);
        page.line(0, 2, verdict(captures)).blank();
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("capture", "worst", "voters", "recover from", "what matters most"));
        for (CaptureSummary capture : captures) {
            for (Cluster cluster : capture.clusters()) {
                // If a capture holds several clusters, the folder of the first copy tells them apart.
                String name = capture.capture() + (capture.clusters().size() > 1 ? "/" + cluster.folders().split(" ")[0] : "");
                rows.add(List.of(name, cluster.verdict().equals("NOTHING BROKEN") ? "-" : cluster.verdict(),
                    cluster.committedVoters(), cluster.recoverFrom(),
                    cluster.urgency().map(urgency -> urgency.label() + ": ").orElse("") + cluster.headline()));
            }
        }
        if (rows.size() > 1) {
            page.table(0, rows);
            page.blank()
                .line(0, 2, "--output DIR writes the whole report of each, --format csv prints the outcome of every rule");
        }
        List<CaptureSummary> failed = captures.stream().filter(capture -> !capture.problem().isEmpty()).toList();
        if (!failed.isEmpty()) {
            page.heading("Not audited");
            failed.forEach(capture -> page.line(2, 6, capture.capture() + ": " + capture.problem()));
        }
        return page.toString();
    }

    /** The summary as CSV: a row for each cluster, or one for the capture if it has none. */
    public static String csv(List<CaptureSummary> captures, boolean raw) {
        return TABLE.csv(CsvForm.of(raw),
            captures.stream().flatMap(capture -> Within.each(capture, Table.orNone(capture.clusters()).toList())));
    }

    /** All outcomes in one table, whose last column names the capture. */
    public static String outcomes(List<CaptureSummary> captures) {
        return combined(captures, CaptureSummary::outcomes);
    }

    /** All findings in one table, whose last column names the capture. */
    public static String findings(List<CaptureSummary> captures) {
        return combined(captures, CaptureSummary::found);
    }

    private static String combined(List<CaptureSummary> captures, Function<CaptureSummary, String> table) {
        StringBuilder all = new StringBuilder();
        for (CaptureSummary capture : captures) {
            String rows = table.apply(capture);
            all.append(all.isEmpty() ? rows : rows.substring(rows.indexOf("\r\n") + 2));
        }
        return all.toString();
    }

    /** The summary as JSON. */
    public static CapturesDocument document(List<CaptureSummary> captures) {
        return new CapturesDocument(Product.SCHEMA_VERSION, Product.THIS, verdict(captures),
            captures.stream().map(capture -> new CaptureDocument(
            capture.capture(), Optional.of(capture.problem()).filter(p -> !p.isEmpty()), capture.exitCode(), capture.clusters(),
            capture.findings())).toList());
    }
}
