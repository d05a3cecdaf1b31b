package kraftaudit.audit.views.check;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import kraftaudit.audit.answers.Compliance;
import kraftaudit.audit.answers.Compliance.Result;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.print.Table;
import kraftaudit.audit.print.Table.Within;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.Control;

/** The compliance check in JSON. The CSV tables are written from it. */
public record CheckDocument(int schemaVersion, Result verdict, List<Cluster> clusters) {
    public static final Table<Within<Cluster, ControlRow>> CONTROLS = Table.<Within<Cluster, ControlRow>>empty()
        .with("cluster_id", line -> line.parent().clusterId())
        .with("control", line -> line.row().control(), "The id of the control, such as one-history.")
        .with("title", line -> line.row().title(), "What must be true for the control to pass.")
        .with("result", line -> line.row().result(),
            "PASS, FAIL, INCOMPLETE if the copies are not enough to decide, or NOT_APPLICABLE.")
        .with("from", line -> line.parent().from(), "The beginning of the period.")
        .with("until", line -> line.parent().until(), "The end of the period.")
        .with("covered_percent", line -> line.parent().coveredPercent(),
            "How much of the period the copied metadata log covers, rounded down. Empty if its times are unknown.")
        .with("details", line -> line.row().details(), "The reason for the result.")
        .with("evidence", line -> line.row().evidence(), "The records, files or log lines that show the result.")
        .with("verdict", line -> line.parent().verdict(), "The verdict on the whole cluster, repeated in each row: FAIL if a "
            + "control fails, otherwise INCOMPLETE if one is incomplete, otherwise PASS.")
        .with("rests_on", line -> line.row().restsOn(), "STATEMENT if the result relies on something that the operator stated, "
            + "and otherwise EVIDENCE.");

    public static final Table<Within<Cluster, WitnessRow>> WITNESSES = Table.<Within<Cluster, WitnessRow>>empty()
        .with("cluster_id", line -> line.parent().clusterId())
        .with(Table.of(WitnessRow.class), Within::row);
    public static final Table<Within<Cluster, HistoryRow>> HISTORY = Table.<Within<Cluster, HistoryRow>>empty()
        .with("cluster_id", line -> line.parent().clusterId())
        .with(Table.of(HistoryRow.class).without("stall"), Within::row)
        .withOptional(Table.of(HistoryRow.Stalled.class), line -> line.row().stall());

    /** @param capture null without {@code --each} */
    public record Cluster(String clusterId, Optional<String> capture, Result verdict, String summary, Optional<String> from,
        Optional<String> until, Optional<Double> coveredPercent, List<ControlRow> controls, List<HistoryRow> history,
        List<String> notes, List<String> statements, List<Step> nextSteps, List<WitnessRow> witnesses) {
    }

    /** @param options words for the command line that carry the step out; often empty */
    public record Step(String text, List<String> options) {
    }

    /** The result of one control. */
    public record ControlRow(String control, String title, Result result, String details, String evidence, RestsOn restsOn) {
    }

    public enum RestsOn { EVIDENCE, STATEMENT }

    public static CheckDocument of(List<Checked> clusters) {
        return new CheckDocument(Product.SCHEMA_VERSION, Checked.verdictOf(clusters),
            clusters.stream().map(CheckDocument::cluster).toList());
    }

    private static Cluster cluster(Checked checked) {
        Compliance result = checked.compliance();
        List<String> stated = checked.decision().stated().stream().map(Control::id).toList();
        List<ControlRow> controls = result.controls().stream().map(one -> new ControlRow(one.id(), one.title(), one.result(),
            one.details(), one.evidence(), stated.contains(one.id()) ? RestsOn.STATEMENT : RestsOn.EVIDENCE)).toList();
        return new Cluster(result.clusterId(), checked.capture(), result.verdict(), result.summary(), iso(result.from()),
            iso(result.until()), result.coveredPercent().stream().boxed().findFirst(), controls, checked.rows(), checked.notes(),
            checked.decision().statements(),
            checked.decision().allSteps().stream().map(step -> new Step(step.text(), step.options())).toList(),
            checked.decision().moments().stream().map(WitnessRow::of).toList());
    }

    private static Optional<String> iso(Optional<Instant> time) {
        return time.flatMap(known -> Times.iso(known.toEpochMilli()));
    }

    public String controlsCsv(CsvForm form) {
        return csv(form, CONTROLS, Cluster::controls);
    }

    public String historyCsv(CsvForm form) {
        return csv(form, HISTORY, Cluster::history);
    }

    /** The files of a report's folder, by their names. */
    public SequencedMap<String, String> tables(CsvForm form) {
        SequencedMap<String, String> tables = new LinkedHashMap<>();
        tables.put("controls.csv", controlsCsv(form));
        tables.put("quorum-history.csv", historyCsv(form));
        tables.put("witnesses.csv", csv(form, WITNESSES, Cluster::witnesses));
        return tables;
    }

    private <R> String csv(CsvForm form, Table<Within<Cluster, R>> table, Function<Cluster, List<R>> rows) {
        boolean named = clusters.stream().anyMatch(cluster -> cluster.capture().isPresent());
        return (named ? table.with("capture", line -> line.parent().capture()) : table).quotingLists()
            .csv(form, clusters.stream().flatMap(cluster -> Within.each(cluster, rows.apply(cluster))));
    }
}
