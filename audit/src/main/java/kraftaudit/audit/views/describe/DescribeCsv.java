package kraftaudit.audit.views.describe;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import kraftaudit.audit.print.Cells;
import kraftaudit.audit.print.CsvForm;
import kraftaudit.audit.views.audit.Words;
import kraftaudit.reader.event.Voter;
import kraftaudit.reader.identity.DirectoryId;
import kraftaudit.replay.copy.VoterSet;

/**
 * {@code describe} as CSV: a row for each node of an answer, or one row with empty node columns if an answer names no node.
 * KIP-1204's sentinels are -1 and {@code false}; unknown values are empty cells.
 */
public final class DescribeCsv {
    public static final List<String> HEADER = List.of(
        "cluster_id", "branch", "high_watermark", "status", "exposed_end", "durable_end", "leader_id", "leader_epoch",
        "node_id", "directory_id", "endpoints", "role", "current_voter", "committed_voter", "has_acknowledged_leader",
        "log_end_offset", "lag", "last_fetch_timestamp", "last_caught_up_timestamp", "committed_source", "note");

    private DescribeCsv() {
    }

    public static String render(List<Described> clusters, CsvForm form) {
        Cells cells = new Cells(form, HEADER);
        for (Described described : clusters) {
            for (Description answer : described.answers()) {
                String clusterId = Words.clusterId(described.cluster());
                if (answer.nodes().isEmpty()) {
                    head(cells, clusterId, answer).empty(11).text(DescribeDocuments.source(answer)).text(why(answer)).end();
                }
                answer.nodes().forEach(node -> row(cells, clusterId, answer, node));
            }
        }
        return cells.toString();
    }

    private static Cells head(Cells cells, String clusterId, Description answer) {
        return cells.text(clusterId).text(String.join(";", answer.branch().copies().stream().sorted().toList()))
            .number(answer.answered())
            .text(answer.status().map(Enum::name)).number(answer.bounds().exposedEnd()).number(answer.bounds().durableEnd())
            .number(answer.leader().map(l -> OptionalInt.of(l.id())).orElse(OptionalInt.empty()))
            .number(answer.leaderEpoch());
    }

    private static void row(Cells cells, String clusterId, Description answer, NodeState node) {
        boolean current = node.role() == NodeState.Role.LEADER || node.role() == NodeState.Role.FOLLOWER;
        head(cells, clusterId, answer).number(node.id()).text(node.directoryId().map(DirectoryId::toString))
            .text(String.join(";", node.endpoints().stream().map(Object::toString).toList())).text(node.role().name())
            .text(Boolean.toString(current)).text(Boolean.toString(committed(answer, node)))
            .text(node.sentinel() ? "false" : "");
        if (node.sentinel()) {
            cells.number(-1).empty(1).number(-1).number(-1);
        } else {
            cells.number(node.logEndOffset()).number(node.lag()).empty(2);
        }
        cells.text(DescribeDocuments.source(answer)).text(node.note().isEmpty() ? why(answer) : node.note()).end();
    }

    private static boolean committed(Description answer, NodeState node) {
        List<Voter> voters = answer.committedVoters().map(VoterSet::voters).orElse(List.of());
        return voters.stream().anyMatch(v -> v.id() == node.id()
            && (v.directoryId().isZero() || node.directoryId().equals(Optional.of(v.directoryId()))));
    }

    private static String why(Description answer) {
        return answer.committed() instanceof Description.Empty empty ? empty.why() : "";
    }
}
