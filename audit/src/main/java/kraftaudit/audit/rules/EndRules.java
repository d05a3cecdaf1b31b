package kraftaudit.audit.rules;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import kraftaudit.audit.ClusterInput;
import kraftaudit.audit.Severity;
import kraftaudit.audit.Verdict;
import kraftaudit.audit.Where;
import kraftaudit.audit.advice.Action;
import kraftaudit.audit.advice.Assessment;
import kraftaudit.audit.analysis.Analysis;
import kraftaudit.audit.analysis.Urgency;
import kraftaudit.audit.diagnosis.Nodes;
import kraftaudit.audit.history.EndState;
import kraftaudit.audit.history.Histories;
import kraftaudit.audit.logs.trouble.LogWords;
import kraftaudit.audit.words.IncidentWords;
import kraftaudit.audit.words.Names;
import kraftaudit.audit.words.TimeWords;
import kraftaudit.replay.cluster.Broker;
import kraftaudit.replay.health.Health;
import kraftaudit.replay.nodes.Absence;
import kraftaudit.replay.nodes.Blame;
import kraftaudit.replay.nodes.CauseKind;
import kraftaudit.replay.nodes.NodeHistory;
import kraftaudit.replay.nodes.Unanswered;
import kraftaudit.replay.state.Kind;
import kraftaudit.replay.state.Origin;

/** H11 and H12: what has to be true at the end, whatever led there. */
final class EndRules {
    private EndRules() {
    }

    static void replicasOnBrokers(ClusterInput input, Verdict verdict) {
        Analysis analysis = input.analysis();
        Optional<SortedMap<Integer, List<String>>> orphans = EndState.of(analysis).orphans();
        if (orphans.isEmpty()) {
            verdict.notApplicable("the copies do not show all brokers");
            return;
        }
        verdict.examined(analysis.end().orElseThrow().count(Kind.PARTITION));
        orphans.get().forEach((broker, partitions) -> {
            Optional<Origin> removal = analysis.health().brokers().stream()
                .filter(phase -> phase.broker() == broker && phase.phase() == Broker.Phase.UNREGISTERED)
                .map(Health.BrokerPhase::from).reduce((earlier, later) -> later);
            String found = Names.count(partitions.size(), "partition") + Names.verb(partitions.size(), "has", "have")
                + " a replica on broker " + broker + ", which no longer exists: " + Names.some(partitions.stream());
            Assessment assessment = Assessment.of(Urgency.AT_RISK, List.of(EndRules.class, broker), IncidentWords.sentence(found))
                .about(List.of(broker)).affecting(partitions).blaming(new Blame(CauseKind.ADMIN_ACTION, List.of(broker)))
                .at(removal.map(Origin::timestamp).orElse(-1L))
                .because(removal.map(at -> "It was unregistered at " + TimeWords.second(at.timestamp()) + " (offset "
                    + at.offset() + ").").stream().toList())
                .because("Kafka does not move replicas by itself, so these partitions stay under-replicated.")
                .needs(Action.of(Action.Type.ADMINISTER, "Move the replicas of broker " + broker + " to other brokers with "
                    + "kafka-reassign-partitions.sh, or add a broker with that id."));
            verdict.broken(Severity.IRREGULAR, removal.map(at -> HealthRules.where(input.cluster(), at)).orElse(Where.nowhere()),
                "", "", found, List.of(assessment));
        });
    }

    static void nodesAnswer(ClusterInput input, Verdict verdict) {
        Analysis analysis = input.analysis();
        verdict.otherwise("needs the text logs of several nodes");
        if (input.textLogs().nodes().size() < 2) {
            return;
        }
        for (int id : Nodes.of(analysis).all()) {
            verdict.examined();
            NodeHistory node = Histories.of(analysis).node(id);
            // Other rules report a node that the metadata log or its own files show to be down.
            if (!node.liveness().mayBeDown() && node.absences().stream().noneMatch(Absence::lasts)) {
                node.unanswered().ifPresent(silence -> reportUnanswered(node, silence, verdict));
            }
        }
    }

    private static void reportUnanswered(NodeHistory node, Unanswered silence, Verdict verdict) {
        List<Integer> ids = List.of(node.id());
        String found = "node " + node.id() + " is down or cut off: its text log ends at " + LogWords.time(silence.since())
            + " without a shutdown, and " + Names.nodes("node", silence.callers()) + " cannot reach it since";
        String disk = node.disk() != CauseKind.DISK_RESTORED ? "" : " Its log directory is older than its last process, so its "
            + "disk was restored from a snapshot, unless the copy is old.";
        Assessment assessment = Assessment.of(Urgency.DOWN, silence, IncidentWords.sentence(found) + disk).about(ids)
            .blaming(node.blame()).at(silence.since().millis()).shownBy(List.of(silence.line().toString()))
            .because("See " + silence.line() + ".")
            .needs(Action.of(Action.Type.CHECK, ids, "See whether Kafka is running. If it is not, repeat the audit with "
                + "--stopped=" + node.id() + " to learn whether a start is safe."));
        verdict.broken(Severity.IRREGULAR, Where.nowhere(), "", "", found + " (" + silence.line() + ")", List.of(assessment));
    }
}
