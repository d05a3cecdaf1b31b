package kraftaudit.audit.views.voters;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kraftaudit.audit.answers.Reconfiguration;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.voters.AnswerWords;
import kraftaudit.audit.facts.voters.Standing;
import kraftaudit.audit.print.Cells;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.verdict.table.AskedFor;
import kraftaudit.audit.verdict.table.ClusterIdNow;
import kraftaudit.audit.verdict.table.ClusterIdWords;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumRow.Facts;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.audit.verdict.table.QuorumWords;
import kraftaudit.audit.views.audit.VoterChangesText;
import kraftaudit.reader.settings.MetadataVersions;
import kraftaudit.replay.ProofKind;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.changes.Transition;
import kraftaudit.replay.quorum.clusterid.ClusterIdCheck;
import kraftaudit.replay.quorum.watermark.VoterAnswer;

/** The central table in JSON. Its rows, of the main branch and of the others, are also those of the CSV. */
public record QuorumDocument(int schemaVersion, List<Row> rows, List<LostChange> lostChanges, List<Row> otherBranches,
    List<BreakEntry> breaks) {
    public static final List<String> HEADER = List.of("cluster_id", "from", "until", "high_watermark_from", "high_watermark_to",
        "committed_voters", "status", "proof", "metadata_version", "cluster_id_required", "cluster_id_record", "result",
        "metadata_version_name", "cluster_id_check", "voters_source", "broken_rules", "note", "reached", "branch",
        "appended_voters", "leader_acted_on", "outcome", "generation");

    /** @param committedVoters null if they are unknown */
    public record Row(String clusterId, Optional<String> from, Optional<String> until, OptionalLong highWatermarkFrom,
        OptionalLong highWatermarkTo, Optional<List<Integer>> committedVoters, Optional<Status> status, List<ProofKind> proof,
        Optional<Integer> metadataVersion, Optional<Boolean> clusterIdRequired, Optional<String> clusterIdRecord,
        QuorumRow.Result result, Optional<String> metadataVersionName, Optional<ClusterIdCheck> clusterIdCheck,
        Optional<VoterSource> votersSource, List<String> brokenRules, String note, Optional<Status> reached, List<String> branch,
        Optional<List<Integer>> appendedVoters, Optional<List<Integer>> leaderActedOn, String outcome, int generation) {
    }

    /** A change of the voters that was written and never committed. If no copy holds it, its epoch can be -1. */
    public record LostChange(String clusterId, long offset, int epoch, Optional<String> timestamp, String change,
        List<String> copies) {
    }

    public static QuorumDocument of(List<QuorumTable> clusters, AskedFor at) {
        List<QuorumTable> tables = clusters.stream().flatMap(cluster -> cluster.parts().stream()).toList();
        return new QuorumDocument(Product.SCHEMA_VERSION, rows(tables, at::rows, at),
            tables.stream().flatMap(QuorumDocument::lost).toList(),
            rows(tables, table -> table.others().stream().filter(at::includes).toList(), at), clusters.stream()
                .flatMap(table -> table.breaks().stream().map(one -> BreakEntry.of(table.cluster().clusterId(), one))).toList());
    }

    private static List<Row> rows(List<QuorumTable> tables, Function<QuorumTable, List<QuorumRow>> which, AskedFor at) {
        return tables.stream().flatMap(table -> which.apply(table).stream().map(row -> row(table, row, at))).toList();
    }

    private static Row row(QuorumTable table, QuorumRow row, AskedFor at) {
        Optional<Facts> facts = row.facts();
        if (facts.isEmpty() && table.formatted().isPresent()) {
            return formatted(table, row, table.formatted().get());
        }
        Optional<VoterAnswer> voters = facts.map(Facts::voters);
        Optional<QuorumAnswer> then = voters.flatMap(answer -> at.thenOn(answer.branch()));
        Optional<Integer> level = facts.flatMap(Facts::level);
        String note = then.filter(answer -> !answer.isProvenByRecords() && row.standing() == Standing.COMMITTED)
            .map(answer -> "at that time, the committed voters were " + AnswerWords.withReason(answer))
            .orElseGet(() -> QuorumWords.note(row));
        long until = row.until() < 0 ? -1 : Math.max(row.settled(), row.until());
        return new Row(table.cluster().clusterId(), Times.iso(row.settled()), Times.iso(until), row.first(), row.last(),
            voters.flatMap(VoterAnswer::ids), voters.flatMap(VoterAnswer::status),
            voters.map(answer -> answer.proofs(row.last().orElseThrow())).orElse(List.of()), level,
            facts.flatMap(Facts::required), facts.flatMap(Facts::clusterId), row.result(), name(level), facts.map(Facts::check),
            voters.map(answer -> answer.span().source()), row.brokenRules(), note, voters.map(VoterAnswer::reached),
            voters.stream().flatMap(answer -> answer.branch().holders().stream()).sorted().toList(),
            then.filter(answer -> answer.committed().voters().isPresent()).flatMap(QuorumAnswer::change)
                .map(QuorumAnswer.Change::to).or(row::appended),
            voters.flatMap(VoterAnswer::actedOn), at.standing(row).word(),
            Generations.number(table.cluster().analysis(), row.from()));
    }

    private static Row formatted(QuorumTable table, QuorumRow row, ClusterIdNow now) {
        QuorumRow.Result result = switch (now.result()) {
            case PASS -> QuorumRow.Result.PASS;
            case FAIL -> QuorumRow.Result.FAIL;
            case UNDECIDED, NOT_APPLICABLE -> row.result();
        };
        List<String> broken = table.brokenClusterIdRules();
        return new Row(table.cluster().clusterId(), Times.iso(row.from()), Times.iso(row.until()), row.first(), row.last(),
            Optional.empty(), Optional.empty(), List.of(), now.level(), Optional.empty(), now.id(), result, name(now.level()),
            Optional.of(now.check(broken)), Optional.empty(), broken,
            QuorumWords.NOT_RUN_YET + "; cluster id check: " + ClusterIdWords.summary(table), Optional.empty(), List.of(),
            Optional.empty(), Optional.empty(), Standing.AS_FORMATTED.word(), 1);
    }

    private static Optional<String> name(Optional<Integer> level) {
        return level.filter(MetadataVersions::isKnown).map(MetadataVersions::name);
    }

    private static Stream<LostChange> lost(QuorumTable table) {
        String clusterId = table.cluster().clusterId();
        Stream<LostChange> truncated = table.changes().stream()
            .filter(one -> one.outcome() == Reconfiguration.Outcome.LOST && one.source() == Reconfiguration.Source.TEXT_LOG)
            .map(one -> new LostChange(clusterId, one.offset().orElseThrow(), one.epoch().orElse(-1), Times.iso(one.timestamp()),
                one.summary(), List.of()));
        return Stream.concat(table.lost().stream().map(change -> lost(clusterId, change)), truncated);
    }

    private static LostChange lost(String clusterId, Transition change) {
        return new LostChange(clusterId, change.offset(), change.appended().epoch(), Times.iso(change.appended().timestamp()),
            VoterChangesText.what(change.change()), change.holders());
    }

    public static String csv(List<Row> rows, CsvForm form) {
        Cells cells = new Cells(form, HEADER);
        for (Row row : rows) {
            cells.text(row.clusterId()).text(row.from()).text(row.until()).number(row.highWatermarkFrom())
                .number(row.highWatermarkTo()).text(row.committedVoters().map(QuorumDocument::joined))
                .text(row.status().map(Enum::name)).text(joined(row.proof())).text(row.metadataVersion().map(String::valueOf))
                .text(row.clusterIdRequired().map(String::valueOf)).text(row.clusterIdRecord()).text(row.result().name())
                .text(row.metadataVersionName()).text(row.clusterIdCheck().map(Enum::name))
                .text(row.votersSource().map(Enum::name)).text(joined(row.brokenRules())).text(row.note())
                .text(row.reached().map(Enum::name)).text(joined(row.branch()))
                .text(row.appendedVoters().map(QuorumDocument::joined)).text(row.leaderActedOn().map(QuorumDocument::joined))
                .text(row.outcome()).number(row.generation()).end();
        }
        return cells.toString();
    }

    public static String joined(List<?> values) {
        return values.stream().map(String::valueOf).collect(Collectors.joining(";"));
    }
}
