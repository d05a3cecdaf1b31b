package kraftaudit.audit;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kraftaudit.audit.facts.Severity;
import kraftaudit.audit.rules.AuditReport;
import kraftaudit.audit.rules.ClusterReport;
import kraftaudit.audit.rules.Finding;
import kraftaudit.audit.verdict.table.QuorumTable;
import kraftaudit.audit.views.audit.Documents;
import kraftaudit.audit.views.describe.DescribeDocuments;
import kraftaudit.audit.views.describe.Described;
import kraftaudit.replay.branch.ReplayOptions;
import kraftaudit.replay.quorum.MomentScript;
import kraftaudit.written.NodeDirectory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The files in {@code replay/src/test/moments} that ask for the JSON of {@code describe}, or for the cluster id rules. */
class ReportedMomentsTest {
    @TempDir
    Path folder;

    static List<String> scripts() throws IOException {
        return MomentScript.names(true);
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void theAnswersAreThoseOfTheFile(String name) throws Exception {
        MomentScript.verify(name, folder, this::answer);
    }

    private Stream<String> answer(String[] words, Map<String, NodeDirectory> nodes, ReplayOptions options) throws Exception {
        AuditReport audit = WrittenCapture.of(nodes).with(options).under(Profiles.find("kip-1262")).audit(folder);
        ClusterReport report = audit.clusters().getFirst();
        return switch (words[0]) {
            case "describe" -> described(report, words);
            case "check" -> Stream.concat(QuorumTable.of(report).clusterIdCheck().stream()
                .map(span -> span.first() + ".." + span.last() + " " + span.result()), clusterIdRules(audit, false));
            case "notes" -> clusterIdRules(audit, true);
            default -> throw new IllegalArgumentException("no such command: " + words[0]);
        };
    }

    private static Stream<String> clusterIdRules(AuditReport audit, boolean notes) {
        return audit.findings().stream().filter(finding -> notes == (finding.severity() == Severity.NOTE)).map(Finding::ruleId)
            .filter(id -> id.matches("M1[0-7]")).distinct().sorted();
    }

    /** The fields of DescribeQuorum, from the JSON of {@code describe}. A question mark is a value that no file has. */
    private static Stream<String> described(ClusterReport report, String[] words) {
        OptionalLong at = words.length > 1 ? OptionalLong.of(Long.parseLong(words[1])) : OptionalLong.empty();
        DescribeDocuments.AnswerDocument answer = DescribeDocuments.describe(Described.of(List.of(report), at), at).clusters()
            .get(0)
            .answers().get(0);
        String committed = "committed="
            + MomentScript.joined(answer.committedVoters().stream().map(Documents.VoterDocument::id).toList());
        return Stream.concat(Stream.of(committed), answer.nodes().stream().map(node -> node.id() + " " + node.role()
            + " acknowledged=" + node.hasAcknowledgedLeader().map(Object::toString).orElse("?") + " end="
                + known(node.logEndOffset())
            + " fetched=" + known(node.lastFetchTimestamp()) + " caught-up=" + known(node.lastCaughtUpTimestamp())));
    }

    private static String known(OptionalLong value) {
        return value.isPresent() ? Long.toString(value.getAsLong()) : "?";
    }
}
