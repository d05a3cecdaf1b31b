package kraftaudit.audit.views.describe;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.print.Table;
import kraftaudit.audit.print.Table.Within;
import kraftaudit.audit.verdict.table.RangeColumns;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.reader.event.Voter;
import kraftaudit.replay.copy.VoterSet;
import kraftaudit.replay.quorum.QuorumAnswer;
import kraftaudit.replay.quorum.describe.Description;
import kraftaudit.replay.quorum.describe.NodeState;

/**
 * {@code describe} as CSV: a row for each node of an answer, or one row with empty node columns if an answer names no node.
 * KIP-1204's sentinels are -1 and {@code false}; unknown values are empty cells.
 */
public final class DescribeCsv {
    private static final Table<Description> ANSWER = Table.<Description>empty()
        .with("branch", answer -> answer.branch().holders().stream().sorted().toList())
        .with("high_watermark", Description::answered)
        .with("status", Description::status)
        .with("exposed_end", answer -> answer.ends().exposedEnd())
        .with("durable_end", answer -> answer.ends().durableEnd())
        .with("leader_id", answer -> answer.leader().map(leader -> leader.id()))
        .with("leader_epoch", Description::leaderEpoch);
    private static final Table<Within<Description, NodeState>> NODE = Table.<Within<Description, NodeState>>empty()
        .with("node_id", node -> node.row().id())
        .with("directory_id", node -> node.row().directoryId())
        .with("endpoints", node -> node.row().endpoints())
        .with("role", node -> node.row().role())
        .with("current_voter", node -> node.row().role() == NodeState.Role.LEADER || node.row().role() == NodeState.Role.FOLLOWER)
        .with("committed_voter", node -> committed(node.parent(), node.row()))
        .with("has_acknowledged_leader", node -> node.row().sentinel() ? false : "")
        .with("log_end_offset", node -> node.row().sentinel() ? -1 : node.row().logEndOffset())
        .with("lag", node -> node.row().sentinel() ? "" : node.row().lag())
        .with("last_fetch_timestamp", node -> node.row().sentinel() ? -1 : "")
        .with("last_caught_up_timestamp", node -> node.row().sentinel() ? -1 : "");
    public static final Table<Row> TABLE = Table.<Row>empty()
        .with("cluster_id", row -> Words.clusterId(row.described().cluster()))
        .with(ANSWER, Row::answer)
        .withOptional(NODE, row -> row.node().map(node -> new Within<>(row.answer(), node)))
        .with("committed_source", row -> DescribeDocuments.source(row.answer()))
        .with("note", row -> row.node().map(DescribeWords::note).filter(note -> !note.isEmpty()).orElseGet(() -> row.answer()
                .committed() instanceof Description.Empty empty ? DescribeWords.clause(empty.why()) : ""))
        .withOptional(RangeColumns.TABLE, row -> RangeColumns.of(row.quorum(), row.described().time()));

    private DescribeCsv() {
    }

    public record Row(Described described, Description answer, QuorumAnswer quorum, Optional<NodeState> node) {
    }

    public static String render(List<Described> clusters, CsvForm form) {
        return TABLE.csv(form, clusters.stream().flatMap(described -> described.answers().stream()
            .flatMap(answer -> rows(described, answer))));
    }

    private static Stream<Row> rows(Described described, Description answer) {
        QuorumAnswer quorum = DescribedMoment.of(described, answer);
        return Table.orNone(answer.nodes()).map(node -> new Row(described, answer, quorum, node));
    }

    private static boolean committed(Description answer, NodeState node) {
        List<Voter> voters = answer.committedVoters().map(VoterSet::voters).orElse(List.of());
        return voters.stream().anyMatch(v -> v.id() == node.id()
            && (v.directoryId().isZero() || node.directoryId().equals(Optional.of(v.directoryId()))));
    }
}
