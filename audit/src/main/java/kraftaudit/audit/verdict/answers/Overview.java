package kraftaudit.audit.verdict.answers;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.history.ChangeSummary;
import kraftaudit.audit.facts.history.CommonClock;
import kraftaudit.audit.facts.nodes.NodeTable;
import kraftaudit.audit.facts.words.IncidentWords;
import kraftaudit.audit.facts.words.RoutineWords;
import kraftaudit.audit.print.English;
import kraftaudit.audit.print.Times;
import kraftaudit.audit.rules.start.MemberRows;
import kraftaudit.audit.rules.start.NextStart;
import kraftaudit.replay.CaptureHistory;
import kraftaudit.replay.cluster.Coverage;
import kraftaudit.replay.health.Incident;
import kraftaudit.replay.state.Entity;
import kraftaudit.replay.state.Kind;

/**
 * What happened to a cluster, and how much of it was examined.
 *
 * @param examined  the period and the nodes, such as {@code 2026-12-14 12:00:00Z to ...: 3 of 3 voters, 3 of 12 brokers}
 * @param incidents worst first, without routine
 * @param routine   all routine on one line
 * @param brief     the answers that a first screen needs, in short words
 * @param facts     what the cluster is at the end, for a screen without trouble
 * @param nodeStates how each node is at the end
 * @param changes   what people and their tools changed
 */
public record Overview(Coverage coverage, String examined, List<Account> incidents, Optional<String> routine,
    List<Answer> brief, List<NodeAnswer> nodes, NextStart start, List<Answer> facts,
    List<NodeTable.NodeAtEnd> nodeStates, ChangeSummary changes) {
    /** An incident, of which a log can have thousands. Its words are only made when they are asked for. */
    public record Account(Incident incident, Analysis analysis) {
        /** Sentences for a first line. */
        public String headline() {
            return IncidentWords.headline(incident, analysis);
        }

        public CommonClock clock() {
            return CommonClock.at(analysis, incident.began());
        }
    }

    public Overview {
        nodeStates = List.copyOf(nodeStates);
        incidents = List.copyOf(incidents);
        brief = List.copyOf(brief);
        facts = List.copyOf(facts);
    }

    /** The {@link #changes} in words; empty if there are none. */
    public Optional<Answer> changesRow() {
        return ChangesAnswer.of(changes);
    }

    static Overview of(Analysis analysis, CommittedVoters voters) {
        List<NodeAnswer> ofNodes = NodeAnswer.of(analysis, NextStart.of(analysis));
        List<String> nodes = new ArrayList<>();
        copied(analysis.cluster(), voters.ids(), "voter").ifPresent(nodes::add);
        analysis.end().flatMap(end -> copied(analysis.cluster(), end.entities(Kind.BROKER).map(Entity::nodeId).toList(),
            "broker")).ifPresent(nodes::add);
        String copies = nodes.isEmpty() ? English.count(analysis.cluster().copies().size(), "copy") : "copies of "
            + String.join(", ", nodes);
        return new Overview(analysis.coverage(), period(analysis.coverage()).map(period -> period + ", ").orElse("") + copies,
            analysis.unplanned().stream().map(incident -> new Account(incident, analysis)).toList(),
            RoutineWords.besideNodeStates(analysis.incidents()),
            List.of(), ofNodes, NextStart.of(analysis),
            ClusterFacts.of(analysis), MemberRows.table(analysis).entries(), ChangeSummary.of(analysis));
    }

    /** See {@link NextStart#under}. */
    Overview under(List<PlanStep> plan, Analysis analysis, List<Answer> rows) {
        NextStart planned = start.under(plan, analysis.cluster());
        return new Overview(coverage, examined, incidents, routine, rows, NodeAnswer.of(analysis, planned), planned, facts,
            nodeStates, changes);
    }

    /** The times of the first and the last record. */
    public static Optional<String> period(Coverage coverage) {
        return coverage.from().filter(from -> Times.isTime(from.timestamp()))
            .map(from -> Times.period(from.timestamp(), coverage.until().orElseThrow().timestamp()));
    }

    private static Optional<String> copied(CaptureHistory cluster, List<Integer> ids, String role) {
        long here = cluster.copies().stream().flatMapToInt(copy -> copy.id().nodeId().stream()).distinct().filter(ids::contains)
            .count();
        return ids.isEmpty() ? Optional.empty() : Optional.of(here + " of " + English.count(ids.size(), role));
    }
}
