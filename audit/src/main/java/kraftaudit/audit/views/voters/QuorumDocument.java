package kraftaudit.audit.views.voters;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;
import kraftaudit.audit.facts.lineage.Generations;
import kraftaudit.audit.facts.voters.AnswerWords;
import kraftaudit.audit.facts.voters.FateWords;
import kraftaudit.audit.facts.voters.Standing;
import kraftaudit.audit.print.Means;
import kraftaudit.audit.print.Product;
import kraftaudit.audit.print.Table;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.RuleId;
import kraftaudit.audit.verdict.table.AskedFor;
import kraftaudit.audit.verdict.table.ClusterIdNow;
import kraftaudit.audit.verdict.table.ClusterIdWords;
import kraftaudit.audit.verdict.table.QuorumRow;
import kraftaudit.audit.verdict.table.QuorumRow.Facts;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.audit.verdict.table.QuorumWords;
import kraftaudit.audit.views.audit.VoterChangesText;
import kraftaudit.reader.settings.LevelNames;
import kraftaudit.replay.Status;
import kraftaudit.replay.VoterSource;
import kraftaudit.replay.proof.ProofKind;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.changes.Transition;
import kraftaudit.replay.quorum.clusterid.ClusterIdCheck;
import kraftaudit.replay.quorum.watermark.Stall;
import kraftaudit.replay.quorum.watermark.VoterAnswer;

/** The central table in JSON. Its rows, of the main branch and of the others, are also those of the CSV. */
public record QuorumDocument(int schemaVersion, List<Row> rows, List<LostChange> lostChanges, List<Row> otherBranches,
    List<BreakEntry> breaks) {
    public static final Table<Row> TABLE = Table.of(Row.class);

    /** @param committedVoters null if they are unknown */
    public record Row(
        String clusterId,
        @Means("When the record that begins the row was written. For new voters, it is the time by which their change had "
            + "taken effect; voter-changes.csv says when it was written.") Optional<String> from,
        @Means("The earliest time at which the next row can have begun.") Optional<String> until,
        OptionalLong highWatermarkFrom, OptionalLong highWatermarkTo,
        @Means("The node ids of the voters; empty if they are unknown. The column outcome says whether they were committed. "
            + "A stalled change has the old voters here, and the new ones in appended_voters.")
        Optional<List<Integer>> committedVoters,
        @Means("PROVEN if the records below these high watermarks, that of the voters too, are final; otherwise UNPROVEN. "
            + "Empty if the voters are unknown, or known only from a setting. Lost records have no row.")
        Optional<Status> status,
        @Means("The kinds of proof that cover the whole row, the strongest first. The command `explain` describes each.")
        List<ProofKind> proof,
        @Means("The level of metadata.version that was in force.") Optional<Integer> metadataVersion,
        @Means("Whether that level requires a cluster id record (KIP-1262); empty if that is unknown or not settled.")
        Optional<Boolean> clusterIdRequired,
        @Means("The cluster id that is recorded in the log; empty if there is none.") Optional<String> clusterIdRecord,
        @Means("For the voters and the cluster id together: PASS, FAIL, UNDECIDED, or NOT_EXAMINED if no copy holds the "
            + "records. A row also passes if the cluster id check does not apply, if the cluster is just being created, or "
            + "if only its high watermarks are not proven, or a record that keeps the same nodes.") QuorumRow.Result result,
        @Means("The name of the level, such as 4.4-IV2.") Optional<String> metadataVersionName,
        @Means("MATCHES if the record equals every cluster.id, or RECORDED if there is none to compare with; MISSING, DIFFERS "
            + "or PREMATURE if the check fails; NOT_REQUIRED if it does not apply; or UNKNOWN.")
        Optional<ClusterIdCheck> clusterIdCheck,
        @Means("Where the voters are known from: VOTERS_RECORD, CHECKPOINT, STATIC for a setting, or UNKNOWN.")
        Optional<VoterSource> votersSource,
        @Means("The rules about voters and the cluster id that are broken in this row.") List<String> brokenRules,
        @Means("Why the row did not pass, and any condition on its answer.") String note,
        @Means("PROVEN if a leader's high watermark got this far. UNPROVEN means \"these voters, if it was reached\", even if "
            + "the records can no longer be lost.") Optional<Status> reached,
        @Means("The copies that hold this branch of the log.") List<String> branch,
        @Means("The voters that were written but not yet committed at the row's last high watermark, if they differ.")
        Optional<List<Integer>> appendedVoters,
        @Means("The older voters that elected the leader, if it had missed those of its own log.")
        Optional<List<Integer>> leaderActedOn,
        @Means("The outcome as the text reports show it: committed, undecided, changing, stalled, undone, SPLIT, FAILS, as "
            + "formatted, by the settings, stated by the operator, or not examined. The command `explain` describes each.")
        String outcome,
        int generation) {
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
        Optional<Stall> stall = voters.filter(VoterAnswer::stalled).flatMap(answer -> answer.verdict().stall());
        Optional<Integer> level = facts.flatMap(Facts::level);
        String note = then.filter(answer -> !answer.isProvenByRecords() && row.standing() == Standing.COMMITTED)
            .map(answer -> "at that time, the committed voters were " + AnswerWords.withReason(answer))
            .orElseGet(() -> QuorumWords.note(row));
        long until = row.until() < 0 ? -1 : Math.max(row.settled(), row.until());
        return new Row(table.cluster().clusterId(), Times.iso(row.settled()), Times.iso(until), row.first(), row.last(),
            stall.map(held -> List.copyOf(held.before().ids())).or(() -> voters.flatMap(VoterAnswer::ids)),
            voters.flatMap(VoterAnswer::status),
            voters.map(answer -> answer.proofs(row.last().orElseThrow())).orElse(List.of()), level,
            facts.flatMap(Facts::required), facts.flatMap(Facts::clusterId), row.result(), name(level, table),
            facts.map(Facts::check),
            voters.map(answer -> answer.span().source()), RuleId.names(row.brokenRules()), note, voters.map(VoterAnswer::reached),
            voters.stream().flatMap(answer -> answer.branch().holders().stream()).sorted().toList(),
            then.filter(answer -> answer.committed().voters().isPresent()).flatMap(QuorumAnswer::change)
                .map(QuorumAnswer.Change::to).or(() -> stall.flatMap(any -> voters.flatMap(VoterAnswer::ids))).or(row::appended),
            voters.flatMap(VoterAnswer::actedOn), at.standing(row).word(),
            Generations.number(table.cluster().analysis(), row.from()));
    }

    private static Row formatted(QuorumTable table, QuorumRow row, ClusterIdNow now) {
        QuorumRow.Result result = switch (now.result()) {
            case PASS -> QuorumRow.Result.PASS;
            case FAIL -> QuorumRow.Result.FAIL;
            case UNDECIDED, NOT_APPLICABLE -> row.result();
        };
        List<RuleId> broken = table.brokenClusterIdRules();
        return new Row(table.cluster().clusterId(), Times.iso(row.from()), Times.iso(row.until()), row.first(), row.last(),
            Optional.empty(), Optional.empty(), List.of(), now.level(), Optional.empty(), now.id(), result,
            name(now.level(), table),
            Optional.of(now.check(broken)), Optional.empty(), RuleId.names(broken),
            QuorumWords.NOT_RUN_YET + "; cluster id check: " + ClusterIdWords.summary(table), Optional.empty(), List.of(),
            Optional.empty(), Optional.empty(), Standing.AS_FORMATTED.word(), 1);
    }

    private static Optional<String> name(Optional<Integer> level, QuorumTable table) {
        LevelNames names = table.cluster().analysis().profile().levels();
        return level.filter(names::isKnown).map(names::name);
    }

    private static Stream<LostChange> lost(QuorumTable table) {
        String clusterId = table.cluster().clusterId();
        Stream<LostChange> truncated = table.voterChanges().stream()
            .filter(one -> one.isLost() && one.isOnlyLogged())
            .map(one -> new LostChange(clusterId, one.offset().orElseThrow(), one.epoch().orElse(-1), Times.iso(one.timestamp()),
                FateWords.summary(one), List.of()));
        return Stream.concat(table.lost().stream().map(change -> lost(clusterId, change)), truncated);
    }

    private static LostChange lost(String clusterId, Transition change) {
        return new LostChange(clusterId, change.offset(), change.appended().epoch(), Times.iso(change.appended().timestamp()),
            VoterChangesText.what(change.change()), change.holders());
    }
}
