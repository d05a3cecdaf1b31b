package kraftaudit.audit.views.check;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.answers.Compliance.Result;
import kraftaudit.audit.print.Cells;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.views.voters.QuorumDocument;

/** The compliance check in JSON. Both CSV tables are written from it. */
public record CheckDocument(int schemaVersion, Result verdict, List<Cluster> clusters) {
    public static final List<String> CONTROLS = List.of("cluster_id", "control", "title", "result", "from", "until",
        "covered_percent", "details", "evidence", "verdict");
    public static final List<String> HISTORY = List.of("cluster_id", "from", "until", "high_watermark_from", "high_watermark_to",
        "committed_voters", "change", "outcome", "metadata_version", "cluster_id_check", "evidence");

    /** @param capture null without {@code --each} */
    public record Cluster(String clusterId, Optional<String> capture, Result verdict, String summary, Optional<String> from,
        Optional<String> until, Optional<Double> coveredPercent, List<ControlRow> controls, List<HistoryRow> history,
        List<String> notes, List<String> statements, List<Step> nextSteps) {
    }

    /** @param options words for the command line that carry the step out; often empty */
    public record Step(String text, List<String> options) {
    }

    /** The result of one control. */
    public record ControlRow(String control, String title, Result result, String details, String evidence) {
    }

    public static CheckDocument of(List<Checked> clusters) {
        return new CheckDocument(Product.SCHEMA_VERSION, Checked.verdictOf(clusters),
            clusters.stream().map(CheckDocument::cluster).toList());
    }

    private static Cluster cluster(Checked checked) {
        Compliance result = checked.compliance();
        List<ControlRow> controls = result.controls().stream()
            .map(one -> new ControlRow(one.id(), one.title(), one.result(), one.details(), one.evidence())).toList();
        return new Cluster(result.clusterId(), checked.capture(), result.verdict(), result.summary(), iso(result.from()),
            iso(result.until()), result.coveredPercent().stream().boxed().findFirst(), controls, checked.rows(), checked.notes(),
            checked.decision().statements(),
            checked.decision().allSteps().stream().map(step -> new Step(step.text(), step.options())).toList());
    }

    private static Optional<String> iso(Optional<Instant> time) {
        return time.flatMap(known -> Times.iso(known.toEpochMilli()));
    }

    public String controlsCsv(CsvForm form) {
        Cells cells = table(form, CONTROLS, List.of());
        for (Cluster cluster : clusters) {
            for (ControlRow row : cluster.controls()) {
                cells.text(cluster.clusterId()).text(row.control()).text(row.title()).text(row.result().name())
                    .text(cluster.from()).text(cluster.until()).text(cluster.coveredPercent().map(String::valueOf))
                    .text(row.details()).text(row.evidence()).text(cluster.verdict().name());
                cluster.capture().ifPresent(cells::text);
                cells.end();
            }
        }
        return cells.toString();
    }

    public String historyCsv(CsvForm form) {
        Cells cells = table(form, HISTORY, List.of("generation", "event", "effective_from", "effective_until", "written",
            "stalled_from", "stalled_until", "stall_waited_for", "stall_ongoing"));
        for (Cluster cluster : clusters) {
            for (HistoryRow row : cluster.history()) {
                cells.text(cluster.clusterId()).text(row.from()).text(row.until()).number(row.highWatermarkFrom())
                    .number(row.highWatermarkTo()).text(row.committedVoters().map(QuorumDocument::joined)).text(row.change())
                    .text(row.outcome().name()).text(row.metadataVersion()).text(row.clusterIdCheck().map(Enum::name))
                    .text(row.evidence());
                cluster.capture().ifPresent(cells::text);
                cells.number(row.generation()).text(row.event()).text(row.effectiveFrom()).text(row.effectiveUntil())
                    .text(row.written());
                Optional<HistoryRow.Stalled> stall = row.stall();
                cells.text(stall.flatMap(HistoryRow.Stalled::from)).text(stall.flatMap(HistoryRow.Stalled::until))
                    .text(stall.map(known -> QuorumDocument.joined(known.waitedFor())))
                    .text(stall.map(known -> Boolean.toString(known.ongoing()))).end();
            }
        }
        return cells.toString();
    }

    private Cells table(CsvForm form, List<String> columns, List<String> afterCapture) {
        boolean named = clusters.stream().anyMatch(cluster -> cluster.capture().isPresent());
        List<String> capture = named ? List.of("capture") : List.of();
        return new Cells(form, Stream.of(columns, capture, afterCapture).flatMap(List::stream).toList()).quotingLists();
    }
}
