package kraftaudit.audit.voters;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import kraftaudit.audit.MetadataVersions;
import kraftaudit.audit.answers.Transition;
import kraftaudit.audit.quorum.AskedFor;
import kraftaudit.audit.quorum.rows.ClusterIdCheck;
import kraftaudit.audit.quorum.rows.QuorumRow;
import kraftaudit.audit.quorum.rows.QuorumRow.Facts;
import kraftaudit.audit.quorum.QuorumTable;
import kraftaudit.audit.quorum.QuorumWords;
import kraftaudit.audit.report.Cells;
import kraftaudit.audit.report.Documents;
import kraftaudit.audit.report.Times;
import kraftaudit.audit.report.VoterChangesText;
import kraftaudit.audit.watermarks.VoterAnswer;
import kraftaudit.replay.ProofKind;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.VoterSpan;

/** The central table in JSON. Its rows, of the main branch and of the others, are also those of the CSV. */
public record QuorumDocument(int schemaVersion, List<Row> rows, List<LostChange> lostChanges, List<Row> otherBranches) {
    public static final List<String> HEADER = List.of("cluster_id", "from", "until", "high_watermark_from", "high_watermark_to",
        "committed_voters", "status", "proof", "metadata_version", "cluster_id_required", "cluster_id_record", "result",
        "metadata_version_name", "cluster_id_check", "voters_source", "broken_rules", "note", "reached", "branch",
        "appended_voters", "leader_acted_on");

    /** @param committedVoters null if they are unknown */
    public record Row(String clusterId, Optional<String> from, Optional<String> until, OptionalLong highWatermarkFrom,
        OptionalLong highWatermarkTo, Optional<List<Integer>> committedVoters, Optional<Status> status, List<ProofKind> proof,
        Optional<Integer> metadataVersion, Optional<Boolean> clusterIdRequired, Optional<String> clusterIdRecord,
        QuorumRow.Result result, Optional<String> metadataVersionName, Optional<ClusterIdCheck> clusterIdCheck,
        Optional<VoterSource> votersSource, List<String> brokenRules, String note, Optional<Status> reached, List<String> branch,
        Optional<List<Integer>> appendedVoters, Optional<List<Integer>> leaderActedOn) {
    }

    /** A change of the voters that was written and never committed. */
    public record LostChange(String clusterId, long offset, int epoch, Optional<String> timestamp, String change,
        List<String> copies) {
    }

    public static QuorumDocument of(List<QuorumTable> tables, AskedFor at) {
        return new QuorumDocument(Documents.SCHEMA_VERSION, rows(tables, QuorumTable::rows, at),
            tables.stream().flatMap(table -> table.lost().stream().map(change -> lost(table.cluster().clusterId(), change)))
                .toList(), rows(tables, QuorumTable::others, at));
    }

    private static List<Row> rows(List<QuorumTable> tables, Function<QuorumTable, List<QuorumRow>> which, AskedFor at) {
        return tables.stream().flatMap(table -> which.apply(table).stream().filter(at::includes).map(row -> row(table, row)))
            .toList();
    }

    private static Row row(QuorumTable table, QuorumRow row) {
        Optional<Facts> facts = row.facts();
        Optional<VoterAnswer> voters = facts.map(Facts::voters);
        Optional<VoterSpan> span = voters.map(answer -> answer.cut(row.first().orElseThrow(), row.last().orElseThrow()));
        Optional<Integer> level = facts.flatMap(Facts::level);
        return new Row(table.cluster().clusterId(), Times.iso(row.from()), Times.iso(row.until()), row.first(), row.last(),
            voters.flatMap(VoterAnswer::ids), span.flatMap(VoterSpan::status),
            span.map(VoterSpan::proofs).orElse(List.of()), level, facts.flatMap(Facts::required), facts.flatMap(Facts::clusterId),
            row.result(), level.filter(MetadataVersions::isKnown).map(MetadataVersions::name), facts.map(Facts::check),
            span.map(VoterSpan::source), row.brokenRules(), QuorumWords.note(row), voters.map(VoterAnswer::reached),
            voters.stream().flatMap(answer -> answer.branch().holders().stream()).sorted().toList(), row.appended(),
            voters.flatMap(VoterAnswer::actedOn));
    }

    private static LostChange lost(String clusterId, Transition change) {
        return new LostChange(clusterId, change.offset(), change.appended().epoch(), Times.iso(change.appended().timestamp()),
            VoterChangesText.what(change.change()), change.holders());
    }

    /** @param raw whether text that a spreadsheet would take for a formula is left as it is */
    public static String csv(List<Row> rows, boolean raw) {
        Cells cells = new Cells(raw, HEADER);
        for (Row row : rows) {
            cells.text(row.clusterId()).text(row.from()).text(row.until()).number(row.highWatermarkFrom())
                .number(row.highWatermarkTo()).text(row.committedVoters().map(QuorumDocument::joined))
                .text(row.status().map(Enum::name)).text(joined(row.proof())).text(row.metadataVersion().map(String::valueOf))
                .text(row.clusterIdRequired().map(String::valueOf)).text(row.clusterIdRecord()).text(row.result().name())
                .text(row.metadataVersionName()).text(row.clusterIdCheck().map(Enum::name))
                .text(row.votersSource().map(Enum::name)).text(joined(row.brokenRules())).text(row.note())
                .text(row.reached().map(Enum::name)).text(joined(row.branch()))
                .text(row.appendedVoters().map(QuorumDocument::joined)).text(row.leaderActedOn().map(QuorumDocument::joined))
                .end();
        }
        return cells.toString();
    }

    private static String joined(List<?> values) {
        return values.stream().map(String::valueOf).collect(Collectors.joining(";"));
    }
}
