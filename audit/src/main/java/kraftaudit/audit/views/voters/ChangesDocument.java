package kraftaudit.audit.views.voters;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.lineage.SecondLogs;
import kraftaudit.audit.facts.voters.EffectWords;
import kraftaudit.audit.facts.voters.FateWords;
import kraftaudit.audit.print.Means;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.print.Table;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.verdict.table.CoverageSentences;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.replay.quorum.changes.Effect;
import kraftaudit.replay.quorum.changes.QuorumChange;
import kraftaudit.replay.quorum.timing.TookEffect;

/**
 * The list of voter changes in JSON. Its rows are also those of the CSV.
 *
 * @param notes    warnings about missing text logs
 * @param coverage sentences about the period that the list covers, and about each gap in it
 */
public record ChangesDocument(int schemaVersion, List<Row> changes, List<String> notes, List<String> coverage) {
    public static final Table<Row> TABLE = Table.of(Row.class);

    /** What is not known is null. */
    public record Row(
        String clusterId,
        @Means("When the change was written or aborted; empty if no source shows that.") Optional<String> timestamp,
        @Means("The offset of its record; for a CHECKPOINT the last one that it can have; empty if nothing was written.")
        OptionalLong offset,
        OptionalInt epoch,
        @Means("ADD, REMOVE, NEW_DISK, NEW_ADDRESS, NEW_VERSIONS (the supported kraft.version), STATIC_LIST, TO_DYNAMIC, or "
            + "OTHER if several voters changed or the earlier ones are unknown.") Effect.Kind change,
        @Means("The node id of the voter that changed, if it is exactly one.") OptionalInt voterId,
        @Means("The id of that voter's disk.") Optional<String> directoryId,
        @Means("The node ids of the voters before it; empty if they are unknown.") Optional<List<Integer>> votersBefore,
        @Means("The voters that it asked for, whatever its outcome.") Optional<List<Integer>> votersAfter,
        @Means("COMMITTED, LOST, ABORTED, STALLED or UNDECIDED.") QuorumChange.Outcome outcome,
        @Means("METADATA_LOG, CHECKPOINT or TEXT_LOG. An outcome from a text log is not proven.")
        QuorumChange.Source source,
        @Means("The record and its proof, or the files and lines, and what the outcome assumes.") String evidence,
        int generation,
        @Means("When a restore or a wipe undid the change.") Optional<String> undoneAt,
        @Means("Whether the files show that it had to wait for a majority of the new voters. If the outcome is COMMITTED, that "
            + "wait has ended.") boolean stalled,
        Optional<String> effectiveFrom, Optional<String> effectiveUntil,
        @Means("What `effective_until` rests on: LATER_RECORD, which is a proof, TEXT_LOGS, or ACKNOWLEDGEMENTS if the leader "
            + "is the only voter.") Optional<String> effectiveBasis,
        @Means("The record or the lines that show it.") Optional<String> effectiveEvidence,
        @Means("It had probably taken effect by then, judging by the fetch timeout. Empty unless that is earlier than "
            + "`effective_until`. It can be wrong during an incident.") Optional<String> effectiveEstimate) {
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
        return table.voterChanges().stream().map(change -> row(table, change, table.stallOf(change).isPresent()));
    }

    private static Row row(QuorumTable table, QuorumChange change, boolean stalled) {
        String clusterId = table.cluster().clusterId();
        Optional<TookEffect> effect = table.effectOf(change);
        String reason = FateWords.reason(change);
        return new Row(clusterId, Times.iso(change.timestamp()), change.offset(), change.epoch(), change.kind(), change.voterId(),
            change.directoryId().map(Object::toString), known(change.before()), known(change.after()), change.outcome(),
            change.source(), (reason.isEmpty() ? "" : reason + "; ") + FateWords.evidence(change),
            Generations.number(table.cluster().analysis(), change.timestamp().orElse(-1)),
            table.undoing(change).flatMap(event -> Times.iso(event.time())), stalled,
            effect.flatMap(known -> Times.iso(known.from())), effect.flatMap(known -> Times.iso(known.until())),
            effect.flatMap(TookEffect::by).map(commit -> commit.basis().name()), effect.map(EffectWords::evidence),
            effect.flatMap(known -> Times.iso(known.probablyBy())));
    }

    private static Optional<List<Integer>> known(List<Integer> ids) {
        return ids.isEmpty() ? Optional.empty() : Optional.of(ids);
    }
}
