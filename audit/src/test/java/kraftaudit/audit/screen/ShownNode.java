package kraftaudit.audit.screen;

import java.time.Instant;
import java.util.List;
import kraftaudit.audit.PlanStep;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.nodes.NodeTable;
import kraftaudit.audit.facts.nodes.Nodes;
import kraftaudit.audit.remedy.Action;
import kraftaudit.replay.account.nodes.CauseKind;
import kraftaudit.replay.account.nodes.NodeEnd.State;
import kraftaudit.replay.account.nodes.NodeEnd.Vote;
import kraftaudit.replay.account.nodes.NodeSigns;
import kraftaudit.replay.account.nodes.NodeSigns.Sign;
import kraftaudit.replay.cluster.Broker;

/**
 * What a screen says about one node, beside what that node's own files show. Times are negative if they are unknown.
 *
 * @param plan the steps for its cluster
 */
record ShownNode(NodeTable.NodeAtEnd row, Analysis analysis, List<PlanStep> plan) {
    int id() {
        return row.node();
    }

    boolean is(State... states) {
        return List.of(states).contains(State.valueOf(row.state()));
    }

    boolean hasFailed() {
        return is(State.FAILED_START, State.HALTED);
    }

    boolean isDown() {
        return hasFailed() || is(State.DOWN);
    }

    boolean wasStoppedOnPurpose() {
        boolean wasShutDown = has(Sign.SOME_DISK_CLOSED) || row.causeKind().equals(CauseKind.STOPPED.name())
            || Broker.Phase.valueOf(row.broker()) == Broker.Phase.SHUT_DOWN || Nodes.of(analysis).shutDown().contains(id());
        return is(State.DOWN) && (wasShutDown || has(Sign.SAID_STOPPED) || analysis.cluster().options().stopped());
    }

    boolean lacksLeader() {
        return Vote.valueOf(row.quorum()) == Vote.NO_LEADER;
    }

    boolean leadsOrFollows() {
        return List.of(Vote.LEADS, Vote.FOLLOWS).contains(Vote.valueOf(row.quorum()));
    }

    /** A removed voter or an unregistered broker is meant to be down. */
    boolean isMember() {
        return Vote.valueOf(row.quorum()) != Vote.NONE || Broker.Phase.valueOf(row.broker()) != Broker.Phase.UNREGISTERED;
    }

    long since() {
        return row.since().map(time -> Instant.parse(time).toEpochMilli()).orElse(-1L);
    }

    boolean has(Sign sign) {
        return analysis.replicas().states().signs(id()).filter(signs -> signs.has(sign)).isPresent();
    }

    long lastRecord() {
        return analysis.replicas().states().signs(id()).map(NodeSigns::lastRecord).orElse(-1L);
    }

    /** When the metadata log last fenced, unfenced or unregistered its broker. */
    long lastBrokerEvent() {
        return analysis.health().brokers().stream().filter(phase -> phase.broker() == id())
            .mapToLong(phase -> phase.from().timestamp()).max().orElse(-1);
    }

    List<PlanStep> steps(Action.Type... types) {
        return plan.stream().filter(step -> step.nodes().contains(id()))
            .filter(step -> List.of(types).contains(Action.Type.valueOf(step.action()))).toList();
    }

    @Override
    public String toString() {
        return "node " + id() + " (" + row.text() + ")";
    }
}
