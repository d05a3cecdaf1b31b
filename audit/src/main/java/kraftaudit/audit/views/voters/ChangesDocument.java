package kraftaudit.audit.views.voters;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.audit.answers.Reconfiguration;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.lineage.SecondLogs;
import kraftaudit.audit.facts.voters.EffectWords;
import kraftaudit.audit.print.Cells;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.verdict.table.CoverageSentences;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.replay.quorum.timing.TookEffect;

/**
 * The list of voter changes in JSON. Its rows are also those of the CSV.
 *
 * @param notes    warnings about missing text logs
 * @param coverage sentences about the period that the list covers, and about each gap in it
 */
public record ChangesDocument(int schemaVersion, List<Row> changes, List<String> notes, List<String> coverage) {
    public static final List<String> HEADER = List.of("cluster_id", "timestamp", "offset", "epoch", "change", "voter_id",
        "directory_id", "voters_before", "voters_after", "outcome", "source", "evidence", "generation", "undone_at",
        "stalled", "effective_from", "effective_until", "effective_basis", "effective_evidence");

    /**
     * What is not known is null.
     *
     * @param effectiveFrom  a committed change took effect no earlier than this, and no later than {@code effectiveUntil}
     * @param effectiveBasis what {@code effectiveUntil} rests on: LATER_RECORD, which is a proof, TEXT_LOGS, ACKNOWLEDGEMENTS
     *                       or FETCH_TIMEOUT
     */
    public record Row(String clusterId, Optional<String> timestamp, OptionalLong offset, OptionalInt epoch,
        Reconfiguration.Kind change, OptionalInt voterId, Optional<String> directoryId, Optional<List<Integer>> votersBefore,
        Optional<List<Integer>> votersAfter, Reconfiguration.Outcome outcome, Reconfiguration.Source source, String evidence,
        int generation, Optional<String> undoneAt, boolean stalled, Optional<String> effectiveFrom,
        Optional<String> effectiveUntil, Optional<String> effectiveBasis, Optional<String> effectiveEvidence) {
    }

    public static ChangesDocument of(List<QuorumTable> tables) {
        return new ChangesDocument(Product.SCHEMA_VERSION,
            tables.stream().filter(table -> tables.size() == 1 || !SecondLogs.repeatsEarlier(table.cluster().analysis()))
                .flatMap(table -> table.parts().stream())
                .flatMap(ChangesDocument::rows).toList(),
            tables.stream().flatMap(table -> table.blindSpot().stream()).distinct().toList(),
            tables.stream().flatMap(table -> CoverageSentences.all(table).stream()).distinct().toList());
    }

    private static Stream<Row> rows(QuorumTable table) {
        return table.changes().stream().map(change -> row(table, change, table.stallOf(change).isPresent()));
    }

    private static Row row(QuorumTable table, Reconfiguration change, boolean stalled) {
        String clusterId = table.cluster().clusterId();
        Optional<TookEffect> effect = table.effectOf(change);
        return new Row(clusterId, Times.iso(change.timestamp()), change.offset(), change.epoch(), change.kind(), change.voterId(),
            change.directoryId().map(Object::toString), known(change.before()), known(change.after()), change.outcome(),
            change.source(), (change.reason().isEmpty() ? "" : change.reason() + "; ") + change.evidence(),
            Generations.number(table.cluster().analysis(), change.timestamp().orElse(-1)),
            table.undoing(change).flatMap(event -> Times.iso(event.time())), stalled,
            effect.flatMap(known -> Times.iso(known.from())), effect.flatMap(known -> Times.iso(known.until())),
            effect.flatMap(TookEffect::by).map(commit -> commit.basis().name()), effect.map(EffectWords::evidence));
    }

    private static Optional<List<Integer>> known(List<Integer> ids) {
        return ids.isEmpty() ? Optional.empty() : Optional.of(ids);
    }

    public String csv(CsvForm form) {
        Cells cells = new Cells(form, HEADER);
        for (Row row : changes) {
            cells.text(row.clusterId()).text(row.timestamp()).number(row.offset()).number(row.epoch()).text(row.change().name())
                .number(row.voterId()).text(row.directoryId()).text(row.votersBefore().map(QuorumDocument::joined))
                .text(row.votersAfter().map(QuorumDocument::joined)).text(row.outcome().name()).text(row.source().name())
                .text(row.evidence()).number(row.generation()).text(row.undoneAt())
                .text(Boolean.toString(row.stalled())).text(row.effectiveFrom()).text(row.effectiveUntil())
                .text(row.effectiveBasis()).text(row.effectiveEvidence()).end();
        }
        return cells.toString();
    }
}
