package kraftaudit.gui.explore;

import java.util.Set;
import java.util.stream.Collectors;
import kraftaudit.audit.facts.Analysis;
import kraftaudit.audit.facts.trouble.LogWords;
import kraftaudit.audit.views.timeline.Lane;
import kraftaudit.audit.views.timeline.Timeline;
import kraftaudit.replay.health.Health;
import kraftaudit.replay.textlog.NodeLog;

/** The one name that the window has for each machine. */
public final class NodeNames {
    private final Set<Integer> brokers;
    private final Set<Integer> controllers;

    /** The controllers are those that have a lane. */
    NodeNames(Analysis analysis, Timeline timeline) {
        brokers = analysis.health().brokers().stream().map(Health.BrokerPhase::broker).collect(Collectors.toSet());
        controllers = timeline.lanes().stream().filter(Lane::hasFigures).flatMapToInt(lane -> lane.subject().voter().stream())
            .boxed().collect(Collectors.toSet());
    }

    /** Such as {@code controller 1} or {@code broker 11}. A node with both roles, or with no known role, is {@code node 1}. */
    public String of(int node) {
        return brokers.contains(node) && controllers.contains(node) ? "node " + node : row(node);
    }

    public String of(NodeLog log) {
        return log.nodeId().isPresent() ? of(log.nodeId().getAsInt()) : withoutRole(log);
    }

    /** For a capture without a metadata log, which is what shows the roles. */
    public static String withoutRole(NodeLog log) {
        return LogWords.node(log);
    }

    /** The row for the marks of its process. A combined node has a row for each role, and they go on the broker's row. */
    String row(int node) {
        if (brokers.contains(node)) {
            return "broker " + node;
        }
        return (controllers.contains(node) ? "controller " : "node ") + node;
    }

    boolean isOnlyController(int node) {
        return controllers.contains(node) && !brokers.contains(node);
    }

    /** Whether a lane only says again what the lane of a controller or a broker says. */
    boolean isRepeat(Lane lane) {
        return !lane.hasFigures() && lane.subject().voter().stream()
            .anyMatch(node -> controllers.contains(node) || brokers.contains(node));
    }
}
