package kraftaudit.audit.views.audit;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import kraftaudit.audit.facts.history.ChangeSummary;
import kraftaudit.audit.facts.nodes.NodeTable;
import kraftaudit.audit.facts.words.CoverageWords;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.nodefacts.NodeFact;
import kraftaudit.audit.verdict.answers.Answers;
import kraftaudit.audit.verdict.answers.ClusterAnswers;
import kraftaudit.audit.verdict.answers.NodeAnswer;
import kraftaudit.audit.verdict.answers.Overview;
import kraftaudit.audit.verdict.answers.PartitionLeaders;
import kraftaudit.audit.verdict.answers.Readiness;
import kraftaudit.replay.Status;
import kraftaudit.replay.cluster.Coverage;

/** The answers in JSON, short enough for people to read the output of {@code jq '.answers'}. */
public record AnswersDocument(String headline, List<ClusterAnswer> clusters, List<NodeFact> nodeFacts) {
    /** One cluster; every {@code reason} is the text beside the answer on the first screen. */
    public record ClusterAnswer(String clusterId, VotersAnswer committedVoters, ChangeAnswer lastChange, CopyAnswer recoverFrom,
                                  LeadersAnswer partitionLeaders, Kip1262Answer kip1262, UndecidedAnswer undecided,
                                  CoverageAnswer coverage,
        List<String> incidents, Optional<String> routine, List<NodeAnswer> nodes, List<NodeTable.NodeAtEnd> nodeStates,
        ChangeSummary changes) {
    }

    /**
     * How much of the cluster's history was examined.
     *
     * @param from the time of the first record; null if there is none
     */
    public record CoverageAnswer(Coverage.Extent extent, Optional<String> from, Optional<String> until,
        List<HoleAnswer> notExamined) {
        /** The JSON form of a coverage. */
        public static CoverageAnswer of(Coverage coverage) {
            return new CoverageAnswer(coverage.extent(), coverage.from().flatMap(at -> Times.iso(at.timestamp())),
                coverage.until().flatMap(at -> Times.iso(at.timestamp())), coverage.holes().stream().map(hole ->
                new HoleAnswer(hole.reason(), hole.from(),
                    hole.to() == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(hole.to()), hole.count(),
                    CoverageWords.holes(List.of(hole)))).toList());
        }
    }

    /**
     * Something that could not be examined.
     *
     * @param endOffset exclusive; null if it is about the whole log
     */
    public record HoleAnswer(Coverage.Reason reason, long fromOffset, OptionalLong endOffset, long count, String what) {
    }

    /** @param ids node ids; null if unknown */
    public record VotersAnswer(Optional<List<Integer>> ids, String reason) {
    }

    /** @param status null if the voters never changed */
    public record ChangeAnswer(String change, Optional<Status> status, OptionalLong offset, String reason) {
    }

    /** @param copy name of the copy; null if no copy holds anything */
    public record CopyAnswer(Optional<String> copy, String reason) {
    }

    /** Whether every partition always had a leader. */
    public record LeadersAnswer(PartitionLeaders.State state, String reason) {
    }

    /** @param obstacles what keeps the cluster from moving to the first level that supports KIP-1262 */
    public record Kip1262Answer(Readiness.State state, List<String> obstacles, String reason) {
    }

    /** @param things empty if everything is decided */
    public record UndecidedAnswer(List<String> things, String reason) {
    }

    static AnswersDocument of(Answers answers) {
        return new AnswersDocument(answers.headline(), answers.clusters().stream().map(AnswersDocument::cluster).toList(),
            answers.nodeFacts());
    }

    private static ClusterAnswer cluster(ClusterAnswers cluster) {
        return new ClusterAnswer(cluster.clusterId(),
            new VotersAnswer(Optional.of(cluster.committedVoters().ids()).filter(ids -> !ids.isEmpty()),
            cluster.committedVoters().reason()),
            new ChangeAnswer(cluster.lastChange().answer(), cluster.lastChange().change().map(c -> c.status()),
                cluster.lastChange().change().map(c -> OptionalLong.of(c.offset())).orElse(OptionalLong.empty()),
                cluster.lastChange().reason()),
            new CopyAnswer(cluster.recoverFrom().copy(), cluster.recoverFrom().reason()),
            new LeadersAnswer(cluster.partitionLeaders().state(), cluster.partitionLeaders().reason()),
            new Kip1262Answer(cluster.kip1262().state(), cluster.kip1262().obstacles(), cluster.kip1262().reason()),
            new UndecidedAnswer(cluster.undecided().things(), cluster.undecided().reason()),
            CoverageAnswer.of(cluster.overview().coverage()),
            cluster.overview().incidents().stream().map(Overview.Account::headline).toList(), cluster.overview().routine(),
            cluster.overview().nodes(), cluster.overview().nodeStates(), cluster.overview().changes());
    }
}
